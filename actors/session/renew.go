package session

import (
	"time"

	"github.com/asynkron/protoactor-go/actor"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/ticket"
)

// A session that is in use is renewed in place, in the last quarter of its term. It keeps its id, seat, file and
// grant context, and its first ticket stays valid on this edge, so players need not take part. Other edges go by the
// expiry in the ticket, so each renewal also seals a new one.

const (
	// renewalTries is how often a session is checked for use in its last quarter, besides at the start of it.
	renewalTries = 4
	// renewalSlack is how much later than the session the grants of a renewable one expire. A response keeps the
	// grant that it began with and must survive a renewal. The actor ends the grant on time.
	renewalSlack = time.Minute
	// maxTerm bounds what one renewal adds. A closing must outlast the tickets of every edge, whatever its Config.TTL.
	maxTerm = time.Hour
	// minSilence is how long sessions are renewed while no origin answers, unless Config.OriginGrace is longer. It exceeds
	// the default grace by graceMargin.
	minSilence = 20 * time.Minute
	// graceMargin is added to a longer grace, so that no session expires before its keys do.
	graceMargin = 5 * time.Minute
)

// renewed reports that the session has a later end.
type renewed struct{ Until time.Time }

func (renewed) event() {}

// newSessionID makes the id of a session for a file. The session may be renewed while the viewer's login lasts; a
// preview never.
func newSessionID(now time.Time, v model.Viewer, file int) model.SessionID {
	id := model.NewSessionID(v.Login).ForFile(file)
	switch {
	case v.Preview != nil:
		return id
	case v.Wallet.IsZero():
		return ticket.Renewable(id, ticket.MaxRenewal)
	}
	return ticket.Renewable(id, v.Until.Sub(now))
}

func isRenewable(id model.SessionID) bool { return ticket.RenewableFor(id) > 0 }

// grantExpiry is when request handlers stop serving even if the actor hangs.
func (s *State) grantExpiry() time.Time {
	if s.renewable {
		return s.expires.Add(renewalSlack)
	}
	return s.expires
}

// term is how long a session lasts after a renewal.
func (s *Service) term() time.Duration { return min(s.cfg.TTL, maxTerm) }

// maxSilence is how long sessions are renewed while no origin answers, and so none could report that they were closed.
func (s *Service) maxSilence() time.Duration { return max(minSilence, s.cfg.OriginGrace+graceMargin) }

// lastEnd is the end beyond which no renewal extends the session: that of its login, or ticket.MaxRenewal.
func (e *entry) lastEnd() time.Time { return e.opened.Add(ticket.RenewableFor(e.id)) }

// nextAlarm is when the next ticked event is due, for the State or for a renewal.
func (a *shell) nextAlarm(now time.Time) time.Time {
	tick := a.st.nextTick()
	if !a.st.renewable {
		return tick
	}
	lead := a.s.term() / 4
	at, step := a.st.expires.Add(-lead), max(lead/renewalTries, 1)
	if !now.Before(at) {
		at = at.Add((now.Sub(at)/step + 1) * step)
	}
	if tick.Before(at) {
		return tick
	}
	return at
}

// inUse reports whether the viewer follows the session, or made a request within the last quarter of a term.
func (a *shell) inUse() bool {
	return a.s.ticks.Load()-a.e.used.Load() <= int64(a.s.term()/4/tickEvery) || a.e.hasSubscribers()
}

// mayRenew reports whether a renewal is due and allowed.
func (a *shell) mayRenew(now time.Time) bool {
	st := a.st
	return st.renewable && a.admitted && !st.over() && st.right == held && a.e.grant.Load().State == st.published.State &&
		!now.Before(st.expires.Add(-a.s.term()/4)) && now.Before(st.grantExpiry()) &&
		st.expires.Before(a.e.lastEnd()) && now.Before(a.e.lastEnd()) && a.inUse() &&
		a.s.cfg.OriginSilence() < a.s.maxSilence() && !a.s.wasClosed(a.e.id)
}

// renew extends the session by a term if that is due. The right needs no new decision: it is followed all the time.
func (a *shell) renew(c actor.Context, now time.Time) {
	if !a.mayRenew(now) {
		return
	}
	// Opening checks the login again. A ticket of a retired secret is not renewed, because a removed node could have
	// made it from a login that it saw. A guest's gives nothing that is not public.
	claims, err := a.s.ports.Tickets.Open(a.e.newestTicket())
	if err != nil || claims.Old != nil && !claims.Wallet.IsZero() {
		return
	}
	if claims.Expires = now.Add(a.s.term()); claims.Expires.After(a.e.lastEnd()) {
		claims.Expires = a.e.lastEnd()
	}
	if len(a.st.evidence.Blocks) > 0 {
		claims.AtLeast = a.st.evidence.Blocks
	}
	t, err := a.s.ports.Tickets.Seal(claims)
	if err != nil {
		a.s.log.Error("session not renewed", zap.String("session", string(a.e.id)), zap.Error(err))
		return
	}
	a.e.newest.Store(&t)
	a.carryOut(c, a.st.apply(now, renewed{Until: claims.Expires}))
}

// endReason is the reason in the event about a session's end. A renewable session that expired because it was idle may
// have been renewed on another edge.
func (a *shell) endReason(st status) string {
	if a.st.renewable && st.Reason == reasonExpired && st.Detail == "" && !a.inUse() {
		return reasonUnused
	}
	return st.Reason
}

// closedUntil is how long the closing of a session must be remembered: until all of its tickets have expired,
// including those that another edge sealed.
func (s *Service) closedUntil(id model.SessionID, expires time.Time) time.Time {
	if latest := time.Now().Add(maxTerm + s.maxSilence()); isRenewable(id) && latest.After(expires) {
		return latest
	}
	return expires
}
