package worker_test

import (
	"context"
	"log/slog"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/asynkron/protoactor-go/actor"
	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"
	"go.uber.org/zap/zaptest"

	"github.com/streamgate/streamgate/actors/transcode"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/origin/media/encode"
	"github.com/streamgate/streamgate/origin/media/ladder"
	"github.com/streamgate/streamgate/origin/media/probe"
	"github.com/streamgate/streamgate/origin/media/sandbox"
	"github.com/streamgate/streamgate/origin/rest"
	"github.com/streamgate/streamgate/origin/workers/dispatch"
	"github.com/streamgate/streamgate/origin/workers/worker"
	"github.com/streamgate/streamgate/test/harness/tier"
)

func TestMain(m *testing.M) {
	sandbox.Enter() // the sandbox starts this binary again
	os.Exit(m.Run())
}

const x264 = " -c:v libx264 -preset ultrafast -pix_fmt yuv420p "

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func made(t *testing.T, name, args string) string {
	t.Helper()
	tier.Slow(t)
	path := filepath.Join(t.TempDir(), name)
	all := append(strings.Fields("-hide_banner -nostdin -v error -y "+args), path)
	if out, err := exec.Command("ffmpeg", all...).CombinedOutput(); err != nil {
		t.Fatalf("ffmpeg %s: %v: %s", args, err, out)
	}
	return path
}

// origin is an origin's pool without slots of its own, and its port for workers.
type origin struct {
	t     *testing.T
	box   *sandbox.Box
	enc   *encode.Transcoder
	pool  *transcode.Pool
	ca    *tlsutil.Authority
	addr  string
	dir   string // of the chunks, with a folder for each video
	chunk *dispatch.Service

	mu      sync.Mutex // guards sources
	sources map[model.VideoID]string
}

// RunChunk implements transcode.Runner for the origin itself.
func (o *origin) RunChunk(ctx context.Context, v model.VideoID, p model.Plan, c model.Chunk, progress func(done, total int)) error {
	return o.runOn(o.enc, ctx, v, p, c, progress)
}

func (o *origin) runOn(t dispatch.Transcoder, ctx context.Context, v model.VideoID, p model.Plan, c model.Chunk, progress func(done, total int)) error {
	o.mu.Lock()
	source := o.sources[v]
	o.mu.Unlock()
	return t.RunChunk(ctx, encode.Job{Source: source, Dir: filepath.Join(o.dir, string(v)), Plan: p, Chunk: c},
		func(at encode.Progress) { progress(at.Done, at.Total) })
}

type remote struct {
	*origin
	on dispatch.Transcoder
}

func (r remote) RunChunk(ctx context.Context, v model.VideoID, p model.Plan, c model.Chunk, progress func(done, total int)) error {
	return r.runOn(r.on, ctx, v, p, c, progress)
}

func start(t *testing.T, slots int) *origin {
	t.Helper()
	tier.Slow(t)
	o := &origin{t: t, dir: t.TempDir(), sources: map[model.VideoID]string{}}
	log := zaptest.NewLogger(t, zaptest.Level(zap.WarnLevel))
	var err error
	o.box, err = sandbox.New(t.Context(), sandbox.NewMetrics(nil))
	must(t, err)
	// With more threads, the same run gives other bytes each time once x264 reaches the limit of the bit rate.
	o.enc, err = encode.New(encode.Config{Preset: "ultrafast", Threads: 1}, o.box)
	must(t, err)
	system := actor.NewActorSystem(actor.WithLoggerFactory(func(*actor.ActorSystem) *slog.Logger { return slog.New(slog.DiscardHandler) }))
	reg := prometheus.NewRegistry()
	o.pool, err = transcode.New(transcode.Config{Slots: slots}, system, o, log, transcode.NewMetrics(reg))
	must(t, err)
	build, err := encode.Build(t.Context(), o.box)
	must(t, err)
	o.chunk, err = dispatch.New(dispatch.Config{Encoder: o.enc, Build: build, Name: tlsutil.PeerName, Log: log, Lease: 2 * time.Second,
		Offer: func(name model.NodeName, q dispatch.TaskRequest, on dispatch.Transcoder, _ func()) func() {
			return o.pool.Offer(transcode.Offer{Machine: name, MaxSource: q.Room, Runner: remote{o, on}})
		}})
	must(t, err)
	o.ca, err = tlsutil.NewAuthority(t.TempDir())
	must(t, err)
	l, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	o.addr = l.Addr().String()
	api := rest.API{Name: "peer", Log: log, Metrics: rest.NewMetrics(reg)}
	conf := o.certs("origin-1", model.OriginRole).Server()
	o.run(o.pool.Run)
	o.run(func(ctx context.Context) error {
		return rest.Serve(ctx, l, conf, api.Wrap(api.Mux(o.chunk.Routes())), func() {}, log)
	})
	o.run(o.chunk.Run)
	return o
}

// run runs a service until the test ends, or until it is stopped.
func (o *origin) run(f func(context.Context) error) (stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	var wg sync.WaitGroup
	wg.Go(func() {
		if err := f(ctx); err != nil {
			o.t.Error(err)
		}
	})
	stop = func() { cancel(); wg.Wait() }
	o.t.Cleanup(stop)
	return stop
}

func (o *origin) certs(name model.NodeName, roles ...model.Role) *tlsutil.Certs {
	o.t.Helper()
	files, err := o.ca.Node(name, roles)
	must(o.t, err)
	certs, err := tlsutil.Load(files)
	must(o.t, err)
	return certs
}

// work starts a worker that reaches the origin at these addresses.
func (o *origin) work(name model.NodeName, box encode.Runner, addrs ...string) (w *worker.Worker, stop func()) {
	o.t.Helper()
	return o.workWith(worker.Config{Slots: 1}, o.client(name), name, box, addrs...)
}

func (o *origin) client(name model.NodeName) *http.Client {
	return worker.Client(o.certs(name, model.WorkerRole).ClientOf(model.OriginRole))
}

func (o *origin) workWith(conf worker.Config, client *http.Client, name model.NodeName, box encode.Runner, addrs ...string) (w *worker.Worker, stop func()) {
	o.t.Helper()
	conf.Dir, conf.DiskBytes = filepath.Join(o.t.TempDir(), "work"), 1<<40
	w, err := worker.New(conf, func() []string { return addrs }, client, box, zaptest.NewLogger(o.t, zaptest.Level(zap.WarnLevel)).Named(string(name)), worker.NewMetrics(prometheus.NewRegistry()))
	must(o.t, err)
	return w, o.run(w.Run)
}

// plan inspects a source, and plans chunks of one key window.
func (o *origin) plan(path string) model.Plan {
	o.t.Helper()
	pr, err := probe.New(probe.Config{}, o.box)
	must(o.t, err)
	src, err := pr.Run(o.t.Context(), path)
	must(o.t, err)
	p, err := ladder.Plan(src, ladder.Config{MaxHeight: 144, ChunkWindows: 1})
	must(o.t, err)
	return p
}

// submit queues chunks of a video. The channel gets the end of each.
func (o *origin) submit(v model.VideoID, path string, p model.Plan, progress func(), chunks ...model.Chunk) <-chan error {
	o.mu.Lock()
	o.sources[v] = path
	o.mu.Unlock()
	ended := make(chan error, 100)
	for _, c := range chunks {
		o.pool.Submit(transcode.Job{Video: v, Plan: p, Chunk: c, Progress: func(int, int) { progress() }, Done: func(err error) { ended <- err }})
	}
	return ended
}
