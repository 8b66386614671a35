package store

import (
	"bytes"
	"context"
	"sync"
	"sync/atomic"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/writepause"
)

// Mover is a Backend in front of another one, which it can replace while a Store uses it. Until then it notes
// whose content changes.
type Mover struct {
	writers writepause.Barrier
	backend atomic.Pointer[Backend]

	mu      sync.Mutex                 // guards changed
	changed map[model.VideoID]struct{} // nil unless changes are noted
}

// NewMover makes a Mover in front of b.
func NewMover(b Backend) *Mover {
	m := &Mover{}
	m.backend.Store(&b)
	return m
}

func (m *Mover) now() Backend { return *m.backend.Load() }

// View implements Backend.
func (m *Mover) View(key []byte, fn func([]byte) error) error { return m.now().View(key, fn) }

// Has implements Backend.
func (m *Mover) Has(key []byte) (bool, error) { return m.now().Has(key) }

// Size implements Backend.
func (m *Mover) Size(key []byte) (int64, error) { return m.now().Size(key) }

// Scan implements Backend.
func (m *Mover) Scan(prefix, from []byte, fn func(key, value []byte) (bool, error)) error {
	return m.now().Scan(prefix, from, fn)
}

// Write implements Backend.
func (m *Mover) Write(b Batch) error {
	m.writers.Enter()
	defer m.writers.Leave()
	err := m.now().Write(b)
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, p := range b.Put {
		m.note(p.Key)
	}
	for _, key := range b.Delete {
		m.note(key)
	}
	return err
}

// note remembers the video of a row that says which blocks it holds. There is one for each block that is written or
// deleted. The caller holds mu.
func (m *Mover) note(key []byte) {
	if rest, is := bytes.CutPrefix(key, []byte(heldPrefix)); is && m.changed != nil && len(rest) > HashBytes {
		m.changed[model.VideoID(rest[:len(rest)-HashBytes-1])] = struct{}{}
	}
}

// Changed returns the videos whose blocks have changed since the last call. The first call begins to note them.
func (m *Mover) Changed() (ids []model.VideoID) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for id := range m.changed {
		ids = append(ids, id)
	}
	m.changed = map[model.VideoID]struct{}{}
	return ids
}

// Forget ends the notes.
func (m *Mover) Forget() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.changed = nil
}

// Again lets the next call of Changed return some videos once more.
func (m *Mover) Again(ids []model.VideoID) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, id := range ids {
		m.changed[id] = struct{}{}
	}
}

// Hold lets all writers wait until Release. It fails if a write takes longer than ctx.
func (m *Mover) Hold(ctx context.Context) error { return m.writers.Pause(ctx) }

// Release lets them go on.
func (m *Mover) Release() { m.writers.Resume() }

// MoveTo lets the store use another backend, which must have the same rows. The caller holds the writers.
func (m *Mover) MoveTo(b Backend) { m.backend.Store(&b) }
