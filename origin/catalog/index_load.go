package catalog

import (
	"bytes"
	"context"
	"encoding/json"
	"maps"
	"slices"
	"sync/atomic"

	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/catalog/search"
)

// Edges wait while a new leader starts, so it first reads only which videos exist. It loads their rows in parallel while it
// already serves look-ups, and indexes the words for searches last (doc.go).
const (
	// indexedTogether is how many rows one query reads.
	indexedTogether = 1000
	// readers is how many queries run at a time. The smallest default pool has one more connection, for look-ups.
	readers = 3
	// textsTogether is how many texts are indexed under one lock, which takes a few milliseconds.
	textsTogether = 200
)

// loading is the state of an index whose rows are being read. Its lock is held meanwhile, so all that use it wait.
type loading struct {
	known  atomic.Pointer[map[model.VideoID]*entry] // the videos, for Has; nil afterwards
	stop   func()
	loaded chan struct{}
	err    error // set before loaded closes; the lists are then incomplete
}

// openIndex reads all rows, or begins to. A row that this release cannot read is in the lists too, so that they
// report it.
func (c *Catalog) openIndex() error {
	x := &index{byID: map[model.VideoID]*entry{}, texts: search.New(), byText: map[uint32]*entry{}, gates: map[string]json.RawMessage{}}
	x.seriesGates = map[model.SeriesID]json.RawMessage{}
	err := c.order.ScanAll(func(key, _ []byte) (bool, error) {
		e := &entry{key: bytes.Clone(key)}
		x.newest, x.byID[model.VideoID(key[8:])] = append(x.newest, e), e
		return true, nil
	})
	if err != nil {
		return err
	}
	known := maps.Clone(x.byID)
	x.known.Store(&known)
	ctx, stop := context.WithCancel(context.Background())
	c.index, x.stop, x.loaded = x, stop, make(chan struct{})
	x.mu.Lock()
	go func() { // Open or Run waits for it
		defer close(x.loaded)
		defer x.mu.Unlock()
		defer stop()
		x.finish(c.loadAll(ctx, x.newest))
	}()
	if c.cfg.Background {
		return nil
	}
	return x.wait()
}

// Loaded returns a channel that closes when the index has stopped loading. Work that can wait should, because calls do.
func (c *Catalog) Loaded() <-chan struct{} { return c.index.loaded }

// wait waits until the rows are loaded, and returns why they are not.
func (x *index) wait() error {
	<-x.loaded
	return x.err
}

func (c *Catalog) loadAll(ctx context.Context, all []*entry) error {
	const op = "origin/catalog.loadAll"
	reads, ctx := errgroup.WithContext(ctx)
	reads.SetLimit(readers)
	reads.Go(c.loadSeriesGates)
	for some := range slices.Chunk(all, indexedTogether) {
		reads.Go(func() error {
			if err := alive(ctx, op); err != nil {
				return err
			}
			return c.load(some)
		})
	}
	return fault.Wrap(op, reads.Wait())
}

func (c *Catalog) loadSeriesGates() error {
	return c.series.ScanAll(func(id, raw []byte) (bool, error) {
		var s model.Series
		if json.Unmarshal(raw, &s) == nil && len(s.Gate) > 0 { // lists report a row that is corrupt
			c.index.seriesGates[model.SeriesID(id)] = s.Gate
		}
		return true, nil
	})
}

// finish makes the lists from the loaded entries. The caller holds x.mu.
func (x *index) finish(err error) {
	if x.err = err; err == nil {
		maps.DeleteFunc(x.byID, func(_ model.VideoID, e *entry) bool { return e.ID == "" }) // without a row
	}
	x.newest = slices.DeleteFunc(x.newest, func(e *entry) bool { return e.ID == "" })
	for _, e := range x.newest {
		e.Gate = x.shared(e.Gate)
	}
	x.unread = slices.Clone(x.newest)
	x.sortAll()
	x.known.Store(nil)
}

// Empty reports whether the catalog has no videos, apart from its trash. It reads nothing from disk, and does not wait for the index to load.
func (c *Catalog) Empty() bool {
	if known := c.index.known.Load(); known != nil {
		return len(*known) == 0
	}
	c.index.mu.RLock()
	defer c.index.mu.RUnlock()
	return len(c.index.byID) == 0
}

// Has reports whether a video exists, if only in the trash. It reads nothing from disk, and does not wait for the index
// to load.
func (c *Catalog) Has(id model.VideoID) bool {
	c.trash.mu.RLock() // so that a video on its way into or out of the trash is not missed
	defer c.trash.mu.RUnlock()
	if _, isInTrash := c.trash.byID[id]; isInTrash {
		return true
	}

	if known := c.index.known.Load(); known != nil {
		return (*known)[id] != nil
	}
	c.index.mu.RLock()
	defer c.index.mu.RUnlock()
	return c.index.byID[id] != nil
}

// load fills in entries that have only their keys.
func (c *Catalog) load(entries []*entry) error {
	refs := make([]kv.Ref, len(entries))
	for i, e := range entries {
		refs[i] = kv.Ref{Bucket: c.videos, Key: e.key[8:]}
	}
	var short []byte
	return c.db.Read(refs, func(i int, raw []byte, err error) error {
		e := entries[i]
		if err == nil {
			short = withoutPlan(short[:0], raw)
			_ = json.Unmarshal(short, &e.indexed) // lists report it
		}
		e.ID, e.sorted = model.VideoID(e.key[8:]), sortedTitle(e.Title)
		return nil
	})
}

// withoutPlan appends a row to dst, with its plan and its source emptied. They are most of the row, and package json
// takes ten times as long to skip them.
func withoutPlan(dst, raw []byte) []byte {
	depth, from, skipping := 0, 0, false
	for i := 0; i < len(raw); i++ {
		switch raw[i] {
		case '"':
			for i++; i < len(raw) && raw[i] != '"'; i++ {
				if raw[i] == '\\' {
					i++
				}
			}
		case '{', '[':
			if depth++; depth == 2 && (bytes.HasSuffix(raw[:i], []byte(`,"plan":`)) || bytes.HasSuffix(raw[:i], []byte(`,"source":`))) {
				dst, from, skipping = append(dst, raw[from:i+1]...), i+1, true
			}
		case '}', ']':
			if depth--; depth == 1 && skipping {
				from, skipping = i, false
			}
		}
	}
	return append(dst, raw[from:]...)
}

// Run waits for the index to load, indexes its titles and descriptions, which the first search would do otherwise, and
// returns when ctx ends. If it fails, lists fail too: open the catalog again.
func (c *Catalog) Run(ctx context.Context) error {
	defer context.AfterFunc(ctx, c.index.stop)()
	if err := c.index.wait(); err != nil && ctx.Err() == nil {
		return err
	}
	for ctx.Err() == nil && c.index.readTexts() {
	}
	<-ctx.Done()
	return nil
}

// readTexts indexes some of the loaded texts, and reports whether more are left.
func (x *index) readTexts() bool {
	x.mu.RLock()
	left := len(x.unread) > 0
	x.mu.RUnlock()
	if !left {
		return false // without the lock that would make searches wait for each other
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	n := min(len(x.unread), textsTogether)
	for _, e := range x.unread[:n] {
		if e.text == 0 && x.byID[e.ID] == e { // neither written nor deleted since
			x.remember(e)
		}
	}
	if x.unread = x.unread[n:]; len(x.unread) == 0 {
		x.unread = nil
	}
	return x.unread != nil
}
