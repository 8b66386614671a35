package sender

import (
	"cmp"
	"context"
	"slices"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/model"
)

const (
	// watchFor is how long a mined payment is watched for reorgs. Ethereum finalizes in a quarter of that.
	watchFor = time.Hour
	// youngBlocks is how many of the newest blocks are each checked. Nodes behind one address may still be on
	// different branches there, so that one block does not vouch for those below it.
	youngBlocks = 3
	// maxEndedAtOnce limits a round's writes for old payments, during which new ones wait.
	maxEndedAtOnce = 128
)

// findReorgs makes the payments pending whose blocks have been replaced. A canonical block vouches for all older ones,
// so the cost does not grow with the number of payments.
func (s *Sender) findReorgs(ctx context.Context) error {
	watched := s.inPhase(mined)
	slices.SortFunc(watched, func(a, b *payment) int { return cmp.Compare(b.outcome.Block, a.outcome.Block) })
	for _, p := range watched {
		at := p.outcome
		canonical, err := s.isCanonical(ctx, at.Block, at.BlockHash)
		switch {
		case err != nil:
			return err
		case canonical && at.Block+youngBlocks <= s.view.head.Number:
			return nil
		case canonical:
			continue
		}
		if err := s.becomePending(p); err != nil {
			return err
		}
		s.cfg.Log.Warn("block of a payment replaced", zap.String("transaction", at.Transaction), zap.Uint64("block", at.Block))
	}
	return nil
}

// compareNonces sorts the payments without a receipt into those whose nonce is used at the head, and the others.
func (s *Sender) compareNonces(ctx context.Context) error {
	for _, p := range s.payments {
		if p.phase == mined {
			continue
		}
		next, err := s.minedNonce(ctx, p.from)
		if err != nil {
			return err
		}
		used := p.nonce() < next
		if used && p.phase != nonceUsed {
			s.enter(p, nonceUsed)
		}
		if !used && p.phase != pending {
			if err := s.becomePending(p); err != nil {
				return err
			}
		}
	}
	return nil
}

// endWatched ends the payments that were mined long enough ago.
func (s *Sender) endWatched() error {
	old := slices.DeleteFunc(s.inPhase(mined), func(p *payment) bool { return time.Since(p.since) < watchFor })
	for _, p := range old[:min(len(old), maxEndedAtOnce)] {
		last := p.outcome
		last.State = model.PaymentFinal
		if err := s.end(p, last); err != nil {
			return err
		}
	}
	return nil
}
