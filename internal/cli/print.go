package cli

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
)

func printJSON(w io.Writer, v any) error {
	enc := json.NewEncoder(w)
	enc.SetIndent("", "  ")
	return enc.Encode(v)
}

func newTable(w io.Writer) *tabwriter.Writer { return tabwriter.NewWriter(w, 0, 8, 2, ' ', 0) }

// printTable prints the named fields of JSON objects as columns.
func printTable(w io.Writer, entries []map[string]any, columns []string) error {
	tw := newTable(w)
	fmt.Fprintln(tw, strings.ToUpper(strings.Join(columns, "\t")))
	for _, e := range entries {
		fmt.Fprintln(tw, row(e, columns))
	}
	return tw.Flush()
}

// titleWidth is how many characters of a title a table shows, so that the columns after it
// stay on the screen.
const titleWidth = 50

func row(item map[string]any, columns []string) string {
	cells := make([]string, 0, len(columns))
	for _, c := range columns {
		value := item[c]
		if outer, inner, nested := strings.Cut(c, "."); nested {
			object, _ := item[outer].(map[string]any)
			value = object[inner]
		}
		text := cell(value)
		if c == "title" {
			text = title.Short(text, titleWidth)
		}
		cells = append(cells, text)
	}
	return strings.Join(cells, "\t")
}

func cell(v any) string {
	switch v := v.(type) {
	case nil:
		return "-"
	case string:
		if a, err := evm.ParseAddress(v); err == nil {
			return evm.Checksum(a) // as wallets and explorers show it
		}
		return printable(v)
	case float64:
		return strconv.FormatFloat(v, 'f', -1, 64) // block 21000000, not 2.1e+07
	case []any:
		parts := make([]string, 0, len(v))
		for _, p := range v {
			parts = append(parts, cell(p))
		}
		return strings.Join(parts, ",")
	}
	b, _ := json.Marshal(v) // came from JSON
	return string(b)
}

// printable replaces control characters, so that text from others cannot move the cursor
// or colour the terminal.
func printable(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsControl(r) {
			return unicode.ReplacementChar
		}
		return r
	}, text)
}

// amount writes a number of bytes in powers of ten.
func amount(n int64) string {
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
