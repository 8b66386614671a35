package customers

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/catalog/search"
	"github.com/streamgate/streamgate/origin/shop/cards"
)

const (
	// maxSearch is the longest search, in bytes.
	maxSearch = 500
	// sortedNameBytes is how much of a name decides its place. It is part of a page token.
	sortedNameBytes = 120
	// minWalletPrefix is "0x" and one digit.
	minWalletPrefix = 3
)

// Query selects and orders customers. Its zero value selects all, by name.
type Query struct {
	Text    string        // words that must all be in the name, the email address, an order, a token id or a wallet
	Pass    model.Address // zero for all
	State   string        // that one of the passes has
	Watched string        // yes or no
	Payment cards.Mark    // that one of the passes has
	Order   string        // name, recent or end
}

// Check fails with Invalid, and the name of the parameter.
func (q Query) Check() error {
	const op = "origin/shop/customers.Query"
	switch {
	case len(q.Text) > maxSearch:
		return fault.At(op, fault.Invalid, "q", "%d bytes, limit %d", len(q.Text), maxSearch)
	case q.State != "" && !slices.Contains(States(), q.State):
		return fault.At(op, fault.Invalid, "state", "%.20q: want one of %s", q.State, strings.Join(States(), ", "))
	case !slices.Contains([]string{"", "yes", "no"}, q.Watched):
		return fault.At(op, fault.Invalid, "watched", "%.20q: want yes or no", q.Watched)
	case q.Payment != "" && !slices.Contains(cards.AllMarks(), q.Payment):
		return fault.At(op, fault.Invalid, "payment", "%.20q: want failed, duplicate or cancelled", q.Payment)
	case !slices.Contains([]string{"", "name", "recent", "end"}, q.Order):
		return fault.At(op, fault.Invalid, "order", "%.20q: want name, recent or end", q.Order)
	}
	return nil
}

// Match is a customer whom a Query has selected.
type Match struct {
	*Customer
	Key string // sorts the matches, and is unique
}

// Select returns the matches in no order. Counts has their number in each state, as if the query named none.
func (l List) Select(q Query) (matches []Match, counts map[string]int) {
	words, counts := strings.Fields(search.Fold(q.Text)), map[string]int{}
	for _, c := range l.Customers {
		if (q.Watched != "" && (q.Watched == "yes") != (c.LastViewing != nil)) || !c.hasAll(words) {
			continue
		}
		current := c.selected(q)
		states := statesOf(current)
		for _, state := range states {
			counts[state]++
		}
		if len(current) > 0 && (q.State == "" || slices.Contains(states, q.State)) {
			matches = append(matches, Match{c, c.keyFor(q.Order) + "\x00" + c.ID})
		}
	}
	return matches, counts
}

// selected returns the holdings with the query's contract and mark, in any state.
func (c *Customer) selected(q Query) (out []*Holding) {
	if q.Payment == "" {
		return c.current(q.Pass)
	}

	for _, h := range c.Passes {
		if (q.Pass.IsZero() || h.address == q.Pass) && slices.Contains(h.Payment, q.Payment) {
			out = append(out, h)
		}
	}
	return out
}

// ByPayment counts the customers with each mark.
func (l List) ByPayment() map[cards.Mark]int {
	counts := map[cards.Mark]int{}
	for _, c := range l.Customers {
		for _, mark := range c.Payment {
			counts[mark]++
		}
	}
	return counts
}

// current returns the holdings of a contract, or of all for zero. It leaves out one that is over if the customer has a
// better one of the same contract: whoever has bought again is not among the expired.
func (c *Customer) current(contract model.Address) (out []*Holding) {
	best := map[*Pass]string{}
	for _, h := range c.Passes {
		if best[h.Pass] == "" {
			best[h.Pass] = h.State
		}
		if (contract.IsZero() || h.address == contract) && (!h.isOver() || best[h.Pass] == h.State) {
			out = append(out, h)
		}
	}
	return out
}

func statesOf(sorted []*Holding) (states []string) {
	for _, h := range sorted {
		states = append(states, h.State)
	}
	return slices.Compact(states)
}

func (c *Customer) hasAll(words []string) bool {
	if len(words) == 0 {
		return true
	}
	texts := []string{c.Name, c.Email}
	for _, h := range c.Passes {
		if h.order != nil {
			texts = append(texts, h.order.Name, h.Order)
		}
	}
	text := search.Fold(strings.Join(texts, "\n"))
	for _, word := range words {
		isToken := func(h *Holding) bool { return h.Token == word }
		if !strings.Contains(text, word) && !slices.ContainsFunc(c.Passes, isToken) && !c.hasWallet(word) {
			return false
		}
	}
	return true
}

func (c *Customer) hasWallet(prefix string) bool {
	return len(prefix) >= minWalletPrefix && strings.HasPrefix(prefix, "0x") &&
		slices.ContainsFunc(c.Wallets, func(w model.Wallet) bool { return strings.HasPrefix(w.String(), prefix) })
}

// keyFor returns a text that sorts customers. Those who lack what is sorted by come last.
func (c *Customer) keyFor(order string) string {
	const first, second, last = "1", "2", "3"
	ascending := func(t time.Time) string { return fmt.Sprintf("%019d", t.Unix()) }
	descending := func(t time.Time) string { return fmt.Sprintf("%019d", math.MaxInt64-max(0, t.Unix())) }
	switch order {
	case "recent":
		return descending(c.lastActive())
	case "end": // those that end soon, then those that have just ended
		if c.EndsAt.IsZero() {
			return last
		}
		if c.State == Expired {
			return second + descending(c.EndsAt)
		}
		return first + ascending(c.EndsAt)
	}
	name := search.Fold(cmp.Or(c.Name, c.Email))
	if name == "" {
		return last
	}
	return first + name[:min(len(name), sortedNameBytes)]
}

// lastActive returns the time of the last order, gift or viewing.
func (c *Customer) lastActive() (at time.Time) {
	if c.LastViewing != nil {
		at = c.LastViewing.Time
	}
	for _, h := range c.Passes {
		if h.Since.After(at) {
			at = h.Since
		}
	}
	return at
}

// PassCount is how many customers a pass has in each state.
type PassCount struct {
	*Pass
	Counts map[string]int `json:"counts"`
}

// ByPass counts the customers of each pass that has any.
func (l List) ByPass() []PassCount {
	counts := map[*Pass]map[string]int{}
	type counted struct {
		pass  *Pass
		state string
	}
	seen := map[counted]bool{}
	for _, c := range l.Customers {
		clear(seen)
		for _, h := range c.current(model.Address{}) {
			if counts[h.Pass] == nil {
				counts[h.Pass] = map[string]int{}
			}
			if one := (counted{h.Pass, h.State}); !seen[one] {
				seen[one] = true
				counts[h.Pass][h.State]++
			}
		}
	}
	all := []PassCount{}
	for pass, byState := range counts {
		all = append(all, PassCount{pass, byState})
	}
	slices.SortFunc(all, func(a, b PassCount) int {
		return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.Contract, b.Contract))
	})
	return all
}
