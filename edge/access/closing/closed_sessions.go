package closing

import (
	"encoding/json"
	"sync"
	"sync/atomic"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

const (
	// originTimeout is how long Close waits until an origin also has the closing.
	originTimeout = time.Second
	// minExtension is by how much a closing must outlast a known one to be sent again.
	minExtension = time.Minute
)

// Sessions ends the session or login of a closing. Ended must not block.
type Sessions interface{ Ended(c model.Closing) }

// Registry knows which sessions and logins were closed. Safe for concurrent use.
type Registry struct {
	origins  Origins
	cluster  Cluster
	sessions Sessions
	progress func(model.NodeName, model.ClosingCursor)
	db       *kv.DB
	stored   *kv.Bucket // pending closings by id
	log      *zap.Logger
	// Sign-outs have room of their own, so that no number of closed sessions keeps one from spreading.
	signOuts, closed *kind
	dropped          atomic.Int64 // closings by other edges for which there was no room

	mu       sync.Mutex          // guards the rest, and the queue of each kind
	pending  map[string]*pending // the newest for each id
	enqueued uint64
	offline  bool                             // no origin accepted the last batch
	read     map[model.NodeName]bool          // origins whose whole list was read, or is no longer awaited
	readMore chan struct{}                    // closed when read changes
	places   map[model.NodeName]place         // how far each origin's closings were read
	logins   map[model.NodeName]time.Duration // how long each origin accepts a login
	wake     chan struct{}                    // capacity 1
}

// New returns a registry that keeps pending closings in db, which must sync its writes. Call Serve and
// Run next.
func New(origins Origins, cluster Cluster, db *kv.DB, log *zap.Logger) (*Registry, error) {
	const op = "edge/access/closing.New"
	if origins == nil || cluster == nil || db == nil || log == nil {
		return nil, fault.New(op, fault.Invalid, "origins, cluster, database and log are required")
	}
	b := &Registry{origins: origins, cluster: cluster, db: db, stored: db.Bucket("closing_untold"), log: log.Named("closing"),
		progress: func(model.NodeName, model.ClosingCursor) {},
		signOuts: newKind("sign-outs", signOutLimits), closed: newKind("closed sessions", sessionLimits),
		pending: map[string]*pending{}, read: map[model.NodeName]bool{}, places: map[model.NodeName]place{},
		logins: map[model.NodeName]time.Duration{}, readMore: make(chan struct{}), wake: make(chan struct{}, 1)}
	err := b.stored.Scan(nil, nil, func(_, value []byte) (bool, error) {
		var c model.Closing
		if err := json.Unmarshal(value, &c); err != nil {
			return false, fault.As(op, fault.Corrupt, err)
		}
		b.enqueue(c, true)
		return true, nil
	})
	return b, fault.Wrap(op, err)
}

// Serve sets the sessions that closings end. Call it before Run.
func (b *Registry) Serve(s Sessions) { b.sessions = s }

// OnProgress sets a function that is called whenever an origin's closings up to a cursor have taken effect. It must
// not block. Call OnProgress before Run.
func (b *Registry) OnProgress(f func(origin model.NodeName, at model.ClosingCursor)) { b.progress = f }

// Has reports whether a session or a login was closed.
func (b *Registry) Has(id string) bool {
	until, isKnown := b.kindOf(id).known.get(id)
	return isKnown && time.Now().Unix() <= until.Unix()
}

// Crowded reports whether so many sessions are closed, or logins signed out, that abuse is likely.
func (b *Registry) Crowded() bool { return b.closed.isCrowded() || b.signOuts.isCrowded() }

// LoginTTL returns how long after signing in a viewer can get keys from every origin. It is 0 while
// an origin has not told.
func (b *Registry) LoginTTL() time.Duration {
	origins := b.cluster.Origins()
	b.mu.Lock()
	defer b.mu.Unlock()
	shortest := time.Duration(0)
	for i, o := range origins {
		if ttl := b.logins[o.Name]; i == 0 || ttl < shortest {
			shortest = ttl
		}
	}
	return shortest
}

// Close ends a session or a login on every edge. If it returns nil, the closing is on this edge's
// disk or at an origin, normally both. Unless it is Pending, the other edges learn of it within moments.
func (b *Registry) Close(c model.Closing) error {
	const op = "edge/access/closing.Close"
	p, err := b.add(c, true)
	b.sessions.Ended(c)
	if p == nil || err != nil {
		return fault.Wrap(op, err)
	}
	storeErr := b.store(c)
	b.sendSoon()
	if storeErr == nil && b.isOffline() {
		return nil
	}
	t := time.NewTimer(originTimeout)
	defer t.Stop()
	select {
	case <-p.accepted:
		return nil
	case <-t.C:
		return fault.Wrap(op, storeErr)
	}
}

// Note tells the cluster that a session has ended, without waiting for the disk or an origin.
// Above the limits, the session is closed on this edge only.
func (b *Registry) Note(c model.Closing) {
	if _, err := b.add(c, true); err == nil {
		b.sendSoon()
	}
}

func (b *Registry) store(c model.Closing) error {
	raw, err := json.Marshal(c)
	if err != nil {
		return err
	}
	return b.stored.PutTTL([]byte(c.ID), raw, max(time.Until(c.Until), time.Second))
}

func (b *Registry) isOffline() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.offline
}

// sendSoon wakes the goroutine that sends closings to the origins.
func (b *Registry) sendSoon() {
	select {
	case b.wake <- struct{}{}:
	default:
	}
}
