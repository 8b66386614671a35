package walletlist

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/walletlist/shop"
)

// This file finds the ids and the names in a list of orders. An id decides which link a row gets, so a list that was
// imported once must keep its ids in every later release.

var (
	orderHeading = heading(`order( ?(id|no|nr|number|#))?|bestell(ung|nummer|nr)|commande|pedido|注文番号|订单号`)
	idHeading    = heading(`id`)
	// otherOrderHeading groups the rows of an order, but gives no id: release 0.4 did not know it.
	otherOrderHeading = heading(`order ?(ref(erence)?|name|code)|bestell ?id|(numéro de|n[úu]mero d[eo]) (commande|pedido)`)
	// nameAndMail is a person as mail programs copy them.
	nameAndMail = regexp.MustCompile(`^([^@]*?)"?\s*[<(\s]([^@\s<>(]+@[^@\s<>]+\.\pL+)[>)]?$`)
	// orderNumber is what Shopify has in its column "Name".
	orderNumber = regexp.MustCompile(`^#\S*\d\S*$|^[A-Z]{0,8}-?\d{3,}\S*$`)
	buyer       = heading(`buyer|purchaser|student|attendee|subscriber|client|cliente|comprador|acheteur|kunde|käufer|user|from`)
	// role is the part of a heading such as "First Name (Billing)" that says whose name it is.
	role = regexp.MustCompile(`(?i)[\s_(-]*(billing|bill to|buyer|customer|purchaser|attendee|student|member|subscriber|` +
		`supporter|patron|user|contact|rechnung|käufer|kunden?)[\s_:)-]*`)
)

// isOrderComment reports whether a line of a list of orders is a comment. "#1001" and "#EU1001" are orders.
func isOrderComment(line string) bool {
	bare := strings.TrimLeft(line, " \"\u00a0")
	return strings.HasPrefix(bare, "# ") || strings.HasPrefix(bare, "//")
}

// ordersIn returns the orders of a row in a list without headings: its email addresses, or else the whole row.
func ordersIn(r row) (out []Order) {
	for _, cell := range r.cells {
		if o := personIn(cell); o.Email != "" {
			out = append(out, o)
		}
	}
	if len(out) == 0 { // the whole row, because "Smith, Ann" and "Smith, Bob" are two people
		cells := slices.DeleteFunc(slices.Clone(r.cells), func(cell string) bool { return cell == "" })
		return []Order{{ID: Plain(strings.Join(cells, ", "))}}
	}
	if len(out) == 1 && out[0].Name == "" {
		out[0].Name = nameIn(r, []int{slices.IndexFunc(r.cells, func(cell string) bool {
			return !strings.Contains(cell, "@") && strings.ContainsFunc(cell, unicode.IsLetter)
		})})
	}
	return out
}

func personIn(cell string) Order {
	o := Order{ID: Plain(cell)}
	if m := nameAndMail.FindStringSubmatch(cell); m != nil {
		o = Order{ID: Plain(m[2]), Name: nameIn(row{cells: m}, []int{1})}
	}
	if IsEmail(o.ID) {
		o.Email = o.ID
	}
	return o
}

// orderHeadings returns the index of the row with the headings, or -1.
func orderHeadings(rows []row, column string) int {
	_, notNumber := strconv.Atoi(column)
	firstEmail := slices.IndexFunc(rows, func(r row) bool { return slices.ContainsFunc(r.cells, IsEmail) })
	best, most := -1, 0
	for i, r := range rows[:min(len(rows), maxTitleRows)] {
		known := 0
		for _, cell := range r.cells {
			asked := column != "" && notNumber != nil && sameHeading(cell, column)
			namesOrders := orderHeading.MatchString(cell) || idHeading.MatchString(cell) || nameColumns([]string{cell}) != nil
			// Words such as "Course" also occur in rows, so they only count above an address, or in an export without rows.
			isEmptyExport := len(rows) == 1 && len(r.cells) > 2
			describesSales := (i < firstEmail || isEmptyExport) && len(r.cells) > 1 && shop.IsHeading(cell)
			if asked || namesOrders || describesSales {
				known++
			}
		}
		if known > most && !slices.ContainsFunc(r.cells, IsEmail) {
			best, most = i, known
		}
	}
	return best
}

// orderColumns is where a table has what identifies its orders. A missing column is -1.
type orderColumns struct {
	id     int
	asID   []int // without a column of ids, the names that stand in for them
	names  []int
	number int // of the order, which each of its items' rows repeats
}

// orderColumns finds the ids: in the chosen column, else in that of order numbers, of email addresses or of ids.
func (t table) orderColumns(column string, product int) (out orderColumns, err error) {
	var headings []string
	if t.headings >= 0 {
		headings = t.rows[t.headings].cells
	}
	out.id = -1
	for _, h := range []*regexp.Regexp{orderHeading, mail, idHeading} {
		if out.id < 0 {
			out.id = slices.IndexFunc(headings, h.MatchString)
		}
	}
	if column != "" {
		if out.id, err = t.choose(column); err != nil || out.id < 0 {
			return out, cmp.Or(err, fault.At("internal/walletlist", fault.Invalid, "column", "name one column"))
		}
	}
	if out.id < 0 {
		out.asID = nameColumns(headings)
	}
	out.number = slices.IndexFunc(headings, func(h string) bool { return orderHeading.MatchString(h) || otherOrderHeading.MatchString(h) })
	people := make([]string, len(headings))
	for at, h := range headings {
		switch {
		case fullName.MatchString(h) && t.hasOrderNumbers(at):
			out.number = at
		case at != out.id && at != product && !mail.MatchString(h):
			people[at] = h
		}
	}
	out.names = personColumns(people)
	return out, nil
}

// personColumns is nameColumns for headings that may say whose name it is.
func personColumns(headings []string) []int {
	bare := make([]string, len(headings))
	for at, h := range headings {
		bare[at] = cmp.Or(role.ReplaceAllString(h, ""), h)
		if mail.MatchString(bare[at]) {
			bare[at] = ""
		}
	}
	if found := nameColumns(bare); found != nil {
		return found
	}
	return []int{slices.IndexFunc(headings, buyer.MatchString)}
}

// hasOrderNumbers reports whether most rows have an order's number in a column.
func (t table) hasOrderNumbers(at int) bool {
	numbers, others := 0, 0
	for _, r := range t.rows[t.headings+1:] {
		if orderNumber.MatchString(r.cell(at)) {
			numbers++
		} else if r.cell(at) != "" {
			others++
		}
	}
	return numbers > others
}

// commonSeparator returns the separator that splits the most rows.
func commonSeparator(sample string) rune {
	best, most := ',', 0
	for _, separator := range separators {
		n := 0
		for _, r := range splitAt(sample, separator, isOrderComment) {
			if len(r.cells) > 1 {
				n++
			}
		}
		if n > most {
			best, most = separator, n
		}
	}
	return best
}
