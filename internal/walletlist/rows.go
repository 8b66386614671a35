package walletlist

import (
	"bufio"
	"encoding/csv"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/streamgate/streamgate/internal/fault"
)

const (
	// linesPerWallet and cellsPerWallet bound the memory of a list by the limit of its wallets.
	linesPerWallet = 10
	cellsPerWallet = 100
	// sampleBytes is how much of the text decides the separator.
	sampleBytes = 64 << 10
	// separators are in the order of preference: a comma also occurs in names and numbers.
	separators = "\t;,|"
)

var (
	// declared is Excel's declaration of the separator.
	declared = regexp.MustCompile(`^"?(?i:sep)=([,;|\t])"?[,;\t ]*(\n|$)`)
	// numbered is the start of a row such as "#12,0x…", which is not a comment.
	numbered = regexp.MustCompile(`^[ "]*#\d+[^\pL\d]`)
	// codeFence surrounds a list that was copied from a chat.
	codeFence = regexp.MustCompile("^```[a-z]*$")
	newlines  = strings.NewReplacer("\r\n", "\n", "\r", "\n", "\u2028", "\n")
)

// row is a line, or several lines if a quoted cell spans them.
type row struct {
	line    int
	text    string
	cells   []string
	hits    []hit
	comment bool
}

// cell returns the cell at an index, which is empty if the row is shorter.
func (r row) cell(at int) string {
	if at < 0 || at >= len(r.cells) {
		return ""
	}
	return r.cells[at]
}

// dialect is what differs between lists of wallets and lists of orders.
type dialect struct {
	separatorOf func(sample string) rune
	isComment   func(line string) bool
}

// isWalletComment reports whether a line of a list of wallets is a comment.
func isWalletComment(line string) bool {
	bare := strings.TrimLeft(line, " \"\u00a0")
	return (strings.HasPrefix(bare, "#") && !numbered.MatchString(line)) || strings.HasPrefix(bare, "//")
}

// split returns the rows that are not empty.
func split(text string, limit int, d dialect) ([]row, error) {
	const op = "internal/walletlist.split"
	text = newlines.Replace(text)
	if most := linesPerWallet * limit; strings.Count(text, "\n") > most {
		return nil, fault.New(op, fault.TooLarge, "the list has more than %d lines: split it", most)
	}
	var separator rune
	if m := declared.FindStringSubmatch(text); m != nil {
		separator, text = rune(m[1][0]), m[2]+text[len(m[0]):]
	} else {
		separator = d.separatorOf(text[:min(len(text), sampleBytes)])
	}
	if most := cellsPerWallet * limit; strings.Count(text, string(separator)) > most {
		return nil, fault.New(op, fault.TooLarge, "the table has more than %d cells: delete the columns that you do not need", most)
	}
	return splitAt(text, separator, d.isComment), nil
}

// separatorOf returns the separator that leaves the most addresses alone in their cells.
func separatorOf(sample string) rune {
	best, most := ',', 0
	for _, separator := range separators {
		alone := 0
		for _, r := range splitAt(sample, separator, isWalletComment) {
			for _, h := range r.hits {
				if len(r.cells) > 1 && !strings.ContainsAny(r.cells[h.cell], separators+" ") {
					alone++
				}
			}
		}
		if alone > most {
			best, most = separator, alone
		}
	}
	several := func(r row) bool { return !r.comment && len(r.hits) > 1 && !r.hits[1].aside() }
	if most == 0 && slices.ContainsFunc(splitAt(sample, best, isWalletComment), several) {
		return ' '
	}
	return best
}

func splitAt(text string, separator rune, isComment func(line string) bool) []row {
	var rows []row
	buffer := bufio.NewReader(nil)
	for line := 1; text != ""; {
		first, _, _ := strings.Cut(text, "\n")
		r := row{line: line, text: first, comment: isComment(first)}
		if separator != ' ' && !r.comment && strings.Contains(first, `"`) {
			buffer.Reset(strings.NewReader(text))
			if cells, size := quotedRow(buffer, separator); cells != nil {
				r.cells, r.text = cells, strings.TrimSuffix(text[:size], "\n")
			}
		}
		line += 1 + strings.Count(r.text, "\n")
		text = text[min(len(text), len(r.text)+1):]
		if strings.TrimFunc(r.text, isFiller) == "" || codeFence.MatchString(r.text) {
			continue
		}
		if r.cells == nil {
			r.cells = plainRow(first, separator)
		}
		for i, cell := range r.cells {
			r.cells[i] = tidy(cell)
		}
		r.hits = hitsOf(r.cells)
		rows = append(rows, r)
	}
	return rows
}

// quotedRow reads one row of RFC 4180, and returns its size in bytes. It returns nil if the quotes
// are wrong: a lenient reader would let one stray quote swallow the following rows.
func quotedRow(from *bufio.Reader, separator rune) ([]string, int) {
	r := csv.NewReader(from)
	r.Comma, r.TrimLeadingSpace = separator, separator != '\t'
	cells, err := r.Read()
	if err != nil {
		return nil, 0
	}
	return cells, int(r.InputOffset())
}

func plainRow(line string, separator rune) []string {
	if separator == ' ' {
		return strings.Fields(line)
	}
	return strings.Split(line, string(separator))
}

// isFiller reports the characters of empty rows, such as ";;", "|---|" and "]".
func isFiller(r rune) bool {
	return unicode.IsSpace(r) || unicode.Is(unicode.Cf, r) || strings.ContainsRune(separators+`"'-=:[]{}`, r)
}

// tidy removes invisible characters and surrounding quotes, and turns the full-width letters of East
// Asian keyboards into ASCII.
func tidy(cell string) string {
	cell = strings.Map(func(r rune) rune {
		switch {
		case r <= unicode.MaxASCII:
			return r
		case unicode.Is(unicode.Cf, r):
			return -1
		case unicode.IsSpace(r):
			return ' '
		case r >= '！' && r <= '～':
			return r - '！' + '!'
		}
		return r
	}, cell)
	return strings.Trim(cell, " \t\n\"'")
}
