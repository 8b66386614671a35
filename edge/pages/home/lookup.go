package home

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"time"

	"github.com/hashicorp/golang-lru/v2/simplelru"
	"golang.org/x/sync/singleflight"

	"github.com/streamgate/streamgate/internal/fault"
)

const (
	// missingTTL protects the origins from a flood of requests for an unknown id, for maxMissing of them.
	missingTTL = 2 * time.Second
	maxMissing = 4096
	maxIDBytes = 64
)

// lookup caches what origins say about ids, for as long as the home page's list. Safe for concurrent use.
type lookup[K ~string, V any] struct {
	noun string       // for errors
	load loader[K, V] // nil if only getWith is used
	once singleflight.Group

	mu      sync.Mutex // guards the rest
	known   *simplelru.LRU[K, cached[V]]
	missing *simplelru.LRU[K, time.Time] // until when; separate from known, so that invented ids evict nothing
	version uint64                       // increased by clear
}

// loader reads a value. With older, the caller has one to fall back on.
type loader[K ~string, V any] func(ctx context.Context, id K, older bool) (*V, error)

type cached[V any] struct {
	value           *V
	loaded, expires time.Time
}

func newLookup[K ~string, V any](noun string, size int, load loader[K, V]) *lookup[K, V] {
	l := &lookup[K, V]{noun: noun, load: load}
	// NewLRU fails only for a size below 1.
	l.known, _ = simplelru.NewLRU[K, cached[V]](size, nil)
	l.missing, _ = simplelru.NewLRU[K, time.Time](maxMissing, nil)
	return l
}

// clear forgets everything, including the results of loads that are under way.
func (l *lookup[K, V]) clear() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.version++
	l.known.Purge()
	l.missing.Purge()
}

// get looks up an id that a viewer has sent.
func (l *lookup[K, V]) get(ctx context.Context, id K) (*V, error) {
	if id == "" || len(id) > maxIDBytes || strings.Trim(string(id), "abcdefghijklmnopqrstuvwxyz0123456789") != "" {
		return nil, l.notFound(id)
	}
	return l.getWith(ctx, id, l.load)
}

func (l *lookup[K, V]) getWith(ctx context.Context, id K, load loader[K, V]) (*V, error) {
	l.mu.Lock()
	c, _ := l.known.Get(id)
	missingUntil, _ := l.missing.Get(id)
	version := l.version
	l.mu.Unlock()
	switch now := time.Now(); {
	case now.Before(c.expires):
		return c.value, nil
	case now.Before(missingUntil):
		return nil, l.notFound(id)
	}
	// The callers that share this load must get a result even if the first one is cancelled.
	loaded := l.once.DoChan(fmt.Sprint(id, "@", version), func() (any, error) { return l.refresh(context.WithoutCancel(ctx), id, load, c, version) })
	select {
	case r := <-loaded:
		return r.Val.(*V), r.Err
	case <-ctx.Done():
		return nil, fault.As("edge/pages/home.get", fault.Unavailable, ctx.Err())
	}
}

// refresh loads a value. While no origin responds, the old one is used for awayFor.
func (l *lookup[K, V]) refresh(ctx context.Context, id K, load loader[K, V], old cached[V], version uint64) (*V, error) {
	value, err := load(ctx, id, old.value != nil)
	now := time.Now()
	l.mu.Lock()
	defer l.mu.Unlock()
	current := l.version == version
	c := cached[V]{value, now, now.Add(listTTL)}
	switch {
	case err == nil:
	case fault.KindOf(err) == fault.NotFound:
		if current {
			l.known.Remove(id)
			l.missing.Add(id, now.Add(missingTTL))
		}
		return nil, l.notFound(id)
	case current && old.value != nil && now.Sub(old.loaded) < awayFor:
		c = cached[V]{old.value, old.loaded, now.Add(retryAfter)}
	default:
		return nil, err
	}
	if current {
		l.known.Add(id, c)
	}
	return c.value, nil
}

func (l *lookup[K, V]) notFound(id K) error {
	return fault.New("edge/pages/home.lookup", fault.NotFound, "no %s %.80q", l.noun, string(id))
}
