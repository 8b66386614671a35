package session

import (
	"context"
	"sync/atomic"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/ticket"
)

// adoption is shared by all concurrent callers with the same ticket.
type adoption struct {
	entry   *entry
	claimed atomic.Bool // one caller was told that it is the first
}

// Adopt continues a session that was opened on another edge, or on this one before a restart. It
// needs only the ticket. The right is decided again, at the block at which the session was opened
// or a later one; id and expiry stay the same. If the wallet has lost the right, the session opens
// as revoked and becomes active if the wallet regains it. First is true for exactly one of the
// callers with the same ticket.
//
// It fails with Stale if no watcher could decide at such a block, and with Expired or NotFound if
// the session is over.
func (s *Service) Adopt(ctx context.Context, t model.Ticket) (g *model.Grant, first bool, err error) {
	const op = "actors/session.Adopt"
	if g := s.Grant(t); g != nil {
		return g, false, nil
	}
	c, err := s.ports.Tickets.Open(t)
	if err != nil {
		return nil, false, fault.Wrap(op, err)
	}
	if g := s.grantOfRenewed(c, t); g != nil {
		return g, false, nil
	}
	if !time.Now().Before(c.Expires) {
		return nil, false, fault.New(op, fault.Expired, "the session has expired: open a new one")
	}
	if err := s.awaitClosings(ctx); err != nil {
		return nil, false, fault.Wrap(op, err)
	}
	if s.wasClosed(c.Session) {
		return nil, false, fault.New(op, fault.NotFound, "the session was closed")
	}
	shared := s.adopting.DoChan(string(t), func() (any, error) { return s.adopt(c, t, model.DeviceIn(ctx)) })
	select {
	case r := <-shared:
		if r.Err != nil {
			return nil, false, fault.Wrap(op, r.Err)
		}
		a := r.Val.(*adoption)
		return a.entry.grant.Load(), !a.claimed.Swap(true), nil
	case <-ctx.Done():
		return nil, false, fault.As(op, fault.Unavailable, ctx.Err())
	}
}

// adopt runs once for all concurrent callers, so none of them can cancel it.
func (s *Service) adopt(c ticket.Claims, t model.Ticket, device model.DeviceClass) (*adoption, error) {
	type result struct {
		e   *entry
		err error
	}
	if e := s.tickets.find(t); e != nil {
		a := &adoption{entry: e}
		a.claimed.Store(true) // an earlier caller was the first
		return a, nil
	}
	done := make(chan result, 1)
	if !s.tasks.Start(func() {
		e, err := s.start(s.tasks.Context(), c, t, device)
		done <- result{e, err}
	}) {
		return nil, fault.New("actors/session.adopt", fault.Unavailable, "the node is shutting down")
	}
	r := <-done // bounded by Config.OpenWithin
	if r.err != nil {
		return nil, r.err
	}
	s.metrics.adopted.Inc()
	return &adoption{entry: r.e}, nil
}

// VideoOf returns the video of a ticket without adopting its session, or "" if the ticket is invalid.
func (s *Service) VideoOf(t model.Ticket) model.VideoID {
	if g := s.Grant(t); g != nil {
		return g.Video
	}
	c, err := s.ports.Tickets.Open(t)
	if err != nil {
		return ""
	}
	return c.Video
}
