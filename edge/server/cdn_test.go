package server_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/edge/server"
	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/internal/model"
)

const cdn = "https://cdn.example/films"

// startWithCDN starts a server whose video has real playlists and three small segments, two in the first key window.
func startWithCDN(t *testing.T) *harness {
	h := start(t, func(c *server.Config) {
		c.SegmentURL = cdn + "/"
		server.Patient(c)
	})
	h.setSegments("segment zero", "segment one", "segment two")
	master := h.blob([]byte("#EXTM3U\n#EXT-X-STREAM-INF:BANDWIDTH=1\n720p/index.m3u8\n"))
	h.changeVideo(func(v *model.PublicVideo) { v.Manifest.Master = master })
	return h
}

func (h *harness) setSegments(contents ...string) {
	rc := h.manifest().Renditions[0]
	rc.Segments = nil
	for n, content := range contents {
		rc.Segments = append(rc.Segments, model.Segment{Blob: h.blob([]byte(content)), Duration: 2 * time.Second, Window: n / 2})
	}
	rc.Playlist = h.blob([]byte(hls.Playlist(rc, 2, false)))
	h.changeVideo(func(v *model.PublicVideo) { v.Manifest.Renditions[0] = rc })
}

func (h *harness) manifest() *model.Manifest {
	v, _ := h.Video(h.t.Context(), video) // the fake always has it
	return v.Manifest
}

// pullPath returns the path from which a CDN pulls a segment of the current file.
func (h *harness) pullPath(number int) string {
	return fmt.Sprintf("/segments/v1/720p/%d/%s.m4s", number, h.manifest().Renditions[0].Segments[number].CID)
}

func TestPlaylistsNameOnlyMediaSegmentsAtTheCDN(t *testing.T) {
	h := startWithCDN(t)
	c := h.client("h2")
	got := h.do(c, "GET", play("720p/index.m3u8"), "")
	for _, want := range []string{`URI="init.mp4"`, `URI="../key/0"`, "\n" + cdn + h.pullPath(0) + "\n", "\n" + cdn + h.pullPath(2) + "\n"} {
		if !strings.Contains(got.body, want) {
			t.Errorf("no %q in %s", want, got.body)
		}
	}
	if strings.Contains(got.body, ticket) || got.header.Get("Cache-Control") != "private, no-cache" {
		t.Errorf("%v: %s", got.header, got.body)
	}
	for _, tc := range [][2]string{{"", "VLC/3.0.21 LibVLC/3.0.21"}, {"", "GStreamer souphttpsrc"}, {"?whole", ""}, {"?direct", ""}, {"?direct&CMCD=v%3D2", ""}} {
		direct := h.do(c, "GET", play("720p/index.m3u8"+tc[0]), "", "User-Agent", tc[1], "If-None-Match", got.header.Get("Etag"))
		if direct.status != 200 || !strings.Contains(direct.body, "\n0.m4s") || strings.Contains(direct.body, cdn) {
			t.Errorf("%q: %d %s", tc, direct.status, direct.body)
		}
	}
	for query, want := range map[string]string{"": "720p/index.m3u8\n", "?direct": "720p/index.m3u8?direct\n"} {
		if master := h.do(c, "GET", play("master.m3u8"+query), ""); !strings.HasSuffix(master.body, want) {
			t.Errorf("%q: %s", query, master.body)
		}
	}

	var opened struct {
		Start []string
		Files map[string][]byte
	}
	h.changeVideo(func(v *model.PublicVideo) { v.Gate = json.RawMessage(`{"public":true}`) })
	session := h.do(c, "POST", "/v1/videos/v1/sessions?start=files", "")
	if err := json.Unmarshal([]byte(session.body), &opened); err != nil || !slices.Contains(opened.Start, cdn+h.pullPath(0)) ||
		string(opened.Files["720p/index.m3u8"]) != got.body {
		t.Errorf("%v: %s", err, session.body)
	}
	policy := h.do(c, "GET", "/watch/v1", "").header.Get("Content-Security-Policy")
	if strings.Count(policy, " https://cdn.example;") != 2 {
		t.Errorf("media-src and connect-src must allow the CDN: %s", policy)
	}

	h.setSegments("a", "b", "c") // the packaged playlist has the same bytes
	if other := h.do(c, "GET", play("720p/index.m3u8"), ""); !strings.Contains(other.body, h.pullPath(0)) {
		t.Errorf("the playlist of another file: %s", other.body)
	}
	h.revoke()
	for _, file := range []string{"720p/index.m3u8", "key/0"} {
		if got := h.do(c, "GET", play(file), ""); got.status != 403 {
			t.Errorf("%s after the right was lost: %d", file, got.status)
		}
	}
}

func TestCDNGetsTheSameImmutableResponseForEverybody(t *testing.T) {
	h := startWithCDN(t)
	c, path := h.client("h1"), h.pullPath(0)
	etag := `"` + h.manifest().Renditions[0].Segments[0].CID + `"`
	for _, tc := range []struct {
		method, query string
		headers       []string
		status        int
		body, length  string
	}{
		{"GET", "", nil, 200, "segment zero", "12"},
		{"GET", "?whole", []string{"User-Agent", "LibVLC/3", "Origin", "https://page.example", "Accept-Encoding", "gzip"}, 200, "segment zero", "12"},
		{"HEAD", "", nil, 200, "", "12"},
		{"GET", "", []string{"Range", "bytes=8-"}, 206, "zero", "4"},
		{"GET", "", []string{"Range", "bytes=8-", "If-Range", `"other"`}, 200, "segment zero", "12"},
		{"GET", "", []string{"If-None-Match", etag}, 304, "", ""},
	} {
		got := h.do(c, tc.method, path+tc.query, "", tc.headers...)
		if got.status != tc.status || got.body != tc.body {
			t.Errorf("%v: %d %q", tc, got.status, got.body)
		}
		for name, want := range map[string]string{"Cache-Control": "public, max-age=31536000, immutable, no-transform", "Etag": etag, "Content-Length": tc.length,
			"Access-Control-Allow-Origin": "*", "Vary": "", "Alt-Svc": "", "Strict-Transport-Security": "", "Set-Cookie": ""} {
			if got.header.Get(name) != want {
				t.Errorf("%v: %s is %q, want %q", tc, name, got.header.Get(name), want)
			}
		}
		if tc.status == 206 && got.header.Get("Content-Range") != "bytes 8-11/12" {
			t.Error(got.header)
		}
	}
	for status, headers := range map[int][]string{416: {"Range", "bytes=12-"}, 412: {"If-Match", `"other"`}} {
		if got := h.do(c, "GET", path, "", headers...); got.status != status || got.header.Get("Cache-Control") != "no-store" {
			t.Errorf("%v: %d %v", headers, got.status, got.header)
		}
	}
	if got := h.do(c, "OPTIONS", path, "", "Origin", "https://any.example", "Access-Control-Request-Method", "GET"); got.status != 204 || got.header.Get("Access-Control-Allow-Headers") != "*" {
		t.Errorf("preflight: %d %v", got.status, got.header)
	}
	if got := h.do(c, "POST", path, ""); got.status != 405 {
		t.Errorf("POST: %d", got.status)
	}
	// The load that makes an edge full includes these bytes.
	h.await(func() bool { return h.metric(`streamgate_edge_sent_bytes_total{proto="h1"}`) == 40 })
}

func TestCDNGetsNothingButSegmentsOfPublishedVideos(t *testing.T) {
	h := startWithCDN(t)
	c, path, m := h.client("h2"), h.pullPath(0), h.manifest()
	cid, secret := m.Renditions[0].Segments[0].CID, h.blob([]byte("a frame"))
	h.changeVideo(func(v *model.PublicVideo) {
		v.Still, v.Manifest.Poster = &secret, &secret
		v.Manifest.Sprites = &model.Sprites{Segments: []model.Segment{{Blob: secret}}}
		v.Manifest.Captions = []model.Captions{{Folder: "captions-0", Segments: []model.Segment{{Blob: secret}}}}
	})
	refused := func(path string) {
		t.Helper()
		if got := h.do(c, "GET", path, "", "If-None-Match", "*"); got.status != 404 || got.header.Get("Cache-Control") != "no-store" {
			t.Errorf("%s: %d %v", path, got.status, got.header)
		}
	}
	for _, rest := range []string{"", "v1/720p/init.mp4", "v1/key/0", "v1/poster.jpg", "v1/720p/0/" + cid, "v1/720p/00/" + cid + ".m4s", "v1/720p/1/" + cid + ".m4s",
		"v1/720p/3/" + cid + ".m4s", "v1/720p/-1/" + cid + ".m4s", "unpublished/720p/0/" + cid + ".m4s", "preview-abc/720p/0/" + cid + ".m4s",
		"v1/720p/0/" + m.Renditions[0].Init.CID + ".m4s", "v1/720p/0/" + secret.CID + ".m4s", "v1/sprites/0/" + secret.CID + ".m4s", "v1/captions-0/0/" + secret.CID + ".m4s"} {
		refused("/segments/" + rest)
	}

	h.setSegments("a new file")
	h.changeVideo(func(v *model.PublicVideo) { v.Previous = []*model.Manifest{m} })
	if got := h.do(c, "GET", path, ""); got.body != "segment zero" {
		t.Errorf("a replaced file that viewers may finish: %d %s", got.status, got.body)
	}
	h.changeVideo(func(v *model.PublicVideo) { v.Previous = nil })
	refused(path)

	without := start(t)
	if got := without.do(without.client("h2"), "GET", without.pullPath(0), ""); got.status != 404 {
		t.Errorf("without edge.segment_url: %d", got.status)
	}
}

func TestViewersOfAGrowingVideoStayAtTheEdge(t *testing.T) {
	h := startWithCDN(t)
	c, complete := h.client("h2"), h.manifest()
	h.changeVideo(func(v *model.PublicVideo) {
		v.Manifest.Whole, v.Manifest.Renditions[0].Playlist = time.Hour, model.Blob{}
	})
	if got := h.do(c, "GET", h.pullPath(0), ""); got.status != 404 {
		t.Errorf("pull: %d", got.status)
	}
	if got := h.do(c, "GET", play("720p/index.m3u8"), ""); !strings.Contains(got.body, "\n0.m4s\n") {
		t.Error(got.body)
	}
	master := strings.Fields(h.do(c, "GET", play("master.m3u8"), "").body)
	h.changeVideo(func(v *model.PublicVideo) { v.Manifest = complete })
	if got := h.do(c, "GET", play(master[len(master)-1]), ""); !strings.Contains(got.body, "\n0.m4s\n") || !strings.Contains(got.body, "ENDLIST") {
		t.Errorf("a reload changed the URIs: %s", got.body)
	}
}
