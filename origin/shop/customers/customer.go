package customers

import (
	"cmp"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/internal/walletlist"
	"github.com/streamgate/streamgate/origin/shop/cards"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// Expired is the state of a pass that is held, but past its end.
const Expired = "expired"

// States lists the states of a Holding. A customer has the first one that any of their passes has.
func States() []string {
	return []string{passes.Held, passes.Arriving, passes.NotArrived, passes.Unclaimed, passes.TakingBack, Expired, passes.Ended}
}

// Pass is a contract.
type Pass struct {
	Chain    model.ChainID `json:"chain"`
	Contract string        `json:"contract"`            // with its checksum
	Name     string        `json:"pass_name,omitempty"` // unless it was made elsewhere

	address   model.Address
	lowerCase string
}

// NewPass describes a contract.
func NewPass(ref model.TokenRef, name string) *Pass {
	return &Pass{Chain: ref.Chain, Contract: evm.Checksum(ref.Contract), Name: name, address: ref.Contract, lowerCase: ref.Contract.String()}
}

// Holding is a pass that somebody has, had or is owed.
type Holding struct {
	*Pass
	Token     string        `json:"token_id"`
	State     string        `json:"state"`
	Reason    string        `json:"reason,omitempty"` // why it has ended
	Detail    string        `json:"detail,omitempty"`
	Source    passes.Source `json:"source,omitempty"`
	Order     string        `json:"order_id,omitempty"`
	Wallet    model.Wallet  `json:"wallet,omitzero"`
	Passkey   bool          `json:"passkey,omitempty"`
	InAccount bool          `json:"in_account,omitempty"`
	Since     time.Time     `json:"since,omitzero"`
	EndsAt    time.Time     `json:"ends_at,omitzero"`
	Payment   []cards.Mark  `json:"payment,omitempty"`
	// Permanent is true if it is known not to expire.
	Permanent bool `json:"-"`

	order *passes.Promise // nil unless it was ordered
	stays []passes.Stay
	// passedTo is the wallet that has the pass, if this holding has ended. wasPassedOn is set in that wallet's holding.
	passedTo    model.Wallet
	wasPassedOn bool
}

// Ref returns its token.
func (h *Holding) Ref() model.TokenRef {
	return model.TokenRef{Chain: h.Chain, Contract: h.address, ID: h.Token}
}

// WasIn reports whether the pass is in a wallet, or was moved out of it.
func (h *Holding) WasIn(w model.Wallet) bool {
	return h.Wallet == w || slices.ContainsFunc(h.stays, func(s passes.Stay) bool { return s.Wallet == w })
}

func (h *Holding) isOver() bool { return h.State == Expired || h.State == passes.Ended }

// Viewing is the last play of a video.
type Viewing struct {
	model.LastPlay
	Title string `json:"title,omitempty"` // empty if the video is deleted
}

// Customer is a person and their passes.
type Customer struct {
	ID    string `json:"id"`
	Name  string `json:"name,omitempty"`
	Email string `json:"email,omitempty"`
	// Wallets has those of their passes, and then those from which their passes were moved.
	Wallets []model.Wallet `json:"wallets"`
	// Displaced are those of Wallets that may be somebody else's, because a new link or a recovery took a pass from them.
	Displaced []model.Wallet `json:"displaced_wallets,omitempty"`
	State     string         `json:"state"`
	Since     time.Time      `json:"since,omitzero"` // of their first order or gift
	// EndsAt is the next end of a valid pass. If all have expired, it is the last one.
	EndsAt      time.Time  `json:"ends_at,omitzero"`
	LastViewing *Viewing   `json:"last_viewing,omitempty"`
	Passes      []*Holding `json:"passes"` // in the order of States, then the newest first

	// Payment has the marks of all their passes, the most urgent first.
	Payment []cards.Mark `json:"payment,omitempty"`

	sharesWallet bool // another customer had one of the wallets first, and gave it its name
}

// group puts holdings together by their email addresses and wallets.
func group(all []*Holding) List {
	// The oldest order decides who a customer is, and whose a shared wallet is.
	slices.SortFunc(all, olderFirst)
	byEmail, byWallet := map[string]*Customer{}, make(map[model.Wallet]*Customer, len(all))
	list := List{byWallet: byWallet}
	add := func(c *Customer, h *Holding) *Customer {
		if c == nil {
			c = &Customer{}
			list.Customers = append(list.Customers, c)
		}
		c.Passes = append(c.Passes, h)
		if first := byWallet[h.Wallet]; first != nil {
			c.sharesWallet = c.sharesWallet || first != c
		} else if !h.Wallet.IsZero() {
			byWallet[h.Wallet] = c
		}
		return c
	}
	var withoutEmail []*Holding
	for _, h := range all {
		if h.order == nil || h.order.Email == "" {
			withoutEmail = append(withoutEmail, h)
			continue
		}
		key := walletlist.EmailKey(h.order.Email)
		byEmail[key] = add(byEmail[key], h)
	}
	for _, h := range withoutEmail {
		add(byWallet[h.Wallet], h)
	}
	for _, c := range list.Customers {
		c.sumUp()
	}
	return list
}

// olderFirst puts holdings without a date last.
func olderFirst(a, b *Holding) int {
	if a.Since.IsZero() != b.Since.IsZero() {
		return b.Since.Compare(a.Since)
	}
	if by := a.Since.Compare(b.Since); by != 0 {
		return by
	}
	return cmp.Or(cmp.Compare(a.Contract, b.Contract), cmp.Compare(a.Token, b.Token))
}

func (h *Holding) orderID() string { return h.lowerCase + "-" + h.Token }

// sumUp fills in what follows from a customer's passes.
func (c *Customer) sumUp() {
	slices.SortFunc(c.Passes, olderFirst)
	c.Since = c.Passes[0].Since
	for _, h := range c.Passes {
		if h.order != nil {
			if c.ID == "" {
				c.ID = h.orderID()
			}
			c.Name = cmp.Or(h.order.Name, c.Name) // the newest
			c.Email = cmp.Or(h.order.Email, c.Email)
		}
	}
	if c.ID == "" {
		c.ID = c.Passes[0].Wallet.String()
	}
	slices.Reverse(c.Passes)
	states := States()
	slices.SortStableFunc(c.Passes, func(a, b *Holding) int { return slices.Index(states, a.State) - slices.Index(states, b.State) })
	c.State = c.Passes[0].State
	c.Wallets = walletsOf(c.Passes)
	c.Displaced = displacedFrom(c.Passes)
	c.EndsAt = endOf(c.Passes)

	for _, mark := range cards.AllMarks() {
		if slices.ContainsFunc(c.Passes, func(h *Holding) bool { return slices.Contains(h.Payment, mark) }) {
			c.Payment = append(c.Payment, mark)
		}
	}
}

func displacedFrom(all []*Holding) (wallets []model.Wallet) {
	for _, h := range all {
		for _, stay := range h.stays {
			if passes.IsDisplaced(stay.Wallet, h.stays) && !slices.Contains(wallets, stay.Wallet) {
				wallets = append(wallets, stay.Wallet)
			}
		}
	}
	return wallets
}

func walletsOf(all []*Holding) []model.Wallet {
	wallets, seen := []model.Wallet{}, map[model.Wallet]bool{{}: true}
	add := func(w model.Wallet) {
		if !seen[w] {
			seen[w] = true
			wallets = append(wallets, w)
		}
	}
	for _, h := range all {
		add(h.Wallet)
	}
	for _, h := range all {
		for _, stay := range h.stays {
			add(stay.Wallet)
		}
	}
	return wallets
}

// endOf returns when the first valid pass runs out, or when the last one did. Of several tokens of one contract the
// longest counts, because members renew by buying another.
func endOf(sorted []*Holding) (end time.Time) {
	state := sorted[0].State
	if state != passes.Held && state != Expired {
		return end
	}
	longest := map[*Pass]time.Time{} // zero for ever
	for _, h := range sorted {
		was, seen := longest[h.Pass]
		if h.State == state && (!seen || h.EndsAt.IsZero() || (!was.IsZero() && h.EndsAt.After(was))) {
			longest[h.Pass] = h.EndsAt
		}
	}
	for _, at := range longest {
		sooner := state == passes.Held && at.Before(end)
		later := state == Expired && at.After(end)
		if !at.IsZero() && (end.IsZero() || sooner || later) {
			end = at
		}
	}
	return end
}
