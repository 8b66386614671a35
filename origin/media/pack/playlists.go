package pack

import (
	"context"
	"fmt"
	"math"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/internal/model"
)

// CheckPlaylists checks that the playlists of an imported manifest are those that Pack would
// write. A forged playlist could send players to any server.
func CheckPlaylists(ctx context.Context, m *model.Manifest, read func(context.Context, model.Blob) ([]byte, error)) error {
	const op = "origin/media/pack.CheckPlaylists"
	want := map[string]string{"master.m3u8": master(m)}
	if m.AV1 != nil {
		want[model.AV1Master] = av1Master(m)
	}
	for _, rc := range m.AllRenditions() {
		want[rc.Name+"/index.m3u8"] = hls.Playlist(rc, m.KeyWindow, false)
	}
	if m.Captioned != nil {
		want[captionedFile] = captioned(m)
	}
	for _, c := range m.Captions {
		want[c.Folder+"/index.m3u8"] = captionPlaylist(c)
	}
	if m.Sprites != nil {
		want[m.Named(spriteFolder)+"/index.m3u8"] = spritePlaylist(m, m.Sprites)
	}
	blobs := Paths(m)
	for path, text := range want {
		if blobs[path].Size != int64(len(text)) {
			return fault.New(op, fault.Invalid, "%s is %d bytes, want %d", path, blobs[path].Size, len(text))
		}
		got, err := read(ctx, blobs[path])
		if err != nil {
			return fault.Wrap(op, err)
		}
		if string(got) != text {
			return fault.New(op, fault.Invalid, "%s is not the playlist of this manifest", path)
		}
	}
	return nil
}

// audioGroup is the GROUP-ID of all audio renditions.
const audioGroup = "audio"

// master writes the Multivariant Playlist (RFC 8216bis, 4.4.6). A Variant Stream is a video rendition together with the
// audio group. Its bandwidth includes the audio rendition with the highest one.
func master(m *model.Manifest) string {
	if m.IsShow() {
		return hls.ShowMaster(m, hls.RecordingFile)
	}
	var b strings.Builder
	// Every edge serves `steering` next to this playlist. With the stable ids it can name each playlist at another
	// edge (RFC 8216bis, 7).
	fmt.Fprintf(&b, "#EXTM3U\n#EXT-X-VERSION:%d\n#EXT-X-INDEPENDENT-SEGMENTS\n#EXT-X-CONTENT-STEERING:SERVER-URI=\"steering\",PATHWAY-ID=\".\"\n", hls.Version)
	var peak, average int
	codecs, first, taken := "", true, map[string]bool{}
	for _, rc := range m.Renditions {
		if rc.Kind != model.AudioRendition {
			continue
		}
		b.WriteString(media(rc, nameOf(rc, m.Renditions, taken), first))
		first = false
		peak, average = max(peak, rc.Bandwidth), max(average, rc.AverageBandwidth)
		if !strings.Contains(codecs, rc.Codecs) {
			codecs += "," + rc.Codecs
		}
	}
	for _, rc := range m.Renditions {
		if rc.Kind != model.VideoRendition {
			continue
		}
		fmt.Fprintf(&b, "#EXT-X-STREAM-INF:BANDWIDTH=%d,AVERAGE-BANDWIDTH=%d,CODECS=\"%s\",RESOLUTION=%dx%d,FRAME-RATE=%.3f,STABLE-VARIANT-ID=\"%s\",PATHWAY-ID=\".\"",
			rc.Bandwidth+peak, rc.AverageBandwidth+average, rc.Codecs+codecs, rc.Width, rc.Height, rc.FrameRate, rc.Name)
		if !first {
			fmt.Fprintf(&b, ",AUDIO=\"%s\"", audioGroup)
		}
		fmt.Fprintf(&b, "\n%s/index.m3u8\n", rc.Name)
	}
	return b.String()
}

// media writes the EXT-X-MEDIA tag of an audio rendition.
func media(rc model.RenditionContent, name string, first bool) string {
	lang, def := "", "NO"
	if code := languageOf(rc.Language).code; code != "" {
		lang = fmt.Sprintf(",LANGUAGE=\"%s\"", code)
	}
	if first {
		def = "YES"
	}
	selection := "AUTOSELECT=YES"
	if rc.Role == model.AudioDescription {
		selection += `,CHARACTERISTICS="public.accessibility.describes-video"`
	} else if rc.Role == model.Commentary && !first {
		selection = "AUTOSELECT=NO"
	}
	return fmt.Sprintf("#EXT-X-MEDIA:TYPE=AUDIO,GROUP-ID=\"%s\",NAME=\"%s\"%s,DEFAULT=%s,%s,CHANNELS=\"2\",STABLE-RENDITION-ID=\"%s\",URI=\"%s/index.m3u8\"\n",
		audioGroup, name, lang, def, selection, rc.Name, rc.Name)
}

// bandwidth returns the peak and average bit rates of segments, in bits per second. A last segment that is much shorter
// than the others does not count for the peak.
func bandwidth(segments []model.Segment) (peak, average int) {
	var bits, seconds float64
	longest := 0.0
	for _, s := range segments {
		longest = max(longest, s.Duration.Seconds())
	}
	for _, s := range segments {
		sec := s.Duration.Seconds()
		bits += float64(s.Size) * 8
		seconds += sec
		if sec >= longest/2 && sec > 0 {
			peak = max(peak, int(math.Ceil(float64(s.Size)*8/sec)))
		}
	}
	if seconds == 0 {
		return 0, 0
	}
	return peak, int(math.Ceil(bits / seconds))
}
