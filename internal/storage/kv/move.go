package kv

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"github.com/streamgate/streamgate/internal/storage/writepause"
)

// maxNoted limits the keys that a Mover notes, to some tens of megabytes.
const maxNoted = 200_000

// Mover replaces the engine below a database that is in use. Until then it can note which rows change.
type Mover struct {
	writers writepause.Barrier
	engine  atomic.Pointer[Engine]

	mu      sync.Mutex // guards all below
	noted   map[string]struct{}
	noting  bool
	tooMany bool
}

// Movable returns the same database for callers whose rows can move to another engine. Only db itself has to be
// closed, and to Run.
func (db *DB) Movable() (*DB, *Mover) {
	m := &Mover{}
	m.engine.Store(&db.engine)
	return &DB{engine: m, log: db.log, dir: db.dir, reserve: db.reserve, maxValue: db.maxValue, writes: db.writes, purge: db.purge}, m
}

// View implements Engine.
func (m *Mover) View(fn func(Reader) error) error { return (*m.engine.Load()).View(fn) }

// ViewAll implements Engine.
func (m *Mover) ViewAll(fn func(Reader) error) error { return (*m.engine.Load()).ViewAll(fn) }

// ViewRow implements Engine.
func (m *Mover) ViewRow(key []byte, fn func(Row) error) error {
	return (*m.engine.Load()).ViewRow(key, fn)
}

// ViewRows implements Engine.
func (m *Mover) ViewRows(keys [][]byte, fn func(i int, r Row) error) error {
	return (*m.engine.Load()).ViewRows(keys, fn)
}

// ViewFolders implements Engine.
func (m *Mover) ViewFolders(prefix []byte, fn func(name []byte)) error {
	return (*m.engine.Load()).ViewFolders(prefix, fn)
}

// Update implements Engine.
func (m *Mover) Update(fn func(Writer) error) error {
	m.writers.Enter()
	defer m.writers.Leave()
	var keys []string
	err := (*m.engine.Load()).Update(func(w Writer) error {
		keys = keys[:0]
		return fn(keyRecorder{w, &keys})
	})
	m.note(keys) // also after an error, because it does not always say that nothing was written
	return err
}

// Run implements Engine. The database that became movable does the upkeep.
func (m *Mover) Run(ctx context.Context) error {
	<-ctx.Done()
	return nil
}

// Close implements Engine, and closes nothing.
func (m *Mover) Close() error { return nil }

// keyRecorder is a Writer that remembers which keys it writes.
type keyRecorder struct {
	Writer
	keys *[]string
}

// Put implements Writer.
func (n keyRecorder) Put(key, value []byte, format byte, expires time.Time) error {
	*n.keys = append(*n.keys, string(key))
	return n.Writer.Put(key, value, format, expires)
}

// Delete implements Writer.
func (n keyRecorder) Delete(key []byte) error {
	*n.keys = append(*n.keys, string(key))
	return n.Writer.Delete(key)
}

func (m *Mover) note(keys []string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if !m.noting || m.tooMany {
		return
	}
	for _, k := range keys {
		m.noted[k] = struct{}{}
	}
	if m.tooMany = len(m.noted) > maxNoted; m.tooMany {
		m.noted = nil
	}
}

// Changed returns the keys that were written since the last call, and begins to note them if this is the first
// one. If there were too many, ok is false: any row may have changed.
func (m *Mover) Changed() (keys [][]byte, ok bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for k := range m.noted {
		keys = append(keys, []byte(k))
	}
	ok = m.noting && !m.tooMany
	m.noted, m.noting, m.tooMany = map[string]struct{}{}, true, false
	return keys, ok
}

// Again lets the next call of Changed return some keys once more.
func (m *Mover) Again(keys [][]byte) {
	some := make([]string, len(keys))
	for i, k := range keys {
		some[i] = string(k)
	}
	m.note(some)
}

// Forget ends the notes.
func (m *Mover) Forget() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.noted, m.noting, m.tooMany = nil, false, false
}

// Hold lets all writers wait until Release. It fails if a write takes longer than ctx.
func (m *Mover) Hold(ctx context.Context) error { return m.writers.Pause(ctx) }

// Release lets them go on.
func (m *Mover) Release() { m.writers.Resume() }

// MoveTo lets all callers use another engine, which must have the same rows. The caller holds the writers.
func (m *Mover) MoveTo(e Engine) { m.engine.Store(&e) }
