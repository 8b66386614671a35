package gate

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/textfile"
)

// Read accepts a gate as people and programs write it, and returns it in the form that Parse
// expects and origins store: chains and counts as numbers, ids and amounts as text. A gate in
// that form is returned unchanged. Ambiguous values are rejected with their place, the value
// and an example.
func Read(b []byte, known Known) (json.RawMessage, error) {
	const op = "internal/model/gate.Read"
	b, err := textfile.Text(b)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	if len(b) > maxBytes {
		return nil, fault.At(op, fault.TooLarge, "", "gate is %d bytes, limit %d", len(b), maxBytes)
	}
	if err := textfile.JSON(b); err != nil {
		return nil, fault.Wrap(op, err)
	}
	r := normalizer{parser{known: known}}
	out := r.gate(bytes.TrimSpace(b))
	if r.err != nil {
		return nil, r.err
	}
	_, err = Parse(out, known)
	return out, err
}

// normalizer rewrites values. It leaves unknown ones for Parse to reject.
type normalizer struct{ parser }

// rewriter returns a value in its normal form; at is its JSON pointer.
type rewriter func(raw json.RawMessage, at string) json.RawMessage

func (r *normalizer) gate(b []byte) json.RawMessage {
	return r.members(b, "", 1, map[string]rewriter{
		"confirmations": r.confirmationCounts, "seats_per_token": r.count, "delegates": r.yesNo, "public": r.yesNo, "max_staleness": nil, "recheck": nil,
		"token_bound": func(raw json.RawMessage, at string) json.RawMessage {
			if !strings.HasPrefix(string(raw), "[") {
				return r.yesNo(raw, at)
			}
			return r.each(raw, at, r.collection)
		},
	})
}

// members rewrites the rules in an object, and the keys in more.
func (r *normalizer) members(raw json.RawMessage, at string, depth int, more map[string]rewriter) json.RawMessage {
	if depth > maxDepth+1 {
		return raw // Parse rejects it
	}
	rules := func(raw json.RawMessage, at string) json.RawMessage {
		return r.each(raw, at, func(raw json.RawMessage, at string) json.RawMessage { return r.members(raw, at, depth+1, nil) })
	}
	known := map[string]rewriter{"any": rules, "all": rules, "allow": r.wallets, "erc721": r.collection, "erc1155": r.collection,
		"erc20": r.coins, "erc4907_user": r.collection, "erc5643": r.collection}
	maps.Copy(known, more)
	return r.rewrite(raw, at, known)
}

func (r *normalizer) collection(raw json.RawMessage, at string) json.RawMessage {
	return r.rewrite(raw, at, map[string]rewriter{"chain": r.chain, "contract": r.account, "token_ids": r.ids, "token_id": r.id, "min": r.count,
		"admit_expired": r.yesNo, "implementation": r.account, "salt": nil})
}

func (r *normalizer) coins(raw json.RawMessage, at string) json.RawMessage {
	return r.rewrite(raw, at, map[string]rewriter{"chain": r.chain, "contract": r.account, "min": r.id})
}

// rewrite gives the members of an object their proper names and values.
func (r *normalizer) rewrite(raw json.RawMessage, at string, known map[string]rewriter) json.RawMessage {
	if !strings.HasPrefix(string(raw), "{") {
		return raw
	}
	in := r.object(raw, at)
	out, changed := object{}, false
	for _, given := range in.keys() {
		key := given
		if _, ok := known[key]; !ok {
			key = properName(given, known)
		}
		value, here := in[given], at+"/"+escape(given)
		if known[key] != nil {
			value = known[key](value, here)
		}
		if _, twice := out[key]; twice {
			r.invalid(here, "%q is repeated", key)
		}
		changed = changed || key != given || string(value) != string(in[given])
		out[key] = value
	}
	return r.encode(raw, out, changed)
}

// encode returns v as JSON, or raw if nothing changed.
func (r *normalizer) encode(raw json.RawMessage, v any, changed bool) json.RawMessage {
	if r.err != nil || !changed {
		return raw
	}
	b, err := json.Marshal(v)
	if err != nil {
		r.invalid("", "%v", err)
	}
	return b
}

// properName finds the known key for a variant such as ERC721, tokenIds or max-staleness.
func properName(given string, known map[string]rewriter) string {
	plain := func(s string) string {
		return strings.ToLower(strings.NewReplacer("_", "", "-", "", " ", "").Replace(s))
	}
	for name := range known {
		if plain(name) == plain(given) {
			return name
		}
	}
	return given
}

// each rewrites the entries of a list.
func (r *normalizer) each(raw json.RawMessage, at string, do rewriter) json.RawMessage {
	var in []json.RawMessage
	if !strings.HasPrefix(string(raw), "[") || json.Unmarshal(raw, &in) != nil {
		return raw
	}
	out, changed := make([]json.RawMessage, len(in)), false
	for i, entry := range in {
		out[i] = do(entry, fmt.Sprintf("%s/%d", at, i))
		changed = changed || string(out[i]) != string(entry)
	}
	return r.encode(raw, out, changed)
}
