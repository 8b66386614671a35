package walletlist

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/streamgate/streamgate/internal/textfile"
	"github.com/streamgate/streamgate/internal/walletlist/shop"
)

// maxUnknownHeadings is how many rows above a list of mail addresses are taken for its title and headings.
const maxUnknownHeadings = 3

// noProduct stands for an empty cell among products, as for a newsletter's free readers.
const noProduct = "(none)"

// totals begins the last row of some exports.
var totals = regexp.MustCompile(`(?i)^((grand )?totals?|summe|gesamt|合計|合计):?$`)

// entry is what one row says about an order.
type entry struct {
	Order
	status  shop.Status
	number  string // of its order, if the list has such a column
	product string
	items   int
}

// orderList turns the rows of a list into entries.
type orderList struct {
	table
	options OrderOptions
	notes   *textfile.Notes
	sales   *shop.Table
	at      orderColumns
	firstOf map[string]row // by the order's number
}

func newOrderList(rows []row, o OrderOptions, notes *textfile.Notes) (l *orderList, err error) {
	l = &orderList{options: o, notes: notes, firstOf: map[string]row{}}
	l.table = table{rows: rows, headings: orderHeadings(rows, o.Column)}
	var headings shop.Row
	var below []shop.Row
	if l.headings >= 0 {
		headings = rows[l.headings].cells[:min(len(rows[l.headings].cells), 2*cellsPerWallet)]
		for _, r := range rows[l.headings+1:] {
			below = append(below, r.cells)
		}
	}
	l.sales = shop.NewTable(headings, below)
	if l.sales.Product < 0 && len(o.Products) > 0 {
		l.sales.Product = l.columnWith(o.Products[0])
	}
	l.at, err = l.orderColumns(o.Column, l.sales.Product)
	return l, err
}

// columnWith returns the first column that has a value, or -1. It finds products under an unknown heading.
func (l *orderList) columnWith(value string) int {
	for _, r := range l.rows[l.headings+1:] {
		if at := slices.IndexFunc(r.cells, func(cell string) bool { return sameHeading(cell, value) }); at >= 0 {
			return at
		}
	}
	return -1
}

func (l *orderList) headingTexts() []string {
	out := []string{}
	if l.headings >= 0 {
		for at := range min(len(l.rows[l.headings].cells), cellsPerWallet) {
			out = append(out, l.heading(at))
		}
	}
	return out
}

// idColumn returns the column that most ids come from.
func (l *orderList) idColumn() int {
	switch {
	case l.at.id >= 0:
		return l.at.id
	case l.sales.EmailColumn() >= 0:
		return l.sales.EmailColumn()
	case l.at.asID != nil:
		return l.at.asID[0]
	}
	return 0
}

// entries returns the rows that name an order, and notes the others.
func (l *orderList) entries() (out []entry) {
	isBare := l.headings < 0 && l.options.Column == ""
	firstMail := slices.IndexFunc(l.rows, func(r row) bool { return strings.Contains(r.text, "@") })
	for i, r := range l.rows {
		var found []entry
		switch {
		case i == l.headings:
		case isBare && i < firstMail && firstMail <= maxUnknownHeadings:
			l.notes.LeftOut(r.line, masked(start(r.text)), "a title or a heading, because mail addresses follow")
		case isBare:
			for _, o := range ordersIn(r) {
				found = append(found, entry{Order: o, items: 1})
			}
		default:
			found = []entry{l.entryOf(l.completed(r))}
		}
		for _, e := range found {
			e.Line = r.line
			if len(e.Email) > MaxEmail {
				e.Email = ""
			}
			if reason := l.refusal(i, e.Order); reason != "" {
				l.notes.LeftOut(r.line, masked(start(r.text)), reason)
			} else {
				out = append(out, e)
			}
		}
	}
	return out
}

// completed fills in a row for a further item of an order. Shopify and others write the status and the buyer only in
// the order's first row.
func (l *orderList) completed(r row) row {
	number := r.cell(l.at.number)
	first, isFurther := l.firstOf[number]
	if !isFurther && number != "" {
		l.firstOf[number] = r
	}
	own, _ := l.sales.Email(r.cells)
	buyer, _ := l.sales.Email(first.cells)
	isAnotherPerson := own != "" && !strings.EqualFold(own, buyer)
	if !isFurther || isAnotherPerson {
		return r
	}
	cells := make([]string, min(max(len(r.cells), len(first.cells)), 2*cellsPerWallet))
	for at := range cells {
		cells[at] = r.cell(at)
		if cells[at] == "" && at != l.sales.Product && at != l.sales.Quantity {
			cells[at] = first.cell(at)
		}
	}
	r.cells = cells
	return r
}

// entryOf reads a row of a table.
func (l *orderList) entryOf(r row) entry {
	email, isGift := l.sales.Email(r.cells)
	name := nameIn(r, l.at.names)
	e := entry{
		Order:   personIn(r.cell(l.at.id)),
		status:  l.sales.Status(r.cells, l.options.Now),
		product: fmt.Sprintf("%.*s", MaxOrderID, Plain(r.cell(l.sales.Product))),
		items:   l.sales.Items(r.cells),
		number:  r.cell(l.at.number),
	}
	if l.sales.Product >= 0 {
		e.product = cmp.Or(e.product, noProduct)
	}
	if l.at.id < 0 {
		e.Order = l.orderWithoutID(r, email)
	}
	if isGift {
		name = "" // it is the giver's
	}
	e.Email = cmp.Or(email, e.Email)
	e.Name = cmp.Or(name, e.Name)
	if e.Name == "" && !strings.EqualFold(e.Email, e.ID) {
		e.Name = nameIn(row{cells: []string{e.Email}}, []int{0})
	}
	return e
}

// orderWithoutID identifies a row of a table that has no column of ids: by its email address, else by its name, else
// by its first cell.
func (l *orderList) orderWithoutID(r row, email string) Order {
	var o Order
	switch len(l.at.asID) {
	case 0:
		o = personIn(r.cell(0))
	case 1:
		o = personIn(r.cell(l.at.asID[0]))
	default:
		o = Order{ID: nameIn(r, l.at.asID)}
	}
	hasNames := l.at.asID != nil
	switch {
	case hasNames && email != "":
		if o.ID != "" { // release 0.4 knew fewer headings of addresses, and took the name as the id
			o.OtherIDs = []string{o.ID}
		}
		o.ID = email // two people can have the same name
	case !hasNames && (email != "" || l.sales.EmailColumn() >= 0):
		o.ID = email
	}
	return o
}

// refusal says why a row gives no order.
func (l *orderList) refusal(i int, o Order) string {
	switch r := l.rows[i]; {
	case i < l.headings:
		return "a title above the headings"
	case l.headings >= 0 && slices.Equal(r.cells, l.rows[l.headings].cells):
		return "a heading"
	case r.comment:
		return "a comment"
	case l.headings >= 0 && o.Email == "" && totals.MatchString(r.cell(0)):
		return "a row of totals"
	case o.ID == "" || noValue.MatchString(o.ID):
		return "no order id, mail address or name in the column that is read"
	case utf8.RuneCountInString(o.ID) > MaxOrderID:
		return fmt.Sprintf("an id of more than %d characters", MaxOrderID)
	case rounded.MatchString(o.ID):
		return "a spreadsheet rounded this id: format the column as text and enter it again"
	case formatted.MatchString(o.ID):
		return "a formatted number, which a shop would take for another order: write the id without separators"
	}
	return ""
}
