package cli

import (
	"encoding/csv"
	"errors"
	"io"
	"slices"
	"strings"

	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/internal/textfile"
)

const (
	maxWallets = 1_000_000
	// maxWalletFile allows a line of UTF-16 with a note for each wallet.
	maxWalletFile = 256 << 20
	// txHashLength is the length of a transaction hash. Tables exported from explorers have a
	// column of them.
	txHashLength = 2 + 64
)

// readWallets reads a list of addresses: one on each line of a text file, or in each row of a
// CSV table. It skips a header, empty rows and comments after #. A row may have several addresses if
// column names the header of the one to read.
func readWallets(file, column string) ([]string, error) {
	b, err := textfile.Table(file, maxWalletFile)
	if err != nil {
		return nil, usageError{err}
	}
	var out []string
	rows := 0
	lines := strings.Split(strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(string(b)), "\n")
	if column != "" {
		if lines, err = cellsOf(lines, column); err != nil {
			return nil, usagef("%s: %w", file, err)
		}
	}
	for n, line := range lines {
		if n == 0 && strings.HasPrefix(line, "sep=") {
			continue // Excel's declaration of the separator
		}
		line, _, _ = strings.Cut(line, "#")
		cells := splitRow(line)
		if len(cells) == 0 {
			continue
		}
		rows++
		found, err := addressIn(cells)
		switch {
		case err != nil && rows == 1 && column == "" && !strings.Contains(strings.ToLower(line), "0x"):
			continue // the header
		case err != nil:
			return nil, usagef("%s, line %d: %w", file, n+1, err)
		}
		if out = append(out, found); len(out) > maxWallets {
			return nil, usagef("%s has more than %d wallets", file, maxWallets)
		}
	}
	if len(out) == 0 {
		return nil, usagef("%s has no wallet in it: want one address on each line, such as 0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed", file)
	}
	return out, nil
}

// cellsOf returns the cells of one column of a CSV table, each on the line of its row.
func cellsOf(lines []string, column string) ([]string, error) {
	if strings.HasPrefix(lines[0], "sep=") {
		lines[0] = ""
	}
	text := strings.Join(lines, "\n")
	header, _, _ := strings.Cut(strings.TrimLeft(text, "\n"), "\n")
	r := csv.NewReader(strings.NewReader(text))
	r.Comma, r.Comment, r.LazyQuotes, r.FieldsPerRecord = ',', '#', true, -1
	for _, other := range ";\t" {
		if strings.Count(header, string(other)) > strings.Count(header, string(r.Comma)) {
			r.Comma = other
		}
	}
	out, at := make([]string, len(lines)), -1
	for {
		row, err := r.Read()
		switch {
		case errors.Is(err, io.EOF):
			return out, nil
		case err != nil:
			return nil, err
		case at < 0:
			if at = slices.IndexFunc(row, func(name string) bool { return strings.EqualFold(strings.TrimSpace(name), column) }); at < 0 {
				return nil, usagef("no column %q, only %s", column, strings.Join(row, ", "))
			}
		case at < len(row):
			line, _ := r.FieldPos(0)
			out[line-1] = row[at]
		}
	}
}

// splitRow returns the cells of a row that are not empty.
func splitRow(line string) []string {
	return strings.FieldsFunc(line, func(r rune) bool { return strings.ContainsRune(",;\t\"' \r\u00a0", r) })
}

// addressIn returns the only address of a row.
func addressIn(cells []string) (string, error) {
	var found []string
	for _, c := range cells {
		if c = evm.Tidy(c); strings.HasPrefix(c, "0x") && len(c) != txHashLength {
			found = append(found, c)
		}
	}
	switch len(found) {
	case 0:
		found = cells // ParseAddress says what is wrong with the first one
	case 1:
	default:
		return "", usagef("found the addresses %s and %s: want one on each line, or --column with the name of the column to read", found[0], found[1])
	}
	a, err := evm.ParseAddress(found[0])
	return evm.Checksum(a), err
}
