package video

import (
	"context"
	"time"

	"github.com/asynkron/protoactor-go/actor"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/actors/transcode"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// message carries an event to an actor, and command one that expects an answer. The actor system
// does not log them if the actor has stopped.
type (
	message struct{ event }
	command struct {
		event
		reply chan<- outcome // capacity 1
	}
	outcome struct {
		video model.Video
		err   error
	}
)

// IgnoreDeadLetterLogging is read by the actor system.
func (message) IgnoreDeadLetterLogging() {}

// IgnoreDeadLetterLogging is read by the actor system.
func (command) IgnoreDeadLetterLogging() {}

// shell is the actor of one video. It blocks while it reads or writes the record, because nothing else
// may happen to the video during a write. All other work runs in goroutines.
type shell struct {
	s     *Videos
	id    model.VideoID
	st    *State
	known bool // the record was claimed

	self  *actor.PID
	ctx   context.Context // of steps under way
	stop  context.CancelFunc
	alarm *time.Timer
	reply chan<- outcome // of the command under way

	settle func() // stops discard and waits for its end
}

// Receive is called by the actor system, one message at a time.
func (a *shell) Receive(c actor.Context) {
	switch m := c.Message().(type) {
	case *actor.Started:
		a.self = c.Self()
		a.ctx, a.stop = context.WithCancel(a.s.tasks.Context())
		a.alarm = time.AfterFunc(time.Hour, func() { a.s.root.Send(a.self, message{ticked{}}) })
		a.load()
	case *actor.Stopping:
		a.end(fault.New("actors/video", fault.Unavailable, "the node is shutting down"))
		a.s.stopped(a.id, c.Self())
	case *actor.Restarting:
		a.end(fault.New("actors/video", fault.Internal, "the video's actor restarted after an error"))
	case command:
		a.reply = m.reply
		if err := a.load(); err != nil {
			a.answer(err)
			return
		}
		a.apply(m.event)
	case message:
		if a.load() == nil {
			a.apply(m.event)
		}
	}
}

func (a *shell) end(err error) {
	a.stop()
	a.alarm.Stop()
	a.answer(err)
}

// load claims the record, unless it did already.
func (a *shell) load() error {
	if a.known {
		return nil
	}
	ctx, cancel := context.WithTimeout(a.ctx, catalogTime)
	defer cancel()
	v, err := a.s.ports.Catalog.Claim(ctx, a.id)
	switch {
	case err == nil:
		a.known = true
		a.apply(loaded{v})
	case fault.KindOf(err) == fault.NotFound:
		a.s.retire(a.id, a.self, true)
	default:
		a.s.log.Warn("video not loaded", zap.String("video", string(a.id)), zap.Error(err))
	}
	return err
}

func (a *shell) apply(e event) {
	a.carryOut(a.st.apply(time.Now(), e))
	if at := a.st.nextTick(); !at.IsZero() {
		a.alarm.Reset(time.Until(at))
	}
}

func (a *shell) carryOut(effects []effect) {
	for _, ef := range effects {
		switch ef := ef.(type) {
		case save:
			a.save(ef.Video)
		case wipe:
			a.wipe(ef)
		case supply:
			a.supply(ef)
		case probe:
			a.step("probe", func(ctx context.Context) stepDone { return a.s.probe(ctx, ef) })
		case pack:
			settle := a.settle
			a.step("pack", func(ctx context.Context) stepDone { settle(); return a.pack(ctx, ef) })
		case grow:
			a.grow(ef)
		case packText:
			a.step("captions", func(ctx context.Context) stepDone {
				m, err := a.s.ports.Packager.PackText(ctx, ef.Video)
				return stepDone{ID: ef.ID, Err: err, Manifest: m}
			})
		case planAV1:
			a.step("av1-plan", func(ctx context.Context) stepDone {
				plan, err := a.s.ports.Planner.PlanAV1(ctx, ef.Video)
				return stepDone{ID: ef.ID, Err: err, Plan: plan}
			})
		case packAV1:
			a.step("av1-pack", func(ctx context.Context) stepDone {
				m, err := a.s.ports.Packager.PackAV1(ctx, ef.Video, ef.Plan)
				return stepDone{ID: ef.ID, Err: err, Manifest: m}
			})
		case handOver:
			a.step("replace", func(ctx context.Context) stepDone { return stepDone{ID: ef.ID, Err: a.s.handOver(ctx, ef.Video)} })
		case forget:
			a.s.cleanUp("forget", ef.Video, func(ctx context.Context, v model.Video) error { return a.s.ports.Janitor.Forget(ctx, v, ef.Roots) })
		case discard:
			a.discard(ef)
		case submit:
			a.submit(ef)
		case cancel:
			a.s.ports.Chunks.Cancel(a.id)
		case tidy:
			a.s.cleanUp("tidy", ef.Video, a.s.ports.Janitor.Tidy)
		case remove:
			a.s.cleanUp("remove", ef.Video, a.s.ports.Janitor.Remove)
		case publish:
			a.s.progress.publish(ef.Progress)
		case answer:
			a.answer(ef.Err)
		case retire:
			a.s.retire(a.id, a.self, ef.Gone)
		}
	}
}

func (a *shell) save(v model.Video) {
	ctx, cancel := context.WithTimeout(a.ctx, catalogTime)
	defer cancel()
	before := a.st.v
	stored, err := a.s.ports.Catalog.Put(ctx, v)
	if err != nil {
		a.s.log.Warn("video not saved", zap.String("video", string(a.id)), zap.Error(err))
		a.carryOut(a.st.apply(time.Now(), saveFailed{err}))
		return
	}
	if !stored.NextTime().Equal(before.NextTime()) {
		a.s.rescheduled()
	}
	if stored.State != before.State {
		a.s.metrics.reached.WithLabelValues(string(stored.State)).Inc()
		a.s.log.Info("video state changed", zap.String("video", string(a.id)), zap.String("state", string(stored.State)),
			zap.Uint64("epoch", stored.Epoch), zap.String("reason", stored.Reason))
	}
	a.carryOut(a.st.apply(time.Now(), saved{stored}))
}

func (a *shell) wipe(ef wipe) {
	ctx, cancel := context.WithTimeout(a.ctx, catalogTime)
	defer cancel()
	takeOut := a.s.ports.Catalog.Delete
	if ef.ToTrash {
		takeOut = a.s.ports.Catalog.MoveToTrash
	}
	if err := takeOut(ctx, a.id, ef.Epoch); err != nil {
		a.carryOut(a.st.apply(time.Now(), saveFailed{err}))
		return
	}
	a.s.log.Info("video deleted", zap.String("video", string(a.id)), zap.Bool("restorable", ef.ToTrash))
	a.carryOut(a.st.apply(time.Now(), saved{}))
}

// step runs a probe or a pack in a goroutine.
func (a *shell) step(name string, run func(context.Context) stepDone) {
	ctx, self := a.ctx, a.self
	a.s.tasks.Start(func() {
		start := time.Now()
		e := run(ctx)
		a.s.metrics.step(name, e.Err, time.Since(start))
		if e.Err != nil && ctx.Err() == nil {
			a.s.log.Warn(name+" failed", zap.String("video", string(a.id)), zap.Error(e.Err))
		}
		a.s.root.Send(self, message{e})
	})
}

func (a *shell) pack(ctx context.Context, ef pack) stepDone {
	m, err := a.s.ports.Packager.Pack(ctx, ef.Video, func(done, total int) {
		a.s.root.Send(a.self, message{packProgressed{Done: done, Total: total}})
	})
	if err == nil && m == nil {
		err = fault.New("actors/video.pack", fault.Internal, "packager returned no manifest")
	}
	return stepDone{ID: ef.ID, Err: err, Manifest: m}
}

func (a *shell) grow(ef grow) {
	ctx, self, settle := a.ctx, a.self, a.settle
	a.s.tasks.Start(func() {
		settle()
		start := time.Now()
		m, err := a.s.ports.Packager.Grow(ctx, ef.Video)
		a.s.metrics.step("grow", err, time.Since(start))
		if err != nil && ctx.Err() == nil {
			a.s.log.Warn("packaging for early playback failed", zap.String("video", string(a.id)), zap.Error(err))
		}
		a.s.root.Send(self, message{grown{ID: ef.ID, Err: err, Manifest: m}})
	})
}

// discard removes the beginning of a failed file. It stops before the next file is packed, which can
// have the same blobs, because the video keeps its keys. Leftover files only waste disk space.
func (a *shell) discard(ef discard) {
	ctx, stop := context.WithTimeout(a.ctx, cleanTime)
	ended, before := make(chan struct{}), a.settle
	a.settle = func() { before(); stop(); <-ended }
	a.s.tasks.Start(func() {
		defer close(ended)
		defer stop()
		if err := a.s.ports.Janitor.Discard(ctx, ef.Video, ef.Beginning); err != nil && ctx.Err() == nil {
			a.s.log.Warn("discard failed", zap.String("video", string(a.id)), zap.Error(err))
		}
	})
}

func (a *shell) submit(ef submit) {
	for _, c := range ef.Chunks {
		a.s.ports.Chunks.Submit(transcode.Job{
			Video: a.id, Creator: a.st.v.Creator, Plan: ef.Plan, Chunk: c,
			Progress: func(done, total int) { a.s.root.Send(a.self, message{chunkProgressed{c.Number, done, total}}) },
			Done:     func(err error) { a.s.root.Send(a.self, message{chunkDone{c.Number, err}}) },
		})
	}
}

func (a *shell) answer(err error) {
	if a.reply != nil {
		a.reply <- outcome{a.st.v, err}
		a.reply = nil
	}
}
