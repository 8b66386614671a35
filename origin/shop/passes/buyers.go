package passes

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/locale"
	"github.com/streamgate/streamgate/origin/account"
)

// Buyers finds orders by their person: to write to them, to recover their passes, and to erase them.
type Buyers struct{ *registry }

// OrderRef names an order without saying anything about its person.
type OrderRef struct {
	Contract model.Address `json:"contract"`
	Number   int64         `json:"token_id"`
}

// Purchase is an order, and what its buyer needs to know about it.
type Purchase struct {
	Order
	PassName    string
	Recoverable bool
	RecoveredAt time.Time
	Addressee   string // the name for a greeting; may be empty
	StrandedAt  string // the domain of its passkey, unless that is today's
	Rescuable   bool   // a RescueToken would move it
}

// linkAt needs s.mu.
func (s Buyers) linkAt(ref OrderRef) (_ link, found bool) {
	c := s.orEmpty(ref.Contract)
	return link{c, c.reserved[ref.Number]}, c.reserved[ref.Number] != nil
}

// ordersOfBuyer returns a copy, the oldest first. Needs s.mu.
func (s Buyers) ordersOfBuyer(buyer model.Hash) []link {
	return slices.SortedFunc(slices.Values(s.buyers[buyer]), func(a, b link) int {
		return cmp.Or(a.order.CreatedAt.Compare(b.order.CreatedAt), cmp.Compare(a.order.Number, b.order.Number))
	})
}

// purchases needs s.mu.
func (s Buyers) purchases(all []link) []Purchase {
	out := make([]Purchase, len(all))
	for i, l := range all {
		out[i] = s.purchase(l)
	}
	return out
}

// purchase needs s.mu.
func (s Buyers) purchase(l link) Purchase {
	out := Purchase{Order: l.collection.view(l.order), PassName: l.collection.Name,
		Recoverable: s.mayMove(l, forRecovery), Rescuable: s.mayMove(l, forRescue), RecoveredAt: l.order.RecoveredAt}
	out.StrandedAt = s.domains.StrandedAt(out.Wallet)
	if !l.order.Readdressed {
		out.Addressee = l.order.Name
	}
	return out
}

// Purchase returns an order, if it exists.
func (s Buyers) Purchase(ref OrderRef) (_ Purchase, found bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	l, found := s.linkAt(ref)
	if !found {
		return Purchase{}, false
	}
	return s.purchase(l), true
}

// PurchasesOf returns the orders with an email address, the oldest first.
func (s Buyers) PurchasesOf(email string) []Purchase {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.purchases(s.ordersOfBuyer(buyerKey(strings.TrimSpace(email))))
}

// NoteLanguage gives a language to the orders of an address that have none. The caller needs proof of the mailbox.
func (s Buyers) NoteLanguage(email string, language locale.Language) error {
	s.mu.Lock()
	defer s.mu.Unlock()

	for _, l := range s.ordersOfBuyer(buyerKey(email)) {
		if language == "" || l.order.Language != "" {
			continue
		}

		o := *l.order
		o.Language = language
		if err := s.commit(l.collection, &o); err != nil {
			return fault.Wrap("origin/shop/passes.NoteLanguage", err)
		}
	}
	return nil
}

// RecoveryToken returns a token for all recoverable passes with the address of an order.
func (s Buyers) RecoveryToken(ref OrderRef) string { return s.newToken(ref, forRecovery) }

// RescueToken returns a token for all stranded passes with the address of an order, even if their recovery is off. It works
// for RescueTime, unless they have moved or the domain has changed again.
func (s Buyers) RescueToken(ref OrderRef) string { return s.newToken(ref, forRescue) }

func (s Buyers) newToken(ref OrderRef, p purpose) string {
	s.mu.Lock()
	defer s.mu.Unlock()
	if l, found := s.linkAt(ref); found {
		return s.token(l, p, time.Now())
	}
	return ""
}

// TrustMailbox notes that the creator sends an order's link by email, and returns the order. Its buyer can then ask for
// the link again, and recover the pass. With an address, the order gets that one.
func (s Buyers) TrustMailbox(contract model.Address, by account.Maker, id, address string) (Order, error) {
	const op = "origin/shop/passes.TrustMailbox"
	n, err := NewOrder{Email: address}.tidy()
	if err != nil {
		return Order{}, err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	c, err := s.find(contract)
	if err != nil {
		return Order{}, err
	}
	was := c.orderWith(id)
	if was == nil {
		return Order{}, fault.At(op, fault.NotFound, "/order_id", "no such order")
	}

	o := *was
	o.Withheld = false
	if o.ID != "" { // an erased order stays erased
		o.Readdressed = o.isReaddressedAfter(n)
		o.setEmail(cmp.Or(n.Email, o.Email))
		o.noteAddress(was.email(), by)
	}
	if was.Withheld || was.Email != o.Email {
		err = s.commit(c, &o)
	}
	return c.view(was), fault.Wrap(op, err)
}
