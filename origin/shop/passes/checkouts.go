package passes

import (
	"cmp"
	"context"
	"encoding/binary"
	"math"
	"math/big"
	"slices"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Checkouts reserves a pass while somebody pays by card, and has it minted once they have.
type Checkouts struct{ *registry }

const (
	// maxFundsAge is how long the chain may be unreadable before nothing is sold.
	maxFundsAge = 15 * time.Minute
	// otherSenderLasts is how long nothing is sold after the paying key has changed a pass elsewhere. That may be a
	// second leader, which knows neither this one's buyers nor what is left of a supply.
	otherSenderLasts = 10 * time.Minute
)

// paidTerms marks an order as paid by card. It is a row of its own, because release 0.4 would drop it from the order.
type paidTerms struct {
	Number   int64 `json:"token_id"`
	NoResale bool  `json:"no_resale,omitempty"`
}

func (t *paidTerms) key() []byte {
	return binary.BigEndian.AppendUint64([]byte{paidRow}, uint64(t.Number))
}

// checkResale fails if a pass would go to a wallet although it must stay on passkeys, which cannot transfer.
func (c *collection) checkResale(number int64, to Recipient) error {
	if c.paid[number].NoResale && to.Passkey == (Credential{}) {
		return fault.At("origin/shop/passes", fault.Conflict, "/resale", "this pass was sold without resale, so it stays on passkeys")
	}
	return nil
}

// ForSale returns a collection, or why one more of its passes could not be minted today. It asks no provider. The error is
// Conflict with the field /supply if it is sold out.
func (s Checkouts) ForSale(contract model.Address) (Collection, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	c, err := s.usable(contract)
	if err != nil {
		return Collection{}, err
	}
	return c.summary(), cmp.Or(c.room("/supply", 1), s.checkMintable(c))
}

// promised returns how many mintings on a chain are queued, held or kept in reserve. Needs s.mu.
func (s Checkouts) promised(chain model.ChainID) int {
	n := len(s.queues[chain]) + reservedFactor
	for _, c := range s.collections {
		if c.Chain == chain {
			n += len(c.holds)
		}
	}
	return n
}

// Affordable returns how many more passes the operator's account and today's budget cover on a chain. It is large while
// the cost is unknown.
func (s Checkouts) Affordable(chain model.ChainID) int {
	s.mu.Lock()
	defer s.mu.Unlock()
	payer := s.cfg.Payers[chain]
	if payer == nil {
		return 0
	}
	funds := payer.Funds()
	if funds.Balance == nil || funds.MintCost == nil || funds.MintCost.Sign() == 0 {
		return math.MaxInt32
	}
	most := new(big.Int).Mul(funds.MintCost, big.NewInt(math.MaxInt32))
	limits := []*big.Int{most, new(big.Int).Sub(funds.Balance, funds.Reserve), s.cfg.Ledger.Budget(chain).ClaimsLeft}
	mintings := new(big.Int).Div(slices.MinFunc(limits, (*big.Int).Cmp), funds.MintCost)
	return max(0, int(mintings.Int64())-s.promised(chain))
}

// checkMintable fails unless the operator's key can mint one more pass besides those that are promised. Needs s.mu.
func (s Checkouts) checkMintable(c *collection) error {
	const op = "origin/shop/passes"
	needed, funds := s.costOf(c.Chain, s.promised(c.Chain)+1), c.payer.Funds()
	switch {
	case c.State != Done:
		return fault.New(op, fault.Unavailable, "the pass is not on the chain yet")
	case slices.Contains(c.roles.KeyLacks, "minter"):
		return fault.New(op, fault.Unavailable, "the operator's key may not mint this pass")
	case c.tally.notMinted > 0: // the roles are read only once an hour
		return fault.New(op, fault.Unavailable, "the pass of a paid order could not be minted: try that again, or refund it")
	case funds.Balance == nil || time.Since(funds.ReadAt) > maxFundsAge:
		return fault.New(op, fault.Unavailable, "the chain cannot be read")
	case time.Since(funds.OtherSenderAt) < otherSenderLasts:
		return fault.New(op, fault.Unavailable, "another server or a command has just changed a pass with the paying key: if that is a second origin, stop it")
	case new(big.Int).Sub(funds.Balance, funds.Reserve).Cmp(needed) < 0:
		return fault.New(op, fault.Unavailable, "the operator's account has too little to mint another pass")
	case s.cfg.Ledger.Budget(c.Chain).ClaimsLeft.Cmp(needed) < 0:
		return fault.New(op, fault.Unavailable, "the operator's daily budget does not cover another pass")
	}
	return nil
}

// Hold keeps a pass and the money for its minting for an order, until Release or Fulfil. It fails like ForSale. An order
// that only renews a pass takes none of the supply.
func (s Checkouts) Hold(contract model.Address, id string, renews bool) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	c, err := s.usable(contract)
	if err != nil {
		return err
	}
	if renews {
		return s.checkMintable(c)
	}
	if err := cmp.Or(c.room("/supply", 1), s.checkMintable(c)); err != nil {
		return err
	}
	c.holds[id] = true
	s.notify() // free claims must leave its part of the budget
	return nil
}

// RestoreHold is Hold without its checks. Holds are only in memory, so their owner restores them after a restart.
func (s Checkouts) RestoreHold(contract model.Address, id string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if c := s.collections[contract]; c != nil {
		c.holds[id] = true
	}
}

// Release ends the hold of an order, if it has one.
func (s Checkouts) Release(contract model.Address, id string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.orEmpty(contract).holds, id)
}

// Paid is an order that somebody has paid for.
type Paid struct {
	NewOrder
	To       Recipient // zero if the buyer gets an unused link
	NoResale bool
	// PasskeyDomain is that of the page on which the buyer chose a passkey. The site may have moved while they paid.
	PasskeyDomain string
}

// Fulfil makes an order and, if it has a recipient, claims it in one step. Repeating it retries a failed minting, and
// changes nothing else. Its link has no maker, so it outlasts every member of the team.
func (s Checkouts) Fulfil(contract model.Address, paid Paid) (Order, error) {
	const op = "origin/shop/passes.Fulfil"
	s.mu.Lock()
	defer s.mu.Unlock()
	c, err := s.usable(contract)
	if err != nil {
		return Order{}, fault.Wrap(op, err)
	}
	o, known, err := c.orderFor(paid.ID, map[int64]bool{})
	switch p := c.passes[o.Number]; {
	case err != nil:
	case !known:
		err = s.addPaid(c, o, paid)
	case c.statusOf(&o).Phase == PhaseNotMinted:
		again := *p
		again.State, again.Detail, again.AskedAt = Waiting, "", time.Now().UTC()
		err = s.commit(c, &again)
	}
	if err != nil {
		return Order{}, fault.Wrap(op, err)
	}
	return c.view(c.orders[o.Key]), nil
}

// addPaid needs s.mu.
func (s Checkouts) addPaid(c *collection, o order, paid Paid) error {
	// The buyer has typed these at Stripe. What we would refuse must not cost them the pass.
	if _, err := (NewOrder{Name: paid.Name}).tidy(); err != nil {
		paid.Name = ""
	}
	if _, err := (NewOrder{Email: paid.Email}).tidy(); err != nil {
		paid.Email = ""
	}
	n, err := paid.tidy()
	delete(c.holds, paid.ID)
	if err = cmp.Or(err, c.room("/supply", 1)); err != nil {
		return err
	}

	c.setTerms(&o, n, false)
	o.Generation = 1
	if paid.To.Wallet.IsZero() {
		return s.commit(c, &paidTerms{o.Number, paid.NoResale}, &o)
	}

	if !paid.To.IsAccount { // which belongs to no domain
		s.domains.Note(paid.To.Wallet, paid.PasskeyDomain)
		s.noteIfStranded(paid.To.Wallet)
	}

	o.noteCredential(nil, paid.To.Passkey)
	p := &pass{Gift: Gift{Wallet: paid.To.Wallet, Number: o.Number, State: Waiting}, Lasts: o.Lasts, Until: n.PaidUntil, AskedAt: time.Now().UTC()}
	p.Passkey = paid.To.Passkey.Key
	if err := s.commit(c, c.withAccount(paid.To, &paidTerms{o.Number, paid.NoResale}, &o, p)...); err != nil {
		return err
	}
	s.name(paid.To.Wallet, &o)
	return nil
}

// MintAgain undoes the cancellation of an order whose pass was burnt. The same holder gets the same token, with an expiry
// that is zero for none. It reports false if the order never had a pass, and fails with Conflict if the supply is used up.
func (s Checkouts) MintAgain(contract model.Address, id string, expires time.Time) (isMinted bool, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	c, err := s.usable(contract)
	if err != nil {
		return false, err
	}
	was := c.orderWith(id)
	if was == nil || c.statusOf(was).Phase != PhaseCancelled || c.passes[was.Number].State != Done || c.passes[was.Number].Wallet.IsZero() {
		return false, nil
	}
	if err := c.room("/supply", 1); err != nil {
		return false, err
	}

	// This is the second half of a move, to where the pass was.
	burnt := c.passes[was.Number]
	back := change{Kind: move, Phase: minting, From: burnt.owner(), To: cmp.Or(burnt.last().Holder, burnt.owner()), Expires: expires}
	if back.To == back.From {
		back.Passkey = burnt.Passkey
	}
	p, err := burnt.with(back)
	if err != nil {
		return false, err
	}
	o := *was
	o.Cancelled, p.TakenBack = false, false
	return true, s.commit(c, &o, p)
}

// FindClaim reports whether the link of a paid order has been claimed. It asks the chain, because a restored database may
// have forgotten that, and then stores the claim again. The chain does not say whether its wallet is a passkey.
func (s Checkouts) FindClaim(ctx context.Context, contract model.Address, number int64) (isClaimed bool, err error) {
	const op = "origin/shop/passes.FindClaim"
	c, err := s.deployed(contract)
	if err != nil {
		return false, fault.Wrap(op, err)
	}
	s.mu.Lock()
	w := s.newWork(c)
	s.mu.Unlock()

	holder, err := w.lastHolder(ctx, strconv.FormatInt(number, 10))
	if err != nil || holder.IsZero() {
		return false, fault.Wrap(op, err)
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	o := c.reserved[number]
	if o == nil || c.passes[number] != nil {
		return true, nil
	}

	// The minting finds that the pass exists, and to whom it first went.
	p := &pass{Gift: Gift{Wallet: holder, Number: number, State: Waiting}, Lasts: o.lasts(), AskedAt: time.Now().UTC()}
	p.Until = o.PaidUntil
	return true, fault.Wrap(op, s.commit(c, p))
}

// lastHolder returns who has a token, or to whom it was minted if it is burnt; zero if it has never existed.
func (w work) lastHolder(ctx context.Context, id string) (model.Wallet, error) {
	states, at, err := w.c.readFrom(ctx, 0, id)
	if err != nil {
		return model.Wallet{}, err
	}
	if !states[0].Owner.IsZero() {
		return states[0].Owner, nil
	}

	_, past, err := w.readPast(ctx, at.Number)
	if err != nil || !past.Burnt[id] {
		return model.Wallet{}, err
	}
	return w.c.payer.Recipient(ctx, model.PassAt{Contract: w.c.Contract, ID: id, Block: at}, past.Since)
}

// Change names an order whose Status may have changed.
type Change struct {
	OrderRef
	ID          string // empty if its buyer is erased
	IsCancelled bool
}

// OnChange sets the function that is told of each Change. It is called with the package's lock, so it must neither
// block nor call back.
func (s Checkouts) OnChange(fn func(Change)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.onChange = fn
}
