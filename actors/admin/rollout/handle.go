package rollout

import (
	"context"
	"slices"
	"strconv"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/process/handover"
)

// Latest stands for the id of the newest rollout.
const Latest = "latest"

// Get returns a rollout by its id. It fails with NotFound if the history has none.
func (r *Runner) Get(id string) (*Plan, error) {
	const op = "actors/admin/rollout.Get"
	for _, p := range r.History() {
		if id == Latest || id == strconv.Itoa(p.ID) {
			return p, nil
		}
	}
	if id == Latest {
		return nil, fault.New(op, fault.NotFound, "origin %s has not run a rollout", r.self)
	}
	return nil, fault.New(op, fault.NotFound, "no rollout %.40q among the last %d", id, maxHistory)
}

// Start stores a new rollout, which Run carries out. It fails with Conflict while another is open, and as NewPlan does.
func (r *Runner) Start(ctx context.Context, q Request) (*Plan, error) {
	const op = "actors/admin/rollout.Start"
	if err := q.check(); err != nil {
		return nil, err
	}
	if !r.starting.CompareAndSwap(false, true) {
		return nil, fault.New(op, fault.Conflict, "another rollout is starting: see 'streamgate cluster rollout status'")
	}
	defer r.starting.Store(false)
	if p := r.open(); p != nil {
		next := "wait for it with 'streamgate cluster rollout status --wait'"
		if p.State != Undoing && p.State != Committing {
			next = "finish it with 'streamgate cluster rollout commit' or 'undo'"
		}
		return nil, fault.New(op, fault.Conflict, "the rollout of %s is %s: %s", p.Version, p.State, next)
	}
	p, err := NewPlan(time.Now().UTC(), q, r.surveyStaged(ctx), r.History())
	if err != nil {
		return nil, err
	}
	if err := r.cluster.MayStart(ctx); err != nil {
		return nil, fault.Wrap(op, err)
	}
	r.acting.Lock()
	defer r.acting.Unlock()
	defer r.poke()
	return p, r.save(p)
}

// surveyStaged is Survey once the nodes have staged what was installed a moment ago, or after stagingTime.
func (r *Runner) surveyStaged(ctx context.Context) Survey {
	staging := func(m Member) bool {
		return m.Releases != nil && slices.ContainsFunc(m.Releases.Staged, func(s model.Release) bool { return s.Problem == handover.Unchecked })
	}
	for until := time.Now().Add(stagingTime); ; {
		s := r.Survey(ctx)
		if !slices.ContainsFunc(s.Members, staging) || time.Now().After(until) {
			return s
		}
		select {
		case <-ctx.Done():
			return s
		case <-time.After(time.Second):
		}
	}
}

// Undo starts to undo a rollout, as Plan.Undo does.
func (r *Runner) Undo(id, by string) (*Plan, error) {
	return r.change(id, func(p *Plan) error { return p.Undo(time.Now().UTC(), by) })
}

// Commit starts to commit a rollout, as Plan.Commit does.
func (r *Runner) Commit(id string) (*Plan, error) {
	return r.change(id, func(p *Plan) error { return p.Commit(time.Now().UTC()) })
}

func (r *Runner) change(id string, order func(*Plan) error) (*Plan, error) {
	r.acting.Lock()
	defer r.acting.Unlock()
	was, err := r.Get(id)
	if err != nil {
		return nil, err
	}
	p := was.clone()
	if err := order(p); err != nil || !was.Open() {
		return was, err
	}
	defer r.poke()
	return p, r.save(p)
}

// Override calls change, with which an operator drains or undrains a node or sets its weight. If it succeeds, the
// open rollout leaves that setting as the operator has made it.
func (r *Runner) Override(node model.NodeName, a Action, change func() error) error {
	if r.open() == nil {
		return change()
	}
	r.acting.Lock()
	defer r.acting.Unlock()
	if err := change(); err != nil {
		return err
	}
	p := r.History()[0].clone()
	p.Yield(node, a)
	if err := r.save(p); err != nil { // the change itself was made
		r.log.Warn("rollout may overwrite an operator's change", zap.String("peer", string(node)), zap.Error(err))
	}
	return nil
}

func (r *Runner) poke() {
	select {
	case r.wake <- struct{}{}:
	default:
	}
}
