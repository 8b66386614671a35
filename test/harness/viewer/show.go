package viewer

import (
	"context"
	"fmt"
	"path"
	"strconv"
	"strings"
)

// Head is the end of a running show's low-latency playlist.
type Head struct {
	Segment, Index int    // where the next part will be listed
	Next           int    // the number in its name
	Key            string // path of the newest part's key
}

// PartFile returns the path of a part of the source rendition.
func PartFile(n int) string { return fmt.Sprintf("source/part-%d.m4s", n) }

// Head reads the playlist of the source rendition. Unless known is zero, the edge answers when it has a newer part.
func (c Client) Head(ctx context.Context, s Session, known Head) (h Head, err error) {
	file := "source/parts.m3u8?_HLS_skip=YES"
	if known != h {
		file += fmt.Sprintf("&_HLS_msn=%d&_HLS_part=%d", known.Segment, known.Index)
	}
	text, err := c.Fetch(ctx, s.URL(file))
	if err != nil {
		return h, err
	}
	key := "" // the one in force, which at the end may be that of the next part
	for line := range strings.Lines(string(text)) {
		switch tag, value, _ := strings.Cut(strings.TrimSpace(line), ":"); tag {
		case "#EXT-X-SKIP":
			if h.Segment, err = strconv.Atoi(strings.TrimPrefix(value, "SKIPPED-SEGMENTS=")); err != nil {
				return h, err
			}
		case "#EXTINF":
			h.Segment, h.Index, h.Key = h.Segment+1, 0, key
		case "#EXT-X-PART":
			h.Index, h.Key = h.Index+1, key
		case "#EXT-X-KEY":
			key = path.Join("source", uriAttribute(value))
		case "#EXT-X-PRELOAD-HINT":
			_, err = fmt.Sscanf(uriAttribute(value), "part-%d.m4s", &h.Next)
			return h, err
		}
	}
	return h, fmt.Errorf("%s announces no part: %.200s", file, text)
}
