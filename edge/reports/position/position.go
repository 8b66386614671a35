// Package position passes on to the origins where viewers have stopped, and reads it back. Positions are a
// convenience: under load, or without an origin, it drops them rather than make anybody wait.
package position

import (
	"context"
	"sync"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/model"
)

const (
	// maxQueued is room for a premiere's audience, all of whom reach the end in the same second.
	maxQueued = 20_000
	// maxQueuedPublic leaves room for customers, because anybody can make wallets that watch a public video.
	maxQueuedPublic = maxQueued / 2
	// pause follows each batch, so that an edge sends at most two a second.
	pause = 500 * time.Millisecond
	// maxReads limits the reads that wait for an origin, and readTimeout their wait.
	maxReads    = 64
	readTimeout = time.Second
)

// Origins store positions. An *edge/content/upstream.Client implements it.
type Origins interface {
	KeepPositions(ctx context.Context, positions []model.Position) error
	// Positions returns what the origins that answer have.
	Positions(ctx context.Context, q model.PositionQuery) []model.Position
}

type key struct {
	wallet model.Wallet
	video  model.VideoID
}

// Relay batches writes and limits reads. Safe for concurrent use.
type Relay struct {
	origins Origins
	log     *zap.Logger
	reads   chan struct{} // has a value for each read under way
	noted   chan struct{} // wakes Run

	mu     sync.Mutex // guards queued
	queued map[key]model.Position
}

// New returns an empty Relay. The caller must run it.
func New(origins Origins, log *zap.Logger) *Relay {
	return &Relay{origins: origins, log: log.Named("position"), queued: map[key]model.Position{},
		reads: make(chan struct{}, maxReads), noted: make(chan struct{}, 1)}
}

// Note queues a position in place of the wallet's last one in that video. It drops it if the queue is full.
func (r *Relay) Note(p model.Position) {
	limit := maxQueued
	if p.Public {
		limit = maxQueuedPublic
	}

	r.mu.Lock()
	defer r.mu.Unlock()
	k := key{p.Wallet, p.Video}
	if _, replaces := r.queued[k]; !replaces && len(r.queued) >= limit {
		return
	}
	r.queued[k] = p

	select {
	case r.noted <- struct{}{}:
	default:
	}
}

// Read returns stored positions, or none if too many reads are under way or no origin answers in time.
func (r *Relay) Read(ctx context.Context, q model.PositionQuery) []model.Position {
	select {
	case r.reads <- struct{}{}:
		defer func() { <-r.reads }()
	default:
		return nil
	}

	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	return r.origins.Positions(ctx, q)
}

// Run sends the queue until ctx ends. It does not retry a batch.
func (r *Relay) Run(ctx context.Context) error {
	for {
		batch := r.take()
		if len(batch) == 0 {
			select {
			case <-r.noted:
				continue
			case <-ctx.Done():
				return nil
			}
		}

		if err := r.origins.KeepPositions(ctx, batch); err != nil {
			r.log.Debug("positions dropped", zap.Error(err))
		}
		select {
		case <-time.After(pause):
		case <-ctx.Done():
			return nil
		}
	}
}

// take removes a batch from the queue.
func (r *Relay) take() (batch []model.Position) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for k, p := range r.queued {
		if len(batch) == model.MaxPositionBatch {
			break
		}
		batch = append(batch, p)
		delete(r.queued, k)
	}
	return batch
}
