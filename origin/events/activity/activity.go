// Package activity counts current viewers and the last day's gate decisions from the event stream. Its state is in
// memory, and is rebuilt from the stream after a restart.
package activity

import (
	"container/heap"
	"context"
	"sync"
	"time"

	"github.com/hashicorp/golang-lru/v2/simplelru"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/ticket"
	"github.com/streamgate/streamgate/origin/events/event"
)

const (
	// MaxHours is how far back the counts go.
	MaxHours = 24
	// slot is the resolution of the curve.
	slot = 5 * time.Minute
	// longestSession is the maximum of edge.session_ttl.
	longestSession = 24 * time.Hour
	maxSessions    = 1_000_000
	readBatch      = 500
	sweepInterval  = 30 * time.Second
)

// Events reads the stream; *event.Stream implements it.
type Events interface {
	After(id string, f event.Filter, limit int) (events []model.Event, next string, err error)
	Changed() <-chan struct{}
}

// Tracker counts. Safe for concurrent use.
type Tracker struct {
	events Events
	now    func() time.Time
	log    *zap.Logger

	reading chan struct{} // has an element while the stream is read

	mu       sync.Mutex // guards the rest
	running  Running    // nil until there is an Intake
	at       string     // id of the last event read
	sessions map[model.SessionID]*viewing
	ends     ends // of the sessions
	watching int  // at all videos
	videos   map[model.VideoID]*series
	slots    map[int64]*slotTotal
	atEdges  map[model.NodeName]int // the same viewers as in watching
	early    map[model.VideoID]int  // viewers who wait for a start
	cutOffs  map[viewer]time.Time   // who was cut off and has not come back
	waiting  *simplelru.LRU[viewer, *wait]
}

// viewing is a session that has not ended.
type viewing struct {
	video   model.VideoID
	wallet  model.Wallet
	since   time.Time
	until   time.Time     // ends without an event if its edge is gone
	renewal time.Duration // how much later than until it may end; renewals have no event
	edges   []atEdge      // that have the session
	revoked bool
	played  bool           // false while it waits for the start
	waits   bool           // it is counted as waiting
	watches bool           // it is counted as watching
	edge    model.NodeName // where it is counted
}

// counts are the changes within a slot.
type counts struct {
	more, peak                                      int // viewers at its end and at its busiest, beyond those at its beginning
	granted, denied, revoked, ruleChanged, restored int
}

// series are the counts of a video.
type series struct {
	title    string
	watching int
	revoked  int // in all slots
	slots    map[int64]counts
	sessions map[model.SessionID]*viewing // that watch it
}

// slotTotal are the counts of all videos in a slot.
type slotTotal struct {
	counts
	videos map[model.VideoID]bool
}

// New makes a Tracker. Run keeps it up to date. Now is nil for time.Now.
func New(events Events, now func() time.Time, log *zap.Logger) *Tracker {
	if now == nil {
		now = time.Now
	}
	waiting, _ := simplelru.NewLRU[viewer, *wait](maxWaiting, nil) // fails only for a size below 1
	return &Tracker{events: events, now: now, reading: make(chan struct{}, 1), log: log.Named("activity"), at: event.Before(now().Add(-MaxHours*time.Hour - longestSession)),
		sessions: map[model.SessionID]*viewing{}, videos: map[model.VideoID]*series{}, slots: map[int64]*slotTotal{},
		atEdges: map[model.NodeName]int{}, early: map[model.VideoID]int{}, cutOffs: map[viewer]time.Time{}, waiting: waiting}
}

// Run follows the stream until ctx ends.
func (t *Tracker) Run(ctx context.Context) error {
	sweep := time.NewTicker(sweepInterval)
	defer sweep.Stop()
	for {
		changed := t.events.Changed()
		if err := t.CatchUp(ctx); err != nil && ctx.Err() == nil {
			t.log.Warn("events not read", zap.Error(err))
			changed = nil // again after the next sweep
		}
		select {
		case <-changed:
		case <-sweep.C:
			t.CheckEdges()
			t.forgetCutOffs()
			t.mu.Lock()
			t.sweep()
			t.mu.Unlock()
		case <-ctx.Done():
			return nil
		}
	}
}

// CatchUp reads all events that have arrived.
func (t *Tracker) CatchUp(ctx context.Context) error {
	select {
	case t.reading <- struct{}{}:
		defer func() { <-t.reading }()
	case <-ctx.Done():
		return ctx.Err()
	}
	filter := event.Filter{Types: []model.EventType{model.AccessGranted, model.AccessDenied, model.AccessRevoked, model.AccessRestored,
		model.ViewingStarted, model.ViewingEnded, model.ViewingMoved, model.ViewingIdle, model.ViewingResumed, model.VideoDeleted}}
	for ctx.Err() == nil {
		t.mu.Lock()
		at := t.at
		t.mu.Unlock()
		events, next, err := t.events.After(at, filter, readBatch)
		if err != nil {
			return fault.Wrap("origin/events/activity.CatchUp", err)
		}
		t.mu.Lock()
		for _, e := range events {
			t.count(e)
		}
		t.at = next
		t.mu.Unlock()
		if next == at {
			return nil
		}
	}
	return ctx.Err()
}

func slotOf(at time.Time) int64 { return at.Unix() / int64(slot/time.Second) }

// change changes the counts of a video at a time. The caller holds t.mu.
func (t *Tracker) change(id model.VideoID, at time.Time, by counts) *series {
	v := t.videos[id]
	if v == nil {
		v = &series{slots: map[int64]counts{}, sessions: map[model.SessionID]*viewing{}}
		t.videos[id] = v
	}
	n := min(slotOf(at), slotOf(t.now()))
	all := t.slots[n]
	if all == nil {
		all = &slotTotal{videos: map[model.VideoID]bool{}}
		t.slots[n] = all
	}
	v.slots[n], all.counts, all.videos[id] = v.slots[n].plus(by), all.plus(by), true
	v.watching, v.revoked, t.watching = v.watching+by.more, v.revoked+by.revoked, t.watching+by.more
	return v
}

// plus returns the counts after another change.
func (c counts) plus(o counts) counts {
	return counts{more: c.more + o.more, peak: max(c.peak, c.more+o.more), granted: c.granted + o.granted, denied: c.denied + o.denied,
		revoked: c.revoked + o.revoked, ruleChanged: c.ruleChanged + o.ruleChanged, restored: c.restored + o.restored}
}

// count counts an event. The caller holds t.mu.
func (t *Tracker) count(e model.Event) {
	s := t.sessions[e.Session]
	switch e.Type {
	case model.VideoDeleted:
		t.endVideo(e.Video, e.Time)
	case model.AccessDenied:
		if e.KeepsOut() {
			t.change(e.Video, e.Time, counts{denied: 1}).title = e.Title
		}
	case model.AccessRevoked:
		t.change(e.Video, e.Time, t.cutOff(e, s)).title = e.Title
	case model.AccessGranted, model.AccessRestored:
		s = t.admit(e, s)
	}
	if s == nil {
		return
	}
	switch e.Type {
	case model.AccessGranted, model.AccessRestored, model.AccessRevoked: // an edge can take over a session whose right is lost
		s.revoked = e.Type == model.AccessRevoked
		s.played = s.played || !e.Presence().Waiting
		t.arrive(s, e)
	case model.ViewingStarted:
		s.played = true
	case model.ViewingIdle, model.ViewingResumed:
		s.setIdle(e.Node, e.Type == model.ViewingIdle)
	case model.ViewingMoved:
		s.leave(e.Node)
	case model.ViewingEnded:
		if !isUnused(e) || !t.elsewhere(s, e.Node) { // stored events may record a move as an end
			t.end(e.Session, s, e.Time)
			return
		}
		s.leave(e.Node)
	}
	t.update(e.Session, s, e.Time)
}

// admit counts a grant or a restoration, and returns its session, nil if there are too many. The caller holds t.mu.
func (t *Tracker) admit(e model.Event, s *viewing) *viewing {
	var by counts
	switch wasCutOff := t.backIn(e, s); {
	case e.Type == model.AccessRestored && wasCutOff:
		by.restored = 1
	case e.Type == model.AccessGranted && s == nil: // another edge may continue a session
		by.granted = 1
	}
	t.change(e.Video, e.Time, by).title = e.Title
	if s == nil {
		if len(t.sessions) >= maxSessions {
			return nil
		}
		s = &viewing{video: e.Video, wallet: e.Wallet, since: e.Time}
		t.sessions[e.Session] = s
	}
	if until := untilOf(e); !until.Equal(s.until) {
		s.until, s.renewal = until, ticket.RenewableFor(e.Session)
		heap.Push(&t.ends, end{until, e.Session})
	}
	return s
}
