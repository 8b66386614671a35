package watch

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/fault"
	"go.uber.org/zap"
)

// headFeed subscribes to a provider's newHeads and renews the subscription whenever it ends.
type headFeed struct {
	cancel context.CancelFunc
	done   sync.WaitGroup
	silent atomic.Bool   // true while there is no subscription
	heads  atomic.Uint64 // how many it has announced
}

// subscribeHeads starts a feed. The caller must stop it.
func (w *Watcher) subscribeHeads(ctx context.Context, n Node) *headFeed {
	d := &headFeed{}
	d.silent.Store(true)
	ctx, d.cancel = context.WithCancel(ctx)
	d.done.Go(func() { d.listen(ctx, n, w) })
	return d
}

func (d *headFeed) listen(ctx context.Context, n Node, w *Watcher) {
	first := true
	pauses := jitteredBackoff(firstSubscribePause, maxSubscribePause)
	for ctx.Err() == nil {
		err := n.Follow(ctx, func(announced rpc.Header) {
			d.silent.Store(false)
			if !announced.Hash.IsZero() {
				d.heads.Add(1)
				w.announced.add(announced)
			}
			w.pollNow()
		})
		heard := !d.silent.Swap(true)
		if heard {
			pauses.Reset()
			w.pollNow() // heads may have come while there was no subscription
		}
		if err != nil && (heard || first) {
			w.log.Info("no newHeads subscription, polling", zap.String("peer", n.Host()), zap.Error(err))
		}
		first = false
		if fault.KindOf(err) == fault.Unsupported && err != nil {
			return
		}
		select {
		case <-ctx.Done():
		case <-time.After(pauses.NextBackOff()):
		}
	}
}

// live reports whether heads are being announced.
func (d *headFeed) live() bool { return !d.silent.Load() }

func (d *headFeed) stop() {
	d.cancel()
	d.done.Wait()
}
