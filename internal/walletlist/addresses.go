package walletlist

import (
	"regexp"
	"strings"
)

// addressLength includes the 0x.
const addressLength = 2 + 40

// hit is text in the form of an address. Its checksum may be wrong.
type hit struct {
	text     string
	cell     int
	prefixed bool // as in eth:0x… (EIP-3770) and eip155:1:0x… (CAIP-10)
	link     bool // part of a link, such as a wallet's page at an explorer
	remark   bool // after a # that follows another address
}

// aside reports whether the address only counts if its column is asked for, or the row has no other.
func (h hit) aside() bool { return h.link || h.remark }

var (
	// nameEnding follows an address that is the first part of a mail address or an ENS name.
	nameEnding = regexp.MustCompile(`(?i)^(@[a-z][a-z0-9-]*\.|\.eth\b)`)
	// contractPage is the part of a link before the address of a contract.
	contractPage = regexp.MustCompile(`(?i)/(tokens?|nft|assets?|item|item-details|collect|collections?|contract)/`)
)

// hitsOf finds the addresses in the cells of a row.
func hitsOf(cells []string) []hit {
	var hits []hit
	remark := false
	for n, cell := range cells {
		phrase := 0 // start of the text since the last space or address
		for at := 0; at < len(cell); {
			end := at
			for end < len(cell) && isAlphanumeric(cell[end]) {
				end++
			}
			switch {
			case end == at:
				end++
				if cell[at] <= ' ' {
					phrase = end
				} else if cell[at] == '#' && len(hits) > 0 && !startsWithNumber(cell[end:]) {
					remark = true
				}
			case isAddress(cell[at:end]) && (end == len(cell) || !nameEnding.MatchString(cell[end:min(len(cell), end+64)])):
				before := cell[phrase:at]
				h := hit{text: "0x" + cell[at+2:end], cell: n, remark: remark, link: strings.Contains(before, "/") && strings.Contains(before, ".")}
				h.prefixed = !h.link && len(before) > 1 && strings.HasSuffix(before, ":") && isAlphanumeric(before[len(before)-2])
				if !h.link || !contractPage.MatchString(before) {
					hits = append(hits, h)
				}
				phrase = end
			}
			at = end
		}
	}
	return hits
}

func isAddress(word string) bool {
	return len(word) == addressLength && strings.EqualFold(word[:2], "0x") && strings.Trim(word[2:], "0123456789abcdefABCDEF") == ""
}

func isAlphanumeric(c byte) bool {
	return c >= '0' && c <= '9' || c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z'
}

// startsWithNumber tells "ada#1234" and "Pass #3" from a comment.
func startsWithNumber(text string) bool {
	return text != "" && text[0] >= '0' && text[0] <= '9' && !strings.HasPrefix(text, "0x")
}
