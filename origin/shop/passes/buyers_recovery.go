package passes

import (
	"cmp"
	"crypto/hmac"
	"encoding/base32"
	"encoding/binary"
	"slices"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// This file lets whoever reads a buyer's mailbox move their passes to a new passkey (docs/mail.md).

const (
	// RecoveryTime is how long the token in an email works.
	RecoveryTime = 30 * time.Minute
	// RescueTime is how long that for stranded passkeys works. Its email comes unasked, so it may be read days later.
	RescueTime = 7 * 24 * time.Hour
	// RecoveryHold is how long a recovered pass cannot move to a wallet, from where a thief could sell it.
	RecoveryHold = 7 * 24 * time.Hour
	// maxRecovered limits the passes of one recovery, which are written in one transaction.
	maxRecovered = 100
)

// A token is the contract and the token id of one of the buyer's orders, the millisecond of its issue, and a MAC.
const (
	numberAt = len(model.Address{})
	issuedAt = numberAt + 8
	macAt    = issuedAt + 8
	tokenEnd = macAt + 19 // a multiple of 5 bytes, so base32 has no spare bits
)

// recovery is whether the passes of a collection can be recovered by email.
type recovery struct {
	ByMail bool `json:"by_mail"`
}

func (recovery) key() []byte { return []byte{recoveryRow} }

// purpose is what a token is for. Only its MAC tells.
type purpose string

const (
	forRecovery purpose = "recovery" // the buyer has lost a passkey
	forRescue   purpose = "rescue"   // a change of the domain has stranded it
)

var errTokenEnded = fault.New("origin/shop/passes", fault.NotFound, "this link has expired or was used: ask for a new email")

// mayMove reports whether the pass of an order may follow its buyer's mailbox. Needs s.mu.
func (s Buyers) mayMove(l link, p purpose) bool {
	c, o := l.collection, l.order
	if c.payer == nil || o.Withheld || c.statusOf(o).Phase != PhaseHeld || !c.onOwnPasskey(c.passes[o.Number]) {
		return false
	}

	if p == forRescue {
		return s.domains.StrandedAt(c.passes[o.Number].owner()) != ""
	}
	return c.RecoveryByMail
}

// token needs s.mu.
func (s Buyers) token(l link, p purpose, issued time.Time) string {
	raw := binary.BigEndian.AppendUint64(slices.Clone(l.collection.Contract[:]), uint64(l.order.Number))
	raw = binary.BigEndian.AppendUint64(raw, uint64(issued.UnixMilli()))

	// With the address in the MAC, correcting or erasing it ends the token.
	covered := []any{l.order.Number, issued.UnixMilli(), l.order.buyer().String()}
	if p == forRescue { // the team has agreed to it for this change only
		covered = append(covered, s.PasskeyDomain())
	}
	mac := l.collection.derive(string(p), covered...)
	return strings.ToLower(base32.StdEncoding.EncodeToString(append(raw, mac[:]...)[:tokenEnd]))
}

// readToken fails for a token that is forged or has expired. Needs s.mu.
func (s Buyers) readToken(token string) (l link, p purpose, issued time.Time, err error) {
	raw, err := base32.StdEncoding.DecodeString(strings.ToUpper(token))
	if err != nil || len(raw) != tokenEnd {
		return l, p, issued, errTokenEnded
	}

	l, found := s.linkAt(OrderRef{model.Address(raw[:numberAt]), int64(binary.BigEndian.Uint64(raw[numberAt:]))})
	issued = time.UnixMilli(int64(binary.BigEndian.Uint64(raw[issuedAt:])))
	is := func(p purpose) bool { return found && hmac.Equal([]byte(token), []byte(s.token(l, p, issued))) }
	switch {
	case is(forRescue) && time.Since(issued).Abs() <= RescueTime:
		return l, forRescue, issued, nil
	case is(forRecovery) && time.Since(issued).Abs() <= RecoveryTime:
		return l, forRecovery, issued, nil
	}
	return l, p, issued, errTokenEnded
}

// ordersFor returns the orders that a token may move. If it was used, it fails, and returns all orders of its buyer.
// Needs s.mu.
func (s Buyers) ordersFor(token string) (all []link, used bool, err error) {
	l, p, issued, err := s.readToken(token)
	if err != nil {
		return nil, false, err
	}

	all = s.ordersOfBuyer(l.order.buyer())
	movable := slices.DeleteFunc(slices.Clone(all), func(l link) bool { return !s.mayMove(l, p) })
	if p == forRescue {
		used = len(movable) == 0
	} else {
		used = slices.ContainsFunc(all, func(l link) bool { return !l.order.RecoveredAt.Before(issued) })
	}

	if used {
		return all, true, errTokenEnded
	}
	return movable, false, nil
}

// Recoverable returns the orders whose passes a token would move, and changes nothing. It fails with NotFound for a
// token that does not work.
func (s Buyers) Recoverable(token string) ([]Purchase, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	all, _, err := s.ordersFor(token)
	if err != nil {
		return nil, err
	}
	return s.purchases(all[:min(len(all), maxRecovered)]), nil
}

// Recover uses up a token, and begins to move its buyer's passes to a passkey: all that Recoverable returns, or none.
// An email account gets only those whose collections allow that. Repeating it with the same recipient returns the same orders.
func (s Buyers) Recover(token string, to Recipient) ([]Purchase, error) {
	const op = "origin/shop/passes.Recover"
	if to.Passkey.Key.Account() != to.Wallet {
		return nil, fault.At(op, fault.Invalid, "/passkey", "passes can only be recovered to a passkey")
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	all, used, err := s.ordersFor(token)
	isThere := func(l link) bool {
		p := l.collection.passes[l.order.Number]
		return p != nil && cmp.Or(p.moving(), p.owner()) == to.Wallet
	}
	if used { // the answer may have been lost
		all = slices.DeleteFunc(all, func(l link) bool {
			return !isThere(l) || l.order.Withheld || time.Since(l.order.RecoveredAt) > RecoveryTime
		})
		if len(all) > 0 {
			return s.purchases(all), nil
		}
	}
	if err != nil {
		return nil, err
	}

	all = slices.DeleteFunc(all, func(l link) bool { return isThere(l) || l.collection.checkDelivery(to) != nil })
	if len(all) == 0 {
		return nil, fault.At(op, fault.Conflict, "/passkey", "no pass needs to move to this passkey")
	}
	all = all[:min(len(all), maxRecovered)]
	if err := s.moveAll(all, to); err != nil {
		return nil, fault.Wrap(op, err)
	}
	return s.purchases(all), nil
}

// moveAll commits the moves of a recovery together. Needs s.mu.
func (s Buyers) moveAll(all []link, to Recipient) error {
	changes, now := map[*collection][]record{}, time.Now().UTC()
	for _, l := range all {
		c, o := l.collection, *l.order
		p := c.passes[o.Number]
		if p.recentMoves() >= maxMoves {
			return fault.New("origin/shop/passes", fault.TooMany, "a pass was moved %d times in a day: try again tomorrow", maxMoves)
		}
		moved, err := p.with(change{Kind: move, From: p.owner(), To: to.Wallet, Passkey: to.Passkey.Key})
		if err != nil {
			return err
		}
		o.noteCredential(p, to.Passkey)
		o.RecoveredAt = now
		changes[c] = append(changes[c], c.withAccount(to, &o, moved)...)
	}
	if err := s.commitAll(changes); err != nil {
		return err
	}
	s.name(to.Wallet, all[len(all)-1].order)
	return nil
}
