package trialplay

import (
	"net/url"
	"strings"

	"github.com/streamgate/streamgate/internal/media/trialvideo"
)

// Playlists are parsed, not compared, because another release may add tags.

// media lists the files of a media playlist.
type media struct {
	init     *url.URL
	segments []segment
}

type segment struct{ file, key *url.URL }

// linesOf returns the lines of a playlist after the first, none if it is no playlist.
func linesOf(playlist []byte) []string {
	rest, ok := strings.CutPrefix(string(playlist), "#EXTM3U\n")
	if !ok {
		return nil
	}
	return strings.FieldsFunc(rest, func(c rune) bool { return c == '\n' })
}

// resolve returns the URL that a playlist names, nil if it is invalid.
func resolve(playlist *url.URL, uri string) *url.URL {
	u, err := playlist.Parse(uri)
	if err != nil || uri == "" {
		return nil
	}
	return u
}

// uriOf returns the URI attribute of a tag.
func uriOf(tag string) string {
	_, rest, _ := strings.Cut(tag, `URI="`)
	uri, _, _ := strings.Cut(rest, `"`)
	return uri
}

// firstVariant returns the first rendition of a master playlist, nil if there is none.
func firstVariant(at *url.URL, playlist []byte) *url.URL {
	lines := linesOf(playlist)
	for i, line := range lines {
		if strings.HasPrefix(line, "#EXT-X-STREAM-INF:") && i+1 < len(lines) && !strings.HasPrefix(lines[i+1], "#") {
			return resolve(at, lines[i+1])
		}
	}
	return nil
}

// parseMedia returns nil unless a media playlist lists the whole encrypted video.
func parseMedia(at *url.URL, playlist []byte) *media {
	var (
		m     media
		key   *url.URL
		ended bool
	)
	for _, line := range linesOf(playlist) {
		switch {
		case strings.HasPrefix(line, "#EXT-X-MAP:"):
			m.init = resolve(at, uriOf(line))
		case strings.HasPrefix(line, "#EXT-X-KEY:METHOD=AES-128,"):
			key = resolve(at, uriOf(line))
		case line == "#EXT-X-ENDLIST":
			ended = true
		case !strings.HasPrefix(line, "#"):
			file := resolve(at, line)
			if file == nil || key == nil {
				return nil
			}
			m.segments = append(m.segments, segment{file, key})
		}
	}
	if !ended || m.init == nil || len(m.segments) != trialvideo.Segments {
		return nil
	}
	return &m
}
