package entitlement

import (
	"context"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/chain/watch"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// readPoint is a chain with the blocks to read: its head, and the block that has the gate's
// confirmations.
type readPoint struct {
	source          source
	head, confirmed model.BlockRef
	chainTime       time.Time
	asOf            time.Time // when head was the newest block; zero if the caller chose it
	pinned          string    // the chain's name, if the caller chose the block; otherwise empty
	allowFailures   bool      // a failed read counts as a fact, unless all reads fail
	natures         natures   // the same for all points of an evaluation
}

// refresh waits for fresh heads of some chains. Between polls, a watcher may not have heard of a sale.
func (d *Decider) refresh(ctx context.Context, chains []model.ChainID) error {
	var all errgroup.Group
	for _, c := range chains {
		all.Go(func() error {
			w, err := d.watcher(c)
			if err != nil {
				return err
			}
			return w.Refresh(ctx)
		})
	}
	return all.Wait()
}

// headPoints waits for the heads of a gate's chains and returns where to read each chain.
func (d *Decider) headPoints(ctx context.Context, g model.Gate, atLeast []model.BlockRef) ([]readPoint, error) {
	var out []readPoint
	for _, c := range g.Chains() {
		w, err := d.watcher(c)
		if err != nil {
			return nil, err
		}
		p, err := awaitHead(ctx, w, minBlock(c, atLeast), g.MaxStaleness)
		if err != nil {
			return nil, err
		}
		if p.confirmed, err = w.Ancestor(ctx, p.head, g.Confirmations[c]); err != nil {
			return nil, err
		}
		out = append(out, p)
	}
	return out, nil
}

// minBlock returns the newest of the caller's blocks on a chain. An answer must not use an older
// one.
func minBlock(chain model.ChainID, atLeast []model.BlockRef) (oldest model.BlockRef) {
	for _, b := range atLeast {
		if b.Chain == chain && b.Number >= oldest.Number {
			oldest = b
		}
	}
	return oldest
}

// awaitHead waits until a watcher's head is atLeast or one of its descendants, and was confirmed
// recently enough for the gate. If the watcher follows another branch, it does not have the change
// that the caller heard of; it may switch branches soon, or another watcher answers.
func awaitHead(ctx context.Context, w *watch.Watcher, atLeast model.BlockRef, staleness time.Duration) (readPoint, error) {
	w.Wake()
	for checkedAt := (time.Time{}); ; {
		changed := w.Changed()
		now, v := time.Now(), w.View()
		if v != nil && !v.Resting && v.HeadAge <= staleness && w.Holds(ctx, v.Head, atLeast) {
			return readPoint{source: w, head: v.Head, confirmed: v.Head, chainTime: w.Now(), asOf: now.Add(-v.HeadAge)}, nil
		}

		if time.Since(checkedAt) >= retryInterval { // each answer ends the wait below
			checkedAt = time.Now()
			w.CheckHead()
		}
		select {
		case <-changed:
		case <-time.After(retryInterval):
		case <-ctx.Done():
			return readPoint{}, staleHead(w, v, atLeast)
		}
	}
}

// staleHead explains why a watcher's head cannot be used.
func staleHead(w *watch.Watcher, v *model.ChainView, atLeast model.BlockRef) error {
	const op = "chain/entitlement.awaitHead"
	switch {
	case v == nil:
		return fault.New(op, fault.Stale, "%v: head not known yet", w.Chain())
	case v.Head.Number < atLeast.Number:
		return fault.New(op, fault.Stale, "%v: head is block %d, need block %d", w.Chain(), v.Head.Number, atLeast.Number)
	case !w.MayHold(atLeast):
		return fault.New(op, fault.Stale, "%v: the watcher follows another branch than that of block %d %v", w.Chain(), atLeast.Number, atLeast.Hash)
	default:
		return fault.New(op, fault.Stale, "%v: head was last confirmed %v ago", w.Chain(), v.HeadAge.Round(time.Millisecond))
	}
}

// pointsAt returns where to read a gate's chains: at the blocks that the caller chose, and at the
// heads of the other chains.
func (d *Decider) pointsAt(ctx context.Context, g model.Gate, at []model.BlockRef) ([]readPoint, error) {
	if err := d.refresh(ctx, g.Chains()); err != nil {
		return nil, err
	}

	points, err := d.headPoints(ctx, g, nil)
	for i, p := range points {
		if n := slices.IndexFunc(at, func(b model.BlockRef) bool { return b.Chain == p.head.Chain }); n >= 0 {
			if points[i], err = d.pointAt(ctx, at[n], g.Confirmations[p.head.Chain]); err != nil {
				return nil, err
			}
		}
	}
	return points, err
}

// pointAt returns a read point at a block that the caller chose. The chain's time is then that of
// the block.
func (d *Decider) pointAt(ctx context.Context, at model.BlockRef, confirmations uint64) (out readPoint, err error) {
	watcher, err := d.watcher(at.Chain)
	if err != nil {
		return out, err
	}
	out = readPoint{source: watcher, pinned: watcher.Chain().String()}
	if out.head, err = watcher.Block(ctx, at); err != nil {
		return out, err
	}
	out.confirmed, out.chainTime = out.head, out.head.Time
	if confirmations = min(confirmations, out.head.Number); confirmations > 0 {
		out.confirmed, err = watcher.Block(ctx, model.BlockRef{Chain: at.Chain, Number: out.head.Number - confirmations})
	}
	return out, err
}
