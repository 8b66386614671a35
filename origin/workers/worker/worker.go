package worker

import (
	"cmp"
	"context"
	"net/http"
	"path/filepath"
	"sync"
	"time"

	"github.com/cenkalti/backoff/v7"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/media/encode"
	"github.com/streamgate/streamgate/origin/workers/dispatch"
)

const (
	// Waits after failures, before the next question or before a chunk is sent again, doubled each time. A machine that
	// cannot transcode must not take chunks from those that can.
	minRest = time.Second
	maxRest = time.Minute
)

// Config configures a Worker.
type Config struct {
	Slots     int    // chunks at a time, each with about 1 GiB of memory
	Dir       string // for sources and chunks; emptied by New and when Run ends
	DiskBytes int64  // limit for the files in Dir, without the chunks under way
	Threads   int    // of an encoder; 0 for as many as the origin uses, which gives the same bytes as there
	Whole     int64  // sources with fewer bytes are fetched whole; default 32 MiB
}

// Status is what health checks need to know.
type Status struct {
	Chunks  int       // under way
	Contact time.Time // when an origin last answered; zero for never
	Err     error     // why no origin answers or gives chunks; nil if one does
}

// Worker takes chunks from origins. Make it with New. Safe for concurrent use.
type Worker struct {
	cfg     Config
	origins func() []string
	calls   calls
	box     encode.Runner
	cache   *sourceCache
	log     *zap.Logger
	metrics *Metrics

	mu       sync.Mutex // guards all below
	status   Status
	silent   map[string]time.Time                 // origins that did not answer, and until when others are asked
	encoders map[encode.Config]*encode.Transcoder // by the origins' options
}

// New checks the configuration and empties cfg.Dir. Origins returns host:port of the origins' ports for nodes, the most
// likely leader first. Client is from Client, or speaks mutual TLS to them in another way.
func New(cfg Config, origins func() []string, client *http.Client, box encode.Runner, log *zap.Logger, m *Metrics) (*Worker, error) {
	const op = "origin/workers/worker.New"
	switch {
	case origins == nil || client == nil || box == nil || log == nil || m == nil:
		return nil, fault.New(op, fault.Invalid, "all collaborators are required")
	case cfg.Slots < 1:
		return nil, fault.At(op, fault.Invalid, "Slots", "%d slots, minimum 1", cfg.Slots)
	case cfg.Threads < 0:
		return nil, fault.At(op, fault.Invalid, "Threads", "%d threads, minimum 0", cfg.Threads)
	case cfg.DiskBytes < 1:
		return nil, fault.At(op, fault.Invalid, "DiskBytes", "%d bytes, minimum 1", cfg.DiskBytes)
	case !filepath.IsAbs(cfg.Dir):
		return nil, fault.At(op, fault.Invalid, "Dir", "%q is not an absolute path", cfg.Dir)
	}
	cfg.Whole = cmp.Or(cfg.Whole, minPartial)
	w := &Worker{cfg: cfg, origins: origins, calls: calls{client}, box: box, log: log.Named("worker"), metrics: m,
		cache: newSourceCache(cfg.Dir, cfg.DiskBytes), silent: map[string]time.Time{}, encoders: map[encode.Config]*encode.Transcoder{}}
	return w, fault.Wrap(op, w.cache.empty())
}

// Run takes chunks until ctx ends, then gives back those under way and empties the folder.
func (w *Worker) Run(ctx context.Context) error {
	const op = "origin/workers/worker.Run"
	build, err := encode.Build(ctx, w.box)
	if ctx.Err() != nil {
		return nil
	}
	if err != nil {
		return fault.Wrap(op, err)
	}
	av1, why := encode.AV1Encoder(ctx, w.box)
	w.log.Info("worker started", zap.Int("slots", w.cfg.Slots), zap.String("build", build),
		zap.String("av1", av1), zap.NamedError("reason", why))
	var slots sync.WaitGroup
	for n := range w.cfg.Slots {
		slots.Go(func() { w.slot(ctx, n, dispatch.TaskRequest{Build: build, AV1Encoder: av1, Marks: true}) })
	}
	slots.Wait()
	return fault.Wrap(op, w.cache.empty())
}

// slot makes one chunk after the other.
func (w *Worker) slot(ctx context.Context, n int, ask dispatch.TaskRequest) {
	pauses := backoff.ExponentialBackOff{InitialInterval: minRest, Multiplier: 2, MaxInterval: maxRest}
	for ctx.Err() == nil {
		w.cache.tidy()
		t := w.next(ctx, n, ask)
		if t == nil {
			continue
		}
		w.count(1)
		err := w.run(ctx, t)
		w.count(-1)
		if err == nil {
			pauses.Reset()
			continue
		}
		sleep(ctx, pauses.NextBackOff())
	}
}

// Status returns the current state.
func (w *Worker) Status() Status {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.status
}

func (w *Worker) count(chunks int) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.status.Chunks += chunks
}

// encoder returns the transcoder for an origin's options. All slots share it, because it copies one source at a time.
func (w *Worker) encoder(o encode.Config) (*encode.Transcoder, error) {
	o = w.options(o)
	w.mu.Lock()
	defer w.mu.Unlock()
	if t := w.encoders[o]; t != nil {
		return t, nil
	}
	t, err := encode.New(o, w.box)
	if err == nil {
		w.encoders[o] = t
	}
	return t, err
}

// options returns an origin's options with those of this machine.
func (w *Worker) options(o encode.Config) encode.Config {
	o.Threads = cmp.Or(w.cfg.Threads, o.Threads)
	return o
}

// sleep waits for d, or until ctx ends.
func sleep(ctx context.Context, d time.Duration) {
	select {
	case <-time.After(d):
	case <-ctx.Done():
	}
}
