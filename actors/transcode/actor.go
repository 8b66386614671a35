package transcode

import (
	"context"
	"time"

	"github.com/asynkron/protoactor-go/actor"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
)

// noDeadLetterLog marks messages that are not logged if their actor has stopped, which is normal when
// the node shuts down.
type noDeadLetterLog struct{}

// IgnoreDeadLetterLogging is read by the actor system.
func (noDeadLetterLog) IgnoreDeadLetterLogging() {}

// message carries an event to the pool's actor.
type message struct {
	noDeadLetterLog
	event
}

// Messages that carry more than an event.
type (
	submit struct {
		noDeadLetterLog
		Job
	}
	list struct {
		noDeadLetterLog
		reply chan []Status
	}
	// offer is offered with the runner.
	offer struct {
		noDeadLetterLog
		Offer
		slot uint64
	}
	// ended is ran with the error itself.
	ended struct {
		noDeadLetterLog
		lease, slot uint64
		err         error
	}
)

// shell is the pool's actor. It holds the parts that are not in the pure state: the jobs' plans and
// callbacks, and their runners.
type shell struct {
	p      *Pool
	st     *State
	self   *actor.PID
	jobs   map[key]Job
	errs   map[key]error                 // of the newest run
	runs   map[uint64]context.CancelFunc // by lease
	offers map[uint64]Runner             // by slot, of other machines
	alarm  *time.Timer
}

// newShell makes the actor, also after a panic. Its leases start above those of its predecessor, so
// that late messages of old runs are ignored.
func newShell(p *Pool) *shell {
	leases := p.starts.Add(1) << 32
	return &shell{p: p, st: newState(p.cfg.Slots, leases), jobs: map[key]Job{}, errs: map[key]error{},
		runs: map[uint64]context.CancelFunc{}, offers: map[uint64]Runner{}}
}

// Receive is called by the actor system, one message at a time.
func (a *shell) Receive(c actor.Context) {
	switch m := c.Message().(type) {
	case *actor.Started:
		a.self = c.Self()
		a.alarm = time.AfterFunc(time.Hour, func() { a.p.root.Send(a.self, message{event: ticked{}}) })
	case *actor.Stopping:
		a.alarm.Stop()
		a.stopRuns()
	case *actor.Restarting:
		a.alarm.Stop()
		a.stopRuns()
		for _, j := range a.jobs {
			j.Done(fault.New("actors/transcode", fault.Unavailable, "the transcode pool restarted after an error"))
		}
	case submit:
		k := key{m.Video, m.Chunk.Number}
		a.jobs[k] = m.Job

		// The fonts of the machine decide how the title on a card looks.
		drawsCard := m.Plan.Source.Card != nil && m.Chunk.Audio == ""
		// The second part of a long audio track takes little time, but is spread over the whole source.
		isLaterAudio := m.Chunk.Audio != "" && m.Chunk.FirstSegment > 0

		a.apply(submitted{Key: k, Creator: m.Creator, Bytes: m.Plan.Source.SizeBytes, Work: a.p.work(m.Plan, m.Chunk),
			AV1Encoder: m.Plan.AV1Encoder, Home: drawsCard || isLaterAudio})
	case offer:
		a.offers[m.slot] = m.Runner
		a.apply(offered{Slot: m.slot, Machine: m.Machine, MaxSource: m.MaxSource, AV1Encoder: m.AV1Encoder})
	case ended:
		a.ended(m)
	case list:
		m.reply <- a.list()
	case message:
		if p, ok := m.event.(progressed); ok {
			a.progressed(p)
			return
		}
		a.apply(m.event)
		if w, ok := m.event.(withdrawn); ok && !a.st.has(w.Slot) {
			delete(a.offers, w.Slot)
		}
	}
}

func (a *shell) progressed(m progressed) {
	a.apply(m)
	j := a.st.holder(m.Lease)
	if j == nil || j.cancelled {
		return
	}
	if f := a.jobs[j.Key].Progress; f != nil {
		f(m.Done, m.Total)
	}
}

func (a *shell) ended(m ended) {
	delete(a.runs, m.lease)
	delete(a.offers, m.slot)
	if j := a.st.holder(m.lease); j != nil && !j.yielding {
		a.p.metrics.ran(m.err, time.Since(j.startedAt))
		if m.err != nil && j.stalled {
			m.err = fault.New("actors/transcode", fault.Unavailable, "no progress for %s: %w", progressTimeout, m.err)
		}
		a.errs[j.Key] = m.err
		if m.err != nil && !j.cancelled {
			a.p.log.Warn("chunk failed", zap.String("video", string(j.Key.Video)), zap.Int("chunk", j.Key.Chunk),
				zap.Int("attempt", j.attempts), zap.String("node", string(j.slot.machine)), zap.Error(m.err))
		}
	}
	a.apply(ran{Lease: m.lease, Failed: m.err != nil, Kind: fault.KindOf(m.err)})
}

func (a *shell) apply(e event) {
	for _, ef := range a.st.apply(time.Now(), e) {
		switch ef := ef.(type) {
		case run:
			a.start(ef)
		case stop:
			a.runs[ef.Lease]()
		case report:
			done, err := a.jobs[ef.Key].Done, a.errs[ef.Key]
			a.forget(ef.Key)
			if !ef.Failed {
				err = nil
			}
			done(err)
		case drop:
			a.forget(ef.Key)
		}
	}
	if at := a.st.nextTick(); !at.IsZero() {
		a.alarm.Reset(time.Until(at))
	}
	a.p.metrics.queue(a.st)
}

func (a *shell) forget(k key) {
	delete(a.jobs, k)
	delete(a.errs, k)
}

func (a *shell) list() []Status {
	var out []Status
	for _, j := range a.st.bySubmission() {
		s := Status{Video: j.Key.Video, Chunk: j.Key.Chunk, State: "queued", Attempt: j.attempts}
		switch {
		case j.lease != 0:
			s.State, s.Machine, s.Since, s.Done, s.Total = "running", j.slot.machine, j.startedAt, j.done, j.total
			if j.stopping() {
				s.State = "stopping"
			}
		case !j.retryAt.IsZero():
			s.State = "resting"
		}
		out = append(out, s)
	}
	return out
}
