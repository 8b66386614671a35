package seats

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/asynkron/protoactor-go/actor"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/actors/kit"
	"github.com/streamgate/streamgate/cluster/ask"
	"github.com/streamgate/streamgate/cluster/placement"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

// shell is the actor around a State: it receives the messages of all edges and counts the seats of the
// keys that this edge owns.
type shell struct {
	s     *Seats
	state *State
	epoch uint64 // of the view that the state has
}

func (s *Seats) actor() actor.Actor { return &shell{s: s, state: newState()} }

// Receive is called by the actor system, one message at a time.
func (a *shell) Receive(c actor.Context) {
	const op = "actors/seats.Receive"
	a.updateView()
	if m, ok := c.Message().(ticked); ok {
		a.apply(m, nil)
		a.s.metrics.counted.Set(float64(a.state.count))
		return
	}
	r, ok := ask.Receive(c)
	if !ok {
		return
	}
	if !r.From.Has(model.EdgeRole) {
		r.Forbid(op)
		return
	}
	if e, err := a.event(r); err != nil {
		a.s.log.Warn("invalid message from an edge", zap.String("peer", string(r.From.Name)), zap.Error(err))
		r.Fail(fault.Wrap(op, err))
	} else if e != nil {
		a.apply(e, r)
	}
}

// updateView applies a new view before anything is decided, so that state and ownership are from the
// same view.
func (a *shell) updateView() {
	if v := a.s.asker.Members().View(); v.Epoch != a.epoch {
		a.epoch = v.Epoch
		a.apply(edgesChanged{incarnations(v.With(model.EdgeRole))}, nil)
	}
}

// event decodes a message. It returns nil if the message needs no decision of the owner.
func (a *shell) event(r *ask.Request) (event, error) {
	const op = "actors/seats.event"
	members := a.s.asker.Members()
	self := members.Self().Name
	from := r.From.Name
	if r.From.Local() {
		from = self
	}
	switch m := r.Message.(type) {
	case *v1.SeatClaim:
		seats, err := seatsFromWire(m.GetSeat())
		if err != nil {
			return nil, err
		}
		// Edges may have different views.
		if owner, ok := placement.Owner(members.View().Nodes, model.EdgeRole, seats[0].Key); !ok || owner.Name != self {
			r.Fail(fault.New(op, fault.Unavailable, "node %q owns this key", owner.Name))
			return nil, nil
		}
		return claimed{From: from, Incarnation: m.GetIncarnation(), Round: m.GetRound(), Seat: seats[0]}, nil
	case *v1.SeatReport:
		seats, err := seatsFromWire(m.GetSeats()...)
		asked, other := seatsFromWire(m.GetClaimed()...)
		return reported{From: from, Incarnation: m.GetIncarnation(), Round: m.GetRound(), Part: m.GetPart(), Last: m.GetLast(), View: m.GetView(),
			Seats: seats, Claimed: asked}, errors.Join(err, other)
	case *v1.SeatFree:
		seats, err := seatsFromWire(m.GetSeats()...)
		return freed{From: from, Incarnation: m.GetIncarnation(), Round: m.GetRound(), Seats: seats, Closed: m.GetClosed()}, err
	case *v1.SeatLost:
		seats, err := seatsFromWire(m.GetSeats()...)
		// Only the owner in this edge's view may take seats away.
		seats = slices.DeleteFunc(seats, func(s Seat) bool {
			owner, ok := placement.Owner(members.View().Nodes, model.EdgeRole, s.Key)
			return !ok || owner.Name != from
		})
		a.s.lost(seats, m.GetClosed())
		return nil, err
	}
	r.Refuse(op)
	return nil, nil
}

// apply applies an event and carries out the effects. r is the request that it came with, if any.
func (a *shell) apply(e event, r *ask.Request) {
	for _, ef := range a.state.apply(time.Now(), e) {
		switch ef := ef.(type) {
		case answer:
			if ef.Wait {
				r.Fail(fault.New("actors/seats.claim", fault.Unavailable, "waiting for the reports of other edges"))
				continue
			}
			r.Answer(&v1.SeatClaimReply{Granted: ef.Granted})
		case evict:
			a.evict(ef)
		}
	}
}

// evict notifies an edge. If the message gets lost, the edge's next report causes another one.
func (a *shell) evict(ef evict) {
	n, found := a.s.asker.Members().View().Node(ef.To)
	if !found {
		return // the edge left, and its seats with it
	}
	if !ef.Closed {
		a.s.log.Info("too many sessions for a token: one loses its seat", zap.String("peer", string(ef.To)), zap.String("session", string(ef.Seat.Session)))
	}
	if err := a.s.asker.Tell(context.Background(), n, kit.Seats, &v1.SeatLost{Seats: []*v1.SeatHeld{toWire(ef.Seat)}, Closed: ef.Closed}); err != nil {
		a.s.log.Error("eviction not sent", zap.String("peer", string(ef.To)), zap.Error(err))
	}
}

// Limits of a message from an edge.
const (
	maxKeyBytes     = 256 // chain, contract, and a token id of up to 78 digits
	maxSessionBytes = 64
	maxLimit        = 1 << 20
)

// seatsFromWire decodes seats. It fails if one is invalid.
func seatsFromWire(in ...*v1.SeatHeld) ([]Seat, error) {
	const op = "actors/seats.seatsFromWire"
	if len(in) > maxPartSeats {
		return nil, fault.New(op, fault.TooLarge, "%d seats, limit %d", len(in), maxPartSeats)
	}
	out := make([]Seat, 0, len(in))
	for _, m := range in {
		switch key, session, limit := m.GetKey(), m.GetSession(), m.GetLimit(); {
		case key == "" || len(key) > maxKeyBytes:
			return nil, fault.At(op, fault.Invalid, "key", "key has %d bytes, want 1 to %d", len(key), maxKeyBytes)
		case session == "" || len(session) > maxSessionBytes:
			return nil, fault.At(op, fault.Invalid, "session", "session id has %d bytes, want 1 to %d", len(session), maxSessionBytes)
		case limit == 0 || limit > maxLimit:
			return nil, fault.At(op, fault.Invalid, "limit", "limit is %d seats, want 1 to %d", limit, maxLimit)
		default:
			out = append(out, Seat{Key: key, Session: model.SessionID(session), Opened: time.UnixMilli(m.GetOpenedMillis()), Limit: int(limit),
				Waiting: m.GetWaiting(), Idle: m.GetIdle()})
		}
	}
	return out, nil
}

func toWire(s Seat) *v1.SeatHeld {
	return &v1.SeatHeld{Key: s.Key, Session: string(s.Session), OpenedMillis: s.Opened.UnixMilli(), Limit: uint32(s.Limit),
		Waiting: s.Waiting, Idle: s.Idle}
}
