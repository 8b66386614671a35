package closing

import (
	"context"
	"sync"
	"time"

	"github.com/cenkalti/backoff/v7"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// firstPause and maxPause are the shortest and longest pause before a failed call is
	// repeated.
	firstPause, maxPause = 50 * time.Millisecond, 5 * time.Second
	// listTimeout is how long viewers with a ticket wait for the list of an origin that is in the
	// cluster but does not respond. After that, the edge continues without the list.
	listTimeout = 10 * time.Second
	// readInterval is the least time between two requests that return a few closings. Without it, every viewer who
	// leaves would cost the origin a request from every edge. Together with a round trip, it must stay below the delay
	// with which origins report their position (actors/ledger), or a crash would leave edges behind.
	readInterval = 250 * time.Millisecond
	// purgeInterval is the time between removals of expired closings.
	purgeInterval = time.Minute
)

// Origins keeps closings for the whole cluster. An *edge/content/upstream.Client implements it.
type Origins interface {
	// KeepClosings returns nil once an origin has the closings on disk.
	KeepClosings(ctx context.Context, closings []model.Closing) error
	// Closings returns the closings after a cursor, and waits a while if there are none.
	Closings(ctx context.Context, origin model.Node, after model.ClosingCursor) (model.ClosingPage, error)
}

// Cluster lists the origins. Changed returns a channel that is closed when the list changes.
type Cluster interface {
	Origins() []model.Node
	Changed() <-chan struct{}
}

// Run sends the closings of this edge to the origins, and reads those of other edges, until ctx
// ends.
func (b *Registry) Run(ctx context.Context) error {
	var tasks sync.WaitGroup
	defer tasks.Wait()
	tasks.Go(func() { b.send(ctx) })
	readers := map[model.NodeName]reader{}
	purge := time.NewTicker(purgeInterval)
	defer purge.Stop()
	for {
		changed := b.cluster.Changed()
		present := map[model.NodeName]bool{}
		for _, o := range b.cluster.Origins() {
			present[o.Name] = true
			r, ok := readers[o.Name]
			if ok && r.incarnation == o.Incarnation && r.url == o.PeerURL {
				continue
			}
			if ok {
				r.stop()
			}
			var reading context.Context
			reading, r.stop = context.WithCancel(ctx)
			r.incarnation, r.url = o.Incarnation, o.PeerURL
			readers[o.Name] = r
			tasks.Go(func() { b.follow(reading, o) })
		}
		for name, r := range readers {
			if !present[name] {
				r.stop()
				delete(readers, name)
			}
		}
		select {
		case <-changed:
		case <-purge.C:
			b.purge()
		case <-ctx.Done():
			for _, r := range readers {
				r.stop()
			}
			return nil
		}
	}
}

// reader is the goroutine that reads the closings of one origin process.
type reader struct {
	incarnation uint64
	url         string
	stop        context.CancelFunc
}

// follow reads an origin's closings until ctx ends.
func (b *Registry) follow(ctx context.Context, origin model.Node) {
	log := b.log.With(zap.String("peer", string(origin.Name)))
	cursor := b.placeAt(origin)
	begun, pauses := time.Now(), backoffFrom(firstPause)
	for ctx.Err() == nil {
		asked := time.Now()
		page, err := b.origins.Closings(ctx, origin, cursor)
		var n int
		if err == nil {
			n, err = b.learnPage(page)
		}

		switch {
		case ctx.Err() != nil:
			return
		case err == nil:
			b.setLoginTTL(origin.Name, time.Duration(page.LoginSeconds)*time.Second)
			if cursor = page.Next; cursor.From == "" { // end of the list; new closings follow
				b.keepPlace(origin, cursor)
				b.markRead(origin.Name)
				b.progress(origin.Name, cursor)
			}
			pauses = backoffFrom(firstPause)
			if cursor.From == "" && n > 0 && n < model.MaxClosings/2 { // more may wait behind a long page
				pause(ctx, readInterval-time.Since(asked))
			}
			continue
		case time.Since(begun) > listTimeout && b.markRead(origin.Name):
			log.Warn("origin does not respond: continuing without its closed sessions", zap.Error(err))
		}
		pause(ctx, pauses.NextBackOff())
	}
}

// learnPage returns how many closings a page has.
func (b *Registry) learnPage(page model.ClosingPage) (n int, err error) {
	for _, c := range page.Closings {
		b.learn(c)
	}

	err = page.Packed.Each(func(c model.Closing) {
		b.learn(c)
		n++
	})
	return n + len(page.Closings), err
}

// place is how far the closings of an origin were read.
type place struct {
	origin model.Node
	cursor model.ClosingCursor
}

func (b *Registry) keepPlace(origin model.Node, at model.ClosingCursor) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.places[origin.Name] = place{origin, at}
}

// placeAt returns where to continue at an origin that has restarted, or has taken over a shared database. Otherwise all
// edges would read its whole list at once.
func (b *Registry) placeAt(origin model.Node) (furthest model.ClosingCursor) {
	b.mu.Lock()
	defer b.mu.Unlock()

	for name, p := range b.places {
		isSameFeed := name == origin.Name || origin.SharesDatabase(p.origin)
		if isSameFeed && p.cursor.Last != "" && p.cursor.Seq > furthest.Seq {
			furthest = p.cursor
		}
	}
	return furthest
}

// pause waits for d, or until ctx ends.
func pause(ctx context.Context, d time.Duration) {
	select {
	case <-time.After(d):
	case <-ctx.Done():
	}
}

// backoffFrom starts with the given pause. Later ones double, and are at most maxPause.
func backoffFrom(first time.Duration) *backoff.ExponentialBackOff {
	return &backoff.ExponentialBackOff{InitialInterval: first, Multiplier: 2, MaxInterval: maxPause}
}

func (b *Registry) setLoginTTL(origin model.NodeName, ttl time.Duration) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.logins[origin] = ttl
}

// markRead records that nobody must wait for an origin's list any more. It returns false if that
// was already recorded.
func (b *Registry) markRead(origin model.NodeName) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.read[origin] {
		return false
	}
	b.read[origin] = true
	close(b.readMore)
	b.readMore = make(chan struct{})
	return true
}

// Await waits until the list of every origin in the cluster was read. It fails with Unavailable if
// ctx ends first.
func (b *Registry) Await(ctx context.Context) error {
	for {
		b.mu.Lock()
		more, missing := b.readMore, model.NodeName("")
		for _, o := range b.cluster.Origins() {
			if !b.read[o.Name] {
				missing = o.Name
			}
		}
		b.mu.Unlock()
		if missing == "" {
			return nil
		}
		select {
		case <-more:
		case <-ctx.Done():
			return fault.New("edge/access/closing.Await", fault.Unavailable, "waiting for the closed sessions of origin %q", missing)
		}
	}
}
