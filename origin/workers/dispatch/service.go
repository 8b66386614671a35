package dispatch

import (
	"cmp"
	"context"
	"crypto/tls"
	"encoding/json"
	"maps"
	"net/http"
	"slices"
	"sync"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/encode"
	"github.com/streamgate/streamgate/origin/rest"
)

const (
	// maxWaiting limits the questions that wait. Each slot of a worker has one.
	maxWaiting = 1024
	// presentFor is how long a worker is listed after its last request. Questions arrive more often.
	presentFor = 2 * MaxWait
	// afterNothing is how long a question rests after a chunk that could not be given.
	afterNothing = time.Second
)

// Transcoder makes one chunk; *encode.Transcoder is one.
type Transcoder interface {
	RunChunk(ctx context.Context, j encode.Job, progress func(encode.Progress)) error
}

// Config configures a Service. All fields but Lease are required.
type Config struct {
	// Encoder checks and stores the chunks of workers, which get its options.
	Encoder *encode.Transcoder
	Build   string // encode.Build of this origin
	// Offer lets t make one chunk that suits the request, until the offer is withdrawn. An error of kind
	// Unavailable means that the worker is gone. Offer calls used after that chunk, also if it could not be made because its
	// source is missing.
	Offer func(worker model.NodeName, q TaskRequest, t Transcoder, used func()) (withdraw func())
	// Name returns the name of the node at the other end of a verified connection.
	Name  func(*tls.ConnectionState) model.NodeName
	Lease time.Duration // how long a worker may go without a report; default 12 s
	Log   *zap.Logger
}

// Service gives chunks to workers. Make it with New. Safe for concurrent use.
type Service struct {
	cfg     Config
	stopped context.Context // ends when the origin stops
	stop    context.CancelFunc

	mu      sync.Mutex // guards all below
	waiting int
	leases  map[string]*lease
	seen    map[model.NodeName]time.Time // last request of each worker
}

// New makes a Service.
func New(cfg Config) (*Service, error) {
	if cfg.Encoder == nil || cfg.Build == "" || cfg.Offer == nil || cfg.Name == nil || cfg.Log == nil {
		return nil, fault.New("origin/workers/dispatch.New", fault.Invalid, "a field of Config is missing")
	}
	cfg.Lease = cmp.Or(cfg.Lease, leaseTime)
	s := &Service{cfg: cfg, leases: map[string]*lease{}, seen: map[model.NodeName]time.Time{}}
	s.stopped, s.stop = context.WithCancel(context.Background())
	return s, nil
}

// Run waits until ctx ends, then answers the questions that wait.
func (s *Service) Run(ctx context.Context) error {
	<-ctx.Done()
	s.stop()
	return nil
}

// Routes are those of the port for nodes. Only workers may use them.
func (s *Service) Routes() []rest.Route {
	return []rest.Route{
		{Pattern: "POST /chunks", Handle: s.ask, Stream: true, Quiet: true},
		{Pattern: "GET /chunks/{lease}/source", Handle: s.leased(s.source), Stream: true},
		{Pattern: "POST /chunks/{lease}/report", Handle: s.leased(s.report), Quiet: true},
		{Pattern: "PUT /chunks/{lease}", Handle: s.leased(s.result), Stream: true},
		{Pattern: "POST /chunks/{lease}/failure", Handle: s.leased(s.failure)},
	}
}

// Worker is a machine that transcodes for this origin.
type Worker struct {
	Name   model.NodeName
	Chunks int       // under way
	Seen   time.Time // its last request
}

// Workers lists the workers that are here, by name.
func (s *Service) Workers() []Worker {
	s.mu.Lock()
	defer s.mu.Unlock()
	chunks := map[model.NodeName]int{}
	for _, l := range s.leases {
		chunks[l.worker]++
	}
	maps.DeleteFunc(s.seen, func(_ model.NodeName, at time.Time) bool { return time.Since(at) > presentFor })
	out := make([]Worker, 0, len(s.seen))
	for name, at := range s.seen {
		out = append(out, Worker{Name: name, Chunks: chunks[name], Seen: at})
	}
	slices.SortFunc(out, func(a, b Worker) int { return cmp.Compare(a.Name, b.Name) })
	return out
}

// ask answers POST /chunks once there is a chunk for the worker.
func (s *Service) ask(w http.ResponseWriter, r *http.Request) error {
	const op = "origin/workers/dispatch.ask"
	var q TaskRequest
	if err := readJSON(w, r, &q); err != nil {
		return err
	}
	if !q.Marks {
		return fault.At(op, fault.Conflict, "marks", "this worker's release is too old: install the release that the origin runs")
	}
	if q.Build != s.cfg.Build {
		return fault.At(op, fault.Conflict, "build", "this worker has %q, the origin %q: install the same release of StreamGate and of ffmpeg on both", q.Build, s.cfg.Build)
	}
	if !s.enter() {
		return fault.New(op, fault.TooMany, "the limit of %d waiting worker slots is reached", maxWaiting)
	}
	defer s.leave()
	worker := s.cfg.Name(r.TLS)
	s.saw(worker)
	ctx, cancel := context.WithTimeout(r.Context(), min(time.Duration(q.Wait*float64(time.Second)), MaxWait))
	defer cancel()
	defer context.AfterFunc(s.stopped, cancel)()
	for {
		o := &offer{s: s, worker: worker, taken: make(chan *lease), gone: ctx.Done()}
		used := make(chan struct{})
		withdraw := s.cfg.Offer(worker, q, o, sync.OnceFunc(func() { close(used) }))
		select {
		case l := <-o.taken:
			if l != nil {
				return rest.Send(w, http.StatusOK, l.task(s.cfg))
			}
		case <-used:
			select {
			case <-time.After(afterNothing):
			case <-ctx.Done():
			}
		case <-ctx.Done():
			withdraw()
			if s.stopped.Err() != nil {
				return fault.New(op, fault.Unavailable, "the origin is stopping")
			}
			w.WriteHeader(http.StatusNoContent)
			return nil
		}
	}
}

func (s *Service) enter() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.waiting >= maxWaiting {
		return false
	}
	s.waiting++
	return true
}

func (s *Service) leave() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.waiting--
}

func (s *Service) saw(worker model.NodeName) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.seen[worker] = time.Now()
}

// readJSON reads a body that a worker of another release may have written: unknown members are ignored.
func readJSON(w http.ResponseWriter, r *http.Request, v any) error {
	raw, err := rest.ReadBody(w, r)
	if err != nil {
		return err
	}
	return fault.As("origin/workers/dispatch.readJSON", fault.Invalid, json.Unmarshal(raw, v))
}
