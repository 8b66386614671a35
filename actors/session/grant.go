package session

import (
	"cmp"
	"context"
	"runtime"
	"time"

	"github.com/asynkron/protoactor-go/actor"
	"go.opentelemetry.io/otel"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/trace"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/ticket"
)

// cut ends the active grant. Its span belongs to the trace that began with the block.
func (a *shell) cut(ef cut) {
	ctx := trace.ContextWithSpanContext(context.Background(), a.span)
	_, span := otel.Tracer("streamgate/session").Start(ctx, "cut", trace.WithAttributes(
		attribute.String("session", string(a.e.id)), attribute.String("reason", ef.Status.Reason)))
	a.cutSpan = span.SpanContext()
	a.storeGrant(ef.Status)
	span.End()
	a.s.metrics.cutAfter(ef.Since)
	if !ef.Since.IsZero() {
		a.cutTook = time.Since(ef.Since)
	}
	runtime.Gosched() // one event may end many grants: end them all before signing the first receipt
}

// publish shows the status to request handlers and subscribers.
func (a *shell) publish(st status) {
	before := a.e.info.Load()
	a.storeGrant(st)
	info := model.SessionInfo{
		Session: a.e.id, Video: a.e.video, State: st.State, Reason: st.Reason, Detail: st.Detail,
		Node: a.s.cfg.Node, ExpiresAt: a.st.expires.Round(0).UTC(), Receipt: a.receipt,
		Upcoming: a.st.stage == awaitingStart, Public: a.st.gate.Public,
	}
	if st.Reason == reasonLost {
		info.Transfer = a.transfer
	}
	if info.Transfer == nil {
		info.RightEndsAt = a.st.rightEnd(st)
	}
	a.e.publish(a.s.withHead(info, st.Chains), a.st.over())
	from := model.SessionState("")
	if before != nil {
		from = before.State
	}
	a.s.metrics.moved(from, st.State)
	if a.st.over() {
		a.reportEnd(a.endReason(st))
		a.s.index.end(a.e)
		if a.st.closedForGood() {
			a.s.ports.Closings.Note(model.Closing{ID: string(a.e.id), Wallet: a.e.wallet, Until: a.s.closedUntil(a.e.id, a.st.expires)})
		}
	}
}

// storeGrant replaces the grant that request handlers read. It stores the new grant before it
// ends the old one's context, so that a handler that is cut finds the reason.
func (a *shell) storeGrant(st status) {
	g := &model.Grant{
		Session: a.e.id, Video: a.e.video, Wallet: a.e.wallet, State: st.State, ExpiresAt: a.st.grantExpiry(),
		Chains: st.Chains, MaxStaleness: st.MaxStaleness, Public: a.st.gate.Public, Site: a.e.site, File: a.e.file,
	}
	if st.State == model.Active {
		g.Login, g.Wait = a.e.login, a.waitOf()
		g.Proof = cmp.Or(a.e.preview, a.st.evidence.Proof)
		if a.cancelGrant == nil {
			a.grantCtx = &grantContext{}
			a.grantCtx.Context, a.cancelGrant = context.WithCancelCause(context.Background())
		}
		g.Context = a.grantCtx
		a.cutSpan = trace.SpanContext{}
	} else {
		g.Context = a.s.ended.of(st)
		if a.cutSpan.IsSampled() { // the responses that are now refused belong to the same trace
			g.Context = trace.ContextWithSpanContext(g.Context, a.cutSpan)
		}
	}
	a.e.grant.Store(g)
	a.s.tickets.put(a.e.ticket, a.e)
	if st.State != model.Active && a.cancelGrant != nil {
		a.cancelGrant(context.Cause(g.Context))
		a.cancelGrant = nil
		a.grantCtx.setHeld(false)
	}
}

// sealTicket makes the session's ticket if it has none yet. The ticket contains the blocks of
// the first answer: an edge that takes the session over must not decide at older ones. It
// returns false if sealing failed, which ends the session.
func (a *shell) sealTicket(c actor.Context) bool {
	if a.e.ticket != "" {
		return true
	}
	claims := ticket.Claims{Session: a.e.id, Video: a.e.video, Wallet: a.e.wallet, Login: a.e.login, Site: a.e.site, Opened: a.e.opened, Expires: a.st.expires, AtLeast: a.st.evidence.Blocks}
	if a.e.voucher != nil {
		claims.Voucher = a.e.voucher.id
	}
	t, err := a.s.ports.Tickets.Seal(claims)
	if err != nil {
		a.answer(fault.Wrap("actors/session.Open", err))
		c.Stop(c.Self())
		return false
	}
	a.e.ticket = t
	return true
}

// endedContexts are the contexts of grants that are not active, already ended. The cause tells
// a request handler how to answer. All sessions of the edge share them.
type endedContexts struct {
	byState                    map[model.SessionState]context.Context
	seatsTaken, signInRequired context.Context // for revocations with these reasons
}

func newEndedContexts() endedContexts {
	because := func(k fault.Kind, why string) context.Context {
		ctx, cancel := context.WithCancelCause(context.Background())
		cancel(fault.New("actors/session", k, "%s", why))
		return ctx
	}
	return endedContexts{
		byState: map[model.SessionState]context.Context{
			model.RevokedState: because(fault.Revoked, "the right was lost"),
			model.Suspended:    because(fault.Stale, staleDetail),
			model.Expired:      because(fault.Expired, "the session expired"),
			model.Closed:       because(fault.NotFound, "the session was closed"),
		},
		seatsTaken:     because(fault.SeatsTaken, "all seats of the token are taken"),
		signInRequired: because(fault.Unauthorized, signInDetail),
	}
}

// of gives the context for a status that is not active.
func (c endedContexts) of(st status) context.Context {
	switch st.Reason {
	case reasonSeats:
		return c.seatsTaken
	case reasonSignIn:
		return c.signInRequired
	}
	return c.byState[st.State]
}
