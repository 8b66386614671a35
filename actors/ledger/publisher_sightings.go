package ledger

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/streamgate/streamgate/actors/kit"
	"github.com/streamgate/streamgate/actors/kit/task"
	"github.com/streamgate/streamgate/cluster/ask"
	"github.com/streamgate/streamgate/internal/model"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

const (
	// sightEvery is the time between an origin's samples of its feeds, and between a watcher's polls of an origin.
	sightEvery = 250 * time.Millisecond
	// sightDelay is how old a sample is when it is published.
	sightDelay = 3 * sightEvery
	// pollTimeout bounds a poll, so that a lost one does not hide a live origin for long.
	pollTimeout = time.Second
	// maxOrigins bounds the origins that a node keeps track of. Above it, the one not seen for longest is forgotten.
	maxOrigins = 64
	// maxMillis bounds ages on the wire to ten years, so that they fit a time.Duration.
	maxMillis = 10 * 365 * 24 * 3600 * 1000
)

// sightings holds the newest sighting of each origin. That of an origin which stops answering stays, and ages. Safe
// for concurrent use.
type sightings struct {
	mu     sync.Mutex // guards newest
	newest map[model.NodeName]Sighting
}

func (s *sightings) add(seen Sighting) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.newest == nil {
		s.newest = map[model.NodeName]Sighting{}
	}
	s.newest[seen.Origin] = seen
	if len(s.newest) > maxOrigins {
		delete(s.newest, oldest(s.newest, func(s Sighting) time.Time { return s.At }))
	}
}

func (s *sightings) toWire(now time.Time) (out []*v1.OriginSighting) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, name := range slices.Sorted(maps.Keys(s.newest)) {
		o := s.newest[name]
		out = append(out, &v1.OriginSighting{Origin: string(name), Incarnation: o.Incarnation,
			CatalogGeneration: o.Catalog.Generation, CatalogSeq: o.Catalog.Seq, ClosingsGeneration: o.Closings.Generation, ClosingsSeq: o.Closings.Seq,
			AgeMs: millis(now.Sub(o.At)), UptimeMs: millis(o.At.Sub(o.Started))})
	}
	return out
}

// millis rounds up, so that a sighting never seems newer than it is.
func millis(d time.Duration) uint64 { return uint64((max(d, 0) + time.Millisecond - 1).Milliseconds()) }

// sightingsOf returns the valid sightings in the answer to a request that was sent at asked.
func sightingsOf(wire []*v1.OriginSighting, asked time.Time) (out []Sighting) {
	for _, m := range wire[:min(len(wire), maxOrigins)] {
		if m.GetOrigin() == "" || m.GetAgeMs() > maxMillis || m.GetUptimeMs() > maxMillis {
			continue
		}
		at := asked.Add(-time.Duration(m.GetAgeMs()) * time.Millisecond)
		out = append(out, Sighting{Origin: model.NodeName(m.GetOrigin()), At: at, Started: at.Add(-time.Duration(m.GetUptimeMs()) * time.Millisecond),
			Position: Position{m.GetIncarnation(), Mark{m.GetCatalogGeneration(), m.GetCatalogSeq()}, Mark{m.GetClosingsGeneration(), m.GetClosingsSeq()}}})
	}
	return out
}

// sampleOwnFeeds keeps the sighting of this node up to date, if it is an origin. Each sample is published sightDelay
// late, when even distant edges have its entries: they need a pause and a round trip to ask for the next closings.
// Otherwise an origin that crashes right after a sign-out could leave edges behind, and so stopped, for the whole outage.
func (p *Publisher) sampleOwnFeeds(ctx context.Context) {
	catalog := p.sources[CatalogFeed]
	if catalog == nil || catalog.feed.Closings == nil {
		return
	}
	self, started := p.asker.Members().Self(), time.Now()
	var waiting []Sighting
	for {
		sample := Sighting{Origin: self.Name, At: time.Now(), Started: started}
		sample.Position = Position{self.Incarnation, Mark{catalog.Generation(), catalog.Last()}, catalog.feed.Closings()}
		select {
		case <-time.After(sightEvery):
			if waiting = append(waiting, sample); len(waiting) == int(sightDelay/sightEvery) {
				p.seen.add(waiting[0])
				waiting = slices.Delete(waiting, 0, 1)
			}
		case <-ctx.Done():
			return
		}
	}
}

// pollOrigins keeps the sightings of the other origins up to date, if this node is a watcher.
func (p *Publisher) pollOrigins(ctx context.Context, tasks *task.Set) {
	members := p.asker.Members()
	if !members.Self().Has(model.WatcherRole) {
		return
	}
	type process struct {
		name        model.NodeName
		incarnation uint64
	}
	polled := map[process]context.CancelFunc{}
	for ctx.Err() == nil {
		changed, gone := members.Changed(), maps.Clone(polled)
		for _, n := range members.View().With(model.OriginRole) {
			key := process{n.Name, n.Incarnation}
			delete(gone, key)
			if polled[key] == nil && n.Name != members.Self().Name {
				polling, stop := context.WithCancel(ctx)
				polled[key] = stop
				tasks.Start(func() { p.poll(polling, n) })
			}
		}
		for key, stop := range gone {
			stop()
			delete(polled, key)
		}
		select {
		case <-ctx.Done():
		case <-changed:
		}
	}
}

// poll asks one process of an origin for its sighting until ctx ends.
func (p *Publisher) poll(ctx context.Context, origin model.Node) {
	tick := time.NewTicker(sightEvery)
	defer tick.Stop()
	for {
		attempt, cancel := context.WithTimeout(ctx, pollTimeout)
		asked := time.Now()
		reply, _ := ask.Typed[*v1.FeedPullReply](attempt, p.asker, origin, kit.Publisher, &v1.FeedPull{}) // retried at the next tick
		cancel()
		for _, s := range sightingsOf(reply.GetOrigins(), asked) {
			if s.Origin == origin.Name {
				p.seen.add(s)
			}
		}
		select {
		case <-tick.C:
		case <-ctx.Done():
			return
		}
	}
}
