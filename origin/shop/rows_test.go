package shop_test

import (
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/streamgate/streamgate/internal/fault"
)

// rows is a bucket in memory. A real database has timers that would make simulated days slow.
type rows struct {
	mu     sync.Mutex // guards the rest
	all    map[string][]byte
	isFull bool
	fails  func() bool // is asked before each write; may be nil
}

func newRows() *rows { return &rows{all: map[string][]byte{}} }

func (r *rows) clone() *rows {
	r.mu.Lock()
	defer r.mu.Unlock()
	return &rows{all: maps.Clone(r.all)}
}

func (r *rows) setFull(isFull bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.isFull = isFull
}

func (r *rows) Write(changes map[string][]byte) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.isFull {
		return fault.New("test", fault.Unavailable, "the disk is full")
	}
	if r.fails != nil && r.fails() {
		return errDown
	}

	for key, value := range changes {
		r.all[key] = value
		if value == nil {
			delete(r.all, key)
		}
	}
	return nil
}

func (r *rows) PutAll(keys, values [][]byte) error {
	changes := map[string][]byte{}
	for i, key := range keys {
		changes[string(key)] = values[i]
	}
	return r.Write(changes)
}

func (r *rows) Put(key, value []byte) error { return r.Write(map[string][]byte{string(key): value}) }

func (r *rows) Delete(key []byte) error { return r.Put(key, nil) }

func (r *rows) Get(key []byte) ([]byte, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if value, found := r.all[string(key)]; found {
		return value, nil
	}
	return nil, fault.New("test", fault.NotFound, "no such row")
}

func (r *rows) ScanAll(fn func(key, value []byte) (bool, error)) error { return r.Scan(nil, nil, fn) }

func (r *rows) Scan(prefix, _ []byte, fn func(key, value []byte) (bool, error)) error {
	r.mu.Lock()
	defer r.mu.Unlock()

	for _, key := range slices.Sorted(maps.Keys(r.all)) {
		if !strings.HasPrefix(key, string(prefix)) {
			continue
		}
		if more, err := fn([]byte(key), r.all[key]); err != nil || !more {
			return err
		}
	}
	return nil
}
