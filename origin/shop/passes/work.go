package passes

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/sponsor"
)

// errOutdated ends a step that began before a reorg. It starts over.
var errOutdated = fault.New("origin/shop/passes", fault.Unavailable, "a reorg undid an earlier transaction")

// untilTomorrow is the detail of a step that waits for the next day's budget.
const untilTomorrow = "the operator's daily budget is used up: this continues tomorrow"

// work is one step for a collection, while it runs.
type work struct {
	*registry
	c      *collection
	reorgs int // of the collection, when the step began
}

// newWork needs s.mu.
func (s *registry) newWork(c *collection) work {
	return work{registry: s, c: c, reorgs: c.reorgs}
}

// outdated reports whether a reorg has reopened any of the collection's steps since this one began. What it has
// found may then be wrong, and must not be stored. Needs s.mu.
func (w work) outdated() bool { return w.c.reorgs != w.reorgs }

// checkCurrent fails if the step is outdated.
func (w work) checkCurrent() error {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.outdated() {
		return errOutdated
	}
	return nil
}

// jobKey names the deployment (number 0) or a gift of a collection in the Ledger.
func jobKey(contract model.Address, number int64) string {
	return "pass/" + contract.String() + "/" + strconv.FormatInt(number, 10)
}

// pay sends one of the team's transactions, at most once for its key, and waits for its block.
func (s worker) pay(ctx context.Context, chain model.ChainID, key string, send func(model.PaymentLog) error) error {
	_, err := s.cfg.Ledger.Pay(ctx, sponsor.Job{Key: key, Chain: chain}, func(string) {}, send)
	return err
}

// deployShared is pay for a contract that a chain's collections share. Several may need it at once.
func (s worker) deployShared(ctx context.Context, chain model.ChainID, name string, send func(model.PaymentLog) error) error {
	if err := s.sharedTurns[chain].Acquire(ctx, 1); err != nil {
		return err
	}
	defer s.sharedTurns[chain].Release(1)
	return s.pay(ctx, chain, fmt.Sprintf("%s/%d", name, chain), send)
}

// isFinal reports whether an error is the chain's last word. All others are retried.
func isFinal(err error) bool {
	kind := fault.KindOf(err)
	return kind == fault.Conflict || kind == fault.Invalid || kind == fault.Unsupported
}

// after returns the state and the detail of a step after an attempt. was is its last detail.
func (w work) after(step, was string, out model.Outcome, err error) (State, string) {
	switch {
	case err == nil:
		return Done, ""
	case isFinal(err):
		return Failed, fault.Public(err)
	case out.State == model.PaymentPending:
		return Sent, w.delayed(step, was, err)
	}
	return Waiting, w.delayed(step, was, err)
}

// delayed returns what people read about a step that will be retried, and logs it unless it was the same before.
func (w work) delayed(step, was string, err error) string {
	detail := fault.Public(err)
	if fault.KindOf(err) == fault.TooMany && !errors.Is(err, sponsor.ErrBudgetTooSmall) {
		detail = untilTomorrow
	}
	if detail != was && !errors.Is(err, errOutdated) {
		w.cfg.Log.Warn("step is retried", zap.String("step", step), zap.Stringer("contract", w.c.Contract), zap.Error(err))
	}
	return detail
}

// stored logs the error of a worker's write, and reports whether there was none. The chain tells the next attempt
// what became of the step.
func (s *registry) stored(c *collection, err error) bool {
	if err != nil && !errors.Is(err, errOutdated) {
		s.cfg.Log.Error("state of passes not stored", zap.Stringer("contract", c.Contract), zap.Error(err))
	}
	return err == nil
}

// passEvent is an event pass.* of a collection.
type passEvent struct {
	what   model.EventType
	key    string // the same if the step is repeated
	wallet model.Wallet
	data   model.PassData
}

// failure returns the event for a step that has failed for good. The step may be asked for again, and fail again.
func failure(job, step string, err error) passEvent {
	key := job + "/failed/" + strconv.FormatInt(time.Now().UnixNano(), 36)
	return passEvent{what: model.PassFailed, key: key, data: model.PassData{Step: step, Reason: fault.Public(err)}}
}

// tell adds events. Call it before the step that they report is stored as finished, so that no crash loses them.
func (w work) tell(ctx context.Context, all ...passEvent) error {
	if err := w.checkCurrent(); err != nil || len(all) == 0 {
		return err
	}
	events := make([]model.Event, len(all))
	for i, e := range all {
		e.data.Chain, e.data.Contract = w.c.Chain, w.c.Contract
		raw, _ := json.Marshal(e.data) // cannot fail
		events[i] = model.Event{Type: e.what, Time: time.Now().UTC(), Wallet: e.wallet, Data: raw, Key: e.key}
	}
	if err := w.cfg.Tell(ctx, events...); err != nil {
		return fault.As("origin/shop/passes.tell", fault.Unavailable, err)
	}
	for _, e := range all {
		if e.what == model.PassFailed {
			w.cfg.Log.Error("step failed", zap.String("step", e.data.Step), zap.Stringer("contract", w.c.Contract),
				zap.String("token", e.data.Token), zap.String("reason", e.data.Reason))
		}
	}
	return nil
}

// about adds a pass and its order to an event.
func (w work) about(p pass, e passEvent) passEvent {
	e.data.Token = p.id()
	w.mu.Lock()
	defer w.mu.Unlock()
	if p.order != nil {
		e.data.Order = p.order.ID
	}
	return e
}
