package video

import (
	"context"
	"sync"
	"time"

	"github.com/asynkron/protoactor-go/actor"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/actors/kit/task"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/etag"
)

const (
	catalogTime = 10 * time.Second // for one read or write of the catalog
	cleanTime   = 5 * time.Minute  // for removing a video's files
	sweepEvery  = 10 * time.Second // how often idle actors are looked for
	listEvery   = 30 * time.Second // how often unfinished videos without an actor are looked for
	maxLive     = 10_000
	// maxIdle is how many actors may wait for their next command, so that edits cannot crowd out videos with work.
	maxIdle = maxLive / 2
	// If a video's actor panics more often than this, it stays down until the next sweep.
	maxPanics    = 3
	panicsWithin = time.Minute
)

// Videos runs the videos of an origin and supervises their actors. Safe for concurrent use.
type Videos struct {
	ports    Ports
	root     *actor.RootContext
	log      *zap.Logger
	metrics  *Metrics
	tasks    *task.Set
	progress *subscriptions
	schedule chan struct{} // capacity 1; has a value after a time to publish has changed
	onPanic  actor.SupervisorStrategy

	mu   sync.Mutex // guards pids
	pids map[model.VideoID]*actor.PID
}

// New makes a Videos. Unfinished videos resume when Run starts.
func New(system *actor.ActorSystem, ports Ports, log *zap.Logger, m *Metrics) (*Videos, error) {
	const op = "actors/video.New"
	if system == nil || log == nil || m == nil || ports.Catalog == nil || ports.Prober == nil || ports.Planner == nil ||
		ports.Supplier == nil || ports.Chunks == nil || ports.Packager == nil || ports.Janitor == nil || ports.ParseGate == nil {
		return nil, fault.New(op, fault.Invalid, "all collaborators are required")
	}
	log = log.Named("video")
	return &Videos{
		ports: ports, root: system.Root, log: log, metrics: m,
		tasks: task.NewSet(), progress: newSubscriptions(), schedule: make(chan struct{}, 1), pids: map[model.VideoID]*actor.PID{},
		// A restarted actor claims and resumes its video.
		onPanic: actor.NewOneForOneStrategy(maxPanics, panicsWithin, func(reason any) actor.Directive {
			log.Error("video actor panicked", zap.Any("reason", reason))
			return actor.RestartDirective
		}),
	}, nil
}

// Run resumes every unfinished video, at once and twice a minute, until ctx ends.
func (s *Videos) Run(ctx context.Context) error {
	tick, list := time.NewTicker(sweepEvery), time.NewTicker(listEvery)
	defer tick.Stop()
	defer list.Stop()
	alarm := time.NewTimer(0)
	defer alarm.Stop()
	s.resume(ctx)
	for {
		select {
		case <-tick.C:
			s.sweep()
		case <-list.C:
			s.resume(ctx)
		case <-s.schedule:
			alarm.Reset(0)
		case <-alarm.C:
			alarm.Reset(s.wakeDue(time.Now()))
		case <-ctx.Done():
			s.stopAll()
			return nil
		}
	}
}

// sweep retires idle actors.
func (s *Videos) sweep() {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, pid := range s.pids {
		s.root.Send(pid, message{idleChecked{}})
	}
}

// resume starts the actors of unfinished videos.
func (s *Videos) resume(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, catalogTime)
	defer cancel()
	ids, err := s.ports.Catalog.Unfinished(ctx)
	if err != nil {
		s.log.Warn("unfinished videos not listed", zap.Error(err))
		return
	}
	for _, id := range ids {
		if _, err := s.send(id, nil); err != nil {
			s.log.Warn("video not resumed", zap.String("video", string(id)), zap.Error(err))
		}
	}
}

// command sends a command to a video's actor and waits for the answer.
func (s *Videos) command(ctx context.Context, op string, id model.VideoID, e event) (model.Video, error) {
	if condition := etag.ForVideo(ctx, id); condition != "" {
		e = conditional{e, condition}
	}

	reply := make(chan outcome, 1)
	if _, err := s.send(id, command{e, reply}); err != nil {
		return model.Video{}, fault.Wrap(op, err)
	}
	select {
	case out := <-reply:
		return out.video, fault.Wrap(op, out.err)
	case <-ctx.Done():
		return model.Video{}, fault.As(op, fault.Unavailable, ctx.Err())
	case <-s.tasks.Context().Done():
		return model.Video{}, fault.New(op, fault.Unavailable, "the node is shutting down")
	}
}

// send starts a video's actor if necessary and sends it m, if not nil. It holds the lock while sending,
// so that an actor that is retiring gets no message after its successor has started.
func (s *Videos) send(id model.VideoID, m any) (*actor.PID, error) {
	const op = "actors/video.send"
	s.mu.Lock()
	defer s.mu.Unlock()
	pid := s.pids[id]
	switch {
	case s.tasks.Context().Err() != nil:
		return nil, fault.New(op, fault.Unavailable, "the node is shutting down")
	case pid == nil && len(s.pids) >= maxLive:
		return nil, fault.New(op, fault.TooMany, "this origin is at its limit of %d videos in progress", maxLive)
	case pid == nil:
		props := actor.PropsFromProducer(func() actor.Actor {
			st := newState(time.Now())
			st.av1ByDefault = s.ports.AV1ByDefault
			st.parseGate = s.ports.ParseGate
			return &shell{s: s, id: id, st: st, settle: func() {}}
		}, actor.WithGuardian(s.onPanic))
		pid = s.root.SpawnPrefix(props, "video/"+string(id)+"/")
		s.pids[id] = pid
		s.metrics.live.Inc()
	}
	if m != nil {
		s.root.Send(pid, m)
		if _, ok := m.(command); ok && len(s.pids) > maxIdle {
			s.root.Send(pid, message{idleChecked{Crowded: true}})
		}
	}
	return pid, nil
}

// retire ends an actor once it has handled the messages that it already has.
func (s *Videos) retire(id model.VideoID, pid *actor.PID, gone bool) {
	s.mu.Lock()
	s.drop(id, pid)
	s.mu.Unlock()
	s.progress.actorStopped(id, gone)
	s.root.Poison(pid)
}

// stopped is called by an actor that stops for any reason.
func (s *Videos) stopped(id model.VideoID, pid *actor.PID) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.drop(id, pid)
	if s.pids[id] == nil {
		s.progress.actorStopped(id, false)
	}
}

// drop must be called with s.mu held.
func (s *Videos) drop(id model.VideoID, pid *actor.PID) {
	if now := s.pids[id]; now != nil && now.Id == pid.Id {
		delete(s.pids, id)
		s.metrics.live.Dec()
	}
}

func (s *Videos) stopAll() {
	s.tasks.Shut()
	s.mu.Lock()
	for _, pid := range s.pids {
		s.root.Stop(pid)
	}
	s.mu.Unlock()
	s.progress.closeAll()
	s.tasks.Wait()
}

func (s *Videos) probe(ctx context.Context, ef probe) stepDone {
	src, err := s.ports.Prober.Probe(ctx, ef.Video)
	if err != nil {
		return stepDone{ID: ef.ID, Err: err}
	}
	if ef.Video.Trace && src.Card != nil {
		src.Notes = append(src.Notes, "the file has only sound, so its copies cannot be traced")
	}
	plan, err := s.ports.Planner.Plan(src, ef.Video.Trace)
	return stepDone{ID: ef.ID, Err: err, Source: src, Plan: plan}
}

// cleanUp runs a Janitor method in the background. If it fails, only disk space is lost.
func (s *Videos) cleanUp(what string, v model.Video, work func(context.Context, model.Video) error) {
	s.tasks.Start(func() {
		ctx, cancel := context.WithTimeout(s.tasks.Context(), cleanTime)
		defer cancel()
		if err := work(ctx, v); err != nil && ctx.Err() == nil {
			s.log.Warn(what+" failed", zap.String("video", string(v.ID)), zap.Error(err))
		}
	})
}
