package walletlist

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/internal/textfile"
)

// collector turns the rows of a table into wallets and notes.
type collector struct {
	table
	from  int   // see table.choose
	names []int // see nameColumns
	list  List
	lines map[string]int // where each wallet is first
	notes textfile.Notes
	// minor are the notes that cost nobody a place. They are added last, so that they cannot crowd
	// out the others.
	minor    []textfile.Note
	first    int // line of the first row that is not a comment
	numbered int // rows that begin with # and a number
	others   int // addresses in other columns than the chosen one
}

// read reads the row with an index.
func (c *collector) read(i int) {
	r := c.rows[i]
	if c.first == 0 && !r.comment {
		c.first = r.line
	}
	switch {
	case i == c.headings:
		c.note(textfile.NoteLeftOut, r.line, r.text, "a heading")
	case r.comment && len(r.hits) > 0:
		c.notes.LeftOut(r.line, masked(r.text), "a comment: remove the mark at its start to use its address")
	case r.comment:
		c.note(textfile.NoteLeftOut, r.line, r.text, "a comment")
	case i < c.headings && r.mistake() == "":
		c.note(textfile.NoteLeftOut, r.line, r.text, "a title above the headings")
	case i < c.headings:
		c.leaveOut(r.line, r.text, r.mistake())
	case c.headings >= 0 && slices.Equal(r.cells, c.rows[c.headings].cells):
		c.note(textfile.NoteLeftOut, r.line, r.text, "a heading")
	case c.from == everyCell && len(r.hits) > 0:
		c.readAll(r)
	default:
		c.readOne(r)
	}
}

// readAll takes every address of a row.
func (c *collector) readAll(r row) {
	found := map[int]bool{}
	for _, h := range r.hits {
		if found[h.cell] = true; h.remark {
			c.note(textfile.NoteLeftOut, r.line, h.text, "in a comment")
		} else {
			c.take(r, h)
		}
	}
	for at, cell := range r.cells {
		if found[at] {
			c.noteNeighbours(r.line, cell)
		} else if reason := mistakeIn(cell); reason != "" {
			c.reject(r.line, cell, reason)
		}
	}
}

// readOne takes the one wallet of a row.
func (c *collector) readOne(r row) {
	var hits []hit
	for _, h := range r.hits {
		if h.cell == c.from || c.from < 0 && (!h.link || h.cell == c.main || len(r.cells) == 1 || len(r.hits) > 1) {
			hits = append(hits, h)
		} else {
			c.others++
		}
	}
	if len(hits) == 0 {
		c.explain(r)
		return
	}
	own := hits[max(0, slices.IndexFunc(hits, func(h hit) bool { return !h.aside() }))]
	hits = slices.DeleteFunc(hits, func(h hit) bool { return strings.EqualFold(h.text, own.text) })
	if slices.ContainsFunc(hits, func(h hit) bool { return !h.aside() }) {
		c.reject(r.line, r.cells[own.cell], "several addresses: keep one, or put each on a line of its own")
		return
	}
	for _, h := range hits {
		c.note(textfile.NoteLeftOut, r.line, h.text, "in a comment or a link beside the wallet")
	}
	if c.headings < 0 && c.from < 0 {
		c.noteNeighbours(r.line, r.cells...)
	} else {
		c.noteNeighbours(r.line, r.cells[own.cell])
	}
	if c.take(r, own) && c.from == anyCell && c.headings >= 0 && own.cell != c.main {
		c.notes.Changed(r.line, own.text, fmt.Sprintf("taken from %v, although most wallets are in column %d", Column{Number: own.cell + 1, Name: c.heading(own.cell)}, c.main+1))
	}
}

// noteNeighbours reports names and broken addresses beside a wallet. They may be its label, or another person.
func (c *collector) noteNeighbours(line int, cells ...string) {
	for _, word := range wordsOf(cells) {
		if isAddress(word) || !likeWallet.MatchString(word) {
			continue
		}
		if reason := mistakeAmong([]string{word}); reason != "" {
			c.note(textfile.NoteLeftOut, line, word, "beside the wallet of this line, "+reason)
		}
	}
}

// explain notes why a row has no wallet.
func (c *collector) explain(r row) {
	at := c.from
	if at < 0 {
		at = c.main
	}
	reason := mistakeIn(r.cell(at))
	if reason == "" && c.from < 0 && (c.headings < 0 || at < 0 || at >= len(r.cells)) {
		reason = mistakeIn(r.cells...)
	}
	if reason == "" && len(r.cells) > 1 && strings.Contains(r.text, ",") { // a number with a decimal comma
		reason = mistakeAmong([]string{tidy(r.text)})
	}
	unanswered := c.from >= 0 && r.cell(at) == ""
	mayBeHeading := r.line == c.first && !strings.Contains(strings.ToLower(r.text), "0x")
	if unanswered || mayBeHeading {
		c.leaveOut(r.line, r.text, cmp.Or(reason, noAddress))
	} else {
		c.reject(r.line, r.text, cmp.Or(reason, noAddress))
	}
}

// take adds an address to the list, or notes why not.
func (c *collector) take(r row, h hit) bool {
	a, err := evm.ParseAddress(h.text)
	address := evm.Checksum(a)
	switch first, repeated := c.lines[address]; {
	case err != nil:
		c.reject(r.line, h.text, "a typing mistake: the capital letters do not match the checksum. Copy the address again")
		return false
	case a.IsZero():
		c.leaveOut(r.line, h.text, "the zero address, which nobody owns")
		return false
	case repeated:
		c.list.Duplicates++
		c.note(textfile.NoteLeftOut, r.line, h.text, fmt.Sprintf("a duplicate of line %d", first))
		return false
	case h.link:
		c.note(textfile.NoteChanged, r.line, r.cells[h.cell], "the address was taken from this link")
	case h.prefixed:
		c.note(textfile.NoteChanged, r.line, r.cells[h.cell], "the address was taken without its prefix")
	}
	if numbered.MatchString(r.text) {
		c.numbered++
	}
	c.lines[address] = r.line
	c.list.Wallets = append(c.list.Wallets, Wallet{Address: address, Line: r.line, Name: c.nameOf(r, h)})
	return true
}

// reject leaves out an entry that should have been an address.
func (c *collector) reject(line int, text, reason string) {
	c.list.Invalid++
	c.leaveOut(line, text, reason)
}

func (c *collector) leaveOut(line int, text, reason string) {
	c.list.LeftOut++
	c.notes.LeftOut(line, masked(start(text)), reason)
}

// note adds a minor note.
func (c *collector) note(kind textfile.NoteKind, line int, text, reason string) {
	c.minor = append(c.minor, textfile.Note{Kind: kind, Line: line, Text: start(text), Reason: reason})
}

// start returns more of a text than a note quotes.
func start(text string) string { return text[:min(len(text), 1024)] }

func (c *collector) finish() List {
	for i, n := range c.minor {
		if i < textfile.MaxNotes { // later ones are only counted
			n.Text = masked(n.Text)
		}
		if n.Kind == textfile.NoteChanged {
			c.notes.Changed(n.Line, n.Text, n.Reason)
		} else {
			c.notes.LeftOut(n.Line, n.Text, n.Reason)
		}
	}
	if c.numbered > 0 {
		c.notes.Changed(0, "", "rows that begin with # and a number were read as entries, not as comments")
	}
	if c.others > 0 {
		c.notes.LeftOut(0, "", fmt.Sprintf("the addresses in other columns (%d)", c.others))
	}
	c.list.Notes = c.notes.List()
	return c.list
}
