package walletlist

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/textfile"
	"github.com/streamgate/streamgate/internal/walletlist/shop"
)

const (
	// maxValues is how many statuses or products are listed, and maxNamed how many of them a message names.
	maxValues = 100
	maxNamed  = 10
)

// selection decides which entries of a list get a link.
type selection struct {
	OrderOptions
	notes *textfile.Notes

	orders  []Order
	byID    map[string]int // index of the order, by OrderKey
	byEmail map[string]int
	items   map[int]int // with EveryItem, how many links each order has
}

// selectOrders returns the orders, statuses and products of a list.
func selectOrders(entries []entry, o OrderOptions, notes *textfile.Notes) (Orders, error) {
	s := selection{OrderOptions: o, notes: notes, orders: []Order{},
		byID: map[string]int{}, byEmail: map[string]int{}, items: map[int]int{}}
	isWanted, err := productFilter(entries, o.Products)
	if err != nil {
		return Orders{}, err
	}
	var products, sold, statuses tally // sold has only the rows that count
	var unpaid []Order
	for _, e := range entries {
		products.add(e.product, isWanted(e.product))
		if !isWanted(e.product) {
			notes.LeftOut(e.Line, e.Who(), fmt.Sprintf(`another product: "%s"`, masked(e.product)))
			continue
		}
		counts := s.counts(e.status)
		isNew := statuses.add(e.status.Label, counts)
		if !counts {
			reason := e.status.Quote
			if e.status.BadDate != "" { // it might have shown that the period is still paid for
				reason += ", and " + e.status.BadDate
			}
			notes.LeftOut(e.Line, e.Who(), masked(Plain(reason)))
			e.Refunded = e.status.Refunded
			unpaid = append(unpaid, e.Order)
			continue
		}
		sold.add(e.product, true)
		if isNew && e.status.Verdict == shop.Unknown && !has(o.Include, e.status.Label) {
			notes.Notice(e.Line, e.Who(), masked(Plain(e.status.Quote))+", which may or may not mean paid: such rows get a link")
		}
		if err := s.add(e); err != nil {
			return Orders{}, err
		}
	}
	if len(o.Products) == 0 && len(sold.values) > 1 {
		notes.Notice(0, "", "the buyers of all these products get a link, unless you choose some: "+sold.String())
	}
	s.noteUnusedStatuses(statuses)
	s.noteMissingEmails()
	unpaid = slices.DeleteFunc(unpaid, func(u Order) bool {
		_, hasAnother := s.byEmail[OrderKey(u.Email)]
		_, hasAnotherItem := s.byID[OrderKey(u.ID)]
		return (hasAnother && !u.Refunded) || hasAnotherItem
	})
	return Orders{Orders: s.orders, Statuses: statuses.list(), Products: products.list(), Unpaid: unpaid}, nil
}

// counts reports whether rows with a status get a link.
func (s *selection) counts(status shop.Status) bool {
	label := labelOf(status.Label)
	return !has(s.Exclude, label) && (status.Verdict < shop.Ended || has(s.Include, label))
}

// noteUnusedStatuses reports a status that was asked for but does not occur, which may be a typo.
func (s *selection) noteUnusedStatuses(statuses tally) {
	for _, asked := range slices.Concat(s.Include, s.Exclude) {
		if _, occurs := statuses.index[strings.ToLower(labelOf(asked))]; !occurs {
			s.notes.Notice(0, asked, "no row has this status")
		}
	}
}

// NoEmail is the reason of the notice about a buyer without an address.
const NoEmail = "no email address to send the link to"

// noteMissingEmails points out the buyers without an address in a list that has addresses.
func (s *selection) noteMissingEmails() {
	for _, o := range s.orders {
		if o.Email == "" && len(s.byEmail) > 0 {
			s.notes.Notice(o.Line, o.Who(), NoEmail)
		}
	}
}

// add gives an entry its links, or notes which earlier row has them.
func (s *selection) add(e entry) error {
	e.PaidUntil = e.status.PaidUntil
	if e.status.BadDate != "" {
		s.notes.Changed(e.Line, e.Who(), "the date is not used: "+masked(Plain(e.status.BadDate)))
	}
	i, idIsTaken := s.byID[OrderKey(e.ID)]
	if idIsTaken && e.Email != "" && s.orders[i].Email != "" && !strings.EqualFold(e.Email, s.orders[i].Email) {
		// One order can have tickets for several people.
		s.notes.Changed(e.Line, e.Who(), fmt.Sprintf("line %d has this id for another person, so the address is the id", s.orders[i].Line))
		e.ID = e.Email
		i, idIsTaken = s.byID[OrderKey(e.ID)]
	}
	j, isRepeatBuyer := s.byEmail[OrderKey(e.Email)]
	e.ByBuyer = s.Column == "" && !s.EveryItem
	switch {
	case idIsTaken && s.EveryItem:
		return s.addItems(i, e, e.items)
	case idIsTaken:
		s.merge(i, e, "a duplicate of line %d, which gets the only link")
		return nil
	case isRepeatBuyer && e.ByBuyer:
		s.merge(j, e, "the same buyer as line %d, which gets the only link")
		return nil
	case isRepeatBuyer:
		s.notes.Notice(e.Line, e.Who(), fmt.Sprintf("the same buyer as line %d gets another link", s.orders[j].Line))
	case e.Email != "":
		s.byEmail[OrderKey(e.Email)] = len(s.orders)
	}
	i = len(s.orders)
	if err := s.take(e.Order); err != nil || e.items == 1 {
		return err
	}
	if !s.EveryItem {
		s.notes.Notice(e.Line, e.Who(), fmt.Sprintf("a quantity of %d gets one link, unless you ask for a link for every item", e.items))
		return nil
	}
	return s.addItems(i, e, e.items-1)
}

func (s *selection) take(o Order) error {
	if len(s.orders) == s.Limit {
		return fault.New("internal/walletlist", fault.TooLarge, "the list has more than %d entries: split it", s.Limit)
	}
	s.byID[OrderKey(o.ID)] = len(s.orders)
	s.orders = append(s.orders, o)
	return nil
}

// addItems gives an order n more links. Their ids are the order's with "/2", "/3" and so on.
func (s *selection) addItems(order int, e entry, n int) error {
	first := s.orders[order]
	for added := 0; added < n; {
		s.items[order]++
		id := fmt.Sprintf("%.*s/%d", MaxOrderID-len("/10000"), OrderKey(first.ID), s.items[order]+1)
		if _, exists := s.byID[id]; exists {
			continue
		}
		added++
		if err := s.take(Order{ID: id, Name: first.Name, Email: first.Email, PaidUntil: e.PaidUntil, Line: e.Line}); err != nil {
			return err
		}
	}
	s.notes.Notice(e.Line, e.Who(), fmt.Sprintf("the quantity of %d adds up to %d links for this order", e.items, s.items[order]+1))
	return nil
}

// merge adds what a further row says about a buyer to their order.
func (s *selection) merge(order int, e entry, reason string) {
	o := &s.orders[order]
	if OrderKey(e.ID) != OrderKey(o.ID) {
		o.OtherIDs = append(o.OtherIDs, e.ID)
		s.byID[OrderKey(e.ID)] = order
	}
	o.OtherIDs = append(o.OtherIDs, e.OtherIDs...)
	o.Name = cmp.Or(o.Name, e.Name)
	if e.PaidUntil.After(o.PaidUntil) {
		o.PaidUntil = e.PaidUntil
	}
	reason = fmt.Sprintf(reason, o.Line)
	if e.items > 1 {
		reason += fmt.Sprintf("; this row has a quantity of %d", e.items)
	}
	s.notes.LeftOut(e.Line, e.Who(), reason)
}

// productFilter returns whether a product is among the wanted ones. A wanted text that is no product's whole name
// matches a part, because some shops put all items of an order into one cell.
func productFilter(entries []entry, wanted []string) (func(product string) bool, error) {
	if len(wanted) == 0 {
		return func(string) bool { return true }, nil
	}
	var all tally
	for _, e := range entries {
		all.add(e.product, false)
	}
	chosen := map[string]bool{}
	for _, w := range wanted {
		text := strings.ToLower(labelOf(w))
		_, found := all.index[text]
		isWholeName := found
		for name := range all.index {
			if name == text || (!isWholeName && strings.Contains(name, text)) {
				chosen[name], found = true, true
			}
		}
		if !found {
			return nil, fault.At("internal/walletlist", fault.Invalid, "product",
				"no row has the product %.80q; the list has %s", w, cmp.Or(all.String(), "no column of products"))
		}
	}
	return func(product string) bool { return chosen[strings.ToLower(labelOf(product))] }, nil
}

// labelOf returns a status or a product as it is listed.
func labelOf(text string) string { return masked(fmt.Sprintf("%.*s", MaxOrderID, Plain(text))) }

func has(texts []string, text string) bool {
	return slices.ContainsFunc(texts, func(other string) bool { return strings.EqualFold(labelOf(other), labelOf(text)) })
}

// tally counts the rows of each value, in the order in which they first occur.
type tally struct {
	values []Value
	index  map[string]int // by the value in lower case
}

// add counts a row, and reports whether its value is new. It ignores an empty one.
func (t *tally) add(value string, taken bool) (isNew bool) {
	value = labelOf(value)
	if value == "" {
		return false
	}
	if t.index == nil {
		t.index = map[string]int{}
	}
	i, known := t.index[strings.ToLower(value)]
	if !known {
		i = len(t.values)
		t.index[strings.ToLower(value)] = i
		t.values = append(t.values, Value{Value: value, Taken: taken})
	}
	t.values[i].Rows++
	return !known
}

// list returns the most frequent values. It is never nil.
func (t *tally) list() []Value {
	all := append([]Value{}, t.values...)
	slices.SortStableFunc(all, func(a, b Value) int { return b.Rows - a.Rows })
	return all[:min(len(all), maxValues)]
}

func (t *tally) String() string {
	var named []string
	for _, v := range t.list()[:min(len(t.values), maxNamed)] {
		named = append(named, fmt.Sprintf(`"%.80s" (%d)`, v.Value, v.Rows))
	}
	if more := len(t.values) - maxNamed; more > 0 {
		named = append(named, fmt.Sprintf("and %d more", more))
	}
	return strings.Join(named, ", ")
}
