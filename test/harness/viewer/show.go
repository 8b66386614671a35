package viewer

import (
	"context"
	"errors"
	"fmt"
	"path"
	"strconv"
	"strings"
	"time"
)

// Head is the end of a running show's low-latency playlist.
type Head struct {
	Segment, Index int    // where the next part will be listed
	Next           int    // the number in its name
	Key            string // path of the newest part's key
}

// PartFile returns the path of a part of the source rendition.
func PartFile(n int) string { return fmt.Sprintf("source/part-%d.m4s", n) }

// Part is a part of a show. Its Segment has the part's own path and duration.
type Part struct {
	Segment
	ID int
}

// Listing is the low-latency playlist of a show's source rendition.
type Listing struct {
	Head
	Parts []Part // the last few seconds
	Ended bool
}

// Head is List for a show that has not ended.
func (c Client) Head(ctx context.Context, s Session, known Head) (Head, error) {
	list, err := c.List(ctx, s, known)
	if err == nil && list.Ended {
		err = errors.New("the show has ended")
	}
	return list.Head, err
}

// List reads the playlist of the source rendition. Unless known is zero, the edge answers when it has a newer part.
func (c Client) List(ctx context.Context, s Session, known Head) (Listing, error) {
	file := "source/parts.m3u8?_HLS_skip=YES"
	if known != (Head{}) {
		file += fmt.Sprintf("&_HLS_msn=%d&_HLS_part=%d", known.Segment, known.Index)
	}
	text, err := c.Fetch(ctx, s.URL(file))
	if err != nil {
		return Listing{}, err
	}
	list, err := parseListing(string(text))
	if err != nil {
		return list, fmt.Errorf("%s: %w: %.200s", file, err, text)
	}
	return list, nil
}

func parseListing(text string) (l Listing, err error) {
	var key, init string // those in force; at the end, the key may be that of the next part
	for line := range strings.Lines(text) {
		switch tag, value, _ := strings.Cut(strings.TrimSpace(line), ":"); tag {
		case "#EXT-X-SKIP":
			if l.Segment, err = strconv.Atoi(strings.TrimPrefix(value, "SKIPPED-SEGMENTS=")); err != nil {
				return l, err
			}
		case "#EXT-X-MAP":
			init = path.Join("source", uriAttribute(value))
		case "#EXT-X-KEY":
			key = path.Join("source", uriAttribute(value))
		case "#EXTINF":
			l.Segment, l.Index, l.Key = l.Segment+1, 0, key
		case "#EXT-X-PART":
			var id int
			var seconds float64
			if _, err := fmt.Sscanf(value, `DURATION=%f,URI="part-%d.m4s"`, &seconds, &id); err != nil {
				return l, err
			}
			length := time.Duration(seconds * float64(time.Second))
			l.Parts = append(l.Parts, Part{Segment{Number: l.Segment, Duration: length, Path: PartFile(id), Key: key, Init: init}, id})
			l.Index, l.Key = l.Index+1, key
		case "#EXT-X-PRELOAD-HINT":
			_, err = fmt.Sscanf(uriAttribute(value), "part-%d.m4s", &l.Next)
			return l, err
		case "#EXT-X-ENDLIST":
			l.Ended = true
			return l, nil
		}
	}
	return l, errors.New("it announces no part")
}
