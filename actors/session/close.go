package session

import (
	"context"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/ticket"
)

// Close ends a session on every edge. Closing it again is no error. It returns nil once the closing
// would survive a crash of this process.
func (s *Service) Close(id model.SessionID) error {
	const op = "actors/session.Close"
	e, err := s.find(op, id)
	if err != nil {
		return err
	}
	return fault.Wrap(op, s.ports.Closings.Close(model.Closing{ID: string(id), Wallet: e.wallet, Until: s.closedUntil(id, e.grant.Load().ExpiresAt)}))
}

// CloseTicket is Close for a caller who has the session's ticket. The session need not be on this edge.
func (s *Service) CloseTicket(id model.SessionID, t model.Ticket) error {
	const op = "actors/session.CloseTicket"
	c, err := s.ports.Tickets.Open(t)
	switch {
	case err != nil:
		return fault.Wrap(op, err)
	case c.Session != id:
		return fault.New(op, fault.NotFound, "no such session")
	case !time.Now().Before(c.Expires.Add(ticket.RenewableFor(id))):
		return nil // already expired, whatever the renewals
	}
	return fault.Wrap(op, s.ports.Closings.Close(model.Closing{ID: string(id), Wallet: c.Wallet, Until: s.closedUntil(id, c.Expires)}))
}

// CloseAs is Close for a viewer who is signed in. A session on another edge counts as theirs if this
// login opened it.
func (s *Service) CloseAs(id model.SessionID, v model.Viewer) error {
	const op = "actors/session.CloseAs"
	e, err := s.find(op, id)
	switch {
	case err == nil && e.wallet == v.Wallet && !v.Wallet.IsZero():
		return s.Close(id)
	case err != nil && v.Login != "" && id.Login() == v.Login:
		return fault.Wrap(op, s.ports.Closings.Close(model.Closing{ID: string(id), Wallet: v.Wallet, Until: s.closedUntil(id, time.Now().Add(s.cfg.TTL))}))
	}
	return fault.New(op, fault.NotFound, "no such session")
}

// SignOut ends a login and all of its sessions, on every edge.
func (s *Service) SignOut(v model.Viewer) error {
	return fault.Wrap("actors/session.SignOut", s.ports.Closings.Close(model.Closing{ID: string(v.Login), Wallet: v.Wallet, Until: v.Until.Add(s.cfg.TTL)}))
}

// SignedOut reports whether SignOut ended a login, on any edge.
func (s *Service) SignedOut(l model.LoginID) bool { return l != "" && s.ports.Closings.Has(string(l)) }

// Ended reports that a session, or a login with all of its sessions, was closed on some edge. It does
// not block.
func (s *Service) Ended(c model.Closing) {
	for _, e := range s.index.closedBy(c) {
		s.send(e, closed{})
	}
}

// awaitClosings waits until the closings from before this process started are known.
func (s *Service) awaitClosings(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, s.cfg.OpenWithin)
	defer cancel()
	return s.ports.Closings.Await(ctx)
}

func (s *Service) wasClosed(id model.SessionID) bool {
	return s.ports.Closings.Has(string(id)) || s.SignedOut(id.Login())
}

// closedBy lists the sessions that a closing ends. Sessions of a login that are still being opened are
// not included: admit checks by itself.
func (x *index) closedBy(c model.Closing) (out []*entry) {
	x.mu.RLock()
	defer x.mu.RUnlock()
	if e := x.ids[model.SessionID(c.ID)]; e != nil {
		return []*entry{e}
	}
	if ofWallet := x.wallets[c.Wallet]; ofWallet != nil {
		for _, e := range ofWallet.admitted {
			if e.id.Login() == model.LoginID(c.ID) {
				out = append(out, e)
			}
		}
	}
	return out
}
