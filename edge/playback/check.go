package playback

import (
	"context"
	"time"

	"github.com/streamgate/streamgate/edge/listener"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Check returns nil if the grant allows the response now, and otherwise an error with the reason.
// It is called before a request is served, after each wait, and while a long response is written.
// While the session holds its responses, Check waits for the verdict.
func (a *answer) Check() error {
	const op = "edge/playback.Check"
	for released := held(a.grant); released != nil; released = held(a.grant) {
		select {
		case <-released:
		case <-a.r.Context().Done():
			return fault.Wrap(op, context.Cause(a.r.Context()))
		}
	}
	if a.grant.State == model.Active && a.grant.Context.Err() != nil { // it ended after the request began
		return fault.Wrap(op, context.Cause(a.grant.Context))
	}
	return a.check(a.grant, time.Now())
}

// holder is the context of a grant whose session can hold responses until a verdict comes.
type holder interface {
	// Held returns nil if responses may be sent, and otherwise a channel that is closed when the hold
	// ends. If the grant ends too, its context is cancelled first.
	Held() <-chan struct{}
}

func held(g *model.Grant) <-chan struct{} {
	if h, ok := g.Context.(holder); ok {
		return h.Held()
	}
	return nil
}

// streamGuard is the listener.Guard of a response. Its Check runs in the send loop of a QUIC
// connection, which other responses share, so it reports a hold instead of waiting.
type streamGuard struct{ *answer }

// Check implements listener.Guard.
func (g streamGuard) Check() error {
	if held(g.grant) != nil {
		return listener.Paused{Wait: g.answer.Check}
	}
	return g.check(g.grant, time.Now())
}

// check looks at a grant's state and expiry, and at how recently each chain that it rests on was
// confirmed.
func (h *Handler) check(g *model.Grant, now time.Time) error {
	const op = "edge/playback.check"
	switch g.State {
	case model.Active:
	case model.RevokedState:
		// A free seat or a new login would restore the right to watch, so the response names the
		// cause.
		cause := context.Cause(g.Context)
		if k := fault.KindOf(cause); k == fault.SeatsTaken || k == fault.Unauthorized {
			return fault.Wrap(op, cause)
		}
		return fault.New(op, fault.Revoked, "the right to watch was lost")
	case model.Suspended:
		return fault.New(op, fault.Stale, "the chain cannot be read at the moment")
	case model.Expired:
		return fault.New(op, fault.Expired, "the session has expired: open a new one")
	default:
		return fault.New(op, fault.NotFound, "the session was closed")
	}
	if now.After(g.ExpiresAt) {
		return fault.New(op, fault.Expired, "the session has expired: open a new one")
	}
	for _, c := range g.Chains {
		if confirmed, ok := h.Views.Confirmed(c); !ok || now.Sub(confirmed) > g.MaxStaleness {
			return fault.New(op, fault.Stale, "the head of chain %d is staler than the gate allows", c)
		}
	}
	return nil
}
