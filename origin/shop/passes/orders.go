package passes

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/locale"
	"github.com/streamgate/streamgate/internal/walletlist"
	"github.com/streamgate/streamgate/origin/account"
)

// Orders makes, finds and cancels orders and their claim links, for the team.
type Orders struct{ *registry }

// order is the right to one pass. It is claimed once its Number has a record.
type order struct {
	Key        model.Hash `json:"key"`                // derived from ID, which an erasure may remove
	ID         string     `json:"order_id,omitempty"` // the shop's
	Name       string     `json:"name,omitempty"`
	Email      string     `json:"email,omitempty"` // unless that is the ID
	Number     int64      `json:"token_id"`
	PaidUntil  time.Time  `json:"paid_until,omitzero"` // replaces Lasts
	Lasts      int64      `json:"lasts_seconds,omitempty"`
	Generation int        `json:"generation,omitempty"` // of its link
	Ended      bool       `json:"ended,omitempty"`      // its link was revoked before anybody used it
	Replacing  bool       `json:"replacing,omitempty"`  // its link is unused, and moves the pass
	Cancelled  bool       `json:"cancelled,omitempty"`
	CreatedAt  time.Time  `json:"created_at"`
	account.Maker
	Sale        model.Address `json:"sale,omitzero"`         // the free sale from which a viewer has ordered it
	Credentials []Credential  `json:"credentials,omitempty"` // of the passkeys that have the pass, or are getting it
	// Withheld is set when the link is replaced, which may be because a stranger reads the buyer's email. Until the creator
	// sends the new link there, that mailbox gets neither the link nor the pass.
	Withheld    bool      `json:"withheld,omitempty"`
	RecoveredAt time.Time `json:"recovered_at,omitzero"` // when its pass last followed the mailbox
	RelinkedAt  time.Time `json:"relinked_at,omitzero"`  // when its link took the place of another; zero from release 0.5
	// AddressChangedAt is when its address last took the place of another; zero from release 0.5.
	AddressChangedAt time.Time `json:"address_changed_at,omitzero"`
	// Readdressed is set if its address comes from a request without its name. Emails then omit the name, because that
	// caller may have chosen a mailbox of its own.
	Readdressed bool `json:"readdressed,omitempty"`
	// ShownTo has those besides Maker who were given its unused link, and AddressBy whoever changed its address last.
	ShownTo   []string `json:"shown_to,omitempty"`
	AddressBy string   `json:"address_by,omitempty"`
	// Language is that of its emails; empty if it is not known.
	Language locale.Language `json:"language,omitempty"`

	byCard bool // it has paidTerms
}

// Order is a claim link and what became of it.
type Order struct {
	ID        string       `json:"order_id"`
	Name      string       `json:"name,omitempty"`
	Email     string       `json:"email,omitempty"`
	Token     string       `json:"token_id"`
	PaidUntil time.Time    `json:"paid_until,omitzero"` // only until it is claimed
	State     OrderState   `json:"state"`
	Detail    string       `json:"detail,omitempty"`
	Wallet    model.Wallet `json:"wallet,omitzero"` // that claimed it, or that it was moved to
	Lasts     int64        `json:"lasts_seconds,omitempty"`
	CreatedAt time.Time    `json:"created_at"`

	Language locale.Language `json:"language,omitempty"` // of its emails

	Status    `json:"-"`    // which State translates
	Contract  model.Address `json:"-"`
	Withheld  bool          `json:"-"` // its link was replaced, and not sent by email
	NoResale  bool          `json:"-"` // its pass stays on passkeys
	HadLink   bool          `json:"-"` // otherwise only a cancellation has named it
	Replaced  bool          `json:"-"` // its first link is not the present one
	Passkey   Credential    `json:"-"` // zero unless the pass is on one
	InAccount bool          `json:"-"` // Wallet is an email account, and so the origin holds that passkey
	MoveNonce string        `json:"-"`
	Secret    string        `json:"-"` // of its link
	Maker     account.Maker `json:"-"`
	// Wait is about how long it will take until the pass arrives; 0 if nobody knows. Only Look sets it.
	Wait time.Duration `json:"-"`
	// EarlierPasskey is one that the person of an open order has claimed with before. Only Look sets it.
	EarlierPasskey Credential `json:"-"`
}

// Recipient returns who has the pass of an order whose phase is PhaseHeld.
func (o Order) Recipient() Recipient {
	return Recipient{Wallet: o.Wallet, Passkey: o.Passkey, IsAccount: o.InAccount}
}

// view describes an order. Needs s.mu.
func (c *collection) view(o *order) Order {
	status := c.statusOf(o)
	out := Order{Status: status, State: phaseNames[status.Phase].order, Detail: status.Detail, Wallet: cmp.Or(status.MovingTo, status.Holder),
		ID: o.ID, Name: o.Name, Email: o.email(), CreatedAt: o.CreatedAt, Maker: o.Maker,
		Contract: c.Contract, Token: strconv.FormatInt(o.Number, 10), Lasts: o.Lasts, NoResale: c.paid[o.Number].NoResale,
		Secret: c.secret(o), Withheld: o.Withheld, HadLink: o.Generation > 0, Replaced: o.Generation > 1}
	out.Language = o.Language
	if status.Phase == PhaseReplacing {
		out.Wallet = model.Wallet{}
	}
	if status.Phase == PhaseReplacing && o.Ended {
		out.State = OrderEnded
	}
	if o.Withheld && out.State == OrderOpen {
		out.Detail = cmp.Or(out.Detail, "its link is not emailed until you send it: check the address first")
	}
	out.InAccount = c.accounts[out.Wallet]

	if p := c.passes[o.Number]; p == nil {
		out.PaidUntil = o.PaidUntil
		out.Lasts = o.lasts()
	} else if p.onPasskey() && !o.Replacing {
		out.Passkey = o.credential(p)
		out.MoveNonce = moveNonce(c, p, time.Now().Unix())
	}
	return out
}

// statusOf needs s.mu.
func (c *collection) statusOf(o *order) Status { return statusOf(o, c.passes[o.Number], time.Now()) }

func (c *collection) isCancelled(o *order) bool { return c.statusOf(o).IsCancelled() }

// orderFor returns a copy of the order with an id, or a new one. Needs s.mu.
func (c *collection) orderFor(id string, used map[int64]bool) (o order, known bool, err error) {
	id = strings.TrimSpace(id)
	if id == "" || utf8.RuneCountInString(id) > walletlist.MaxOrderID || strings.ContainsFunc(id, unicode.IsControl) {
		return o, false, fault.At("origin/shop/passes", fault.Invalid, "/order_id",
			"want the order's id, or the person's mail address: one line of up to %d characters", walletlist.MaxOrderID)
	}
	if was := c.orderWith(id); was != nil {
		return *was, true, nil
	}
	return c.newOrder(id, 0, used), false, nil
}

// orderWith returns the order with an id, or nil. Needs s.mu.
func (c *collection) orderWith(id string) *order { return c.orders[c.orderKey(id)] }

func (c *collection) orderKey(id string) model.Hash {
	return c.derive("order", walletlist.OrderKey(strings.TrimSpace(id)))
}

// newOrder returns an order that is not stored yet. generation is that of the id's last link. Needs s.mu.
func (c *collection) newOrder(id string, generation int, used map[int64]bool) order {
	key := c.orderKey(id)
	return order{Key: key, ID: strings.TrimSpace(id), Number: c.deriveNumber(key, used), Generation: generation,
		CreatedAt: time.Now().UTC()}
}

// lasts returns how many seconds the pass is valid if it is claimed now; 0 for ever.
func (o *order) lasts() int64 {
	if o.PaidUntil.IsZero() {
		return o.Lasts
	}
	return min(secondsUntil(o.PaidUntil), maxLasts)
}

// Cancel ends an order for good, even one that has no link yet, and begins to take its pass back. It waits for the
// result until ctx ends.
func (s Orders) Cancel(ctx context.Context, contract model.Address, id string) (Order, error) {
	l, err := s.cancel(contract, id)
	if err != nil {
		return Order{}, fault.Wrap("origin/shop/passes.Cancel", err)
	}

	o := s.await(ctx, l)
	if !o.HadLink { // a refund has overtaken its payment, or the id is mistyped
		o.Detail = cmp.Or(o.Detail, "no order with this id is known, so check it. If one arrives later, it gets no pass")
	}
	return o, nil
}

// StartCancel is Cancel without the wait.
func (s Orders) StartCancel(contract model.Address, id string) error {
	_, err := s.cancel(contract, id)
	return fault.Wrap("origin/shop/passes.StartCancel", err)
}

func (s Orders) cancel(contract model.Address, id string) (link, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	c, err := s.find(contract)
	if err != nil {
		return link{}, err
	}
	o, known, err := c.orderFor(id, map[int64]bool{})
	if err == nil && !known {
		err = c.roomForRecords(1)
	}
	if err != nil {
		return link{}, err
	}
	// An unclaimed order is looked up on the chain too, because a restored database may have forgotten its claim.
	p := cmp.Or(c.passes[o.Number], &pass{Gift: Gift{Number: o.Number, State: Waiting}})
	if !p.leaving() {
		if p, err = p.with(change{Kind: takeBack}); err != nil {
			return link{}, err
		}
	}
	o.Cancelled = true
	err = s.commit(c, &o, p)
	return link{c, c.orders[o.Key]}, err
}

// await returns an order once nothing is under way for it, or when ctx ends.
func (s *registry) await(ctx context.Context, l link) Order {
	for {
		s.mu.Lock()
		out, stepped := l.collection.view(l.order), s.stepped
		s.mu.Unlock()

		isUnderWay := out.IsArriving() || out.Phase == PhaseBurning
		if !isUnderWay || ctx.Err() != nil {
			return out
		}
		select {
		case <-stepped:
		case <-ctx.Done():
		}
	}
}

// Of lists the orders of a collection, oldest first.
func (s Orders) Of(contract model.Address) ([]Order, error) {
	all, err := s.unsorted(contract)
	slices.SortFunc(all, func(a, b Order) int { return a.CreatedAt.Compare(b.CreatedAt) })
	return all, err
}

func (s Orders) unsorted(contract model.Address) ([]Order, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	c, err := s.find(contract)
	if err != nil {
		return nil, err
	}
	out := make([]Order, 0, len(c.orders))
	for o := range inTurns(s.registry, c.orders) {
		out = append(out, c.view(o))
	}
	return out, nil
}

// With returns the order with an id, if there is one.
func (s Orders) With(contract model.Address, id string) (_ Order, found bool) {
	s.mu.Lock()
	defer s.mu.Unlock()

	c := s.orEmpty(contract)
	o := c.orderWith(id)
	if o == nil {
		return Order{}, false
	}
	return c.view(o), true
}

// ExtendUnclaimed moves the end of an order's paid period to a later time, if its link is unused, and returns its token id
// and that end. It returns zeros for any other order.
func (s Orders) ExtendUnclaimed(contract model.Address, id string, until time.Time) (number int64, end time.Time, err error) {
	const op = "origin/shop/passes.ExtendUnclaimed"
	s.mu.Lock()
	defer s.mu.Unlock()
	c, err := s.find(contract)
	if err != nil {
		return 0, end, err
	}
	was := s.orderNamed(c, id)
	switch {
	case was == nil || c.passes[was.Number] != nil:
		return 0, end, nil
	case was.Lasts == 0:
		return 0, end, fault.At(op, fault.Conflict, "/order_id", "the order's pass does not expire, so it needs no renewal")
	case time.Until(until) > maxLasts*time.Second:
		return 0, end, errTooLate
	}
	// An order without a date lasts a whole period from its claim, which a renewal must not shorten.
	end = cmp.Or(was.PaidUntil, time.Now().UTC().Truncate(time.Second).Add(time.Duration(was.Lasts)*time.Second))
	if !until.After(end) {
		return was.Number, end, nil
	}
	o := *was
	o.PaidUntil = until.UTC().Truncate(time.Second)
	o.Lasts = o.lasts()
	return o.Number, o.PaidUntil, fault.Wrap(op, s.commit(c, &o))
}

// orderNamed is orderWith, but an email address that is no order's id stands for that buyer's order. Needs s.mu.
func (s Orders) orderNamed(c *collection, id string) *order {
	o := c.orderWith(id)
	if theirs := s.ordersOf(c, id); o == nil && len(theirs) > 0 {
		o = slices.MinFunc(theirs, c.compareOrders)
	}
	return o
}

// PassOfOrder returns the number of the pass that was claimed for an order, or by the buyer with an email address.
func (s Orders) PassOfOrder(contract model.Address, id string) (int64, error) {
	const op = "origin/shop/passes.PassOfOrder"
	s.mu.Lock()
	defer s.mu.Unlock()
	c, err := s.find(contract)
	if err != nil {
		return 0, fault.Wrap(op, err)
	}
	o := s.orderNamed(c, id)
	switch {
	case o == nil:
		return 0, fault.At(op, fault.NotFound, "/order_id", "no such order")
	case c.isCancelled(o):
		return 0, fault.At(op, fault.Conflict, "/order_id", "the order is cancelled: give it a new pass instead")
	case c.passes[o.Number] == nil:
		return 0, fault.At(op, fault.Conflict, "/order_id", "the order's link is unused, so there is no pass to renew")
	}
	return o.Number, nil
}
