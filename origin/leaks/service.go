// Package leaks names the wallet that a leaked copy of a traced video came from (decision 107).
//
// A trace receives the copy in pieces (receive.go), waits for its turn, and has it probed. For each stored file of the
// video (files.go), it reads the mark (origin/media/detect), and compares that with the sequence of each recorded viewer
// (verdict.go). The copy is deleted when the trace ends in any way. Traces are only in memory, so a restart ends them.
package leaks

import (
	"context"
	"crypto/rand"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/media/detect"
)

const (
	// maxCopies limits the traces that have a copy on disk, and maxTraces all that are remembered.
	maxCopies = 4
	maxTraces = 256
	// pieceWait is how long a trace waits for the next piece of its copy.
	pieceWait = 5 * time.Minute
	// keepResult is how long a trace is remembered after its end.
	keepResult = time.Hour
)

// The states of a trace, in order.
const (
	Receiving = "receiving"
	Waiting   = "waiting" // for another trace
	Reading   = "reading"
	Done      = "done"
	Failed    = "failed"
)

// Trace is the search for the source of one copy.
type Trace struct {
	ID       string        `json:"id"`
	Video    model.VideoID `json:"video"`
	State    string        `json:"state"`
	Percent  int           `json:"percent"` // of reading
	Size     int64         `json:"size_bytes"`
	Received int64         `json:"received_bytes"`
	Verdict                // once it is done. If it has failed, Detail says why
}

// Catalog has the videos, their viewers and the audit log; *catalog.Catalog implements it.
type Catalog interface {
	Get(ctx context.Context, id model.VideoID) (model.Video, error)
	EarlierFiles(ctx context.Context, v model.Video) ([]catalog.EarlierFile, error)
	Viewers(ctx context.Context, video model.VideoID, take func([]model.Wallet) error) error
	Append(ctx context.Context, lines ...catalog.Line) error
}

// Prober checks strangers' files; *probe.Prober implements it.
type Prober interface {
	Run(ctx context.Context, path string) (model.Source, error)
}

// Config configures a Service. All fields are required.
type Config struct {
	Dir      string // for copies; emptied at the start
	Catalog  Catalog
	Prober   Prober
	Detector detect.Detector
	// Room fails unless the caller of ctx could upload a file of this size.
	Room func(ctx context.Context, size int64) error
	// CatchUp records the viewers whose sessions have only just been reported.
	CatchUp func(ctx context.Context) error
	Log     *zap.Logger
}

// Service runs traces. It is safe for concurrent use. The caller must run it.
type Service struct {
	cfg  Config
	turn chan struct{} // has an element while a copy is read

	life  context.Context // of jobs
	end   context.CancelFunc
	tasks sync.WaitGroup // added under mu, and only while life lasts

	mu   sync.Mutex // guards jobs, and the trace of each
	jobs map[string]*job
}

// job is a trace and its goroutine.
type job struct {
	trace   Trace
	actor   string // for the audit log
	dir     string
	cancel  context.CancelFunc
	piece   sync.Mutex    // held while a piece is written
	arrived chan struct{} // capacity 1; has a value after bytes have come
	cleared chan struct{} // closed when the copy is deleted
}

func (j *job) path() string { return filepath.Join(j.dir, "copy") }

// New deletes the copies that a crash has left.
func New(cfg Config) (*Service, error) {
	const op = "origin/leaks.New"
	var err error
	if cfg.Dir, err = filepath.Abs(cfg.Dir); err == nil {
		err = os.RemoveAll(cfg.Dir)
	}
	if err != nil {
		return nil, fault.As(op, fault.Unavailable, err)
	}
	s := &Service{cfg: cfg, turn: make(chan struct{}, 1), jobs: map[string]*job{}}
	s.life, s.end = context.WithCancel(context.Background())
	return s, nil
}

// Run waits until ctx ends, and then ends all traces.
func (s *Service) Run(ctx context.Context) error {
	<-ctx.Done()
	s.mu.Lock()
	s.end()
	s.mu.Unlock()
	s.tasks.Wait()
	return nil
}

// Start begins a trace whose copy has this size. Actor is who asks.
func (s *Service) Start(ctx context.Context, video model.VideoID, size int64, actor string) (Trace, error) {
	const op = "origin/leaks.Start"
	if _, err := s.historyOf(ctx, video); err != nil {
		return Trace{}, err
	}
	if size < 1 {
		return Trace{}, fault.At(op, fault.Invalid, "/size_bytes", "the copy is empty")
	}
	if err := s.cfg.Room(ctx, size); err != nil {
		return Trace{}, fault.Wrap(op, err)
	}
	id := strings.ToLower(rand.Text())
	j := &job{trace: Trace{ID: id, Video: video, State: Receiving, Size: size, Verdict: Verdict{Matches: []Match{}}},
		actor: actor, dir: filepath.Join(s.cfg.Dir, id), arrived: make(chan struct{}, 1), cleared: make(chan struct{})}
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := s.checkRoomForJob(); err != nil {
		return Trace{}, err
	}
	if err := os.MkdirAll(j.dir, 0o700); err != nil {
		return Trace{}, fault.As(op, fault.Unavailable, err)
	}
	life, cancel := context.WithCancel(s.life)
	j.cancel, s.jobs[id] = cancel, j
	s.tasks.Go(func() { s.run(life, j) })
	return j.trace, nil
}

// checkRoomForJob needs s.mu.
func (s *Service) checkRoomForJob() error {
	const op = "origin/leaks.Start"
	copies := 0
	for _, j := range s.jobs {
		if j.trace.State != Done && j.trace.State != Failed {
			copies++
		}
	}
	switch {
	case s.life.Err() != nil:
		return fault.New(op, fault.Unavailable, "the origin is stopping")
	case copies >= maxCopies:
		return fault.New(op, fault.TooMany, "%d copies are being traced: wait for one, or cancel it", copies)
	case len(s.jobs) >= maxTraces:
		return fault.New(op, fault.TooMany, "%d copies were traced within an hour: try again later", len(s.jobs))
	}
	return nil
}

func (s *Service) find(video model.VideoID, id string) (*job, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if j := s.jobs[id]; j != nil && j.trace.Video == video {
		return j, nil
	}
	return nil, fault.New("origin/leaks.find", fault.NotFound,
		"no trace %.40q: it was cancelled, ended over an hour ago, or the origin has restarted. Hand in the copy again", id)
}

// update changes the trace of a job, if change is not nil, and returns it.
func (s *Service) update(j *job, change func(*Trace)) Trace {
	s.mu.Lock()
	defer s.mu.Unlock()
	if change != nil {
		change(&j.trace)
	}
	return j.trace
}

// Get returns a trace of a video.
func (s *Service) Get(video model.VideoID, id string) (Trace, error) {
	j, err := s.find(video, id)
	if err != nil {
		return Trace{}, err
	}
	return s.update(j, nil), nil
}

// Delete cancels a trace or forgets its result. When it returns nil, the copy is deleted.
func (s *Service) Delete(ctx context.Context, video model.VideoID, id string) error {
	j, err := s.find(video, id)
	if err != nil {
		return err
	}
	s.forget(j)
	select {
	case <-j.cleared:
		return nil
	case <-ctx.Done():
		return fault.As("origin/leaks.Delete", fault.Unavailable, ctx.Err())
	}
}

func (s *Service) forget(j *job) {
	j.cancel()
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.jobs, j.trace.ID)
}
