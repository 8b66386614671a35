package hls

import (
	"fmt"
	"math"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// Version is the version that EXT-X-MAP needs in a playlist that is not I-frames only (RFC 8216bis, 8).
const Version = 7

// Playlist writes a Media Playlist (RFC 8216bis, 4.4). EXT-X-MAP comes before the first key, so the init segment is not
// encrypted. The keys have no IV attribute, so the IV is the media sequence number.
//
// While the video grows, segments are only added at the end (EVENT), and players load the playlist again until it has
// EXT-X-ENDLIST. Without EXT-X-START they would begin near the end, as with a live stream.
func Playlist(rc model.RenditionContent, window int, growing bool) string {
	longest := time.Duration(0)
	for _, s := range rc.Segments {
		longest = max(longest, s.Duration)
	}
	kind := "VOD"
	if growing {
		kind = "EVENT\n#EXT-X-START:TIME-OFFSET=0"
	}
	var b strings.Builder
	fmt.Fprintf(&b, "#EXTM3U\n#EXT-X-VERSION:%d\n#EXT-X-TARGETDURATION:%d\n#EXT-X-MEDIA-SEQUENCE:0\n#EXT-X-PLAYLIST-TYPE:%s\n#EXT-X-INDEPENDENT-SEGMENTS\n#EXT-X-MAP:URI=\"init.mp4\"\n",
		Version, int(math.Round(longest.Seconds())), kind)
	for n, s := range rc.Segments {
		if n%max(window, 1) == 0 {
			fmt.Fprintf(&b, "#EXT-X-KEY:METHOD=AES-128,URI=\"../key/%d\"\n", s.Window)
		}
		fmt.Fprintf(&b, "#EXTINF:%.6f,\n%d.m4s\n", s.Duration.Seconds(), n)
	}
	if !growing {
		b.WriteString("#EXT-X-ENDLIST\n")
	}
	return b.String()
}
