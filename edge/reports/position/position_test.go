package position

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/model"
)

// origin takes writes, and never answers a read.
type origin struct{ batches chan []model.Position }

func (o origin) KeepPositions(_ context.Context, batch []model.Position) error {
	o.batches <- batch
	return nil
}

func (origin) Positions(ctx context.Context, _ model.PositionQuery) []model.Position {
	<-ctx.Done()
	return nil
}

func TestCrowdIsBatchedAndStrangersLeaveRoomForCustomers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := origin{make(chan []model.Position, maxQueued)}
		r := New(o, zap.NewNop())
		for i := range maxQueued {
			r.Note(model.Position{Wallet: model.Wallet{byte(i), byte(i >> 8)}, Video: "public", Public: true})
		}
		r.Note(model.Position{Video: "gated", Seconds: 1})
		r.Note(model.Position{Video: "gated", Seconds: 2})

		go func() { _ = r.Run(t.Context()) }()
		time.Sleep(time.Second - 1)
		if len(o.batches) != 2 {
			t.Errorf("%d writes in the first second, want 2", len(o.batches))
		}

		time.Sleep(time.Minute)
		count, seconds := 0, 0.0
		for len(o.batches) > 0 {
			for _, p := range <-o.batches {
				count++
				seconds += p.Seconds
			}
		}
		if count != maxQueuedPublic+1 || seconds != 2 {
			t.Errorf("sent %d positions, the customer's at %g s", count, seconds)
		}
	})
}

func TestReadsAboveTheLimitDoNotWait(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := New(origin{}, zap.NewNop())
		for range maxReads {
			go r.Read(t.Context(), model.PositionQuery{})
		}
		synctest.Wait()

		begun := time.Now()
		r.Read(t.Context(), model.PositionQuery{})
		if waited := time.Since(begun); waited != 0 {
			t.Errorf("waited for %v", waited)
		}
	})
}
