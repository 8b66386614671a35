package customers

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/walletlist"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// maxHistory limits the passes in an Identity. A collector may have thousands.
const maxHistory = 20

// Why a wallet is not given a buyer's name, the weightiest first.
const (
	LinkReplaced   = "link_replaced"   // an order got a new link after the wallet had its pass
	Recovered      = "recovered"       // a pass was recovered by email, from the wallet or into it
	AddressChanged = "address_changed" // an order got another email address after the wallet had its pass
	SeveralBuyers  = "several_buyers"  // it has had the passes of different people
	MovedHere      = "moved_here"      // a pass was moved into it, and it has claimed none itself
)

// Identity is what the origin knows about the owner of a wallet. It is for accusations, so it errs on the side of naming
// nobody: with a Doubt, it has no Name, Email, Order or Customer.
type Identity struct {
	Name     string `json:"name,omitempty"`
	Email    string `json:"email,omitempty"`
	Order    string `json:"order_id,omitempty"`
	Customer string `json:"customer,omitempty"`

	Doubt   string   `json:"doubt,omitempty"`
	Detail  string   `json:"detail,omitempty"` // sentences about the wallet as a whole
	History []Tenure `json:"history,omitempty"`
}

// Tenure is a pass that a wallet has or had.
type Tenure struct {
	*Pass
	Token       string    `json:"token_id"`
	Order       string    `json:"order_id,omitempty"`
	How         string    `json:"how"`
	Since       time.Time `json:"since,omitzero"`
	ReplacedAt  time.Time `json:"link_replaced_at,omitzero"`
	RecoveredAt time.Time `json:"recovered_at,omitzero"`
	// Holder has the pass now. It is zero if nobody does.
	Holder model.Wallet `json:"holder,omitzero"`
	// Customer is whose page has the pass. That need not be the wallet's owner.
	Customer string `json:"customer"`
	// CanTakeBack is set if ending the pass would only affect this wallet, or one that it has moved the pass to.
	CanTakeBack bool   `json:"can_take_back"`
	Detail      string `json:"detail"`

	holding *Holding
	stay    passes.Stay
	at      int // the index of stay; -1 if the origin did not put the pass there
}

// Identify says who had a wallet, as far as a list of all customers tells.
func (d *Directory) Identify(all List, w model.Wallet) (Identity, error) {
	labels, err := d.cfg.Names.Names(w)
	if err != nil {
		return Identity{}, fault.Wrap("origin/shop/customers.Identify", err)
	}
	label := labels[w]

	history := all.historyOf(w)
	id := Identity{Doubt: doubtAbout(history)}
	for i := range history {
		history[i].explain(id.Doubt)
	}

	// A claim labels its wallet with the buyer's name, and nothing tells that from a label that the team has typed.
	isBuyersName := label != "" && all.hasOrderBy(label)
	if id.Doubt == "" {
		id.name(history)
		if label != "" && (!isBuyersName || (id.Name == "" && slices.ContainsFunc(history, Tenure.isGift))) {
			id.Name = label
		}
	}

	id.Detail = summary(id, label, history, all.Complete)
	id.History = history[:min(len(history), maxHistory)]
	return id, nil
}

// historyOf returns the passes that a wallet has or had: the disputed ones, then other orders, each the newest first.
func (l List) historyOf(w model.Wallet) (history []Tenure) {
	for _, c := range l.Customers {
		for _, h := range c.Passes {
			if !h.WasIn(w) {
				continue
			}

			t := Tenure{Pass: h.Pass, Token: h.Token, Order: h.Order, Customer: c.ID, holding: h, at: h.bestStay(w)}
			t.stay = passes.Stay{Wallet: w}
			if t.at >= 0 {
				t.stay = h.stays[t.at]
			}
			history = append(history, t)
		}
	}

	rank := func(t Tenure) int {
		return slices.Index([]bool{t.stay.IsDisputed(), t.holding.order != nil, true}, true)
	}
	slices.SortFunc(history, func(a, b Tenure) int {
		return cmp.Or(cmp.Compare(rank(a), rank(b)), olderFirst(b.holding, a.holding))
	})
	return history
}

// bestStay returns the index of a wallet's undisputed claim, or else of its last stay, or -1.
func (h *Holding) bestStay(w model.Wallet) int {
	best := -1
	for i, stay := range h.stays {
		if stay.Wallet != w {
			continue
		}
		if isClaim(stay) {
			return i
		}
		best = i
	}
	return best
}

// isClaim reports whether a wallet got its pass with a link that nobody has questioned since.
func isClaim(s passes.Stay) bool {
	isQuestioned := s.IsDisputed() || !s.AddressChangedAt.IsZero()
	return !isQuestioned && (s.Arrival == passes.ByMinting || s.Arrival == passes.ByNewLink)
}

func (t Tenure) isOrdered() bool { return t.holding.order != nil }
func (t Tenure) isClaimed() bool { return t.isOrdered() && isClaim(t.stay) }
func (t Tenure) isGift() bool    { return t.holding.Source == passes.FromGift }

func (l List) hasOrderBy(name string) bool {
	isTheirs := func(h *Holding) bool { return h.order != nil && h.order.Name == name }
	return slices.ContainsFunc(l.Customers, func(c *Customer) bool { return slices.ContainsFunc(c.Passes, isTheirs) })
}

func doubtAbout(history []Tenure) string {
	has := func(is func(Tenure) bool) bool { return slices.ContainsFunc(history, is) }
	switch {
	case has(func(t Tenure) bool { return t.stay.Relinked }):
		return LinkReplaced
	case has(func(t Tenure) bool { return t.stay.IsDisputed() }):
		return Recovered
	case has(func(t Tenure) bool { return !t.stay.AddressChangedAt.IsZero() }):
		return AddressChanged
	case hasSeveralBuyers(history):
		return SeveralBuyers
	case has(Tenure.isOrdered) && !has(Tenure.isClaimed):
		return MovedHere
	}
	return ""
}

// hasSeveralBuyers compares orders by their email addresses, and by their names if one has no address.
func hasSeveralBuyers(history []Tenure) bool {
	emails, names := map[string]bool{}, map[string]bool{}
	var hasOnlyName bool
	for _, t := range history {
		o := t.holding.order
		if o == nil {
			continue
		}
		if o.Email != "" {
			emails[walletlist.EmailKey(o.Email)] = true
		}
		if o.Name != "" {
			names[strings.ToLower(o.Name)] = true
			hasOnlyName = hasOnlyName || o.Email == ""
		}
	}
	return len(emails) > 1 || (hasOnlyName && len(names) > 1)
}

// name fills in the person of a wallet about which there is no doubt.
func (id *Identity) name(history []Tenure) {
	for _, t := range history {
		if t.isClaimed() {
			id.Name = cmp.Or(id.Name, t.holding.order.Name)
			id.Email = cmp.Or(id.Email, t.holding.order.Email)
			id.Order = cmp.Or(id.Order, t.Order)
		}
		if t.isClaimed() || !t.isOrdered() {
			id.Customer = cmp.Or(id.Customer, t.Customer)
		}
	}
}
