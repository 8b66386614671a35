package server

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"
	"testing/fstest"
	"time"

	"github.com/ipfs/go-cid"
	"github.com/multiformats/go-multihash"
	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/edge/access/pairing"
	"github.com/streamgate/streamgate/edge/access/signin"
	"github.com/streamgate/streamgate/edge/content/cache"
	"github.com/streamgate/streamgate/edge/overload"
	"github.com/streamgate/streamgate/edge/playback"
	"github.com/streamgate/streamgate/internal/model"
)

// fakes has the collaborators of a server with one session and one segment. The embedded
// interfaces are nil, because these tests call only the methods below.
type fakes struct {
	Sessions
	playback.Keys
	Messages
	pairing.Store
	pairing.Rights
	signin.Nonces
	signin.Vouchers

	grant *model.Grant
	video *model.PublicVideo
	data  []byte
}

func (f *fakes) Waiting() int                              { return 0 }
func (f *fakes) Crowded() bool                             { return false }
func (f *fakes) SignedOut(model.LoginID) bool              { return false }
func (f *fakes) Grant(model.Ticket) *model.Grant           { return f.grant }
func (f *fakes) NewestTicket(t model.Ticket) model.Ticket  { return t }
func (f *fakes) Better(string) []string                    { return nil }
func (f *fakes) ForViewers(string) []string                { return nil }
func (f *fakes) ForSession(string, string) []string        { return nil }
func (f *fakes) All() []string                             { return nil }
func (f *fakes) Draining() bool                            { return false }
func (f *fakes) Changed() <-chan struct{}                  { return nil }
func (f *fakes) Confirmed(model.ChainID) (time.Time, bool) { return time.Now(), true }
func (f *fakes) Video(context.Context, model.VideoID) (*model.PublicVideo, error) {
	return f.video, nil
}
func (f *fakes) Missed(model.VideoID, string, int) {}
func (f *fakes) Served(model.VideoID, string, int) {}
func (f *fakes) Fetch(_ context.Context, _ model.Blob, _ int, w cache.Sink) error {
	if _, err := w.Write(f.data); err != nil {
		return err
	}
	return w.Prove()
}

func (f *fakes) Handler(string) http.Handler { return nil }
func (f *fakes) Trial() (model.Trial, <-chan struct{}) {
	return model.Trial{Stage: model.TrialProven}, nil
}

// fakeLoad is a load in percent.
type fakeLoad struct {
	atomic.Int64
	crowded, late atomic.Bool // too many viewers arrive; watchers are late because of that
}

func (l *fakeLoad) Percent() int                                     { return int(l.Load()) }
func (l *fakeLoad) Full() bool                                       { return l.Load() >= 100 }
func (l *fakeLoad) Enter(context.Context, overload.Arrival) bool     { return !l.crowded.Load() }
func (l *fakeLoad) Entered()                                         {}
func (l *fakeLoad) RoomToWait(int) int                               { return 1 }
func (l *fakeLoad) Late() bool                                       { return l.late.Load() }
func (l *fakeLoad) Refuse() time.Duration                            { return 2500 * time.Millisecond }
func (l *fakeLoad) Run(context.Context, overload.Traffic, func(int)) {}

// oneEdge is another edge that takes all viewers.
type oneEdge string

func (e oneEdge) Better(string) []string             { return nil }
func (e oneEdge) ForViewers(string) []string         { return []string{string(e)} }
func (e oneEdge) ForSession(string, string) []string { return []string{string(e)} }
func (e oneEdge) All() []string                      { return []string{string(e)} }
func (e oneEdge) Changed() <-chan struct{}           { return nil }

// discard is a response writer that discards everything, as cheaply as possible.
type discard struct {
	header   http.Header
	status   int
	deadline time.Time
}

func (d *discard) Header() http.Header                { return d.header }
func (d *discard) WriteHeader(status int)             { d.status = status }
func (d *discard) Write(p []byte) (int, error)        { return len(p), nil }
func (d *discard) FlushError() error                  { return nil }
func (d *discard) SetWriteDeadline(t time.Time) error { d.deadline = t; return nil }
func (d *discard) SetReadDeadline(time.Time) error    { return nil }

// withSegment returns a server without a port that has one segment of 500 KiB in memory, and a
// request for it.
func withSegment(tb testing.TB, configure func(*Config, *Parts)) (*Server, *http.Request) {
	tb.Helper()
	data := bytes.Repeat([]byte("x"), 500<<10)
	sum := sha256.Sum256(data)
	mh, err := multihash.Encode(sum[:], multihash.SHA2_256)
	if err != nil {
		tb.Fatal(err)
	}
	blob := model.Blob{CID: cid.NewCidV1(cid.Raw, mh).String(), Size: int64(len(data))}
	f := &fakes{data: data, video: &model.PublicVideo{Gate: json.RawMessage(`{}`), Manifest: &model.Manifest{Renditions: []model.RenditionContent{
		{Rendition: model.Rendition{Name: "720p"}, Segments: []model.Segment{{Blob: blob}}}}}},
		grant: &model.Grant{State: model.Active, Context: tb.Context(), ExpiresAt: time.Now().Add(time.Hour), Chains: []model.ChainID{1}, MaxStaleness: time.Minute}}
	c, err := cache.New(cache.Config{MemoryBytes: 64 << 20}, f, zap.NewNop(), cache.NewMetrics(prometheus.NewRegistry()))
	if err != nil {
		tb.Fatal(err)
	}
	if err := c.Fill(tb.Context(), blob); err != nil {
		tb.Fatal(err)
	}
	cfg := Config{Node: "edge-1", PublicURL: "https://edge.example", Domains: []string{"edge.example"}, PerSession: 1 << 30}
	parts := Parts{Sessions: f, Views: f, Facts: f, Keys: f, Blobs: c, Prefetcher: f, Login: f, Nonces: f, Vouchers: f, Tokens: &signin.Tokens{}, Pairings: f, Rights: f,
		Gate:  func(json.RawMessage) (model.Gate, error) { return model.Gate{}, nil },
		Words: func(model.Gate) string { return "" }, Ready: func() error { return nil },
		Standing: f, Plays: f, Siblings: f, Drain: f, Load: &fakeLoad{}, Page: fstest.MapFS{}, Metrics: NewMetrics(prometheus.NewRegistry()), Log: zap.NewNop()}
	if configure != nil {
		configure(&cfg, &parts)
	}
	s, err := newServer(cfg, parts)
	if err != nil {
		tb.Fatal(err)
	}
	s.inService.Store(true) // as Run does
	return s, httptest.NewRequest(http.MethodGet, "https://edge/play/the-ticket/720p/0.m4s", nil)
}
