package session

import (
	"time"

	"github.com/asynkron/protoactor-go/actor"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// receipt returns the unsigned receipt of a decision, with the evidence for it.
func (s *State) receipt(now time.Time, d model.Decision) model.Receipt {
	b := s.evidence.Block()
	r := model.Receipt{
		Decision: d, Rule: s.evidence.Rule, Wallet: s.wallet, Video: s.video,
		ChainID: b.Chain, BlockNumber: b.Number, BlockHash: b.Hash, DecidedAt: now,
	}
	// A log index is only meaningful together with its block.
	if s.cause != nil && !s.cause.Undone && s.cause.Block.Hash == b.Hash && s.cause.Block.Chain == b.Chain {
		r.LogIndex = &s.cause.LogIndex
	}
	return r
}

// issue signs a receipt and records it in the audit log. It returns false if the receipt is a
// grant's and cannot be signed: the remaining effects must then not be carried out.
func (a *shell) issue(c actor.Context, r model.Receipt) bool {
	signed, err := a.s.ports.Signer.Sign(r)
	if err == nil {
		a.receipt = &signed
		a.report(&signed)
		a.s.log.Info("decision", zap.String("decision", string(r.Decision)), zap.String("session", string(a.e.id)),
			zap.String("video", string(r.Video)), zap.String("wallet", r.Wallet.Short()),
			zap.Uint64("chain", uint64(r.ChainID)), zap.Uint64("block", r.BlockNumber))
		return true
	}
	a.s.log.Error("receipt not signed", zap.String("session", string(a.e.id)), zap.Error(err))
	switch {
	case r.Decision == model.Revoked || r.Decision == model.Denied:
		a.report(&r)
		return true // a loss takes effect without a signature
	case !a.admitted:
		a.answer(fault.As("actors/session.Open", fault.Internal, err))
		c.Stop(c.Self())
	default:
		a.s.send(a.e, signingFailed{})
	}
	return false
}

// decisionTypes maps decisions to the types of their events.
var decisionTypes = map[model.Decision]model.EventType{
	model.Granted: model.AccessGranted, model.Denied: model.AccessDenied, model.Revoked: model.AccessRevoked, model.Restored: model.AccessRestored,
}

// report records a decision, which is in force now.
func (a *shell) report(r *model.Receipt) {
	took := a.cutTook
	switch {
	case r.Decision == model.Restored && a.movedAt != 0:
		took = time.Since(time.Unix(0, a.movedAt))
	case !a.admitted && !a.st.adopted && r.Decision != model.Revoked:
		took = time.Since(a.e.opened)
	}
	a.cutTook, a.movedAt, a.transfer = 0, 0, nil
	var reason string
	if r.Decision == model.Revoked {
		reason, a.transfer = a.st.lossReason(), a.st.lostBy(took)
	}
	a.s.ports.Audit.Record(model.Report{
		Type: decisionTypes[r.Decision], Time: r.DecidedAt, Session: a.e.id, Video: r.Video, Wallet: r.Wallet,
		Receipt: r, Sentence: a.st.evidence.Reason, Took: took, Until: a.st.expires, Reason: reason, Device: a.device,
		Transfer: a.transfer, Pending: r.Decision == model.Denied && a.st.evidence.Pending,
		Presence: model.Presence{Waiting: a.st.stage != playing, Idle: a.e.idle.Load()},
	})
}

// reportEnd records that the session has ended.
func (a *shell) reportEnd(reason string) {
	now := time.Now()
	a.s.ports.Audit.Record(model.Report{
		Type: model.ViewingEnded, Time: now, Session: a.e.id, Video: a.e.video, Wallet: a.e.wallet, Reason: reason, Open: now.Sub(a.e.opened),
	})
}
