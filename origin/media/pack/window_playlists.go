package pack

import (
	"cmp"
	"fmt"
	"math"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/internal/model"
)

// captionGroup is the GROUP-ID of all captions.
const captionGroup = "captions"

// windowPlaylist writes the Media Playlist of files that each cover a key window. The head has further tags of the playlist,
// and about returns those of a segment.
func windowPlaylist(segments []model.Segment, ext, head string, about func(model.Segment) string) string {
	longest := time.Duration(0)
	for _, s := range segments {
		longest = max(longest, s.Duration)
	}
	var b strings.Builder
	fmt.Fprintf(&b, "#EXTM3U\n#EXT-X-VERSION:%d\n#EXT-X-TARGETDURATION:%d\n#EXT-X-MEDIA-SEQUENCE:0\n#EXT-X-PLAYLIST-TYPE:VOD\n%s",
		hls.Version, int(math.Round(longest.Seconds())), head)
	for n, s := range segments {
		fmt.Fprintf(&b, "#EXT-X-KEY:METHOD=AES-128,URI=\"../key/%d\"\n#EXTINF:%.6f,\n%s%d%s\n", s.Window, s.Duration.Seconds(), about(s), n, ext)
	}
	b.WriteString("#EXT-X-ENDLIST\n")
	return b.String()
}

func captionPlaylist(c model.Captions) string {
	return windowPlaylist(c.Segments, captionExt, "", func(model.Segment) string { return "" })
}

// spritePlaylist writes an image media playlist, as Roku's and Shaka's players know it: each image has the pictures of several
// moments side by side.
func spritePlaylist(m *model.Manifest, s *model.Sprites) string {
	every := m.Renditions[0].Segments[0].Duration // video renditions are first, and their segments alike
	return windowPlaylist(s.Segments, spriteExt, "#EXT-X-IMAGES-ONLY\n", func(model.Segment) string {
		return fmt.Sprintf("#EXT-X-TILES:RESOLUTION=%dx%d,LAYOUT=%dx1,DURATION=%.6f\n", s.Width, s.Height, m.KeyWindow, every.Seconds())
	})
}

// captioned writes the Multivariant Playlist with captions.
func captioned(m *model.Manifest) string {
	var media strings.Builder
	taken := map[string]bool{}
	for _, c := range m.Captions {
		media.WriteString(captionMedia(c, taken))
	}
	var b strings.Builder
	for line := range strings.Lines(master(m)) {
		if tag := "#EXT-X-STREAM-INF:"; strings.HasPrefix(line, tag) {
			b.WriteString(media.String()) // in front of the first variant
			media.Reset()
			line = strings.TrimSuffix(line, "\n") + ",SUBTITLES=\"" + captionGroup + "\"\n"
		}
		b.WriteString(line)
	}
	return b.String()
}

// captionMedia writes the EXT-X-MEDIA tag of a text track. No track is shown by default: viewers who need captions have chosen
// so on their device, and players then select the track in their language (AUTOSELECT).
func captionMedia(c model.Captions, taken map[string]bool) string {
	lang := languageOf(c.Language)
	name := unique(cmp.Or(c.Title, lang.name, "Captions"), taken)
	more := ""
	if lang.code != "" {
		more += fmt.Sprintf(",LANGUAGE=%q", lang.code)
	}
	if c.Forced {
		more += ",FORCED=YES"
	}
	if c.Sounds {
		more += `,CHARACTERISTICS="public.accessibility.transcribes-spoken-dialog,public.accessibility.describes-music-and-sound"`
	}
	return fmt.Sprintf("#EXT-X-MEDIA:TYPE=SUBTITLES,GROUP-ID=\"%s\",NAME=\"%s\"%s,DEFAULT=NO,AUTOSELECT=YES,STABLE-RENDITION-ID=\"%s\",URI=\"%s/index.m3u8\"\n",
		captionGroup, name, more, c.Folder, c.Folder)
}
