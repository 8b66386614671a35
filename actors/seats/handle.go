package seats

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/cenkalti/backoff/v7"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/actors/kit"
	"github.com/streamgate/streamgate/cluster/ask"
	"github.com/streamgate/streamgate/cluster/placement"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

const (
	// claimTimeout bounds one attempt of a claim, so that a lost message is repeated while the viewer
	// still waits.
	claimTimeout = 400 * time.Millisecond
	// Pauses between attempts. A change of the view ends a pause early.
	minClaimPause = 5 * time.Millisecond
	maxClaimPause = 100 * time.Millisecond
)

// Sessions are the sessions of this edge. All methods may be called concurrently and must not block.
type Sessions interface {
	// Holds reports whether a session still exists and may have a seat. It is called every second for
	// each seat.
	Holds(id model.SessionID) bool
	// Waits reports whether a session waits for the start of its video, and has not played yet.
	Waits(id model.SessionID) bool
	// IsIdle reports whether a session has stopped playing, or its page is gone.
	IsIdle(id model.SessionID) bool
	// SeatLost reports that a session lost its seat. The session must claim another one or, if it was
	// closed on another edge, end.
	SeatLost(id model.SessionID, closed bool)
}

// Seats claims and frees seats for an edge's sessions. Safe for concurrent use.
type Seats struct {
	kit     kit.Kit
	asker   *ask.Asker
	log     *zap.Logger
	metrics *Metrics

	mu          sync.Mutex // guards what follows
	sessions    Sessions
	held        map[model.SessionID]Seat  // by sessions of this edge
	claims      map[model.SessionID]claim // newest claim of each session, while under way
	reportsOwed map[model.NodeName]int    // number of reports that an owner must get even if they are empty
	round       uint64
}

// claim is a claim that was sent.
type claim struct {
	seat  Seat
	round uint64
}

// New makes a Seats. Call Serve, then Run.
func New(k kit.Kit, a *ask.Asker, log *zap.Logger, m *Metrics) *Seats {
	return &Seats{kit: k, asker: a, log: log.Named("seats"), metrics: m,
		held: map[model.SessionID]Seat{}, claims: map[model.SessionID]claim{}, reportsOwed: map[model.NodeName]int{}}
}

// Serve sets the sessions, which are made after Seats because they need it. Call it before Run.
func (s *Seats) Serve(of Sessions) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.sessions = of
}

// Claim claims a seat for a session, from any of the tokens that give its wallet the right, in order.
// It returns false if all are taken, and Unavailable if no owner answered before ctx ended. A session
// that already has a seat of one of them keeps it, even if no owner can be reached.
func (s *Seats) Claim(ctx context.Context, id model.SessionID, opened time.Time, w model.Wallet, tokens []model.TokenRef, limit int) (bool, error) {
	const op = "actors/seats.Claim"
	start := time.Now()
	keys := keysOf(tokens, w)
	if s.keepsSeat(id, keys, limit) {
		return true, nil
	}
	s.mu.Lock()
	of := s.sessions
	s.mu.Unlock()
	for _, k := range keys {
		seat := Seat{Key: k, Session: id, Opened: opened.Truncate(time.Millisecond), Limit: limit, Waiting: of.Waits(id), Idle: of.IsIdle(id)}
		granted, err := s.claim(ctx, seat)
		if err != nil {
			s.metrics.claimed("failed", start)
			return false, fault.Wrap(op, err)
		}
		if granted {
			s.metrics.claimed("granted", start)
			return true, nil
		}
	}
	s.metrics.claimed("full", start)
	return false, nil
}

// keepsSeat reports whether a session already has a suitable seat, and updates the seat's limit, which
// the next report sends. A seat of a token that no longer gives the right is freed.
func (s *Seats) keepsSeat(id model.SessionID, keys []string, limit int) bool {
	s.mu.Lock()
	has, ok := s.held[id]
	if ok && slices.Contains(keys, has.Key) {
		has.Limit = limit
		s.held[id] = has
		s.mu.Unlock()
		return true
	}
	s.mu.Unlock()
	if ok {
		s.Free(id, false)
	}
	return false
}

// claim asks the owner until it answers or ctx ends.
func (s *Seats) claim(ctx context.Context, seat Seat) (granted bool, err error) {
	s.mu.Lock()
	c := claim{seat, s.nextRound()}
	s.claims[seat.Session] = c
	s.mu.Unlock()
	pauses := backoff.ExponentialBackOff{InitialInterval: minClaimPause, Multiplier: 2, MaxInterval: maxClaimPause}
	for {
		changed := s.asker.Members().Changed()
		granted, err = s.askOwner(ctx, c)
		if fault.KindOf(err) != fault.Unavailable || ctx.Err() != nil {
			return granted, err
		}
		select {
		case <-ctx.Done():
		case <-changed:
		case <-time.After(pauses.NextBackOff()):
		}
	}
}

// askOwner asks the current owner. Unavailable means that another attempt may succeed.
func (s *Seats) askOwner(ctx context.Context, c claim) (bool, error) {
	const op = "actors/seats.askOwner"
	owner, ok := s.owner(c.seat.Key)
	if !ok {
		return s.takeAnswer(ctx, c, owner, nil, fault.New(op, fault.Unavailable, "no live edge"))
	}
	attempt, cancel := context.WithTimeout(ctx, claimTimeout)
	defer cancel()
	got, err := s.asker.Ask(attempt, owner, kit.Seats, &v1.SeatClaim{Seat: toWire(c.seat), Round: c.round, Incarnation: s.asker.Members().Self().Incarnation})
	r, ok := got.(*v1.SeatClaimReply)
	if err == nil && !ok {
		err = fault.New(op, fault.Unsupported, "answer of type %T", got)
	}
	return s.takeAnswer(ctx, c, owner, r, err)
}

// takeAnswer handles the owner's answer. The answer does not count if the key has another owner by
// now, or the owner restarted: the new process knows only of the claim, not of the seat.
func (s *Seats) takeAnswer(ctx context.Context, c claim, by model.Node, r *v1.SeatClaimReply, err error) (bool, error) {
	const op = "actors/seats.takeAnswer"
	s.mu.Lock()
	defer s.mu.Unlock()
	granted := err == nil && r.GetGranted()
	switch owner, ok := s.owner(c.seat.Key); {
	case ctx.Err() != nil:
		granted, err = false, fault.As(op, fault.Unavailable, context.Cause(ctx)) // the caller has given up
	case granted && (!ok || owner.Name != by.Name || owner.Incarnation != by.Incarnation):
		return false, fault.New(op, fault.Unavailable, "node %q owns this key now", owner.Name)
	case fault.KindOf(err) == fault.Unavailable:
		return false, err
	}
	if s.claims[c.seat.Session] == c {
		delete(s.claims, c.seat.Session)
	}
	if err != nil {
		s.sendFree(c.seat, c.round, false) // it may have been granted
		return false, err
	}
	if !granted {
		return false, nil
	}
	if other, twice := s.held[c.seat.Session]; twice && other.Key != c.seat.Key {
		s.sendFree(other, s.nextRound(), false)
	}
	s.held[c.seat.Session] = c.seat
	s.metrics.held.Set(float64(len(s.held)))
	return true, nil
}

func (s *Seats) owner(key string) (model.Node, bool) {
	return placement.Owner(s.asker.Members().View().Nodes, model.EdgeRole, key)
}

// nextRound numbers the messages about seats. After a restart the numbers must be higher than before,
// so they start at the current time. It must be called with s.mu held.
func (s *Seats) nextRound() uint64 {
	s.round = max(s.round+1, uint64(time.Now().UnixMilli()))
	return s.round
}

// Free frees a session's seat, if it has one, without waiting. Closed means that the session has ended
// on every edge.
func (s *Seats) Free(id model.SessionID, closed bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	seat, ok := s.held[id]
	if !ok {
		return
	}
	delete(s.held, id)
	s.metrics.held.Set(float64(len(s.held)))
	s.sendFree(seat, s.nextRound(), closed)
}

// sendFree notifies the owner. If the message gets lost, the next report has the same effect. It
// must be called with s.mu held.
func (s *Seats) sendFree(seat Seat, round uint64, closed bool) {
	if owner, ok := s.owner(seat.Key); ok {
		s.reportsOwed[owner.Name] = emptyReports
		_ = s.asker.Tell(context.Background(), owner, kit.Seats, &v1.SeatFree{Seats: []*v1.SeatHeld{toWire(seat)},
			Round: round, Closed: closed, Incarnation: s.asker.Members().Self().Incarnation})
	}
}

// lost handles the loss of seats that the owner took away from this edge.
func (s *Seats) lost(seats []Seat, closed bool) {
	for _, seat := range seats {
		s.mu.Lock()
		is, ok := s.held[seat.Session]
		if ok = ok && is.Key == seat.Key; ok {
			delete(s.held, seat.Session)
		}
		s.metrics.held.Set(float64(len(s.held)))
		of := s.sessions
		s.mu.Unlock()
		if ok {
			s.metrics.lost(closed)
			of.SeatLost(seat.Session, closed)
		}
	}
}

// maxKeys bounds the tokens of one wallet that are tried for a free seat.
const maxKeys = 32

// keysOf returns the keys of the tokens that give a wallet its right. If a contract only tells how many
// tokens a wallet has, the key is the wallet's holding.
func keysOf(tokens []model.TokenRef, w model.Wallet) []string {
	var out []string
	for _, t := range tokens {
		id := t.ID
		if id == "" {
			id = "@" + w.String()
		}
		if k := fmt.Sprintf("%d/%s/%s", t.Chain, t.Contract, id); !slices.Contains(out, k) {
			out = append(out, k)
		}
	}
	return out[:min(len(out), maxKeys)]
}
