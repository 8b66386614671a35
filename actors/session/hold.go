package session

import (
	"context"
	"slices"
	"sync/atomic"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// When a token that the evidence names or counts leaves its wallet, the right is probably lost. The
// session then holds its responses until the verdict. It stays active and publishes nothing, so the
// player of a viewer who has a second token sees only a slow response.

// holdState says why responses are held.
type holdState uint8

const (
	notHeld       holdState = iota
	heldAnnounced           // a provider announced the transfer, but no journal has it yet
	heldAsking              // the transfer is in a journal, and the verdict is pending
)

// unnamedToken is the token ID of changes that name no token, such as ERC-20 transfers.
const unnamedToken = "0"

type (
	// transferAnnounced is a transfer of more than zero, from a provider's log subscription. Its block may
	// never become canonical, so it only holds responses: it neither grants nor revokes.
	transferAnnounced struct{ Change model.OwnershipChange }
	// announcementExpired reports that Config.Patience has passed since a transferAnnounced.
	announcementExpired struct{}
)

func (transferAnnounced) event()   {}
func (announcementExpired) event() {}

// TransferAnnounced reports a transfer of more than zero that is not in a journal yet. Sessions whose
// evidence rests on the token hold their responses. It does not block.
func (s *Service) TransferAnnounced(c model.OwnershipChange) {
	if c.Vague() {
		return
	}
	for _, e := range s.index.affected(c) {
		s.send(e, transferAnnounced{c})
	}
}

// counts reports whether the evidence rests on how many tokens of a contract the wallet has.
func (s *State) counts(token model.TokenRef) bool {
	return slices.Contains(s.evidence.Tokens, collectionOf(token))
}

func collectionOf(t model.TokenRef) model.TokenRef {
	return model.TokenRef{Chain: t.Chain, Contract: t.Contract}
}

// takesEvidence reports whether an announced transfer takes a token that the evidence names or counts.
func (s *State) takesEvidence(c model.OwnershipChange) bool {
	named := slices.Contains(s.evidence.Tokens, c.Token)
	counted := s.counts(c.Token) && s.gate.Rule.Counts(c.Token)
	return (named || counted) && s.takesFromHolder(c)
}

// takesFromHolder reports whether a change that the evidence has not seen takes a token from a wallet that it rests on.
func (s *State) takesFromHolder(c model.OwnershipChange) bool {
	if s.published.State != model.Active || c.Token.ID == "" || c.From == c.To {
		return false
	}
	loser := c.From
	if c.Undone {
		loser = c.To
	}
	decidedSince := slices.ContainsFunc(s.evidence.Blocks, func(b model.BlockRef) bool {
		return b.Chain == c.Block.Chain && b.Number >= c.Block.Number
	})
	return decidedSince == c.Undone && !loser.IsZero() && (loser == s.wallet || slices.Contains(s.evidence.Holders, loser))
}

func (s *State) holdForAnnouncement(c model.OwnershipChange) {
	if !s.holding() && s.takesEvidence(c) {
		s.hold = heldAnnounced
	}
}

// holdForChange holds responses until the verdict about a change from a journal. Such a change has no amount, and
// strangers can cause transfers of zero in ERC-20 and ERC-1155 contracts. So it begins a hold only for an ERC-721
// token, and otherwise continues that of an announcement. Token 0 may be ERC-20, because a contract can be both.
func (s *State) holdForChange(c model.OwnershipChange) {
	named, counted := slices.Contains(s.evidence.Tokens, c.Token), s.counts(c.Token)
	restsOnToken := named || counted
	if !restsOnToken || !s.takesFromHolder(c) {
		return
	}
	isERC721 := c.Token.ID != unnamedToken && (named || s.gate.Rule.CountsOnlyERC721(collectionOf(c.Token)))
	if isERC721 || s.hold == heldAnnounced {
		s.hold = heldAsking
	}
}

// endHold ends the hold if it has this reason.
func (s *State) endHold(reason holdState) {
	if s.hold == reason {
		s.hold = notHeld
	}
}

// holding reports whether responses must wait. Every hold ends: an announcement expires, and a
// session without a verdict is suspended at suspendAt.
func (s *State) holding() bool {
	return s.published.State == model.Active && (s.hold == heldAnnounced || s.hold == heldAsking && !s.suspendAt.IsZero())
}

// grantContext is the context of an active grant. Responses under way keep the grant that they
// began with, so they learn of a hold here.
type grantContext struct {
	context.Context
	released atomic.Pointer[chan struct{}] // nil unless responses are held; only the session's actor writes it
}

// Held returns nil if responses may be sent, and otherwise a channel that is closed when the hold
// ends. If the verdict ends the grant, the context is cancelled first.
func (c *grantContext) Held() <-chan struct{} {
	if ch := c.released.Load(); ch != nil {
		return *ch
	}
	return nil
}

func (c *grantContext) setHeld(held bool) {
	switch ch := c.released.Load(); {
	case held && ch == nil:
		released := make(chan struct{})
		c.released.Store(&released)
	case !held && ch != nil:
		c.released.Store(nil)
		close(*ch)
	}
}

// updateHold shows the hold to request handlers, and limits the time of an announced one.
func (a *shell) updateHold() {
	if a.st.hold == heldAnnounced && !a.st.takesEvidence(*a.announced) { // a newer verdict has settled it
		a.st.endHold(heldAnnounced)
	}
	if a.grantCtx != nil {
		a.grantCtx.setHeld(a.st.holding())
	}
	switch announced := a.st.hold == heldAnnounced; {
	case announced && a.announcement == nil:
		a.announcement = time.AfterFunc(a.s.cfg.Patience, func() { a.s.send(a.e, announcementExpired{}) })
	case !announced:
		a.stopAnnouncement()
	}
}

func (a *shell) stopAnnouncement() {
	if a.announcement != nil {
		a.announcement.Stop()
	}
	a.announcement, a.announced = nil, nil
}
