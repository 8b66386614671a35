package gate

import (
	"encoding/json"
	"math/big"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/streamgate/streamgate/internal/model/evm"
)

// wallets removes the empty entries that spreadsheets produce.
func (r *normalizer) wallets(raw json.RawMessage, at string) json.RawMessage {
	var in []json.RawMessage
	if json.Unmarshal(raw, &in) != nil {
		return raw
	}
	kept := slices.DeleteFunc(slices.Clone(in), func(entry json.RawMessage) bool {
		text, ok := textOf(entry)
		return ok && text == ""
	})
	if len(kept) == len(in) || len(kept) == 0 {
		return r.each(raw, at, r.account)
	}
	return r.each(r.encode(raw, kept, true), at, r.account)
}

// account removes spaces around an address and changes 0X to 0x.
func (r *normalizer) account(raw json.RawMessage, at string) json.RawMessage {
	text, ok := textOf(raw)
	if !ok {
		r.invalid(at, "found %s, want an address as text, such as \"0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed\"", clip(raw))
		return raw
	}
	return r.encode(raw, evm.Tidy(text), true)
}

// ids rewrites token ids.
func (r *normalizer) ids(raw json.RawMessage, at string) json.RawMessage {
	return r.each(raw, at, r.id)
}

// maxExact is the largest number that every JSON program reads without rounding.
const maxExact = 1<<53 - 1

var (
	whole       = regexp.MustCompile(`^[0-9]{1,78}$`)
	hexadecimal = regexp.MustCompile(`^0[xX][0-9a-fA-F]{1,64}$`)
)

// id rewrites an id or an amount as text.
func (r *normalizer) id(raw json.RawMessage, at string) json.RawMessage {
	text, quoted := textOf(raw)
	if !quoted {
		text = string(dropZeroFraction(raw))
	}
	n, ok := new(big.Int), true
	switch {
	case hexadecimal.MatchString(text) && quoted:
		n, ok = n.SetString(text[2:], 16)
	case whole.MatchString(text):
		n, ok = n.SetString(text, 10)
	default:
		ok = false
	}
	switch {
	case !ok:
		r.invalid(at, "found %s, want a whole number as text, such as \"7\"", clip(raw))
	case !quoted && n.Cmp(big.NewInt(maxExact)) > 0:
		r.invalid(at, "found the number %s: some programs round numbers this long, so write it as text, \"%s\", and check its digits", clip(raw), text)
	}
	return r.encode(raw, n.String(), true)
}

// count rewrites a count as a number.
func (r *normalizer) count(raw json.RawMessage, at string) json.RawMessage {
	text, quoted := textOf(raw)
	if !quoted {
		return dropZeroFraction(raw) // Parse reports mistakes
	}
	n, err := strconv.ParseUint(text, 10, 64)
	if err != nil {
		r.invalid(at, "found %s, want a whole number, such as 2", clip(raw))
	}
	return r.encode(raw, n, true)
}

func (r *normalizer) yesNo(raw json.RawMessage, _ string) json.RawMessage {
	switch text, _ := textOf(raw); strings.ToLower(text) {
	case "true", "yes":
		return json.RawMessage("true")
	case "false", "no":
		return json.RawMessage("false")
	}
	return raw
}

// chain accepts a chain's id in decimal or hexadecimal, its CAIP-2 id or its name.
func (r *normalizer) chain(raw json.RawMessage, at string) json.RawMessage {
	text, quoted := textOf(raw)
	if !quoted {
		return dropZeroFraction(raw)
	}
	id, ok := r.known.chain(text)
	if !ok {
		r.invalid(at, "found %s, want the id of a configured chain: %s", clip(raw), r.known.list())
	}
	return r.encode(raw, id, true)
}

// confirmationCounts rewrites the chains and counts of the confirmations.
func (r *normalizer) confirmationCounts(raw json.RawMessage, at string) json.RawMessage {
	if !strings.HasPrefix(string(raw), "{") {
		return raw
	}
	in := r.object(raw, at)
	out, changed := object{}, false
	for _, given := range in.keys() {
		key, here := given, at+"/"+escape(given)
		if id, ok := r.known.chain(given); ok {
			key = strconv.FormatUint(uint64(id), 10)
		}
		if _, twice := out[key]; twice {
			r.invalid(here, "chain %s is repeated", key)
		}
		out[key] = r.count(in[given], here)
		changed = changed || key != given || string(out[key]) != string(in[given])
	}
	return r.encode(raw, out, changed)
}

// dropZeroFraction changes 7.0, as some programs write 7, to 7.
func dropZeroFraction(raw json.RawMessage) json.RawMessage {
	whole, rest, ok := strings.Cut(string(raw), ".")
	if ok && strings.Trim(rest, "0") == "" {
		return json.RawMessage(whole)
	}
	return raw
}

// textOf decodes a JSON string and trims it.
func textOf(raw json.RawMessage) (string, bool) {
	var s *string
	if json.Unmarshal(raw, &s) != nil || s == nil {
		return "", false
	}
	return strings.TrimSpace(*s), true
}

// clip shortens a value for a message.
func clip(raw json.RawMessage) string {
	if r := []rune(string(raw)); len(r) > 60 {
		return string(r[:60]) + "…"
	}
	return string(raw)
}
