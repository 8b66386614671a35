package passes

import (
	"cmp"
	"encoding/binary"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/internal/model/locale"
	"github.com/streamgate/streamgate/internal/security/passkey"
)

const (
	// moveTime is how long a viewer has to sign a move.
	moveTime = 10 * time.Minute
	// maxMoves is how often a viewer can move a pass to another passkey in a day. The operator pays for each.
	maxMoves = 3
)

// Recipient is a wallet, a passkey with its account, or an email account.
type Recipient struct {
	Wallet  model.Wallet
	Passkey Credential // zero for a wallet
	// IsAccount is set for an email account, whose Passkey the origin holds. Email is its address, if that is at hand.
	IsAccount bool
	Email     string
	Language  locale.Language // of the browser that asks; may be empty
}

// Move is a viewer's request to move a pass from their passkey to a wallet or another passkey.
type Move struct {
	To        Recipient
	Nonce     string // from Order.MoveNonce
	Signature []byte // of Hash
	Page      string // the origin of the only page that may ask for the signature
}

// Hash returns what the passkey must sign.
func (m Move) Hash() model.Hash {
	return evm.Keccak256([]byte("move " + m.Nonce + " to " + m.To.Wallet.String()))
}

// owner returns the wallet that the origin last minted the pass to.
func (p *pass) owner() model.Wallet { return cmp.Or(p.MovedTo, p.Wallet) }

// parking returns where the pass waits for a replacement link to be used. Nobody can have the key of such an address. A
// pass that was only burnt could not be renewed meanwhile, and a restored database would not find its expiry.
func (p *pass) parking() model.Wallet {
	at := model.Wallet{0xde, 0xad}
	binary.BigEndian.PutUint64(at[len(at)-8:], uint64(p.Number))
	return at
}

// moving returns where the unfinished moves lead, zero if there is none.
func (p *pass) moving() model.Wallet {
	for _, ch := range slices.Backward(p.Changes) {
		if ch.Kind == move && ch.State.open() {
			return ch.To
		}
	}
	return model.Wallet{}
}

// recentMoves counts the moves of the last day.
func (p *pass) recentMoves() (n int) {
	for _, ch := range p.Changes {
		if ch.Kind == move && time.Since(ch.AskedAt) < keepChanges {
			n++
		}
	}
	return n
}

// onPasskey reports whether the owner is the account of a passkey.
func (p *pass) onPasskey() bool {
	return p.Passkey != passkey.Key{} && p.Passkey.Account() == p.owner()
}

// moveNonce names the pass and its last change, so that a signature works once, and when the nonce was issued.
func moveNonce(c *collection, p *pass, issued int64) string {
	return fmt.Sprintf("%d/%s/%d/%d@%d", c.Chain, c.Contract, p.Number, p.last().Seq, issued)
}

// Move begins to move the pass of a claimed link. It keeps its id, expiry and order. Repeating it changes nothing.
func (s Claims) Move(secret string, m Move) error {
	const op = "origin/shop/passes.Move"
	s.mu.Lock()
	defer s.mu.Unlock()
	c, o, err := s.liveLink(secret, m.To.Wallet)
	if err != nil {
		return fault.Wrap(op, err)
	}
	p := c.passes[o.Number]
	if p != nil && cmp.Or(p.moving(), p.owner()) == m.To.Wallet {
		return nil
	}
	if c.statusOf(o).Phase != PhaseHeld || !c.onOwnPasskey(p) {
		return fault.New(op, fault.Conflict, "the pass is not on a passkey")
	}
	_, at, _ := strings.Cut(m.Nonce, "@")
	issued, _ := strconv.ParseInt(at, 10, 64) // 0 is too old
	switch signed, valid := passkey.Verify(p.owner(), m.Hash(), m.Signature); {
	case m.Nonce != moveNonce(c, p, issued) || time.Since(time.Unix(issued, 0)).Abs() > moveTime:
		return fault.At(op, fault.Forbidden, "/nonce", "the request is out of date: sign it again")
	case !valid:
		return fault.At(op, fault.Forbidden, "/signature", "the passkey that has the pass did not sign this move")
	case !signed.MadeAt(m.Page):
		return fault.At(op, fault.Forbidden, "/signature", "a move must be signed at %s", m.Page)
	case m.To.Passkey == (Credential{}) && time.Since(o.RecoveredAt) < RecoveryHold:
		return errRecovered(o)
	case m.To.Passkey != (Credential{}) && p.recentMoves() >= maxMoves:
		return fault.New(op, fault.TooMany, "the pass was moved %d times in a day: try again tomorrow", maxMoves)
	}
	return fault.Wrap(op, s.startMove(c, *o, m.To))
}

func errRecovered(o *order) error {
	return fault.At("origin/shop/passes", fault.Conflict, "/recovery", "the pass was recovered by email, and cannot move to a wallet before %s",
		o.RecoveredAt.Add(RecoveryHold).Format(time.RFC3339))
}

// startMove commits a move, which uses up a replacement link. Needs s.mu.
func (s Claims) startMove(c *collection, o order, to Recipient) (err error) {
	p := c.passes[o.Number]
	if err := c.checkResale(o.Number, to); err != nil {
		return err
	}
	if err := c.checkDelivery(to); err != nil {
		return err
	}

	if to.Wallet != cmp.Or(p.moving(), p.owner()) {
		if p, err = p.with(change{Kind: move, From: p.owner(), To: to.Wallet, Passkey: to.Passkey.Key, ByTeam: o.Replacing}); err != nil {
			return err
		}
	} else if o.Replacing {
		confirmed := *p
		confirmed.ReclaimedAt = time.Now().UTC()
		p = &confirmed
	}
	s.name(to.Wallet, &o)
	o.noteCredential(p, to.Passkey)
	o.noteAccount(to)
	o.noteLanguage(to)
	o.Replacing = false
	return s.commit(c, c.withAccount(to, &o, p)...)
}
