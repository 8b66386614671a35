// Package metadata caches the facts of published videos, so that opening a session or serving a
// playlist needs no origin. An entry is dropped when the catalog reports a change. The result of a
// look-up that was in flight at that moment is neither cached nor shared with later callers.
//
// When no origin responds at once, expired entries are served while they are refreshed, so an outage
// does not delay viewers of videos that the edge knows. Gates stay correct: sessions learn of changes
// from the same feed that drops entries here, a dropped entry is never served again, and a Guard
// withholds entries while the edge is behind on that feed.
//
// # Without an origin
//
// Edges poll each origin every second. While none answers, facts are served from memory, until the edge learns that the
// video changed; requests wait at most 200 ms for a refresh. Watchers poll each origin four times a second for the
// position of its catalog and of its closed sessions, and pass that on, with its age, to the edges that poll them. So
// an isolated edge can tell that it has missed a change (docs/region-loss.md).
package metadata

import (
	"context"
	"strconv"
	"sync"
	"time"

	"github.com/hashicorp/golang-lru/v2/simplelru"
	"golang.org/x/sync/singleflight"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	maxVideos = 4096
	// maxSegments limits the manifests in memory to about 400 MB.
	maxSegments = 2_000_000
	// videoTTL limits how long an edge that missed a change shows old titles and renditions while
	// origins respond.
	videoTTL = 5 * time.Minute
	// retryAfter is the time between two attempts to refresh an expired entry.
	retryAfter = 5 * time.Second
	// refreshWait is how long callers wait for the refresh of an expired entry before they get the entry itself.
	refreshWait = 200 * time.Millisecond
	// missingTTL protects the origins from a flood of requests for an unknown id.
	missingTTL = 2 * time.Second
)

// Loader gets facts from an origin. It must have a timeout of its own. Older says that this edge has older facts, which
// are served if no origin responds at once.
type Loader interface {
	Facts(ctx context.Context, id model.VideoID, older bool) (*model.PublicVideo, error)
}

// Guard returns an error if the facts of a video may be too outdated to serve. It is called for every request of a
// viewer, and must not block.
type Guard func(*model.PublicVideo) error

// entry is what is known about an id.
type entry struct {
	video    *model.PublicVideo // nil if there is no such video
	expires  time.Time
	stale    bool // serve it while it is refreshed: no origin responded to the last attempt, or the video grows
	segments int
}

// Facts is the cache. Safe for concurrent use.
type Facts struct {
	loader Loader
	guard  Guard // may be nil
	once   singleflight.Group

	mu       sync.Mutex // guards the rest
	known    *simplelru.LRU[model.VideoID, *entry]
	missing  *simplelru.LRU[model.VideoID, *entry] // separate from known, so that requests for invented ids evict no video
	segments int
	epoch    uint64                // incremented by each drop
	loading  map[model.VideoID]int // look-ups under way
}

// New returns an empty cache.
func New(loader Loader) *Facts {
	f := &Facts{loader: loader, loading: map[model.VideoID]int{}}
	// Fails only for a size below 1. The callback runs under mu.
	f.known, _ = simplelru.NewLRU(maxVideos, func(_ model.VideoID, e *entry) { f.segments -= e.segments })
	f.missing, _ = simplelru.NewLRU[model.VideoID, *entry](maxVideos, nil)
	return f
}

// SetGuard sets the Guard. Call it before Video.
func (f *Facts) SetGuard(g Guard) { f.guard = g }

// Video returns a published video, or fails with NotFound or the Guard's error. The result is shared: do not modify it.
func (f *Facts) Video(ctx context.Context, id model.VideoID) (*model.PublicVideo, error) {
	const op = "edge/content/metadata.Video"
	v, err := f.lookUp(ctx, op, id)
	if err != nil || f.guard == nil {
		return v, err
	}
	if err := f.guard(v); err != nil {
		return nil, fault.Wrap(op, err)
	}
	return v, nil
}

func (f *Facts) lookUp(ctx context.Context, op string, id model.VideoID) (*model.PublicVideo, error) {
	e, epoch := f.get(id)
	if e != nil && time.Now().Before(e.expires) {
		return e.result(op, id)
	}
	// The callers that share this look-up must get a result even if the first one is cancelled.
	ch := f.once.DoChan(string(id)+"@"+strconv.FormatUint(epoch, 10), func() (any, error) {
		return f.load(context.WithoutCancel(ctx), id, epoch)
	})
	if e != nil && e.stale {
		return e.result(op, id)
	}
	var slow <-chan time.Time // nil: never
	if e != nil && e.video != nil {
		slow = time.After(refreshWait)
	}
	for {
		select {
		case r := <-ch:
			if r.Err != nil {
				return nil, fault.Wrap(op, r.Err)
			}
			return r.Val.(*entry).result(op, id)
		case <-slow:
			if v := f.markStale(id); v != nil {
				return v, nil
			}
		case <-ctx.Done():
			return nil, fault.As(op, fault.Unavailable, ctx.Err())
		}
	}
}

// markStale returns a video whose refresh is slow, and spares later callers the wait. It returns nil if the video was
// dropped meanwhile.
func (f *Facts) markStale(id model.VideoID) *model.PublicVideo {
	f.mu.Lock()
	defer f.mu.Unlock()
	old, ok := f.known.Peek(id)
	if !ok {
		return nil
	}
	if !time.Now().Before(old.expires) {
		e := *old
		e.stale = true
		f.add(id, &e)
	}
	return old.video
}

func (e *entry) result(op string, id model.VideoID) (*model.PublicVideo, error) {
	if e.video == nil {
		return nil, fault.New(op, fault.NotFound, "no video %q", id)
	}
	return e.video, nil
}

// get returns the entry of an id, or nil if there is none, and the current epoch.
func (f *Facts) get(id model.VideoID) (*entry, uint64) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if e, ok := f.known.Get(id); ok {
		return e, f.epoch
	}
	e, _ := f.missing.Get(id)
	return e, f.epoch
}

// load gets the facts from an origin. It does not cache them if any entry was dropped meanwhile,
// because it may have been this one.
func (f *Facts) load(ctx context.Context, id model.VideoID, epoch uint64) (*entry, error) {
	f.mu.Lock()
	f.loading[id]++
	older := f.known.Contains(id)
	f.mu.Unlock()
	v, err := f.loader.Facts(ctx, id, older)
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.loading[id]--; f.loading[id] == 0 {
		delete(f.loading, id)
	}
	old, _ := f.known.Peek(id)
	var e *entry
	switch {
	case err == nil && old != nil && old.video != nil && old.video.Version > v.Version:
		// The origin has not received the latest version yet.
		e = &entry{video: old.video, expires: time.Now().Add(retryAfter), segments: old.segments}
	case err == nil:
		e = &entry{video: v, expires: time.Now().Add(videoTTL), segments: segments(v)}
	case fault.KindOf(err) == fault.NotFound:
		e = &entry{expires: time.Now().Add(missingTTL)}
	case old != nil && old.video != nil:
		e = &entry{video: old.video, expires: time.Now().Add(retryAfter), stale: true, segments: old.segments}
	default:
		return nil, err
	}
	if f.epoch == epoch {
		f.add(id, e)
	}
	return e, nil
}

// add adds or replaces an entry. The caller holds f.mu.
func (f *Facts) add(id model.VideoID, e *entry) {
	f.remove(id) // replacing an entry would not subtract its segments
	if e.video == nil {
		f.missing.Add(id, e)
		return
	}
	f.known.Add(id, e)
	f.segments += e.segments
	for f.segments > maxSegments && f.known.Len() > 1 {
		f.known.RemoveOldest()
	}
}

// remove removes an entry. The caller holds f.mu.
func (f *Facts) remove(id model.VideoID) {
	f.known.Remove(id)
	f.missing.Remove(id)
}

// segments returns the number of a video's segments, with those of captions and preview pictures, plus one.
func segments(v *model.PublicVideo) int {
	n := 1
	for _, m := range append([]*model.Manifest{v.Manifest}, v.Previous...) {
		if m == nil {
			continue
		}
		variants := 1
		if m.Traced {
			variants = 2
		}
		for _, r := range m.AllRenditions() {
			n += variants * len(r.Segments)
		}
		for i := range m.Captions {
			n += variants * len(m.Captions[i].Segments)
		}
		if m.Sprites != nil {
			n += variants * len(m.Sprites.Segments)
		}
	}
	return n
}

// Drop removes a video, because the catalog has a newer version.
func (f *Facts) Drop(id model.VideoID) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.epoch++
	f.remove(id)
}

// Refresh loads a video again with the next request, because more of it is ready. Until then, the known version is
// served, so that no viewer waits.
func (f *Facts) Refresh(id model.VideoID) {
	f.mu.Lock()
	defer f.mu.Unlock()
	// A look-up under way may return the old version. Those of other videos stay valid: while many videos grow, they would
	// otherwise never be cached.
	if f.loading[id] > 0 {
		f.epoch++
	}
	old, ok := f.known.Peek(id)
	if !ok {
		f.missing.Remove(id)
		return
	}
	e := *old
	e.expires, e.stale = time.Time{}, true
	f.add(id, &e)
}

// Clear removes everything, because changes may have been missed.
func (f *Facts) Clear() {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.epoch++
	f.known.Purge()
	f.missing.Purge()
}
