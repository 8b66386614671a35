package catalog

import (
	"bytes"
	"context"
	"encoding/json"
	"slices"

	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/catalog/search"
)

// Edges wait while a new leader loads the index, so it reads in parallel, skips what it does not need, and leaves the words
// for searches until it serves (decision 64).
const (
	// indexedTogether is how many rows one query reads.
	indexedTogether = 1000
	// readers is how many queries run at a time: the smallest default pool of PostgreSQL connections.
	readers = 4
	// textsTogether is how many texts are indexed under one lock, which takes a few milliseconds.
	textsTogether = 200
)

// openIndex reads all rows. A row that this release cannot read is in the lists too, so that they
// report it.
func (c *Catalog) openIndex() error {
	var all []*entry
	err := c.order.ScanAll(func(key, _ []byte) (bool, error) {
		all = append(all, &entry{key: bytes.Clone(key)})
		return true, nil
	})
	if err != nil {
		return err
	}
	reads, failed := errgroup.WithContext(context.Background())
	reads.SetLimit(readers)
	for some := range slices.Chunk(all, indexedTogether) {
		if failed.Err() == nil {
			reads.Go(func() error { return c.load(some) })
		}
	}
	if err := reads.Wait(); err != nil {
		return err
	}
	all = slices.DeleteFunc(all, func(e *entry) bool { return e.ID == "" }) // without a row
	x := &index{byID: make(map[model.VideoID]*entry, len(all)), newest: all, unread: slices.Clone(all),
		texts: search.New(), byText: map[uint32]*entry{}, gates: map[string]json.RawMessage{}}
	for _, e := range all {
		x.byID[e.ID], e.Gate = e, x.shared(e.Gate)
	}
	x.sortAll()
	c.index = x
	return nil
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

// IndexTexts indexes the titles and descriptions that were loaded, and then waits until ctx ends. Without it, the first
// search does that.
func (c *Catalog) IndexTexts(ctx context.Context) error {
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
