package gatebuilder

import (
	"net/url"
	"regexp"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
)

// Target is what somebody means by what they pasted.
type Target struct {
	Contract model.Address
	Chain    model.ChainID // 0 if the text does not name one
	Token    string        // id of one token, in decimal; empty if none is named
	Name     string        // if it is no address and no link
}

var (
	address = regexp.MustCompile(`(?i)(^|[^0-9a-z])(0x[0-9a-f]{40})($|[^0-9a-z])`)
	almost  = regexp.MustCompile(`(?i)^0x[0-9a-z]*$`)
	number  = regexp.MustCompile(`^[0-9]{1,78}$`)
	// separators split links and identifiers into words.
	separators = regexp.MustCompile(`[/:?#&=]+`)
)

// Read finds out what somebody pasted: an address, a link to a page about a contract or token, an
// identifier such as eip155:1/erc721:0x…/7, or a name. It fails with Invalid, and says what to paste instead.
func Read(text string) (Target, error) {
	const op = "origin/access/gatebuilder.Read"
	text = evm.Tidy(text)
	link, host := text, ""
	if u, err := url.Parse(text); err == nil && u.Host != "" {
		host, link = strings.ToLower(u.Hostname()), u.Path+"?"+u.RawQuery+"#"+u.Fragment
	} else if first, rest, ok := strings.Cut(text, "/"); ok && strings.Contains(first, ".") && !strings.Contains(first, " ") { // without https://
		host, link = strings.ToLower(first), "/"+rest
	}
	m := address.FindStringSubmatchIndex(link)
	switch {
	case m == nil && host != "":
		return Target{}, fault.New(op, fault.Invalid, "this link has no address of a contract in it. Open the collection's page at the marketplace, and copy the address under “Details” or “Contract”")
	case m == nil && almost.MatchString(text):
		return Target{}, fault.New(op, fault.Invalid, "an address is 0x and 40 digits from 0 to 9 and a to f, and this has %d: copy it again", len(text)-2)
	case m == nil && text == "":
		return Target{}, fault.New(op, fault.Invalid, "paste an address, a link or a name")
	case m == nil:
		return Target{Name: text}, nil
	}
	contract, err := evm.ParseAddress(evm.Tidy(link[m[4]:m[5]]))
	if err != nil {
		return Target{}, fault.New(op, fault.Invalid, "the address has a typing mistake: copy it again")
	}
	out := Target{Contract: contract, Chain: chainOfHost(host)}
	before := ""
	for _, word := range separators.Split(link[:m[4]], -1) {
		if id := chainOfWord(before, word); id != 0 {
			out.Chain = id
		}
		before = word
	}
	if after := separators.Split(strings.Trim(link[m[5]:], "/:?#&="), 3); number.MatchString(after[0]) {
		out.Token = trimZeros(after[0])
	} else if len(after) > 1 && (after[0] == "a" || after[0] == "tokenid") && number.MatchString(after[1]) { // etherscan.io/token/0x…?a=7
		out.Token = trimZeros(after[1])
	}
	return out, nil
}

func trimZeros(digits string) string {
	if digits = strings.TrimLeft(digits, "0"); digits == "" {
		return "0"
	}
	return digits
}
