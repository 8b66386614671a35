package passes

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/base32"
	"slices"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Claims is what viewers can do with a claim link or a free sale.
type Claims struct{ *registry }

// link is what the secret of a claim link leads to.
type link struct {
	collection *collection
	order      *order
}

// secret derives the secret of an order's link, so that it need not be stored. It has 160 bits, in letters and
// digits, which mail programs do not cut off.
func (c *collection) secret(o *order) string {
	h := c.derive("link", o.Key.String(), o.Generation)
	return strings.ToLower(base32.StdEncoding.EncodeToString(h[:20]))
}

// linkKey hashes a secret, so that the time of a look-up reveals nothing about others.
func linkKey(secret string) model.Hash { return sha256.Sum256([]byte(secret)) }

// linkOf needs s.mu.
func (s Claims) linkOf(secret string) (link, error) {
	l, ok := s.links[linkKey(secret)]
	if !ok {
		return l, fault.New("origin/shop/passes", fault.NotFound, "this link is incomplete, or was replaced")
	}
	return l, nil
}

// Look returns the order of a link, and changes nothing. If a transaction is under way for the order, Look waits
// for it until ctx ends. The collection has no counts.
func (s Claims) Look(ctx context.Context, secret string) (Collection, Order, error) {
	s.mu.Lock()
	l, err := s.linkOf(secret)
	if err != nil {
		s.mu.Unlock()
		return Collection{}, Order{}, err
	}
	c := l.collection.Collection
	s.mu.Unlock()
	o := s.await(ctx, l)
	if o.State == OrderClaiming {
		o.Wait = s.expectedWait(l)
	}
	// Whoever buys a link can give Stripe any address, and must not learn that it is a customer's.
	isBoughtLink := o.Phase == PhaseUnclaimed && o.Source == FromCard
	if o.State == OrderOpen && !isBoughtLink {
		o.EarlierPasskey = s.earlierPasskey(l)
	}
	return c, o, nil
}

// liveLink finds a link whose order is not cancelled, for a request to put its pass into a wallet. Needs s.mu.
func (s Claims) liveLink(secret string, to model.Wallet) (*collection, *order, error) {
	const op = "origin/shop/passes"
	l, err := s.linkOf(secret)
	if err != nil {
		return nil, nil, err
	}
	c, o := l.collection, l.order
	switch {
	case to.IsZero() || to == c.Contract:
		err = fault.At(op, fault.Invalid, "/wallet", "this address is not a wallet")
	case c.isCancelled(o):
		err = fault.New(op, fault.Conflict, "this link was cancelled")
	default:
		_, err = s.usable(c.Contract)
	}
	return c, o, err
}

// Claim uses up a link, and begins to mint or move its pass. Only the same wallet can repeat the call, which
// retries a failed minting.
func (s Claims) Claim(secret string, to Recipient) error {
	const op = "origin/shop/passes.Claim"
	s.mu.Lock()
	defer s.mu.Unlock()
	c, o, err := s.liveLink(secret, to.Wallet)
	if err != nil {
		return fault.Wrap(op, err)
	}
	switch p := c.passes[o.Number]; {
	case (p == nil || o.Replacing) && (o.Ended || c.hasLapsed(o)):
		err = fault.New(op, fault.Conflict, "this link has ended: ask its sender for a new one")
	case o.Replacing:
		err = s.startMove(c, *o, to)
	case p != nil && cmp.Or(p.moving(), p.owner()) != to.Wallet:
		err = fault.New(op, fault.Conflict, "this link has been used")
	case p != nil && p.State == Failed && p.free && !p.Counted:
		err = errSaleOver
	case p == nil && c.checkDelivery(to) != nil:
		err = c.checkDelivery(to)
	case p == nil && c.checkResale(o.Number, to) != nil:
		err = c.checkResale(o.Number, to)
	case p == nil || p.State == Failed:
		err = s.commit(c, s.firstClaim(c, o, to)...)
	}
	return fault.Wrap(op, err)
}

// firstClaim returns the records that have the pass of an order minted, also after a failure. Needs s.mu.
func (s Claims) firstClaim(c *collection, o *order, to Recipient) []record {
	p := c.passes[o.Number]
	next := *cmp.Or(p, &pass{Lasts: o.lasts(), history: history{Passkey: to.Passkey.Key}})
	next.Gift = Gift{Wallet: to.Wallet, Number: o.Number, State: Waiting}
	next.AskedAt = time.Now().UTC()
	if p == nil && o.byCard { // a member's pass ends with her period, however long the minting takes
		next.Until = o.PaidUntil
	}

	s.name(to.Wallet, o)
	used := *o
	used.noteCredential(p, to.Passkey)
	used.noteAccount(to)
	used.noteLanguage(to)
	return c.withAccount(to, &used, &next)
}

// minRound is about the least time from one round of batches to the next, at 25 provider calls a second.
const minRound = 4 * time.Second

// expectedWait returns about how long the pass of a link that is being claimed will take; 0 if nobody knows.
func (s Claims) expectedWait(l link) time.Duration {
	s.mu.Lock()
	defer s.mu.Unlock()
	c, p := l.collection, l.collection.passes[l.order.Number]
	switch detail := cmp.Or(c.Detail, p.last().Detail, p.Detail); {
	case detail == untilTomorrow && s.cfg.Ledger.HasPending(c.Chain): // reservations may be all that is in the way
	case detail == untilTomorrow:
		return time.Until(time.Now().Truncate(24 * time.Hour).Add(24 * time.Hour))
	case detail != "" || c.payer == nil:
		return 0
	}
	// A round of transactions waits for the next block, and on fast chains for the provider's budget.
	round, rounds := max(c.payer.BlockTime(), minRound), 1
	if p.free { // each takes two transactions
		return time.Duration(2+2*s.freeWaiting[c.Chain]/freeLane.width()) * round
	}
	if !c.busy[p.Number] {
		ahead, _ := slices.BinarySearchFunc(s.queues[c.Chain], p.AskedAt, time.Time.Compare)
		perRound := claimsLane.batches() * s.batchSize(c.Chain)
		if c.batches == batchesOff {
			perRound = crowd
		}
		rounds += 1 + ahead/perRound
	}
	if !p.moving().IsZero() || (c.batches == batchesUntried && !c.busy[p.Number]) { // a burn, or the setup, comes first
		rounds++
	}
	return time.Duration(rounds) * round
}
