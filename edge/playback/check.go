package playback

import (
	"context"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Check returns nil if the grant allows the response now, and otherwise an error with the reason.
// It is called before a request is served, after each wait, and while a long response is written.
func (a *answer) Check() error { return a.check(a.grant, time.Now()) }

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
