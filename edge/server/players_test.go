package server_test

import (
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	vlc       = "VLC/3.0.24 LibVLC/3.0.24"
	gstreamer = "GStreamer souphttpsrc 1.22.0 libsoup/3.2.3"
	chromium  = "Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/140.0.0.0 Safari/537.36"

	masterPlaylist = `#EXTM3U
#EXT-X-CONTENT-STEERING:SERVER-URI="steering",PATHWAY-ID="."
#EXT-X-MEDIA:TYPE=AUDIO,GROUP-ID="audio",NAME="audio",URI="audio/index.m3u8"
#EXT-X-STREAM-INF:BANDWIDTH=1,PATHWAY-ID=".",AUDIO="audio"
720p/index.m3u8
`
	mediaPlaylist = `#EXTM3U
#EXT-X-MAP:URI="init.mp4"
#EXT-X-KEY:METHOD=AES-128,URI="../key/0"
#EXTINF:2.000000,
0.m4s
#EXT-X-ENDLIST
`
)

// withPlaylists gives the video realistic playlists.
func (h *harness) withPlaylists() {
	master, media := h.blob([]byte(masterPlaylist)), h.blob([]byte(mediaPlaylist))
	h.changeVideo(func(v *model.PublicVideo) { v.Manifest.Master, v.Manifest.Renditions[0].Playlist = master, media })
}

// decryptPrefix decrypts the prefix of a segment together with the segment's first box.
func decryptPrefix(prefix string, segment int) (string, error) {
	key := [16]byte{} // of window 0
	plain, err := hls.Decrypt(append([]byte(prefix), hls.Encrypt([]byte("moof"), key, segment)...), key, segment)
	return string(plain), err
}

func TestVLCGetsNoContentLengthOfSegments(t *testing.T) {
	h := start(t)
	for _, protocol := range []string{"h1", "h2"} {
		c := h.client(protocol)
		if got := h.do(c, "GET", play("720p/0.m4s"), "", "User-Agent", vlc); got.body != "segment zero" || got.header.Get("Content-Length") != "" {
			t.Errorf("%s: %q, Content-Length %q", protocol, got.body, got.header.Get("Content-Length"))
		}
		if got := h.do(c, "GET", play("720p/0.m4s"), "", "User-Agent", chromium); got.header.Get("Content-Length") != "12" {
			t.Errorf("%s: Chromium gets Content-Length %q", protocol, got.header.Get("Content-Length"))
		}
	}
}

func TestVLCGetsNoSegmentThatEndsWithAFullPiece(t *testing.T) {
	h := start(t)
	got := h.do(h.client("h2"), "GET", play("720p/2.m4s"), "", "User-Agent", vlc) // its size is a multiple of VLC's pieces
	prefix, ok := strings.CutSuffix(got.body, string(large))
	if !ok || len(got.body)%(32<<10) == 0 || got.header.Get("Content-Length") != "" {
		t.Fatalf("%d bytes, Content-Length %q", len(got.body), got.header.Get("Content-Length"))
	}
	if plain, err := decryptPrefix(prefix, 2); err != nil || plain[4:8] != "free" || !strings.HasSuffix(plain, "moof") {
		t.Errorf("prefix %x, %v", plain, err)
	}
}

func TestGStreamerGetsTheInitSegmentInEachSegment(t *testing.T) {
	h := start(t)
	h.withPlaylists()
	c := h.client("h2")
	want := strings.Replace(strings.Replace(mediaPlaylist, "#EXT-X-MAP:URI=\"init.mp4\"\n", "", 1), "0.m4s", "0.m4s?whole", 1)
	for _, request := range [][]string{{"720p/index.m3u8", gstreamer}, {"720p/index.m3u8?whole", "a television"}} {
		if got := h.do(c, "GET", play(request[0]), "", "User-Agent", request[1]); got.body != want {
			t.Errorf("%s for %s: %s", request[0], request[1], got.body)
		}
	}
	if got := h.do(c, "GET", play("master.m3u8?whole"), ""); !strings.Contains(got.body, "\n720p/index.m3u8?whole\n") || !strings.Contains(got.body, `URI="audio/index.m3u8?whole"`) {
		t.Errorf("master playlist: %s", got.body)
	}
	got := h.do(c, "GET", play("720p/0.m4s?whole"), "")
	prefix, ok := strings.CutSuffix(got.body, "segment zero")
	plain, err := decryptPrefix(prefix, 0)
	if !ok || err != nil || !strings.HasPrefix(plain, "init") || !strings.HasSuffix(plain, "moof") {
		t.Errorf("%d %q: %q, %v", got.status, got.body, plain, err)
	}
}

// The key of a window is remembered for a moment. Another file for a video that failed has another one.
func TestSegmentsOfAnotherFileGetItsKey(t *testing.T) {
	h := start(t)
	c := h.client("h2")
	var asked atomic.Int32
	count := func() { asked.Add(1) }
	h.keyRequests.Store(&count)
	for range 2 {
		h.do(c, "GET", play("720p/0.m4s?whole"), "")
	}
	if n := asked.Load(); n != 1 {
		t.Errorf("%d requests for the key of one window", n)
	}
	other := h.blob([]byte("another file"))
	h.changeVideo(func(v *model.PublicVideo) {
		segments := slices.Clone(v.Manifest.Renditions[0].Segments)
		segments[0].Blob = other
		v.Manifest.Renditions[0].Segments = segments
	})
	if got := h.do(c, "GET", play("720p/0.m4s?whole"), ""); !strings.HasSuffix(got.body, "another file") || asked.Load() != 2 {
		t.Errorf("%d %q after %d requests for keys, want 2", got.status, got.body, asked.Load())
	}
}

func TestBrowsersFindOtherEdgesInTheMasterPlaylist(t *testing.T) {
	h := start(t)
	h.withPlaylists()
	h.others.set([]string{otherEdge}, nil, nil)
	c := h.client("h2")
	there := otherEdge + play("")
	const id = "edge-2.example_8443"
	want := `#EXTM3U
#EXT-X-CONTENT-STEERING:SERVER-URI="steering?listed",PATHWAY-ID="."
#EXT-X-MEDIA:TYPE=AUDIO,GROUP-ID="audio",NAME="audio",URI="audio/index.m3u8"
#EXT-X-MEDIA:TYPE=AUDIO,GROUP-ID="` + id + `-audio",NAME="audio",URI="` + there + `audio/index.m3u8"
#EXT-X-STREAM-INF:BANDWIDTH=1,PATHWAY-ID=".",AUDIO="audio",CLOSED-CAPTIONS=NONE
720p/index.m3u8
#EXT-X-STREAM-INF:BANDWIDTH=1,PATHWAY-ID="` + id + `",AUDIO="` + id + `-audio",CLOSED-CAPTIONS=NONE
` + there + `720p/index.m3u8
`
	if got := h.do(c, "GET", play("master.m3u8"), "", "User-Agent", chromium); got.body != want {
		t.Errorf("got %s", got.body)
	}
	withoutSteering := "#EXTM3U\n" + strings.Join(strings.SplitAfter(want, "\n")[2:], "")
	if got := h.do(c, "GET", play("master.m3u8?backup"), ""); got.body != withoutSteering {
		t.Errorf("without steering: %s", got.body)
	}
	alone := strings.Replace(masterPlaylist, `AUDIO="audio"`+"\n", `AUDIO="audio",CLOSED-CAPTIONS=NONE`+"\n", 1)
	for _, request := range [][]string{{"master.m3u8?alone", chromium}, {"master.m3u8", vlc}, {"master.m3u8", "Lavf/59.27.100"}} {
		if got := h.do(c, "GET", play(request[0]), "", "User-Agent", request[1]); got.body != alone {
			t.Errorf("%s for %s: %s", request[0], request[1], got.body)
		}
	}
	if got := h.do(c, "GET", play("steering?listed"), ""); strings.Contains(got.body, "PATHWAY-CLONES") || !strings.Contains(got.body, `"PATHWAY-PRIORITY":[".","`+id+`"]`) {
		t.Errorf("steering: %s", got.body)
	}
}
