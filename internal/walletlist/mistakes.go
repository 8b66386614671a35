package walletlist

import (
	"fmt"
	"regexp"
	"strings"
)

const noAddress = "no wallet address"

var (
	// secret may be a private key, so notes quote only its start.
	secret = regexp.MustCompile(`(?i)([0-9a-f]{4})[0-9a-f]{60,}`)
	// likeWallet is a word that was meant as a wallet, unlike a mail address or a link.
	likeWallet = regexp.MustCompile(`(?i)^[0o]x.{9}|^[0-9a-f]{40}$|\.eth$`)
	// wrongLength is an address with too few or too many digits. A nickname such as 0xDad is shorter.
	wrongLength = regexp.MustCompile(`(?i)^0x([0-9]{2,5}|[0-9a-f]{6,})$`)
)

// mistakes are what people enter instead of an address. Each pattern matches a whole word. Those that
// can only be meant as a wallet come first, because a row may also have a mail address.
var mistakes = []struct {
	word   *regexp.Regexp
	reason string
}{
	{regexp.MustCompile(`(?i)^(0x)?[0-9a-f]{64}$`), "a transaction hash or a private key, not an address"},
	{regexp.MustCompile(`(?i)^0x[0-9a-f]{2,}(…|\.{2,}|\*+)[0-9a-f]*$`), "a shortened address: copy all 42 characters"},
	{wrongLength, ""},
	{regexp.MustCompile(`(?i)^(0x[0-9a-f]{40}){2,}$`), "several addresses without a gap: put each on a line of its own"},
	{regexp.MustCompile(`(?i)^[0o][x×х][\pL\d]{38,42}$`), "a typing mistake: an address is 0x and 40 digits from 0 to 9 and a to f"},
	{regexp.MustCompile(`(?i)^\d([.,]\d+)?e\+?[34]\d$|^\d{41,49}$`), "a spreadsheet turned this address into a number: format the column as text and enter it again"},
	{regexp.MustCompile(`(?i)^[0-9a-f]{40}$`), "the 0x at the start of the address is missing"},
	{regexp.MustCompile(`(?i)^[^@/]+\.(eth|cb\.id|lens|crypto|nft|wallet|bnb|arb|x)$`), "a name, not an address: ask for the address that begins with 0x"},
	{regexp.MustCompile(`^(bc1[a-z0-9]{25,}|[1-9A-HJ-NP-Za-km-z]{32,44}|[^@/]+\.(sol|tez))$`), "an address of another kind of chain, such as Solana or Bitcoin"},
	{regexp.MustCompile(`^[^@/]+@[^@/]+\.\pL+$`), "a mail address, not a wallet"},
	{regexp.MustCompile(`(?i)^https?://`), "a link, but not to a wallet"},
}

// maxWords is how many words of a row are searched for a mistake.
const maxWords = 64

// mistakeIn says what the cells have instead of an address. It returns "" if they have nothing like one.
func mistakeIn(cells ...string) string { return mistakeAmong(wordsOf(cells)) }

func wordsOf(cells []string) []string {
	var words []string
	for _, cell := range cells {
		for word := range strings.FieldsSeq(cell) {
			if len(words) < maxWords {
				words = append(words, strings.Trim(word, `()<>[]"',;`))
			}
		}
	}
	return words
}

// mistakeAmong is mistakeIn for texts that must match as a whole.
func mistakeAmong(words []string) string {
	for _, m := range mistakes {
		for _, word := range words {
			switch {
			case strings.Contains(word, " ") || isAddress(word) || !m.word.MatchString(word):
			case m.word == wrongLength:
				return fmt.Sprintf("an address has 42 characters, and this has %d: copy it again", len(word))
			default:
				return m.reason
			}
		}
	}
	return ""
}

// mistake says what a row has in a cell of its own instead of an address. The row also counts as one
// cell, because a decimal comma splits a number.
func (r row) mistake() string {
	return mistakeAmong(append([]string{tidy(r.text)}, r.cells[:min(len(r.cells), maxWords)]...))
}

// masked shortens what may be a private key.
func masked(text string) string { return secret.ReplaceAllString(text, "$1…") }
