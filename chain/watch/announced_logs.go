package watch

import (
	"context"
	"slices"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/chain/events"
	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// A log subscription delivers a block's events one round trip before eth_getLogs does. They start the
// expected calls and let edges hold responses. They never enter the journal or move the head.

// maxAnnouncedBatches bounds the batches of transfers that wait for the reader of Announced.
const maxAnnouncedBatches = 64

// logFollower is a Node that can subscribe to logs.
type logFollower interface {
	FollowLogs(ctx context.Context, f rpc.Filter, ring func([]rpc.Log)) error
}

// Announced returns the channel of ERC-721 transfers that a provider announced for blocks above the
// head. Their blocks have no time and may never become canonical. Transfers are dropped while the
// channel is full. It is never closed.
func (w *Watcher) Announced() <-chan []model.OwnershipChange { return w.transfers }

// followLogs keeps a subscription to the watched contracts' logs until ctx ends, or until it is clear
// that the provider has none.
func (w *Watcher) followLogs(ctx context.Context, n Node) {
	follower, ok := n.(logFollower)
	pauses := jitteredBackoff(firstSubscribePause, maxSubscribePause)
	for logged := false; ok && ctx.Err() == nil; {
		began := time.Now()
		err := w.followFilter(ctx, follower)
		if err == nil {
			continue
		}
		if time.Since(began) > maxSubscribePause {
			pauses.Reset()
		}
		if !logged {
			logged = true
			w.log.Info("no logs subscription, cut-offs take one more round trip", zap.String("peer", n.Host()), zap.Error(err))
		}
		if fault.KindOf(err) == fault.Unsupported {
			return
		}
		select {
		case <-ctx.Done():
		case <-time.After(pauses.NextBackOff()):
		}
	}
}

// followFilter subscribes with the current filter. It returns nil when the filter changes or ctx ends.
func (w *Watcher) followFilter(ctx context.Context, n logFollower) error {
	select {
	case <-w.filterChanged: // the filter below includes that change
	default:
	}
	filter, _ := w.filter()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	ended := make(chan error, 1)
	go func() {
		if len(filter.Contracts) == 0 {
			<-ctx.Done()
			ended <- nil
			return
		}
		ended <- n.FollowLogs(ctx, filter, w.logsAnnounced)
	}()
	select {
	case err := <-ended:
		return err
	case <-w.filterChanged:
	}
	if len(filter.Contracts) > 0 { // contracts are often added in bursts: reconnect once for all
		select {
		case <-ctx.Done():
		case <-time.After(firstSubscribePause):
		}
	}
	cancel()
	<-ended
	return nil
}

// logsAnnounced starts the reads that these logs will cause, and passes on their ERC-721 transfers.
func (w *Watcher) logsAnnounced(logs []rpc.Log) {
	window := w.state.Load().window
	if len(window) == 0 {
		return
	}
	tip := window[len(window)-1].Number
	var transfers []model.OwnershipChange
	blocks := map[model.Hash]block{}
	for _, l := range logs {
		c, ok := events.Decode(l, model.BlockRef{Chain: w.chain.ID, Number: l.BlockNumber, Hash: l.BlockHash})
		if !ok || l.BlockNumber <= tip {
			continue
		}
		blocks[l.BlockHash] = block{Header: rpc.Header{Number: l.BlockNumber, Hash: l.BlockHash}, changes: append(blocks[l.BlockHash].changes, c)}
		if t, _ := events.Transfers(l); len(t) == 1 && t[0].Kind == events.ERC721 && !c.From.IsZero() {
			transfers = append(transfers, c)
		}
	}
	if len(transfers) > 0 {
		select {
		case w.transfers <- transfers:
		default:
		}
	}
	for _, b := range blocks {
		var below []rpc.Header // unknown unless the block is the next one
		if b.Number == tip+1 {
			below = slices.Clip(window)
		}
		w.prefetchCalls(append(below, b.Header), []block{b})
	}
}
