package playback

import (
	"context"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/edge/content/cache"
	"github.com/streamgate/streamgate/edge/reply"
	"github.com/streamgate/streamgate/edge/reports/audience"
	"github.com/streamgate/streamgate/edge/reports/cmcd"
	"github.com/streamgate/streamgate/internal/model"
)

// cdnEdge has the collaborators of a Handler. Each ticket is an active session, and all blobs are empty.
type cdnEdge struct {
	Sessions
	video  *model.PublicVideo
	missed []int
}

func (e *cdnEdge) Grant(t model.Ticket) *model.Grant {
	return &model.Grant{Session: model.SessionID(t), Video: "v", File: model.SessionID(t).File(),
		State: model.Active, Context: context.Background(), ExpiresAt: time.Now().Add(time.Hour)}
}

func (e *cdnEdge) Video(context.Context, model.VideoID) (*model.PublicVideo, error) {
	return e.video, nil
}

func (e *cdnEdge) Key(context.Context, model.VideoID, int, *model.Grant) ([]byte, error) {
	return make([]byte, keyBytes), nil
}

func (e *cdnEdge) Open(context.Context, model.Blob) (cache.Object, cache.Outcome, error) {
	return cache.Object{}, cache.Miss, nil
}

func (e *cdnEdge) Missed(_ model.VideoID, _ string, number int) { e.missed = append(e.missed, number) }
func (e *cdnEdge) Served(model.VideoID, string, int)            {}

// withCDN returns a Handler for a second file, whose three segments are in the key windows 5 and 6.
func withCDN(t *testing.T) (*Handler, *cdnEdge) {
	blob, reg := model.Blob{CID: "c"}, prometheus.NewRegistry()
	e := &cdnEdge{video: &model.PublicVideo{ID: "v", Manifest: &model.Manifest{Duration: 6 * time.Second, FirstWindow: 5, KeyWindows: 7,
		Renditions: []model.RenditionContent{{Rendition: model.Rendition{Name: "720p", Kind: model.VideoRendition}, Playlist: blob,
			Segments: []model.Segment{{Blob: blob, Window: 5}, {Blob: blob, Window: 5}, {Blob: blob, Window: 6}}}}}}}
	return New(Config{SegmentURL: "https://cdn.example", Sessions: e, Facts: e, Keys: e, Blobs: e, Prefetcher: e, Draining: func() bool { return false },
		UnderWay: func() int { return 0 }, Stopping: t.Context(), CMCD: cmcd.NewMetrics(reg), Audience: audience.New(), Metrics: NewMetrics(reg), Log: zap.NewNop()}), e
}

func TestWatchTimeComesFromKeysWhileThereIsACDN(t *testing.T) {
	h, _ := withCDN(t)
	for _, request := range []string{"GET a/key/5", "GET a/key/5", "GET a/720p/0.m4s", "GET a/key/6", "GET b/key/5", "HEAD b/key/6"} {
		method, path, _ := strings.Cut(request, " ")
		w := httptest.NewRecorder()
		if h.ServeHTTP(w, httptest.NewRequest(method, Prefix+path, nil)); w.Code != http.StatusOK {
			t.Fatalf("%s: %d %s", request, w.Code, w.Body)
		}
	}
	var counted []uint32
	h.Audience.Report(func(r model.Report) { counted = r.Counted.Segments })
	if want := []uint32{2, 2, 1}; !slices.Equal(counted, want) {
		t.Errorf("viewers of each segment: %v, want %v", counted, want)
	}
}

func TestAReplacedFileAddsWatchTimeButNoRetention(t *testing.T) {
	for _, cdn := range []string{"", "https://cdn.example"} {
		h, e := withCDN(t)
		v := e.video
		v.Manifest.Renditions[0].Segments[2].Duration, h.SegmentURL = 2*time.Second, cdn
		v.Previous, v.Earlier = []*model.Manifest{v.Manifest}, []model.EarlierFile{{Number: v.Manifest.Number()}}
		v.Manifest = &model.Manifest{Cut: 2}
		session := string(model.NewSessionID("").ForFile(1))
		for _, path := range []string{session + "/key/6", session + "/720p/2.m4s"} {
			h.ServeHTTP(httptest.NewRecorder(), httptest.NewRequest(http.MethodGet, Prefix+path, nil))
		}
		var got model.Counted
		h.Audience.Report(func(r model.Report) { got = *r.Counted })
		if got.WatchMS[model.DeviceOf("")] != 2000 || len(got.Segments) > 0 {
			t.Errorf("CDN %q: %+v", cdn, got)
		}
	}
}

func TestPullsOfACDNDriveThePrefetcher(t *testing.T) {
	h, e := withCDN(t)
	mux := http.NewServeMux()
	mux.HandleFunc("GET /segments/{video}/{rendition}/{number}/{file}", func(w http.ResponseWriter, r *http.Request) {
		if err := h.Pull(w, r); err != nil {
			t.Error(err)
		}
	})
	mux.ServeHTTP(httptest.NewRecorder(), httptest.NewRequest(http.MethodHead, "/segments/v/720p/0/c.m4s", nil))
	mux.ServeHTTP(httptest.NewRecorder(), httptest.NewRequest(http.MethodGet, "/segments/v/720p/1/c.m4s", nil))
	if !slices.Equal(e.missed, []int{1}) {
		t.Errorf("misses: %v", e.missed)
	}
}

func TestPlaylistsOfAPreviewDoNotNameTheCDN(t *testing.T) {
	h, e := withCDN(t)
	playlist := reply.NewFile(playlistType, "e", []byte("0.m4s\n"))
	for video, want := range map[model.VideoID]string{"v": "https://cdn.example/segments/v/720p/0/c.m4s\n", model.PreviewID("a"): "0.m4s\n"} {
		if got := h.forCDN(video, e.video.Manifest, object{kind: playlistObject, rendition: "720p"}, playlist, false); string(got.Plain) != want {
			t.Errorf("%s: %q", video, got.Plain)
		}
	}
}

func TestPlaylistsForTheCDNAreLimitedBySize(t *testing.T) {
	c := newCDNPlaylists(10)
	for _, id := range []string{"a", "b", "b", "c"} {
		c.add(id, reply.NewFile(playlistType, id, []byte("1234")))
	}
	if kept := c.known.Keys(); !slices.Equal(kept, []string{"b", "c"}) || c.bytes != 8 {
		t.Errorf("%v, %d bytes", kept, c.bytes)
	}
}
