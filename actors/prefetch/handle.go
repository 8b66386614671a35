// Package prefetch fetches segments into an edge's cache before viewers ask for them. One actor per
// video with viewers decides which segments, how far ahead of each viewer, when to stop because nobody
// watches, and which prefetched segments the cache may drop first. It also has the Fallback fetched.
//
// It moves no bytes itself. The edge's cache fetches, and a segment that a viewer asks for is fetched
// by that request, so a wrong or late decision here costs speed, never correctness.
package prefetch

import (
	"context"
	"sync"
	"time"

	"github.com/asynkron/protoactor-go/actor"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/actors/kit/task"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	defaultAhead = 3 // segments, which is 6 s: less than a player's buffer
	maxActors    = 10_000
	sweepEvery   = 5 * time.Second
	loadTimeout  = 10 * time.Second
	fillTimeout  = 30 * time.Second
)

// Filler fetches a blob into the cache. If the blob is there, or on its way, it is not fetched again.
type Filler interface {
	Fill(ctx context.Context, b model.Blob) error
}

// Manifests returns the manifest of a published video.
type Manifests interface {
	Manifest(ctx context.Context, v model.VideoID) (*model.Manifest, error)
}

// Hints tells the cache which blobs it may drop first. Actors call Cold, so it must not block.
type Hints interface {
	Cold(blobs []model.Blob)
}

// Ports are the collaborators of Prefetcher. All are required.
type Ports struct {
	Filler    Filler
	Manifests Manifests
	Hints     Hints
}

// Config configures a Prefetcher.
type Config struct {
	Ahead    int       // segments fetched ahead of each viewer; 0 means 3, negative none
	Fallback *Fallback // nil for none
}

// Prefetcher starts and stops the actors of an edge, one per video. Its methods do not block and are
// safe for concurrent use.
type Prefetcher struct {
	cfg     Config
	ports   Ports
	root    *actor.RootContext
	log     *zap.Logger
	metrics *Metrics
	tasks   *task.Set
	onPanic actor.SupervisorStrategy

	mu   sync.Mutex // guards pids
	pids map[model.VideoID]*actor.PID
}

// New makes a Prefetcher on an actor system. Actors of videos without viewers end only while Run
// is running.
func New(cfg Config, system *actor.ActorSystem, ports Ports, log *zap.Logger, m *Metrics) (*Prefetcher, error) {
	const op = "actors/prefetch.New"
	if system == nil || log == nil || m == nil || ports.Filler == nil || ports.Manifests == nil || ports.Hints == nil {
		return nil, fault.New(op, fault.Invalid, "all collaborators are required")
	}
	if cfg.Ahead == 0 {
		cfg.Ahead = defaultAhead
	}
	log = log.Named("shelf")
	// After a panic the next request starts a new actor.
	onPanic := actor.NewOneForOneStrategy(0, 0, func(reason any) actor.Directive {
		log.Error("prefetch actor panicked", zap.Any("reason", reason))
		return actor.StopDirective
	})
	return &Prefetcher{
		cfg: cfg, ports: ports, root: system.Root, log: log, metrics: m,
		tasks: task.NewSet(), onPanic: onPanic, pids: map[model.VideoID]*actor.PID{},
	}, nil
}

// Missed reports a viewer's request whose segment was not in the cache. The segments after it are
// prefetched.
func (s *Prefetcher) Missed(video model.VideoID, rendition string, number int) {
	s.send(video, requested{Key: key{rendition, number}, Missed: true})
}

// Served reports a viewer's request whose segment was in the cache. The segments after it are
// prefetched.
func (s *Prefetcher) Served(video model.VideoID, rendition string, number int) {
	s.send(video, requested{Key: key{rendition, number}})
}

// Watching changes the number of viewers of a video by delta. When the last one leaves, prefetching
// stops at once.
func (s *Prefetcher) Watching(video model.VideoID, delta int) {
	s.send(video, viewersChanged{delta})
}

// send sends an event to a video's actor, started if necessary. It holds the lock while sending, so that
// an actor that is retiring gets no message after its successor has started.
func (s *Prefetcher) send(video model.VideoID, e event) {
	s.mu.Lock()
	defer s.mu.Unlock()
	pid := s.pids[video]
	if pid == nil {
		if w, ok := e.(viewersChanged); ok && w.Delta <= 0 || len(s.pids) >= maxActors || s.tasks.Context().Err() != nil {
			return // only prefetching is lost
		}
		pid = s.spawn(video)
	}
	s.root.Send(pid, message{e})
}

// spawn must be called with s.mu held.
func (s *Prefetcher) spawn(video model.VideoID) *actor.PID {
	props := actor.PropsFromProducer(func() actor.Actor {
		st := newState(time.Now(), s.cfg.Ahead)
		if s.cfg.Fallback != nil && !video.IsPreview() { // a preview needs its origin anyway
			st.fallback = &fallbackRounds{}
		}
		return &shell{s: s, video: video, st: st, cancels: map[uint64]context.CancelFunc{}}
	}, actor.WithGuardian(s.onPanic))
	pid := s.root.SpawnPrefix(props, "shelf/"+string(video)+"/")
	s.pids[video] = pid
	s.metrics.open.Inc()
	return pid
}

// retire ends an idle actor once it has handled the messages that it already has.
func (s *Prefetcher) retire(video model.VideoID, pid *actor.PID) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.drop(video, pid)
	s.root.Poison(pid)
}

// stopped is called by an actor that stops for any reason.
func (s *Prefetcher) stopped(video model.VideoID, pid *actor.PID) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.drop(video, pid)
}

// drop must be called with s.mu held.
func (s *Prefetcher) drop(video model.VideoID, pid *actor.PID) {
	if now := s.pids[video]; now != nil && now.Id == pid.Id {
		delete(s.pids, video)
		s.metrics.open.Dec()
	}
}

// Run ends idle actors until ctx ends. Then it cancels all fetches and waits for them.
func (s *Prefetcher) Run(ctx context.Context) error {
	tick := time.NewTicker(sweepEvery)
	defer tick.Stop()
	for {
		select {
		case <-tick.C:
			s.mu.Lock()
			for _, pid := range s.pids {
				s.root.Send(pid, message{idleChecked{}})
			}
			s.mu.Unlock()
		case <-ctx.Done():
			s.tasks.Shut()
			s.mu.Lock()
			for _, pid := range s.pids {
				s.root.Stop(pid)
			}
			s.mu.Unlock()
			s.tasks.Wait()
			return nil
		}
	}
}
