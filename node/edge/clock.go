package edge

import (
	"context"
	"encoding/json"
	"sync/atomic"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/actors/admin/operate"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/obs/health"
	"github.com/streamgate/streamgate/internal/process/sharedtick"
	"github.com/streamgate/streamgate/node"
)

const (
	// clockTopic is the topic of the notes (cluster/membership) that have a clockNote.
	clockTopic = "clock"
	// clockPoll is how often an edge asks the origins for their time, and clockTimeout how long it waits for them.
	clockPoll    = 5 * time.Second
	clockTimeout = 2 * time.Second
)

// clockWatch compares this edge's clock with the origins', and drains the edge while its clockJudge says so.
type clockWatch struct {
	base    *node.Base
	ready   func() error
	judge   clockJudge // used by run only
	verdict atomic.Pointer[clockVerdict]
}

// watchClock adds a clockWatch to the edge.
func (r *role) watchClock(ready func() error) *clockWatch {
	w := &clockWatch{base: r.Base, ready: ready}
	w.verdict.Store(&clockVerdict{})

	r.parts.AddService("clock comparison", w.run)
	r.parts.AddCheck(func() []health.Reason { return w.verdict.Load().reasons })
	return w
}

// yields reports whether the edge leaves its viewers to one whose clock is right.
func (w *clockWatch) yields() bool { return w.verdict.Load().yields }

func (w *clockWatch) run(ctx context.Context) error {
	tick := sharedtick.Ticker(clockPoll)
	defer tick.Stop()
	for {
		offsets := w.askOrigins(ctx)
		now := time.Now()
		w.judge.observe(now, offsets)
		w.apply(w.judge.review(now, w.otherEdges()))

		select {
		case <-ctx.Done():
			return nil
		case <-tick.C:
		}
	}
}

func (w *clockWatch) askOrigins(ctx context.Context) map[model.NodeName]time.Duration {
	if w.base.Conf.Has(model.OriginRole) { // it shares that origin's clock
		return map[model.NodeName]time.Duration{w.base.Conf.Node.Name: 0}
	}

	ctx, cancel := context.WithTimeout(ctx, clockTimeout)
	defer cancel()
	return operate.ClockOffsets(ctx, w.base.Asker, w.base.Members.View().With(model.OriginRole))
}

// otherEdges lists the edges that have shared a note.
func (w *clockWatch) otherEdges() (out []otherEdge) {
	notes := w.base.Members.Notes(clockTopic)
	for _, n := range w.base.Members.View().With(model.EdgeRole) {
		e := otherEdge{Node: n}
		if n.Name != w.base.Conf.Node.Name && json.Unmarshal(notes[n.Name], &e.clockNote) == nil {
			out = append(out, e)
		}
	}
	return out
}

func (w *clockWatch) apply(v clockVerdict) {
	before := w.verdict.Swap(&v)
	if v.yields && !before.yields {
		w.base.Log.Warn("edge has a wrong clock, and sends viewers to other edges", zap.Duration("offset", v.note.Offset))
	}
	w.base.Drain.SetFor(node.ClockWrong, v.yields)

	note := v.note
	note.Ready = note.Right && w.ready() == nil
	body, _ := json.Marshal(note)              // never fails
	_ = w.base.Members.Share(clockTopic, body) // fails only for a long note
}
