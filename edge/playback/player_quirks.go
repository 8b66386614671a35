package playback

import (
	"bytes"
	"net/http"
	"strings"

	"github.com/streamgate/streamgate/edge/reply"
	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/internal/model"
)

// VLC 3 reads a segment in pieces, and removes the padding from the piece that it knows to be the
// last. If it knows the length, it requests exactly the rest, and learns only from the next read
// that nothing follows. By then it may have passed the piece on with its padding. The padding is
// then parsed as a box of some 100 MB, and the track is silent or frozen from there on. A short
// piece always counts as the last one. So VLC gets no Content-Length, and a segment whose last
// piece would be full gets a free box in front.
const (
	vlcAgent = "LibVLC/"
	vlcPiece = 32 << 10
)

// hidesLength reports whether a response with a whole segment has no Content-Length.
func hidesLength(r *http.Request, o object) bool {
	return o.kind == segmentObject && strings.Contains(r.UserAgent(), vlcAgent)
}

// GStreamer cannot play encrypted segments with a separate init segment. It decrypts the init
// segment too, whatever the playlist says. Depending on its crypto library, it then decrypts the
// segment wrongly or crashes. So its playlists name no init segment, and each segment begins with
// one.
//
// GStreamer is recognized by its User-Agent. Programs that send a different one can request
// master.m3u8?whole; all addresses in that playlist have the same query.
const (
	gstreamerAgent = "GStreamer"
	wholeQuery     = "whole"
)

// Chromium's built-in HLS player has the same fault. Its User-Agent is the browser's, but only a
// media element fetches a playlist as video or audio; hls.js and its kind fetch it as data.
const chromiumAgent = "Chrome/"

func isChromiumsPlayer(r *http.Request) bool {
	destination := r.Header.Get("Sec-Fetch-Dest")
	return (destination == "video" || destination == "audio") && strings.Contains(r.UserAgent(), chromiumAgent)
}

// wantsInitInSegments reports whether a playlist is requested by a player that needs the init
// segment inside each segment.
func wantsInitInSegments(r *http.Request) bool {
	return r.URL.RawQuery == wholeQuery || strings.Contains(r.UserAgent(), gstreamerAgent) || isChromiumsPlayer(r)
}

// withInitInSegments converts a playlist for such players.
func (h *Handler) withInitInSegments(playlist *reply.File) *reply.File {
	etag := playlist.ETag + "-" + wholeQuery
	if made, ok := h.playlists.known.Get(etag); ok {
		return made
	}
	var out bytes.Buffer
	for line := range strings.Lines(string(playlist.Plain)) {
		if strings.HasPrefix(line, "#EXT-X-MAP:") {
			continue
		}
		for _, end := range []string{"/index.m3u8", "/" + hls.SlidingFile, ".m4s"} {
			line = strings.Replace(line, end, end+"?"+wholeQuery, 1)
		}
		out.WriteString(line)
	}
	made := reply.NewFile(playlistType, etag, out.Bytes())
	h.playlists.known.Add(etag, made)
	return made
}

// needsPrefix reports whether something must be sent in front of a segment: the init segment for
// GStreamer and Chromium, or a free box for VLC.
func needsPrefix(r *http.Request, b *model.Blob) bool {
	return r.URL.RawQuery == wholeQuery || b.Size%vlcPiece == 0 && strings.Contains(r.UserAgent(), vlcAgent)
}
