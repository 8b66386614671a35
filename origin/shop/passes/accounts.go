package passes

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Accounts delivers passes to email accounts, and moves them out. An email account is a passkey account whose key the
// origin holds (origin/shop/emaillogin). Callers must have authenticated it.
type Accounts struct{ *registry }

// emailLogin is whether new passes of a collection can go to email accounts.
type emailLogin struct {
	IsOn bool `json:"on"`
}

func (emailLogin) key() []byte { return []byte{emailLoginRow} }

// emailAccount says that a wallet is one, and so that no browser has its passkey. It outlasts an erasure.
type emailAccount struct {
	Wallet model.Wallet `json:"wallet"`
}

func (a *emailAccount) key() []byte { return append([]byte{emailAccountRow}, a.Wallet[:]...) }

// withAccount adds the record that an email account needs to those that send it a pass.
func (c *collection) withAccount(to Recipient, records ...record) []record {
	if !to.IsAccount || c.accounts[to.Wallet] {
		return records
	}
	return append([]record{&emailAccount{to.Wallet}}, records...)
}

// onOwnPasskey reports whether a pass is on a passkey that its holder has.
func (c *collection) onOwnPasskey(p *pass) bool { return p.onPasskey() && !c.accounts[p.owner()] }

// checkDelivery fails if a pass would go to an email account although its collection does not allow that.
func (c *collection) checkDelivery(to Recipient) error {
	if to.IsAccount && !c.EmailLogin {
		return fault.At("origin/shop/passes", fault.Conflict, "/deliver",
			"this pass is not delivered to email accounts: its creator can turn that on with streamgate passes email-login")
	}
	return nil
}

// noteAccount gives an order the address of the account that claims it, if it has none. A replacement link also ends
// the old address's part in it, because that mailbox may be a thief's.
func (o *order) noteAccount(to Recipient) {
	isErased := o.ID == ""
	if !to.IsAccount || (o.email() != "" && !o.Withheld) {
		return
	}

	o.Withheld = false
	if !isErased && buyerKey(to.Email) != o.buyer() {
		o.Readdressed = o.email() != ""
		o.setEmail(to.Email)
	}
}

// Switch allows or ends new deliveries to email accounts. Passes that are in one stay there, and keep working.
func (s Accounts) Switch(contract model.Address, isOn bool) (Collection, error) {
	return Collections(s).summaryAfter(contract, func(c *collection) error { return s.commit(c, &emailLogin{isOn}) })
}

// AreUsedBy reports whether email accounts have passes of a collection, or can get them. It does not wait for a write.
func (s Accounts) AreUsedBy(contract model.Address) bool {
	_, found := s.withAccounts.Load(contract)
	return found
}

// AreUsed reports whether AreUsedBy is true for any collection.
func (s Accounts) AreUsed() bool {
	for range s.withAccounts.Range {
		return true
	}
	return false
}

// indexAccounts needs s.mu.
func (s *registry) indexAccounts(c *collection) {
	if c.EmailLogin || len(c.accounts) > 0 {
		s.withAccounts.Store(c.Contract, nil)
	} else {
		s.withAccounts.Delete(c.Contract)
	}
}

// Deliver claims unused links for the accounts of their orders' addresses, and returns the orders as they are then. It
// skips orders for which accountOf fails, and replaced links, whose mailboxes may be thieves'.
func (s Accounts) Deliver(contract model.Address, orders []Order, accountOf func(email string) (Recipient, error)) ([]Order, error) {
	const op = "origin/shop/passes.Deliver"
	recipients := map[string]Recipient{} // deriving a key takes too long for the lock
	for _, o := range orders {
		if to, err := accountOf(o.Email); err == nil {
			recipients[o.Email] = to
		}
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	c, err := s.usable(contract)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	if err := c.checkDelivery(Recipient{IsAccount: true}); err != nil {
		return nil, err
	}

	out := slices.Clone(orders)
	for some := range slices.Chunk(out, ordersPerWrite) {
		var records []record
		for _, o := range some {
			l, found := s.links[linkKey(o.Secret)]
			if !found {
				continue
			}
			to, hasAccount := recipients[l.order.email()]
			if hasAccount && c.statusOf(l.order).Phase == PhaseUnclaimed && !l.order.Withheld {
				records = append(records, Claims(s).firstClaim(c, l.order, to)...)
			}
		}
		if err := s.commit(c, records...); err != nil {
			return nil, fault.Wrap(op, err)
		}

		for i, o := range some {
			if l, found := s.links[linkKey(o.Secret)]; found {
				some[i] = c.view(l.order)
			}
		}
	}
	return out, nil
}

// AccountPass is a pass in an email account. Its link is left out while that is withheld from the mailbox.
type AccountPass struct {
	Holding
	Collection Collection // without counts
}

// In lists the passes that the origin has put into a wallet, or is about to, the newest first.
func (s Accounts) In(w model.Wallet) (out []AccountPass) {
	s.mu.Lock()
	defer s.mu.Unlock()

	for _, c := range s.collections {
		for _, p := range c.passesIn(w) {
			h := c.holding(p)
			if h.Withheld {
				h.Secret = ""
			}
			if p.given() && !h.IsLost {
				out = append(out, AccountPass{h, c.Collection})
			}
		}
	}
	slices.SortFunc(out, func(a, b AccountPass) int {
		return cmp.Or(b.CreatedAt.Compare(a.CreatedAt), strings.Compare(a.Token, b.Token))
	})
	return out
}

// MoveOut begins to move a pass from an email account to a wallet or a passkey. It calls announce first, without the
// lock, and only if the pass can move. Repeating it changes nothing.
func (s Accounts) MoveOut(from model.Wallet, ref OrderRef, to Recipient, announce func(Purchase) error) error {
	const op = "origin/shop/passes.MoveOut"
	s.mu.Lock()
	l, isDone, err := s.movable(from, ref, to)
	if err != nil || isDone {
		s.mu.Unlock()
		return err
	}
	purchase := Buyers(s).purchase(l)
	s.mu.Unlock()

	if err := announce(purchase); err != nil {
		return fault.Wrap(op, err)
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	l, isDone, err = s.movable(from, ref, to)
	if err != nil || isDone {
		return err
	}
	return fault.Wrap(op, Claims(s).startMove(l.collection, *l.order, to))
}

// movable has the checks of MoveOut. Needs s.mu.
func (s Accounts) movable(from model.Wallet, ref OrderRef, to Recipient) (l link, isDone bool, err error) {
	const op = "origin/shop/passes.MoveOut"
	l, found := Buyers(s).linkAt(ref)
	c, o, p := l.collection, l.order, l.collection.passes[ref.Number]
	if !found || p == nil || !slices.Contains(p.wallets(), from) {
		return l, false, fault.New(op, fault.NotFound, "the account has no such pass")
	}

	switch {
	case to.Wallet.IsZero() || to.Wallet == c.Contract || to.Wallet == from:
		return l, false, fault.At(op, fault.Invalid, "/wallet", "this address is not another wallet")
	case cmp.Or(p.moving(), p.owner()) == to.Wallet:
		return l, true, nil
	case p.owner() != from:
		return l, false, fault.New(op, fault.NotFound, "the account has no such pass")
	case c.statusOf(o).Phase != PhaseHeld || o.Withheld || c.payer == nil:
		return l, false, fault.New(op, fault.Conflict, "the pass cannot move now: ask whoever gave it to you")
	case time.Since(o.RecoveredAt) < RecoveryHold:
		return l, false, errRecovered(o)
	}
	return l, false, c.checkResale(o.Number, to)
}
