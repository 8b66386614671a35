package walletlist

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
)

const (
	// maxColumns is how many columns are offered or named in a message, and maxHeading how many
	// characters of each heading.
	maxColumns = 20
	maxHeading = 80
)

// Column is a column that has addresses.
type Column struct {
	Number    int    `json:"number"`         // from 1
	Name      string `json:"name,omitempty"` // its heading; not trusted
	Addresses int    `json:"addresses"`
	First     string `json:"first"` // its first address
}

// String names the column for people.
func (c Column) String() string {
	if c.Name == "" {
		return fmt.Sprintf("column %d", c.Number)
	}
	return fmt.Sprintf("column %d (%s)", c.Number, c.Name)
}

// Where the wallets are, other than in the cell with some index.
const (
	anyCell   = -1 - iota // each row has one, in whichever cell
	everyCell             // every address is a wallet of the list
	undecided             // the caller must choose
)

// table is the rows of a list with their structure.
type table struct {
	rows     []row
	headings int // index of their row, or -1
	columns  []Column
	main     int // index of the cell that has the most addresses, or -1
}

func newTable(rows []row, column string) table {
	t := table{rows: rows, headings: findHeadings(rows, column), main: -1}
	found := t.count(func(h hit) bool { return !h.aside() })
	if len(found) == 0 {
		found = t.count(func(h hit) bool { return !h.remark })
	}
	t.columns = []Column{}
	for _, at := range slices.Sorted(maps.Keys(found)) {
		if t.main < 0 || found[at].Addresses > found[t.main].Addresses {
			t.main = at
		}
		if len(t.columns) < maxColumns {
			t.columns = append(t.columns, *found[at])
		}
	}
	return t
}

// count returns the columns that have addresses which count, by index.
func (t table) count(counts func(hit) bool) map[int]*Column {
	found := map[int]*Column{}
	for _, r := range t.rows[t.headings+1:] {
		for _, h := range r.hits {
			if r.comment || !counts(h) {
				continue
			}
			if found[h.cell] == nil {
				found[h.cell] = &Column{Number: h.cell + 1, Name: t.heading(h.cell), First: h.text}
			}
			found[h.cell].Addresses++
		}
	}
	return found
}

func (t table) heading(at int) string {
	if t.headings < 0 {
		return ""
	}
	return fmt.Sprintf("%.*s", maxHeading, masked(oneLine(t.rows[t.headings].cell(at))))
}

// choose returns where the wallets are.
func (t table) choose(column string) (int, error) {
	const op = "internal/walletlist.choose"
	if column == "" {
		return t.guess(), nil
	}
	var named []int
	var names []string
	if t.headings >= 0 {
		for at, cell := range t.rows[t.headings].cells {
			if sameHeading(cell, column) {
				named = append(named, at)
			}
			if cell != "" && len(names) < maxColumns {
				names = append(names, t.heading(at))
			}
		}
	}
	number, err := strconv.Atoi(column)
	switch {
	case len(named) == 1:
		return named[0], nil
	case len(named) > 1:
		return 0, fault.At(op, fault.Invalid, "column", "columns %d and %d are both called %.80q: name one by its number", named[0]+1, named[1]+1, column)
	case strings.EqualFold(column, AllColumns):
		return everyCell, nil
	case err == nil && number > 0 && slices.ContainsFunc(t.rows, func(r row) bool { return len(r.cells) >= number }):
		return number - 1, nil
	}
	return 0, fault.At(op, fault.Invalid, "column", "no column %.80q, only %s", column, cmp.Or(strings.Join(names, ", "), "columns without headings: name one by its number"))
}

// somebodyElses reports whether an address outside the main column may not be the row's wallet: that column has a name
// or a broken address, or one of the two columns is about another person.
func (t table) somebodyElses(r row, h hit) bool {
	if t.headings < 0 {
		return false
	}
	other := otherPerson.MatchString(t.heading(h.cell)) || otherPerson.MatchString(t.heading(t.main))
	return other || mistakeIn(r.cell(t.main)) != ""
}

// guess returns where the wallets are if the table leaves no doubt.
func (t table) guess() int {
	entries, doubt, onlyAddresses := 0, false, true
	for _, r := range t.rows[t.headings+1:] {
		if r.comment || len(r.hits) == 0 {
			continue
		}
		entries++
		first := r.hits[0]
		for _, h := range r.hits {
			switch {
			case h.aside():
			case first.aside():
				first = h
			case !strings.EqualFold(h.text, first.text):
				doubt = true
			}
		}
		if first.cell != t.main && !first.aside() && t.somebodyElses(r, first) {
			doubt = true
		}
		onlyAddresses = onlyAddresses && !slices.ContainsFunc(r.cells[min(1, len(r.cells)):], func(cell string) bool {
			return cell != "" && len(hitsOf([]string{cell})) == 0 && mistakeIn(cell) == ""
		})
	}
	switch {
	case doubt && entries == 1 && onlyAddresses && (t.headings < 0 || len(t.rows[t.headings].cells) < 2):
		return everyCell // "0x…, 0x…, 0x…" from a message
	case doubt && len(t.columns) > 1:
		return undecided
	}
	return anyCell
}
