package closing

import (
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// limits are numbers of closings in force.
type limits struct {
	crowded int // above it, the limits by client address apply
	own     int // above it, a closing takes effect on this edge only
	all     int // above it, those of other edges are dropped; they do not all reach their own limit at once
}

// A million viewers who stay for 30 minutes leave 2,700,000 closed sessions. Both tables together stay below 170 MB.
var (
	sessionLimits = limits{crowded: 4_000_000, own: 5_000_000, all: 6_000_000}
	signOutLimits = limits{crowded: 1_000_000, own: 2_000_000, all: 3_000_000}
)

// maxPending limits the closings of each kind that no origin has yet.
const maxPending = 100_000

// kind has either the closed sessions or the sign-outs.
type kind struct {
	name string
	limits
	known *table
	queue []*pending // oldest first
}

// pending is a closing that no origin has yet.
type pending struct {
	model.Closing
	accepted chan struct{} // closed when an origin has it
	number   uint64        // from 1
	since    time.Time
	own      bool // not adopted from another edge
}

func newKind(name string, l limits) *kind { return &kind{name: name, limits: l, known: newTable()} }

func (k *kind) isCrowded() bool { return k.known.len() > k.crowded }

func (b *Registry) kindOf(id string) *kind {
	if (model.Closing{ID: id}).IsLogin() {
		return b.signOuts
	}
	return b.closed
}

// add remembers a closing. It returns nil if an origin already has it.
func (b *Registry) add(c model.Closing, own bool) (*pending, error) {
	b.mu.Lock()
	defer b.mu.Unlock()

	k := b.kindOf(c.ID)
	until, isKnown := k.known.get(c.ID)
	if isKnown && c.Until.Add(-minExtension).Before(until) {
		return b.pending[c.ID], nil
	}

	isFull := !isKnown && k.known.len() >= k.own
	if isFull || len(k.queue) >= maxPending {
		return nil, fault.New("edge/access/closing.add", fault.TooMany,
			"the session is closed on this edge only: too many %s (%d, %d of them not yet sent to an origin)", k.name, k.known.len(), len(k.queue))
	}
	return b.enqueue(c, own), nil
}

// enqueue adds a pending closing. The caller holds b.mu.
func (b *Registry) enqueue(c model.Closing, own bool) *pending {
	b.enqueued++
	p := &pending{c, make(chan struct{}), b.enqueued, time.Now(), own}
	b.pending[c.ID] = p

	k := b.kindOf(c.ID)
	k.known.put(c.ID, c.Until)
	k.queue = append(k.queue, p)
	return p
}

// learn remembers a closing by another edge, and ends the sessions concerned.
func (b *Registry) learn(c model.Closing) {
	if !c.Until.After(time.Now()) {
		return
	}

	k := b.kindOf(c.ID)
	_, isKnown := k.known.get(c.ID)
	if isKnown || k.known.len() < k.all {
		k.known.put(c.ID, c.Until)
	} else {
		b.dropped.Add(1)
	}

	if !isKnown {
		b.sessions.Ended(c)
	}
}

// purge removes closings whose tickets have expired.
func (b *Registry) purge() {
	b.closed.known.purge(time.Now())
	b.signOuts.known.purge(time.Now())

	if dropped := b.dropped.Swap(0); dropped > 0 {
		b.log.Error("too many closed sessions: this edge may accept some of their tickets", zap.Int64("sessions", dropped),
			zap.Int("known", b.closed.known.len()), zap.Int("sign_outs", b.signOuts.known.len()))
	}
}
