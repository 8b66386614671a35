package viewer_test

import (
	"bytes"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/test/harness/viewer"
)

// edge serves fixed files to a session and refuses everything else.
func edge(t *testing.T, files map[string]string) (viewer.Client, viewer.Session) {
	srv := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if body, ok := files[r.URL.Path]; ok {
			_, _ = io.WriteString(w, body)
			return
		}
		fault.WriteProblem(w, fault.ProblemOf(fault.New("edge", fault.Forbidden, "no pass")))
	}))
	t.Cleanup(srv.Close)
	s := viewer.Session{HLS: "https://gone/play/t/master.m3u8", Events: "https://gone/events?ticket=t"}
	return viewer.Client{HTTP: srv.Client()}, s.At(srv.URL)
}

func TestSegmentIsDecryptedWithTheKeyOfItsWindow(t *testing.T) {
	key, plain := [16]byte{1}, []byte("\x00\x00\x00\x08moof")
	c, s := edge(t, map[string]string{
		"/play/t/master.m3u8": "#EXTM3U\n#EXT-X-STREAM-INF:BANDWIDTH=1\nlow/index.m3u8\n",
		"/play/t/low/index.m3u8": "#EXTM3U\n#EXT-X-MAP:URI=\"init.mp4\"\n#EXT-X-KEY:METHOD=AES-128,URI=\"../key/0\"\n#EXTINF:2.000000,\n0.m4s\n" +
			"#EXT-X-KEY:METHOD=AES-128,URI=\"../key/1\"\n#EXTINF:1.500000,\n1.m4s\n",
		"/play/t/key/1":     string(key[:]),
		"/play/t/low/1.m4s": string(hls.Encrypt(plain, key, 1)),
	})
	p, err := c.Playlist(t.Context(), s)
	want := viewer.Segment{Number: 1, Duration: 1500 * time.Millisecond, Path: "low/1.m4s", Key: "key/1", Init: "low/init.mp4"}
	if err != nil || p.Init != "low/init.mp4" || len(p.Segments) != 2 || p.Segments[1] != want {
		t.Fatalf("playlist %+v, %v", p, err)
	}
	if got, err := c.Play(t.Context(), s, want); err != nil || !bytes.Equal(got, plain) {
		t.Errorf("segment %q, %v", got, err)
	}
	if _, err := want.Decrypt(hls.Encrypt(plain, key, 1), make([]byte, 16)); err == nil {
		t.Error("a wrong key decrypted the segment")
	}
}

func TestRefusalKeepsItsStatusAndKind(t *testing.T) {
	c, s := edge(t, nil)
	_, err := c.Fetch(t.Context(), s.URL("key/0"))
	if viewer.Status(err) != http.StatusForbidden || fault.KindOf(err) != fault.Forbidden {
		t.Errorf("got %v, want a refusal with status 403", err)
	}
}

func TestEventsOtherThanStatesAreSkipped(t *testing.T) {
	c, s := edge(t, map[string]string{"/events": ": ping\n\nevent: other\ndata: 1\n\nevent: state\ndata: {\"session\":\"a\"}\n\n"})
	events, err := c.Events(t.Context(), s)
	if err != nil {
		t.Fatal(err)
	}
	defer events.Close()
	if info, err := events.Next(); err != nil || info.Session != "a" {
		t.Errorf("first state %+v, %v", info, err)
	}
	if _, err := events.Next(); !errors.Is(err, io.EOF) {
		t.Errorf("after the last state: %v", err)
	}
}
