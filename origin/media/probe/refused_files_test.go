package probe_test

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/media/probe"
	"github.com/streamgate/streamgate/test/harness/recording"
)

// upload is a file that must be refused.
type upload struct {
	path string
	kind fault.Kind
	says string // part of the reason
	// refers is set if the file names another file or a server.
	refers bool
}

// hostile are uploads that must be refused.
func hostile(t *testing.T, listener string) map[string]upload {
	made := recording.Make(t, "-f lavfi -i testsrc2=s=320x180:r=30:d=4", map[string]string{
		"good.mp4":     "-g 30 -movflags +faststart" + x264,
		"a.mkv":        x264,
		"index.mp4":    "-t 3" + x264,
		"a.jpg":        "-frames:v 1",
		"a.gif":        "-frames:v 1",
		"shape.mkv":    "-t 1 -r 5 -vf setsar=1000/1" + x264,
		"short.mp4":    "-t 0.2" + x264,
		"dot.mp4":      "-t 1 -r 10 -vf scale=8:8,setsar=1" + x264,
		"drm.mp4":      "-t 1 -r 10 -encryption_scheme cenc-aes-ctr -encryption_key 76a6c65c5ea762046bd749a2e632ccbb -encryption_kid a7e61c373e219033c21091fa607bf3b8" + x264,
		"too-wide.mp4": "-frames:v 1 -vf scale=8192:4624,setsar=1" + x264,
	})
	half := func(name string) string {
		b, err := os.ReadFile(made[name])
		if err != nil {
			t.Fatal(err)
		}
		return text(t, name, string(b[:len(b)/2]))
	}
	neighbour := filepath.Join(filepath.Dir(made["good.mp4"]), "list.mp4")
	if err := os.WriteFile(neighbour, []byte("ffconcat version 1.0\nfile good.mp4\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	m3u8 := "#EXTM3U\n#EXT-X-TARGETDURATION:10\n#EXTINF:10,\n%s\n#EXT-X-ENDLIST\n"
	return map[string]upload{
		"empty file":               {text(t, "a.mp4", ""), fault.Invalid, "empty", false},
		"text":                     {text(t, "a.mp4", strings.Repeat("no video at all\n", 1000)), fault.Unsupported, "is a text", false},
		"random bytes":             {text(t, "a.mp4", noise(1<<16)), fault.Unsupported, "format is not supported", false},
		"HLS playlist to a file":   {text(t, "a.mp4", fmt.Sprintf(m3u8, "file://"+made["good.mp4"])), fault.Unsupported, "is a playlist", true},
		"HLS playlist to a server": {text(t, "a.mp4", fmt.Sprintf(m3u8, listener+"/a.ts")), fault.Unsupported, "is a playlist", true},
		"DASH manifest":            {text(t, "a.mp4", `<?xml version="1.0"?><MPD xmlns="urn:mpeg:dash:schema:mpd:2011"><Period><BaseURL>`+listener+`</BaseURL></Period></MPD>`), fault.Unsupported, "is a playlist", true},
		"concat of a neighbour":    {neighbour, fault.Unsupported, "is a playlist", true},
		"SDP":                      {text(t, "a.mp4", "v=0\no=- 0 0 IN IP4 127.0.0.1\nm=video 5004 RTP/AVP 96\na=rtpmap:96 H264/90000\n"), fault.Unsupported, "is a playlist", true},
		"SVG":                      {text(t, "a.mp4", `<svg xmlns="http://www.w3.org/2000/svg"><image href="file:///etc/passwd"/></svg>`), fault.Unsupported, "a photo (SVG)", true},
		"photo":                    {made["a.jpg"], fault.Unsupported, "a photo (JPEG)", false},
		"photo in a GIF":           {made["a.gif"], fault.Unsupported, "is a photo", false},
		"no index":                 {half("index.mp4"), fault.Invalid, "breaks off", false},
		"half of an MP4":           {half("good.mp4"), fault.Invalid, "breaks off", false},
		"half of an MKV":           {half("a.mkv"), fault.Invalid, "breaks off", false},
		"pixel bomb":               {made["too-wide.mp4"], fault.TooLarge, "8192", false},
		"pixels of absurd shape":   {made["shape.mkv"], fault.TooLarge, "megapixels", false},
		"too short":                {made["short.mp4"], fault.Unsupported, "shorter", false},
		"dot":                      {made["dot.mp4"], fault.Unsupported, "8×8", false},
		"film under DRM":           {made["drm.mp4"], fault.Unsupported, "protected (DRM)", false},
	}
}

func noise(n int) string {
	b, x := make([]byte, n), uint32(1)
	for i := range b {
		x = x*1664525 + 1013904223
		b[i] = byte(x >> 24)
	}
	return string(b)
}

func TestHostileUploadsAreRefusedWithAReason(t *testing.T) {
	var hits atomic.Int32
	srv := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { hits.Add(1) }))
	defer srv.Close()
	files := hostile(t, srv.URL)
	for name, r := range map[string]probe.Runner{"in the sandbox": nil, "by the whitelists alone": bare{}} {
		t.Run(name, func(t *testing.T) {
			p := prober(t, r, probe.Config{})
			for name, c := range files {
				if r != nil && !c.refers {
					continue // the sandbox makes no difference
				}
				s, err := p.Run(t.Context(), c.path)
				if err == nil || fault.KindOf(err) != c.kind || !strings.Contains(fault.Detail(err), c.says) || fault.FieldOf(err) != "file" {
					t.Errorf("%s: %+v, kind %v: %v", name, s, fault.KindOf(err), err)
				}
				if err != nil && strings.Contains(fault.Detail(err), "/") && !strings.Contains(fault.Detail(err), "MP4") {
					t.Errorf("%s: the message reveals a path: %v", name, err)
				}
			}
			if hits.Load() != 0 {
				t.Errorf("ffprobe sent %d requests", hits.Load())
			}
		})
	}
}

func TestVideoOverTheTimeLimitIsRefused(t *testing.T) {
	p := prober(t, nil, probe.Config{MaxDuration: 2 * time.Second})
	_, err := p.Run(t.Context(), made(t, "a.mp4", "-f lavfi -i testsrc2=s=64x36:r=10:d=3"+x264))
	if fault.KindOf(err) != fault.TooLarge || !strings.Contains(fault.Detail(err), "longer than 2s") {
		t.Error(err)
	}
}

func TestInternalErrorsAreNotRefusals(t *testing.T) {
	p := prober(t, nil, probe.Config{})
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := p.Run(ctx, made(t, "a.mp4", "-f lavfi -i testsrc2=s=64x36:r=10:d=1"+x264)); fault.KindOf(err) != fault.Unavailable {
		t.Error(err)
	}
	if _, err := p.Run(t.Context(), filepath.Join(t.TempDir(), "gone")); fault.KindOf(err) != fault.NotFound {
		t.Error(err)
	}
}
