package passes

import (
	"context"
	"fmt"
	"math/big"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// A passkey cannot send a transaction, so the origin takes a free sale's pass for it: it makes an order, has the sale
// count that, and mints the order's pass like any other (docs/decisions/0101-free-passes.md).

const (
	// maxFreeWaiting limits the free passes that are on their way on a chain.
	maxFreeWaiting = 256
	// freeCost is what a free pass costs, in mintings: it takes two transactions.
	freeCost = 4
	// reservedFactor is about how much more the Ledger reserves for a transaction than it costs in the end.
	reservedFactor = 3
)

// errSaleOver fails a free order. It is no failure to report.
var errSaleOver = fault.New("origin/shop/passes", fault.Conflict, "the sale has ended, or its free passes are gone")

// FreeOffer is a sale whose passes a passkey can get.
type FreeOffer struct {
	Collection
	Lasts int64 // how many seconds its passes are valid; 0 for ever
}

// FreeClaim asks for a free pass on a passkey.
type FreeClaim struct {
	Sale model.SaleRef
	To   Recipient // a passkey or an email account
	// Request is a secret of the viewer's page. Only a retry that has it gets the same link again.
	Request string
	Client  string // the network address, for its limit
}

// freeSale finds a free sale of a collection that was made here. Needs s.mu.
func (s Claims) freeSale(ref model.SaleRef) (*collection, *sale, error) {
	for _, c := range s.collections {
		if one := c.sales[ref.Contract]; c.Chain == ref.Chain && one != nil && one.Price == "0" {
			_, err := s.usable(c.Contract)
			return c, one, err
		}
	}
	return nil, nil, fault.New("origin/shop/passes", fault.NotFound, "this origin has no such sale of free passes")
}

// FreeOffer describes a free sale. It asks no provider, so it may not know yet that wallets have taken the last pass.
// The error is Conflict if the sale is over, and TooMany if the budget is used up.
func (s Claims) FreeOffer(ref model.SaleRef) (FreeOffer, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	c, one, err := s.freeSale(ref)
	if err == nil {
		err = s.roomForFree(c, one)
	}
	if err != nil {
		return FreeOffer{}, fault.Wrap("origin/shop/passes.FreeOffer", err)
	}
	return FreeOffer{Collection: c.Collection, Lasts: one.Lasts}, nil
}

// roomForFree fails unless the sale is open, and today's budget covers one more pass. Needs s.mu.
func (s Claims) roomForFree(c *collection, one *sale) error {
	if one.State != Done || one.Closed || one.due() {
		return errSaleOver
	}
	waiting := s.freeWaiting[c.Chain]
	needed := s.costOf(c.Chain, freeCost*(waiting+reservedFactor))
	if waiting >= maxFreeWaiting || s.cfg.Ledger.FreeLeft(c.Chain).Cmp(needed) <= 0 {
		return fault.New("origin/shop/passes", fault.TooMany, "too many free passes were claimed today: try again later")
	}
	return nil
}

// costOf returns about what so many mintings cost, in wei; 0 until the chain's fees are known.
func (s *registry) costOf(chain model.ChainID, mintings int) *big.Int {
	each := s.cfg.Payers[chain].Funds().MintCost
	if each == nil {
		return new(big.Int)
	}
	return new(big.Int).Mul(each, big.NewInt(int64(mintings)))
}

// promiseToLinks keeps free claims from the money for so many links that are unused or being claimed.
func (s worker) promiseToLinks(chain model.ChainID, links int) {
	if links > 0 {
		links += reservedFactor
	}
	s.cfg.Ledger.Promise(chain, s.costOf(chain, links))
}

// ClaimFree makes an order for a free pass, begins to mint it, and returns the secret of its link.
func (s Claims) ClaimFree(ctx context.Context, f FreeClaim) (secret string, err error) {
	const op = "origin/shop/passes.ClaimFree"
	s.mu.Lock()
	_, _, secret, err = s.checkFree(f)
	s.mu.Unlock()
	if err != nil || secret != "" {
		return secret, fault.Wrap(op, err)
	}

	// The limits come first, because anybody can cause this call of a provider.
	wallet := f.To.Wallet
	if err := s.cfg.Limits.Take(wallet, f.Client); err != nil {
		return "", fault.Wrap(op, err)
	}
	seen, err := s.cfg.Payers[f.Sale.Chain].Sale(ctx, f.Sale.Contract, wallet)
	if err == nil {
		seen.SaleRef = f.Sale
		Sales(s).Observe(seen)
		secret, err = s.orderFree(f, seen)
	}
	if err != nil {
		s.cfg.Limits.Fail(wallet, f.Client)
	}
	return secret, fault.Wrap(op, err)
}

// checkFree returns the order that a claim would make, or the secret of the link if it is a retry. Needs s.mu.
func (s Claims) checkFree(f FreeClaim) (c *collection, o order, secret string, err error) {
	c, one, err := s.freeSale(f.Sale)
	if err != nil {
		return nil, o, "", err
	}
	hash := c.derive("free", f.Sale.Contract.String(), f.To.Wallet.String(), f.Request)
	o, known, err := c.orderFor(fmt.Sprintf("free-%x", hash[:8]), map[int64]bool{})
	switch {
	case err != nil:
	case known && o.Generation == 1:
		secret = c.secret(&o)
	case known:
		err = fault.New("origin/shop/passes", fault.Conflict, "the link of this pass was replaced")
	default:
		o.Sale, o.Lasts, o.Generation = one.Contract, one.Lasts, 1
		err = c.checkDelivery(f.To)
		if err == nil {
			err = s.roomForFree(c, one)
		}
	}
	return c, o, secret, err
}

// orderFree commits the order, if the sale as it was just read has a pass for it.
func (s Claims) orderFree(f FreeClaim, seen model.Sale) (secret string, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	c, o, secret, err := s.checkFree(f)
	if err != nil || secret != "" {
		return secret, err
	}
	wallet := f.To.Wallet
	uncounted, taken := c.freeOrders(o.Sale, wallet)
	switch {
	case taken >= seen.PerWallet:
		return "", fault.At("origin/shop/passes", fault.Conflict, "/passkey", "this passkey has had its free pass")
	case !seen.Open || seen.Sold+uncounted >= seen.Supply:
		return "", errSaleOver
	}
	if err := c.roomForRecords(1); err != nil {
		return "", err
	}
	o.noteCredential(nil, f.To.Passkey)
	o.noteAccount(f.To)
	o.Language = f.To.Language
	p := &pass{Gift: Gift{Wallet: wallet, Number: o.Number, State: Waiting}, Lasts: o.Lasts, AskedAt: time.Now().UTC()}
	p.Passkey = f.To.Passkey.Key
	if err := s.commit(c, c.withAccount(f.To, &o, p)...); err != nil {
		return "", err
	}
	s.freeWaiting[c.Chain]++
	return c.secret(&o), nil
}

// freeOrders returns how many orders of a sale it has yet to count, and how many a wallet has made. The contract sees
// no passkey's account, so it cannot keep that limit.
func (c *collection) freeOrders(sale model.Address, w model.Wallet) (uncounted, ofWallet uint32) {
	for _, p := range c.tally.unfinished {
		if p.free && p.order.Sale == sale && p.State.open() && !p.Counted {
			uncounted++
		}
	}
	return uncounted, uint32(c.tally.freeClaims[freeClaimant{sale, w}])
}
