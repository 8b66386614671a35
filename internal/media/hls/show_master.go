package hls

import (
	"fmt"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// ShowMaster writes the Multivariant Playlist of a show that has ended, with one of its kinds of Media Playlists.
func ShowMaster(m *model.Manifest, file string) string { return Recorded(m).Master(file) }

// Master writes the Multivariant Playlist, with one of the show's kinds of Media Playlists.
func (h *Head) Master(file string) string {
	var b strings.Builder
	fmt.Fprintf(&b, "#EXTM3U\n#EXT-X-VERSION:%d\n", Version)
	if h.segmentsAreIndependent() {
		b.WriteString("#EXT-X-INDEPENDENT-SEGMENTS\n")
	}
	if file != PartsFile {
		b.WriteString("#EXT-X-CONTENT-STEERING:SERVER-URI=\"steering\",PATHWAY-ID=\".\"\n")
	}
	for _, rc := range h.Manifest.Renditions {
		fmt.Fprintf(&b, "#EXT-X-STREAM-INF:BANDWIDTH=%d,AVERAGE-BANDWIDTH=%d,CODECS=%q",
			rc.Bandwidth, h.averageBandwidth(rc), rc.Codecs)
		if rc.Kind == model.VideoRendition {
			fmt.Fprintf(&b, ",RESOLUTION=%dx%d", rc.Width, rc.Height)
		}
		if rc.FrameRate > 0 {
			fmt.Fprintf(&b, ",FRAME-RATE=%.3f", rc.FrameRate)
		}
		fmt.Fprintf(&b, ",STABLE-VARIANT-ID=%q,PATHWAY-ID=\".\"\n%s/%s\n", rc.Name, rc.Name, file)
	}
	return b.String()
}

// segmentsAreIndependent reports whether each recent segment begins with a key frame. Only parts record that, so it is
// false for a recording.
func (h *Head) segmentsAreIndependent() bool {
	for _, parts := range h.Parts {
		for i, p := range parts {
			beginsSegment := i == 0 || parts[i-1].Last
			if beginsSegment && !p.Independent {
				return false
			}
		}
	}
	return len(h.Parts) > 0 && len(h.Parts[0]) > 0
}

// averageBandwidth returns bits a second. A running show declares its peak: players read the figure once, and a show
// often begins with a still picture.
func (h *Head) averageBandwidth(rc model.RenditionContent) int {
	var bytes int64
	var length time.Duration
	for _, s := range rc.Segments {
		bytes += s.Size
		length += s.Duration
	}
	if !h.Ended || length == 0 {
		return rc.Bandwidth
	}
	return min(rc.Bandwidth, int(float64(8*bytes)/length.Seconds()))
}
