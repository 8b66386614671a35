package walletlist

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/textfile"
)

// MaxOrderID is the longest id of an order, in characters.
const MaxOrderID = 200

// maxUnknownHeadings is how many rows above a list of mail addresses are taken for its title and headings.
const maxUnknownHeadings = 3

var (
	orderHeading = heading(`order( ?(id|no|nr|number|#))?|bestell(ung|nummer|nr)|commande|pedido|注文番号|订单号`)
	idHeading    = heading(`id`)
	mailAddress  = regexp.MustCompile(`^[^@\s<>]+@[^@\s<>]+\.\pL+$`)
	// nameAndMail is a person as mail programs copy them.
	nameAndMail = regexp.MustCompile(`^([^@]*?)"?\s*[<(\s]([^@\s<>(]+@[^@\s<>]+\.\pL+)[>)]?$`)
	// noValue is what spreadsheets and data tools write into a cell that has none.
	noValue = regexp.MustCompile(`^(#[A-Z/0]+[!?]|#?(?i:n/a)|NaN|null|NULL)$`)
	// formatted is a whole number with separators or decimals.
	formatted = regexp.MustCompile(`^(\d{1,3}([., ]\d{3})+|\d+[.,]0+)$`)
	// rounded is a long number that a spreadsheet has shortened.
	rounded = regexp.MustCompile(`^\d([.,]\d+)?[eE]\+\d+$`)
)

// Order is a person or an order of a list.
type Order struct {
	ID   string `json:"order_id"`
	Name string `json:"name,omitempty"`
}

// Orders is what ReadOrders took and what it left out. Its slices are never nil.
type Orders struct {
	Orders   []Order         `json:"orders"`
	Headings []string        `json:"headings"`
	Column   int             `json:"column"` // that has the ids, from 1
	Notes    []textfile.Note `json:"notes"`
}

// OrderKey returns what decides whether two ids are the same order: letter case only counts outside mail addresses.
func OrderKey(id string) string {
	if id = norm.NFC.String(id); mailAddress.MatchString(id) {
		return strings.ToLower(id)
	}
	return id
}

// IsEmail reports whether a text is an email address.
func IsEmail(text string) bool { return mailAddress.MatchString(text) }

// ReadOrders reads a list of at most limit people or orders who have no wallet yet: one on each line, or a table in
// any usual encoding. column is the heading or number of the ids. By default they are the orders' numbers, else
// mail addresses, else names. Every row that is not empty yields an order or a note.
func ReadOrders(file []byte, column string, limit int) (Orders, error) {
	const op = "internal/model/walletlist.ReadOrders"
	var notes textfile.Notes
	text, err := textfile.Guess(file, &notes)
	if err != nil {
		return Orders{}, fault.Wrap(op, err)
	}
	rows, err := split(text, limit, commonSeparator)
	if err != nil {
		return Orders{}, fault.Wrap(op, err)
	}
	t := table{rows: rows, headings: orderHeadings(rows, column)}
	ids, names, err := t.orderColumns(column)
	if err != nil {
		return Orders{}, fault.Wrap(op, err)
	}
	out, lines := Orders{Orders: []Order{}, Headings: []string{}, Column: ids[0] + 1}, map[string]int{}
	firstMail := slices.IndexFunc(rows, func(r row) bool { return strings.Contains(r.text, "@") })
	for i, r := range rows {
		if t.headings < 0 && column == "" && i < firstMail && firstMail <= maxUnknownHeadings {
			notes.LeftOut(r.line, masked(start(r.text)), "a title or a heading, because mail addresses follow")
			continue
		}
		if i == t.headings {
			for at := range r.cells[:min(len(r.cells), cellsPerWallet)] {
				out.Headings = append(out.Headings, t.heading(at))
			}
			continue
		}
		for _, o := range t.ordersIn(r, ids, names, column == "") {
			if reason := t.refusal(i, o, lines[OrderKey(o.ID)]); reason != "" {
				notes.LeftOut(r.line, masked(start(r.text)), reason)
				continue
			}
			lines[OrderKey(o.ID)] = r.line
			if out.Orders = append(out.Orders, o); len(out.Orders) > limit {
				return Orders{}, fault.New(op, fault.TooLarge, "the list has more than %d entries: split it", limit)
			}
		}
	}
	out.Notes = notes.List()
	return out, nil
}

// refusal says why an entry of a row gives no order. first is the line that had its id before.
func (t table) refusal(i int, o Order, first int) string {
	switch r := t.rows[i]; {
	case i < t.headings:
		return "a title above the headings"
	case t.headings >= 0 && slices.Equal(r.cells, t.rows[t.headings].cells):
		return "a heading"
	case r.comment && (strings.HasPrefix(r.cell(0), "# ") || strings.HasPrefix(r.cell(0), "//")): // not "#1001"
		return "a comment"
	case o.ID == "" || noValue.MatchString(o.ID):
		return "no order id, mail address or name in the column that is read"
	case utf8.RuneCountInString(o.ID) > MaxOrderID:
		return fmt.Sprintf("an id of more than %d characters", MaxOrderID)
	case rounded.MatchString(o.ID):
		return "a spreadsheet rounded this id: format the column as text and enter it again"
	case formatted.MatchString(o.ID):
		return "a formatted number, which a shop would take for another order: write the id without separators"
	case first > 0:
		return fmt.Sprintf("a duplicate of line %d, which gets the only link", first)
	}
	return ""
}

// ordersIn returns the order of a row. With guess, a row without headings may be a list of mail addresses.
func (t table) ordersIn(r row, ids, names []int, guess bool) (out []Order) {
	if t.headings < 0 && guess {
		for _, cell := range r.cells {
			if o := personIn(cell); mailAddress.MatchString(o.ID) {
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
	o := personIn(r.cell(ids[0]))
	if len(ids) > 1 {
		o.ID = nameIn(r, ids)
	}
	o.Name = cmp.Or(nameIn(r, names), o.Name)
	return []Order{o}
}

func personIn(cell string) Order {
	if m := nameAndMail.FindStringSubmatch(cell); m != nil {
		return Order{ID: Plain(m[2]), Name: nameIn(row{cells: m}, []int{1})}
	}
	return Order{ID: Plain(cell)}
}

// orderHeadings returns the index of the row with the headings, or -1.
func orderHeadings(rows []row, column string) int {
	_, notNumber := strconv.Atoi(column)
	best, most := -1, 0
	for i, r := range rows[:min(len(rows), maxTitleRows)] {
		known := 0
		for _, cell := range r.cells {
			asked := column != "" && notNumber != nil && sameHeading(cell, column)
			if asked || orderHeading.MatchString(cell) || idHeading.MatchString(cell) || nameColumns([]string{cell}) != nil {
				known++
			}
		}
		if known > most && !slices.ContainsFunc(r.cells, mailAddress.MatchString) {
			best, most = i, known
		}
	}
	return best
}

// orderColumns returns the columns that make up the ids, and those of the names.
func (t table) orderColumns(column string) (ids, names []int, err error) {
	var headings []string
	if t.headings >= 0 {
		headings = slices.Clone(t.rows[t.headings].cells)
	}
	at := -1
	for _, h := range []*regexp.Regexp{orderHeading, mail, idHeading} {
		if at < 0 {
			at = slices.IndexFunc(headings, h.MatchString)
		}
	}
	if column != "" {
		if at, err = t.choose(column); err != nil || at < 0 {
			return nil, nil, cmp.Or(err, fault.At("internal/model/walletlist", fault.Invalid, "column", "name one column"))
		}
	}
	if at < 0 && headings != nil {
		return nameColumns(headings), nameColumns(headings), nil
	}
	if at >= 0 && at < len(headings) {
		headings[at] = ""
	}
	return []int{max(at, 0)}, nameColumns(headings), nil
}

// commonSeparator returns the separator that splits the most rows.
func commonSeparator(sample string) rune {
	best, most := ',', 0
	for _, separator := range separators {
		n := 0
		for _, r := range splitAt(sample, separator) {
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
