package closing

import (
	"context"
	"slices"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

const sendTimeout = 5 * time.Second

// send sends pending closings to the origins, in batches, until ctx ends.
func (b *Registry) send(ctx context.Context) {
	pauses, most := backoffFrom(firstPause), model.MaxClosings
	for {
		batch := b.nextBatch(most)
		if len(batch) == 0 {
			select {
			case <-b.wake:
				continue
			case <-ctx.Done():
				return
			}
		}
		err := b.sendBatch(ctx, batch)
		if err != nil && fault.KindOf(err) == fault.Invalid {
			if len(batch) > 1 {
				most = 1 // finds the invalid one, so that the others are not rejected with it
				continue
			}
			b.log.Error("origins rejected a closed session: it is closed on this edge only", zap.String("session", batch[0].ID), zap.Error(err))
			b.removePending(batch)
			most = model.MaxClosings
			continue
		}
		b.mu.Lock()
		first := err != nil && !b.offline
		b.offline = err != nil
		b.mu.Unlock()
		if err == nil {
			pauses = backoffFrom(firstPause)
			continue
		}
		if first && ctx.Err() == nil {
			b.log.Warn("no origin accepts closed sessions: retrying", zap.Int("sessions", len(batch)), zap.Error(err))
		}
		select {
		case <-time.After(pauses.NextBackOff()):
		case <-ctx.Done():
			return
		}
	}
}

// nextBatch returns the oldest pending closings. Sign-outs go first, however many closed sessions wait.
func (b *Registry) nextBatch(most int) []*pending {
	b.mu.Lock()
	defer b.mu.Unlock()

	signOuts := b.signOuts.queue[:min(len(b.signOuts.queue), most)]
	closed := b.closed.queue[:min(len(b.closed.queue), most-len(signOuts))]
	return slices.Concat(signOuts, closed)
}

// sendBatch sends the result of nextBatch.
func (b *Registry) sendBatch(ctx context.Context, batch []*pending) error {
	ctx, cancel := context.WithTimeout(ctx, sendTimeout)
	defer cancel()
	err := b.origins.KeepClosings(ctx, closingsOf(batch))
	if err == nil {
		b.removePending(batch)
	}
	return err
}

// removePending removes the result of nextBatch.
func (b *Registry) removePending(batch []*pending) {
	b.mu.Lock()
	for _, p := range batch {
		k := b.kindOf(p.ID)
		k.queue = k.queue[1:]
		if len(k.queue) == 0 {
			k.queue = nil // frees the array, which may be large
		}
		if b.pending[p.ID] == p {
			delete(b.pending, p.ID)
		}
	}
	b.mu.Unlock()

	for _, p := range batch {
		close(p.accepted)
	}
	// If this fails, they are sent again after a restart, which does no harm.
	if err := b.db.Update(func(t *kv.Txn) error {
		for _, p := range batch {
			if err := t.Delete(b.stored, []byte(p.ID)); err != nil {
				return err
			}
		}
		return nil
	}); err != nil {
		b.log.Warn("closed sessions were sent, but not removed from disk", zap.Error(err))
	}
}
