// Package writepause lets all writers of something wait for a moment, for example while it moves to another
// place.
package writepause

import (
	"context"
	"sync"

	"github.com/streamgate/streamgate/internal/fault"
)

// Door is what writers pass. The zero value is open. Safe for concurrent use.
type Door struct {
	mu     sync.Mutex    // guards all below
	inside int           // writers between Enter and Leave
	shut   chan struct{} // closes when the door opens again; nil while it is open
	empty  chan struct{} // closes when nobody is inside; nil unless Shut waits
}

// Enter waits until the door is open. Each call needs a Leave, and a writer must not enter twice.
func (d *Door) Enter() {
	for {
		d.mu.Lock()
		shut := d.shut
		if shut == nil {
			d.inside++
			d.mu.Unlock()
			return
		}
		d.mu.Unlock()
		<-shut
	}
}

// Leave ends what began with Enter.
func (d *Door) Leave() {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.inside--; d.inside == 0 && d.empty != nil {
		close(d.empty)
		d.empty = nil
	}
}

// Shut lets further writers wait until Open, and returns when the others have left. If ctx ends before that, the
// door opens again and Shut fails.
func (d *Door) Shut(ctx context.Context) error {
	const op = "writepause.Shut"
	d.mu.Lock()
	if d.shut != nil {
		d.mu.Unlock()
		return fault.New(op, fault.Conflict, "writers are waiting already")
	}
	d.shut = make(chan struct{})
	if d.inside == 0 {
		d.mu.Unlock()
		return nil
	}
	empty := make(chan struct{})
	d.empty = empty
	d.mu.Unlock()
	select {
	case <-empty:
		return nil
	case <-ctx.Done():
		d.Open()
		return fault.New(op, fault.Unavailable, "a write did not end in time")
	}
}

// Open lets the waiting writers go on.
func (d *Door) Open() {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.shut != nil {
		close(d.shut)
		d.shut = nil
	}
	d.empty = nil
}
