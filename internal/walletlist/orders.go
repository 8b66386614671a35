package walletlist

import (
	"regexp"
	"strings"
	"time"

	"golang.org/x/text/unicode/norm"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/textfile"
	"github.com/streamgate/streamgate/internal/walletlist/shop"
)

// The longest id of an order, in characters, and the longest email address, in bytes (RFC 5321).
const (
	MaxOrderID = 200
	MaxEmail   = 254
)

// Order is a person or an order of a list.
type Order struct {
	ID        string    `json:"order_id"`
	Name      string    `json:"name,omitempty"`
	Email     string    `json:"email,omitempty"`
	PaidUntil time.Time `json:"paid_until,omitzero"`
	Line      int       `json:"line,omitempty"`

	// OtherIDs are those under which an earlier import may have made this buyer's link.
	OtherIDs []string `json:"-"`
	// ByBuyer is set if any order with the same email address stands for this one.
	ByBuyer bool `json:"-"`
	// Refunded is set in Orders.Unpaid if all the money went back.
	Refunded bool `json:"-"`
}

// Who names the order and its buyer for people.
func (o Order) Who() string {
	parts := []string{o.ID}
	if o.Name != "" && o.Name != o.ID && o.Name != o.Email {
		parts = append(parts, o.Name)
	}
	if o.Email != "" && o.Email != o.ID {
		parts = append(parts, o.Email)
	}
	return masked(strings.Join(parts, ", "))
}

// Orders is what ReadOrders took and what it left out. Its slices are never nil.
type Orders struct {
	Orders   []Order         `json:"orders"`
	Headings []string        `json:"headings"`
	Column   int             `json:"column"` // that has the ids, from 1
	Notes    []textfile.Note `json:"notes"`
	Statuses []Value         `json:"statuses"`
	Products []Value         `json:"products"`

	// Unpaid are the rows that their status has left out, unless their order has another row that counts. The same
	// goes for their buyer, except for refunded rows.
	Unpaid []Order `json:"-"`
}

// Value is a status or a product that a list has.
type Value struct {
	Value string `json:"value"`
	Rows  int    `json:"rows"`
	Taken bool   `json:"taken"` // its rows can get a link
}

// OrderOptions say which rows of a list get a link. Texts are compared without letter case.
type OrderOptions struct {
	// Column is the heading or number of the ids, each of which then gets a link. By default the ids are the orders'
	// numbers, else email addresses, else names, and a buyer with several of them gets one link.
	Column string
	// Products limits the list to rows with one of these products, or with these words in their product.
	Products []string
	// Include and Exclude are statuses whose rows get a link, or get none, whatever they mean.
	Include, Exclude []string
	// EveryItem gives a buyer a link for each item that they have bought, as for tickets.
	EveryItem bool
	// Now decides which paid periods are over.
	Now time.Time
	// Limit is the greatest number of orders.
	Limit int
}

// OrderKey returns what decides whether two ids are the same order: letter case only counts outside mail addresses.
func OrderKey(id string) string {
	if id = norm.NFC.String(id); IsEmail(id) {
		return strings.ToLower(id)
	}
	return id
}

// EmailKey is OrderKey for a text that is known to be an email address.
func EmailKey(address string) string { return strings.ToLower(norm.NFC.String(address)) }

// IsEmail reports whether a text is an email address.
func IsEmail(text string) bool { return shop.IsEmail(text) }

var (
	// noValue is what spreadsheets and data tools write into a cell that has none.
	noValue = regexp.MustCompile(`^(#[A-Z/0]+[!?]|#?(?i:n/a)|NaN|null|NULL|-)$`)
	// formatted is a whole number with separators or decimals.
	formatted = regexp.MustCompile(`^(\d{1,3}([., ]\d{3})+|\d+[.,]0+)$`)
	// rounded is a long number that a spreadsheet has shortened.
	rounded = regexp.MustCompile(`^\d([.,]\d+)?[eE]\+\d+$`)
)

// ReadOrders reads a list of people or orders who have no wallet yet: one on each line, or a table in any usual
// encoding, such as a shop's export. Every row that is not empty yields an order or a note.
func ReadOrders(file []byte, o OrderOptions) (Orders, error) {
	const op = "internal/walletlist.ReadOrders"
	notes := &textfile.Notes{Limit: o.Limit}
	text, err := textfile.Guess(file, notes)
	if err != nil {
		return Orders{}, fault.Wrap(op, err)
	}
	rows, err := split(text, o.Limit, dialect{commonSeparator, isOrderComment})
	if err != nil {
		return Orders{}, fault.Wrap(op, err)
	}
	list, err := newOrderList(rows, o, notes)
	if err != nil {
		return Orders{}, fault.Wrap(op, err)
	}
	entries := list.entries()
	applyRefunds(entries)
	out, err := selectOrders(entries, o, notes)
	if err != nil {
		return Orders{}, fault.Wrap(op, err)
	}
	out.Headings, out.Column, out.Notes = list.headingTexts(), list.idColumn()+1, notes.List()
	return out, nil
}
