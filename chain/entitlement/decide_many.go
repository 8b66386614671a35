package entitlement

import (
	"context"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// MaxWallets bounds the wallets of one DecideMany.
	MaxWallets = 1_000
	// maxManyReads bounds the reads for all wallets together.
	maxManyReads = 40_000
)

// DecideMany decides for many wallets at the same blocks. Facts that several answers need are
// read once, and all missing facts are read together. Verdicts are in the order of wallets. It
// does not add contracts to those that are watched.
func (d *Decider) DecideMany(ctx context.Context, g model.Gate, wallets []model.Wallet, at []model.BlockRef) ([]model.Verdict, error) {
	const op = "chain/entitlement.DecideMany"
	if len(wallets) > MaxWallets {
		return nil, fault.At(op, fault.TooLarge, "/wallets", "%d wallets, limit %d", len(wallets), MaxWallets)
	}
	at, err := resolveBlocks(g, at)
	if err != nil {
		return nil, err
	}
	out := make([]model.Verdict, len(wallets))
	if g.Public {
		for i := range out {
			out[i] = publicVerdict()
		}
		return out, nil
	}
	for _, w := range wallets {
		if w.IsZero() {
			return nil, fault.At(op, fault.Invalid, "/wallets", "one of the wallets is the zero address")
		}
	}
	all, err := d.evaluateMany(ctx, g, wallets, at)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	for i, s := range all {
		out[i] = s.verdict(g)
	}
	return out, nil
}

// evaluateMany applies a gate to wallets, and retries if a reorg interferes.
func (d *Decider) evaluateMany(ctx context.Context, g model.Gate, wallets []model.Wallet, at []model.BlockRef) ([]evaluation, error) {
	for {
		points, err := d.pointsAt(ctx, g, at)
		if err != nil {
			return nil, err
		}
		for i := range points {
			points[i].natures = d.natures
		}
		out, err := evaluateAll(ctx, rightsFor(g, wallets), points)
		if err == nil || fault.KindOf(err) != fault.Stale || ctx.Err() != nil {
			return out, err
		}
		select {
		case <-ctx.Done():
			return nil, err
		case <-time.After(retryInterval):
		}
	}
}

// rightsFor pairs a gate with each wallet.
func rightsFor(g model.Gate, wallets []model.Wallet) (out []Right) {
	for _, w := range wallets {
		out = append(out, Right{g, w})
	}
	return out
}
