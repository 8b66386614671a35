package holders

import (
	"context"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

// wakeEvery is the least time between two messages of a Waker.
const wakeEvery = time.Second

// Waker keeps the watchers of a chain from resting while an origin changes its holders.
type Waker struct {
	client *Client
	chain  model.ChainID
	wanted chan struct{} // holds a token after Wake
}

// Waker returns a Waker, which works while its Run is running.
func (c *Client) Waker(chain model.ChainID) *Waker {
	return &Waker{client: c, chain: chain, wanted: make(chan struct{}, 1)}
}

// Wake does not block.
func (w *Waker) Wake() {
	select {
	case w.wanted <- struct{}{}:
	default:
	}
}

// Run passes each Wake on to all watchers until ctx ends. One that misses it finds the change at its next poll.
func (w *Waker) Run(ctx context.Context) error {
	m := &v1.WakeChainRequest{Chain: uint64(w.chain)}
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-w.wanted:
		}

		round, cancel := context.WithTimeout(ctx, wakeEvery)
		var all sync.WaitGroup
		for _, n := range w.client.watchers("", w.chain) {
			all.Go(func() { _, _ = askWatcher[*v1.WakeChainReply](round, w.client, n, m) })
		}
		<-round.Done()
		all.Wait()
		cancel()
	}
}
