package kit

import (
	"encoding/json"
	"fmt"
	"io"
	"strconv"
	"strings"
	"text/tabwriter"
	"unicode"

	"github.com/streamgate/streamgate/internal/media/title"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/internal/textfile"
)

// PrintJSON prints a value with indentation.
func PrintJSON(w io.Writer, v any) error {
	enc := json.NewEncoder(w)
	enc.SetIndent("", "  ")
	return enc.Encode(v)
}

// NewTable returns a writer that aligns columns at tabs. The caller flushes it.
func NewTable(w io.Writer) *tabwriter.Writer { return tabwriter.NewWriter(w, 0, 8, 2, ' ', 0) }

// PrintTable prints the named fields of JSON objects as columns.
func PrintTable(w io.Writer, entries []map[string]any, columns []string) error {
	tw := NewTable(w)
	fmt.Fprintln(tw, strings.ToUpper(strings.Join(columns, "\t")))
	for _, e := range entries {
		fmt.Fprintln(tw, row(e, columns))
	}
	return tw.Flush()
}

// TitleWidth is how many characters of a title a table shows, so that the columns after it
// stay on the screen.
const TitleWidth = 50

func row(item map[string]any, columns []string) string {
	cells := make([]string, 0, len(columns))
	for _, c := range columns {
		value := item[c]
		if outer, inner, nested := strings.Cut(c, "."); nested {
			object, _ := item[outer].(map[string]any)
			value = object[inner]
		}
		text := Cell(value)
		if c == "title" {
			text = title.Short(text, TitleWidth)
		}
		cells = append(cells, text)
	}
	return strings.Join(cells, "\t")
}

// Cell formats a JSON value for a table.
func Cell(v any) string {
	switch v := v.(type) {
	case nil:
		return "-"
	case string:
		if a, err := evm.ParseAddress(v); err == nil {
			return evm.Checksum(a) // as wallets and explorers show it
		}
		return Printable(v)
	case float64:
		return strconv.FormatFloat(v, 'f', -1, 64) // block 21000000, not 2.1e+07
	case []any:
		parts := make([]string, 0, len(v))
		for _, p := range v {
			parts = append(parts, Cell(p))
		}
		return strings.Join(parts, ",")
	}
	b, _ := json.Marshal(v) // came from JSON
	return string(b)
}

// Printable replaces control characters, so that text from others cannot move the cursor
// or colour the terminal.
func Printable(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsControl(r) {
			return unicode.ReplacementChar
		}
		return r
	}, text)
}

// Bytes writes a number of bytes in powers of ten.
func Bytes(n int64) string {
	f, unit := float64(n), "B"
	for _, u := range []string{"kB", "MB", "GB", "TB"} {
		if f < 999.5 {
			break
		}
		f, unit = f/1000, u
	}
	if unit == "B" {
		return fmt.Sprintf("%d B", n)
	}
	return fmt.Sprintf("%.1f %s", f, unit)
}

// PrintNotes prints what a reader left out or changed, one note a line.
func PrintNotes(w io.Writer, notes []textfile.Note) {
	for _, n := range notes {
		line := "changed"
		switch n.Kind {
		case textfile.NoteLeftOut:
			line = "left out"
		case textfile.NoteNotice:
			line = "note"
		}
		if n.Line > 0 {
			line = fmt.Sprintf("line %d: %s", n.Line, line)
		}
		if n.Text != "" {
			line += ` "` + n.Text + `"`
		}
		fmt.Fprintln(w, Printable(line+": "+n.Reason))
	}
}
