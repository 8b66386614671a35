package video_test

import (
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/asynkron/protoactor-go/actor"
	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/actors/transcode"
	"github.com/streamgate/streamgate/actors/video"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/gate"
)

// fakePorts are the ports of an origin: a catalog that survives restarts, and steps that take a second
// each.
type fakePorts struct {
	video.Catalog // the trash, which these tests do not use

	mu                sync.Mutex // guards what follows
	rows              map[model.VideoID]model.Video
	probes            int
	probe             error
	runs              []int // numbers of the chunks that were run, finished or not
	finished          []int
	packs             int
	discarding        bool
	tidied            []model.VideoID
	removed, ended    []model.VideoID
	shared, forgotten []string
}

func newFakePorts() *fakePorts { return &fakePorts{rows: map[model.VideoID]model.Video{}} }

func (h *fakePorts) row(id model.VideoID) model.Video {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.rows[id]
}

func (h *fakePorts) Create(_ context.Context, v model.Video) (model.Video, error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	v.Version = 1
	h.rows[v.ID] = v
	return v, nil
}

func (h *fakePorts) Get(_ context.Context, id model.VideoID) (model.Video, error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	v, ok := h.rows[id]
	if !ok {
		return v, fault.New("test", fault.NotFound, "no video %s", id)
	}
	return v, nil
}

func (h *fakePorts) Claim(ctx context.Context, id model.VideoID) (model.Video, error) {
	v, err := h.Get(ctx, id)
	if err != nil {
		return v, err
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	v.Epoch++
	v.Version++
	h.rows[id] = v
	return v, nil
}

func (h *fakePorts) Put(_ context.Context, v model.Video) (model.Video, error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if old, ok := h.rows[v.ID]; !ok || v.Epoch < old.Epoch || v.Version != old.Version {
		return v, fault.New("test", fault.Conflict, "fenced")
	}
	v.Version++
	h.rows[v.ID] = v
	return v, nil
}

func (h *fakePorts) Delete(_ context.Context, id model.VideoID, _ uint64) error {
	h.mu.Lock()
	defer h.mu.Unlock()
	delete(h.rows, id)
	return nil
}

func (h *fakePorts) Unfinished(context.Context) (out []model.VideoID, _ error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for id, v := range h.rows {
		if v.State == model.Uploaded || v.State == model.Probed || v.State == model.Transcoding {
			out = append(out, id)
		}
	}
	return out, nil
}

func (h *fakePorts) Scheduled(now time.Time) (due []model.VideoID, next time.Time) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for id, v := range h.rows {
		switch at := v.NextTime(); {
		case at.IsZero():
		case !at.After(now):
			due = append(due, id)
		case next.IsZero() || at.Before(next):
			next = at
		}
	}
	return due, next
}

// titled is a change of a video's title.
func titled(title string) model.VideoEdit { return model.VideoEdit{Title: &title} }

func (h *fakePorts) Probe(ctx context.Context, _ model.Video) (model.Source, error) {
	h.mu.Lock()
	h.probes++
	err := h.probe
	h.mu.Unlock()
	if err == nil {
		err = sleep(ctx, time.Second)
	}
	return model.Source{Width: 1280, Height: 720}, err
}

func (h *fakePorts) Plan(src model.Source, traced bool) (model.Plan, error) {
	p := model.Plan{Source: src, Traced: traced, Frames: 1200}
	for n := range 4 {
		p.Chunks = append(p.Chunks, model.Chunk{Number: n, Count: 300})
	}
	return p, nil
}

func (h *fakePorts) RunChunk(ctx context.Context, _ model.VideoID, _ model.Plan, c model.Chunk, progress func(done, total int)) error {
	h.mu.Lock()
	h.runs = append(h.runs, c.Number)
	h.mu.Unlock()
	for n := range 10 {
		if err := sleep(ctx, time.Second); err != nil {
			return err
		}
		progress(30*(n+1), 300)
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	h.finished = append(h.finished, c.Number)
	return nil
}

func (h *fakePorts) Pack(ctx context.Context, v model.Video, _ func(done, total int)) (*model.Manifest, error) {
	h.mu.Lock()
	h.packs++
	discarding := h.discarding
	h.mu.Unlock()
	if discarding {
		return nil, fault.New("test", fault.Corrupt, "blobs of this file are being deleted")
	}
	return &model.Manifest{Video: v.ID, Root: "content of " + string(v.ID), Duration: 50 * time.Second}, sleep(ctx, time.Second)
}

func (h *fakePorts) Grow(ctx context.Context, v model.Video) (*model.Manifest, error) {
	n := v.Plan.Ready(v.Done)
	return &model.Manifest{Duration: time.Duration(n) * time.Second, Renditions: []model.RenditionContent{{Segments: make([]model.Segment, n)}}}, sleep(ctx, time.Second)
}

func (h *fakePorts) StoreTrimmedTexts(context.Context, model.Video, model.Excerpt) (map[string]string, error) {
	return nil, nil
}

// EarlierFiles numbers a file by the last digit of its root.
func (h *fakePorts) EarlierFiles(_ context.Context, v model.Video) (files []model.StoredFile, _ error) {
	for _, root := range v.EarlierRoots() {
		files = append(files, model.StoredFile{Manifest: &model.Manifest{Root: root, Cut: int(root[len(root)-1] - '0'), KeyWindows: 4}})
	}
	return files, nil
}

func (h *fakePorts) Restore(_ context.Context, old *model.Manifest, as model.Replaces) (*model.Manifest, error) {
	return &model.Manifest{Root: "restored " + old.Root, Cut: as.Cut, FirstWindow: as.FirstWindow, KeyWindows: as.FirstWindow + 4}, nil
}

func (h *fakePorts) Supply(context.Context, model.Video) error { return nil }

func (h *fakePorts) StoreTexts(context.Context, model.Video) (map[string]string, error) {
	return nil, nil
}

func (h *fakePorts) PackText(_ context.Context, v model.Video) (*model.Manifest, error) {
	m := *v.Manifest
	m.Captions = nil
	for _, c := range v.Captions {
		m.Captions = append(m.Captions, model.Captions{CaptionSource: model.CaptionSource{Language: c.Language, Title: c.Label}, Folder: m.CaptionsFolder(c.ID), Revision: c.Revision})
	}
	return &m, nil
}

func (h *fakePorts) Share(ctx context.Context, from, to model.VideoID) error {
	h.mu.Lock()
	h.shared = append(h.shared, string(from+" with "+to))
	h.mu.Unlock()
	return sleep(ctx, time.Second)
}

func (h *fakePorts) Discard(ctx context.Context, _ model.Video, _ *model.Manifest) error {
	set := func(discarding bool) {
		h.mu.Lock()
		defer h.mu.Unlock()
		h.discarding = discarding
	}
	set(true)
	defer set(false)
	return sleep(ctx, 4*time.Minute)
}

func (h *fakePorts) Forget(_ context.Context, _ model.Video, roots []string) error {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.forgotten = append(h.forgotten, roots...)
	return nil
}

func (h *fakePorts) Tidy(_ context.Context, v model.Video) error {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.tidied = append(h.tidied, v.ID)
	return nil
}

func (h *fakePorts) EndUploads(_ context.Context, id model.VideoID) error {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.ended = append(h.ended, id)
	return nil
}

func (h *fakePorts) Remove(_ context.Context, v model.Video) error {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.removed = append(h.removed, v.ID)
	return nil
}

func sleep(ctx context.Context, d time.Duration) error {
	select {
	case <-time.After(d):
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// startVideos starts a node with two slots on these ports, and returns a function that stops it.
func (h *fakePorts) startVideos(t *testing.T) (*video.Videos, func()) {
	t.Helper()
	system := actor.NewActorSystem(actor.WithLoggerFactory(func(*actor.ActorSystem) *slog.Logger { return slog.New(slog.DiscardHandler) }))
	pool, err := transcode.New(transcode.Config{Slots: 2}, system, h, zap.NewNop(), transcode.NewMetrics(prometheus.NewRegistry()))
	if err != nil {
		t.Fatal(err)
	}
	videos, err := video.New(system,
		video.Ports{Catalog: h, Supplier: h, Prober: h, Planner: h, Chunks: pool, Packager: h, Janitor: h, ParseGate: parseGate},
		zap.NewNop(), video.NewMetrics(prometheus.NewRegistry()))
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	var wg sync.WaitGroup
	for _, run := range []func(context.Context) error{pool.Run, videos.Run} {
		wg.Go(func() {
			if err := run(ctx); err != nil {
				t.Error(err)
			}
		})
	}
	return videos, func() { cancel(); wg.Wait() }
}

// withFakes runs a test with a fake clock.
func withFakes(t *testing.T, f func(t *testing.T, h *fakePorts)) {
	synctest.Test(t, func(t *testing.T) { f(t, newFakePorts()) })
}

// uploadOne makes a video with a complete upload.
func uploadOne(t *testing.T, s *video.Videos) model.VideoID {
	t.Helper()
	v, err := s.Create(t.Context(), model.Video{Title: "title", Creator: "admin", Gate: json.RawMessage(`{"public":true}`)})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := s.UploadStarted(t.Context(), v.ID, "u1"); err != nil {
		t.Fatal(err)
	}
	if v, err = s.UploadCompleted(t.Context(), v.ID, "u1"); err != nil || v.State != model.Uploaded {
		t.Fatalf("%s, %v", v.State, err)
	}
	return v.ID
}

func (h *fakePorts) wantState(t *testing.T, id model.VideoID, state model.VideoState) model.Video {
	t.Helper()
	synctest.Wait()
	v, err := h.Get(t.Context(), id)
	if err != nil || v.State != state {
		t.Fatalf("video is %s %q, %v, want %s", v.State, v.Reason, err, state)
	}
	return v
}

func sorted(s []int) []int {
	out := slices.Clone(s)
	slices.Sort(out)
	return out
}

// The scripts and test/e2e/av1 cover AV1.
func (*fakePorts) MoveUpload(context.Context, string, model.VideoID) error {
	return errors.ErrUnsupported
}

func (*fakePorts) PlanAV1(context.Context, model.Video) (model.Plan, error) {
	return model.Plan{}, errors.ErrUnsupported
}

func (*fakePorts) PackAV1(context.Context, model.Video, *model.Plan) (*model.Manifest, error) {
	return nil, errors.ErrUnsupported
}

func parseGate(raw json.RawMessage) (model.Gate, error) { return gate.Parse(raw, gate.Known{}) }
