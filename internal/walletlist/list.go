// Package walletlist reads lists of wallets as people bring them: an address on each line, a table
// from a spreadsheet, a form or a block explorer, or a pasted message.
//
// Every row that is not empty yields a wallet or a note. If the rows have several addresses, the
// caller must name a column. The package resolves no names and reads no chain.
//
// ReadOrders reads the same kinds of files for people who have no wallet yet.
//
// A wallet's name comes from a column such as Name, First name and Last name, or Email. Without headings, it is the
// first text beside the address. A comment begins with # or //, but "#12,0x…" is a numbered row.
package walletlist

import (
	"fmt"
	"slices"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/textfile"
)

// AllColumns, as the name of a column, reads every address of each row.
const AllColumns = "all"

// Wallet is an address of the list.
type Wallet struct {
	Address string `json:"address"`        // with its checksum
	Line    int    `json:"line"`           // where its row begins
	Name    string `json:"name,omitempty"` // not trusted
}

// List is what Read took and what it left out. Its slices are never nil.
type List struct {
	// Wallets has each wallet once, in the order of the text.
	Wallets []Wallet `json:"wallets"`
	// Columns are the columns that have addresses.
	Columns []Column `json:"columns"`
	// NeedsColumn means that nothing was taken, because the caller must choose among Columns.
	NeedsColumn bool `json:"needs_column"`
	// Duplicates counts the repetitions of wallets.
	Duplicates int `json:"duplicates"`
	// LeftOut counts the entries that gave no wallet, except for titles, headings and comments.
	LeftOut int `json:"left_out"`
	// Emails counts the rows that have an email address and no wallet. Such people need claim links.
	Emails int `json:"emails,omitempty"`
	// Invalid counts those of LeftOut that need a correction: not the zero address, an empty cell of the chosen
	// column, or a first row that may be a heading.
	Invalid int             `json:"-"`
	Notes   []textfile.Note `json:"notes"`
}

// Read reads a list of at most limit wallets from UTF-8 text; see textfile.TableText. column is a
// heading, a number from 1, AllColumns, or empty to find the column. A list without wallets is no
// error. Read fails with Invalid for an unknown column, and with TooLarge.
func Read(text, column string, limit int) (List, error) {
	const op = "internal/walletlist.Read"
	rows, err := split(text, limit, dialect{separatorOf, isWalletComment})
	if err != nil {
		return List{}, fault.Wrap(op, err)
	}
	t := newTable(rows, column)
	out := List{Wallets: []Wallet{}, Columns: t.columns, Notes: []textfile.Note{}}
	from, err := t.choose(column)
	if err != nil {
		return List{}, fault.Wrap(op, err)
	}
	if from == undecided {
		out.NeedsColumn = true
		return out, nil
	}
	c := collector{table: t, from: from, list: out, lines: map[string]int{}}
	if t.headings >= 0 {
		c.names = nameColumns(rows[t.headings].cells)
	}
	for i, r := range rows {
		if len(r.hits) == 0 && !r.comment && slices.ContainsFunc(wordsOf(r.cells), IsEmail) {
			c.list.Emails++
		}
		if c.read(i); len(c.list.Wallets) > limit {
			return List{}, fault.New(op, fault.TooLarge, "the list has more than %d wallets: split it", limit)
		}
	}
	return c.finish(), nil
}

// Summary says in a few words what was read, such as "3 wallets, 1 duplicate, 2 left out".
func (l List) Summary() string {
	text := counted(len(l.Wallets), "wallet")
	if l.Duplicates > 0 {
		text += ", " + counted(l.Duplicates, "duplicate")
	}
	if l.LeftOut > 0 {
		text += fmt.Sprintf(", %d left out", l.LeftOut)
	}
	return text
}

func counted(n int, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return fmt.Sprintf("%d %ss", n, noun)
}
