// Package writepause pauses all writes to a store briefly, for example during a migration. A pause
// blocks new writers and waits for the writes in progress.
package writepause

import (
	"context"
	"sync"

	"github.com/streamgate/streamgate/internal/fault"
)

// Barrier blocks writers while it is paused. The zero value is open. Safe for concurrent use.
type Barrier struct {
	mu      sync.Mutex    // guards all below
	active  int           // writers between Enter and Leave
	paused  chan struct{} // closes on Resume; nil unless paused
	drained chan struct{} // closes when no writer is active; nil unless Pause waits
}

// Enter waits while the barrier is paused. Each call needs a Leave, and a writer must not enter twice.
func (b *Barrier) Enter() {
	for {
		b.mu.Lock()
		paused := b.paused
		if paused == nil {
			b.active++
			b.mu.Unlock()
			return
		}
		b.mu.Unlock()
		<-paused
	}
}

// Leave ends what began with Enter.
func (b *Barrier) Leave() {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.active--; b.active == 0 && b.drained != nil {
		close(b.drained)
		b.drained = nil
	}
}

// Pause blocks new writers until Resume, and returns when the active ones have left. If ctx ends
// first, Pause resumes and fails.
func (b *Barrier) Pause(ctx context.Context) error {
	const op = "internal/storage/writepause.Pause"
	b.mu.Lock()
	if b.paused != nil {
		b.mu.Unlock()
		return fault.New(op, fault.Conflict, "writes are already paused")
	}
	b.paused = make(chan struct{})
	if b.active == 0 {
		b.mu.Unlock()
		return nil
	}
	drained := make(chan struct{})
	b.drained = drained
	b.mu.Unlock()
	select {
	case <-drained:
		return nil
	case <-ctx.Done():
		b.Resume()
		return fault.New(op, fault.Unavailable, "a write in progress did not finish in time")
	}
}

// Resume releases the waiting writers.
func (b *Barrier) Resume() {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.paused != nil {
		close(b.paused)
		b.paused = nil
	}
	b.drained = nil
}
