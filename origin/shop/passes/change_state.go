package passes

import (
	"cmp"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// This file decides how a change is carried out, and is pure; work_change.go does the work. The contract burns a pass
// whoever has it, and a reorg can reorder transactions. So a change goes by what its transactions did, and by what it
// reads, never by what it meant them to do.

// changePhase is how far an unfinished change is. A renewal is always checking.
type changePhase int

const (
	checking changePhase = iota // nobody has seen the holder with the pass yet
	burning                     // the holder had the pass, and its expiry is saved
	minting                     // the pass is burnt, and is minted again if it has a recipient
)

const (
	// clockSlack is how far a renewal may fall short of its aim, because the chain's clock is not the origin's.
	clockSlack = time.Minute
	// maxRounds limits how often a change burns a pass that keeps turning up in the wrong wallet.
	maxRounds = 4
)

// event is something that an attempt at a change has found.
type event interface{ isEvent() }

type (
	// started begins every attempt.
	started struct{}
	// paid means that a transaction of the present round is mined. A burn has from, and a minting to.
	paid struct{ from, to model.Wallet }
	// unpaid means that the present phase has no transaction that had an effect, or still may.
	unpaid struct{}
	// passRead is the pass at the newest block. now is the earliest time of the next one.
	passRead struct {
		model.PassState
		now time.Time
	}
	// refused means that the contract refuses the transaction, at the block that was read.
	refused struct{ reason string }
)

func (started) isEvent()  {}
func (paid) isEvent()     {}
func (unpaid) isEvent()   {}
func (passRead) isEvent() {}
func (refused) isEvent()  {}

// effect is what an attempt does next.
type effect interface{ isEffect() }

type (
	awaitPayment struct{}
	readPass     struct{}
	burnPass     struct{}
	mintPass     struct{ as model.PassState }
	renewPass    struct{ by time.Duration }
	// retryLater ends the attempt, but not the change.
	retryLater struct{ reason string }
	// finish ends the change, which has failed if there is a reason. Unless tell is empty, that event is about wallet.
	finish struct {
		reason string
		tell   model.EventType
		wallet model.Wallet
	}
)

func (awaitPayment) isEffect() {}
func (readPass) isEffect()     {}
func (burnPass) isEffect()     {}
func (mintPass) isEffect()     {}
func (renewPass) isEffect()    {}
func (retryLater) isEffect()   {}
func (finish) isEffect()       {}

// changeState is a change, and what it needs to know about its pass.
type changeState struct {
	change
	owner   model.Wallet // that the origin last minted the pass to
	leaving bool         // the pass is about to be taken back
	// anywhere burns the pass in any wallet, because its order is cancelled or has a new link. A transfer must not save it.
	anywhere bool
}

// holder returns the wallet whose pass the present round may burn.
func (s *changeState) holder() model.Wallet { return cmp.Or(s.Holder, s.From, s.owner) }

// recipient returns the wallet that gets the pass after the burn; zero for none.
func (ch *change) recipient() model.Wallet { return cmp.Or(ch.Owed, ch.To) }

// apply takes in an event, and returns what to do next.
func (s *changeState) apply(ev event) effect {
	switch ev := ev.(type) {
	case paid:
		return s.onPaid(ev)
	case unpaid:
		return readPass{}
	case passRead:
		switch {
		case s.Kind == renewal:
			return s.renewIfShort(ev)
		case s.Phase == minting:
			return s.mintIfMissing(ev.Owner)
		}
		return s.burnIfHeld(ev.PassState)
	case refused:
		if s.Phase == minting { // giving up would lose the pass
			return retryLater(ev)
		}
		return s.fail(ev.reason)
	}
	return awaitPayment{} // an earlier attempt may have begun one
}

func (s *changeState) onPaid(ev paid) effect {
	if s.Kind == renewal {
		return finish{}
	}
	s.Phase = minting
	switch wasBurn := ev.to.IsZero(); {
	case wasBurn:
		if s.anywhere {
			s.Holder = ev.from
		} else if ev.from != s.holder() && ev.from != s.To { // a transfer has overtaken the burn
			s.Owed = ev.from
		}
		return awaitPayment{}
	case ev.to != s.recipient(): // it was signed before a reorg changed whose pass the burn took
		return s.burnAgain(ev.to)
	}
	return s.conclude()
}

func (s *changeState) renewIfShort(ev passRead) effect {
	missing := s.Expires.Sub(later(ev.now, ev.Expires))
	switch {
	case ev.Expires.IsZero():
		return s.fail("the pass no longer exists")
	case missing <= 0, missing < clockSlack && s.Transaction != "":
		return finish{}
	case s.leaving: // the burn must not wait until there is money for this
		return finish{reason: "it was taken back before it was renewed"}
	}
	return renewPass{by: missing}
}

func (s *changeState) burnIfHeld(pass model.PassState) effect {
	exists := !pass.Owner.IsZero()
	if exists && s.anywhere {
		s.Holder = pass.Owner
	}

	switch {
	case exists && pass.Owner == s.recipient():
		return s.conclude()
	case s.Kind == move && s.leaving && s.Round == 0:
		return finish{reason: "it was taken back before it moved"}
	case exists && pass.Owner == s.holder():
		s.Phase, s.Expires = burning, pass.Expires
		return burnPass{}
	case exists:
		s.Kept = true
		return s.conclude()
	case s.Phase == burning: // the Ledger has no record of the burn, as in a restored database
		s.Phase = minting
		return awaitPayment{}
	case s.Kind == move:
		return s.fail(notMoved)
	}
	return finish{} // there is nothing to take back
}

func (s *changeState) mintIfMissing(owner model.Wallet) effect {
	switch {
	case owner == s.recipient():
		return s.conclude()
	case owner.IsZero():
		return mintPass{model.PassState{Owner: s.recipient(), Expires: s.Expires}}
	case owner == s.holder(), s.anywhere && s.recipient().IsZero(): // a reorg has undone the burn, or has put a minting behind it
		return s.burnAgain(owner)
	}
	return s.conclude() // the recipient has passed it on, or a sale has used its id again
}

// burnAgain begins another round, because the pass is in a wallet that must not keep it.
func (s *changeState) burnAgain(holder model.Wallet) effect {
	if s.Round+1 == maxRounds {
		return s.fail("the pass keeps returning to the wrong wallet")
	}
	s.Round++
	s.Phase, s.Holder = burning, holder
	return awaitPayment{}
}

const notMoved = "the pass was not moved, because it is no longer in its wallet"

// conclude ends a move or a taking back, once nothing is left to burn or to mint.
func (s *changeState) conclude() effect {
	s.Kept = s.Kept || !s.Owed.IsZero()
	from := cmp.Or(s.From, s.owner)
	switch {
	case s.Kind == move && s.Kept:
		return s.fail(notMoved)
	case s.Kind == move:
		return finish{tell: model.PassMoved, wallet: s.To}
	case s.Kept:
		return finish{reason: "the pass has gone to another wallet, so it was not taken back", tell: model.PassKept, wallet: from}
	}
	return finish{tell: model.PassTakenBack, wallet: from}
}

func (s *changeState) fail(reason string) effect {
	return finish{reason: reason, tell: model.PassFailed, wallet: cmp.Or(s.From, s.owner)}
}

// reopen makes a change start over, because a reorg has touched one of its transactions or an earlier one. The Ledger
// still has those that stand, so no step is paid twice. With burnStands, only the minting is in doubt.
func (ch *change) reopen(burnStands bool) {
	ch.State, ch.Detail, ch.FinishedAt, ch.Kept = Waiting, "", time.Time{}, false
	if burnStands && ch.Round == 0 {
		ch.Phase = minting
		return
	}
	ch.Phase, ch.Round, ch.Holder, ch.Owed = checking, 0, model.Wallet{}, model.Wallet{}
}
