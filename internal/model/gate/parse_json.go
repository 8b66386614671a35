package gate

import (
	"bytes"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"time"
)

// object is a JSON object without repeated keys.
type object map[string]json.RawMessage

func (o object) keys() []string { return slices.Sorted(maps.Keys(o)) }

// need returns the value of a required key.
func (o object) need(p *parser, at, key string) json.RawMessage {
	raw, ok := o[key]
	if !ok {
		p.invalid(at+"/"+escape(key), "is missing, want for example \"%s\": %s", key, example(at+"/"+key, `"7"`))
	}
	return raw
}

// object parses an object and rejects repeated keys. Other programs might use the first of
// two values where encoding/json silently uses the last.
func (p *parser) object(b []byte, at string) object {
	if p.err != nil {
		return nil
	}
	dec := json.NewDecoder(bytes.NewReader(b))
	if tok, err := dec.Token(); err != nil || tok != json.Delim('{') {
		p.invalid(at, "found %s, want a JSON object, such as %s", clip(b), example(at, `{"allow": ["0x…"]}`))
		return nil
	}
	out := object{}
	for dec.More() {
		tok, err := dec.Token()
		if err != nil {
			p.invalid(at, "%v", err)
			return nil
		}
		key := tok.(string) // keys are always strings
		var raw json.RawMessage
		if err := dec.Decode(&raw); err != nil {
			p.invalid(at+"/"+escape(key), "%v", err)
			return nil
		}
		if _, twice := out[key]; twice {
			p.invalid(at+"/"+escape(key), "key %q is repeated", key)
			return nil
		}
		out[key] = raw
	}
	if _, err := dec.Token(); err != nil {
		p.invalid(at, "%v", err)
	} else if dec.More() {
		p.invalid(at, "there is more text after the object")
	}
	return out
}

// example returns a valid value for the key at the end of a pointer, or def.
func example(at, def string) string {
	switch at[strings.LastIndexByte(at, '/')+1:] {
	case "allow":
		return `["0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed"]`
	case "any", "all":
		return `[{"allow": ["0x…"]}]`
	case "confirmations":
		return `{"1": 2}`
	case "chain":
		return "1"
	case "contract", "implementation":
		return `"0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed"`
	case "max_staleness", "recheck":
		return `"30s"`
	case "erc721", "erc1155", "erc20", "erc4907_user", "erc5643":
		return `{"chain": 1, "contract": "0x…"}`
	}
	return def
}

func (p *parser) onlyKeys(o object, at string, keys ...string) {
	for _, k := range o.keys() {
		if !slices.Contains(keys, k) {
			p.invalid(at+"/"+escape(k), "unknown key %q, want one of %s", k, strings.Join(keys, ", "))
		}
	}
}

func (p *parser) list(raw json.RawMessage, at string, most int) []json.RawMessage {
	var out []json.RawMessage
	if p.err != nil {
		return nil
	}
	switch err := json.Unmarshal(raw, &out); {
	case err != nil || out == nil:
		p.invalid(at, "found %s, want a list, such as %s", clip(raw), example(at, `["7"]`))
	case len(out) == 0:
		p.invalid(at, "is an empty list")
	case len(out) > most:
		p.invalid(at, "has %d items, limit %d", len(out), most)
	}
	if p.err != nil {
		return nil
	}
	return out
}

func (p *parser) text(raw json.RawMessage, at string) string {
	var s *string
	if p.err == nil && (json.Unmarshal(raw, &s) != nil || s == nil) {
		p.invalid(at, "found %s, want text, such as %s", clip(raw), example(at, `"7"`))
	}
	if s == nil {
		return ""
	}
	return *s
}

func (p *parser) number(raw json.RawMessage, at string) uint64 {
	var n *uint64
	if p.err == nil && (json.Unmarshal(raw, &n) != nil || n == nil) {
		p.invalid(at, "found %s, want a whole number, 0 or more, such as 2", clip(raw))
	}
	if n == nil {
		return 0
	}
	return *n
}

func (p *parser) boolean(raw json.RawMessage, at string) bool {
	var v *bool
	if p.err == nil && (json.Unmarshal(raw, &v) != nil || v == nil) {
		p.invalid(at, "found %s, want true or false", clip(raw))
	}
	return v != nil && *v
}

func (p *parser) duration(raw json.RawMessage, at string, least, most time.Duration) time.Duration {
	d, err := time.ParseDuration(p.text(raw, at))
	if p.err == nil && (err != nil || d < least || d > most) {
		p.invalid(at, "%s: want a duration from %v to %v, such as \"30s\"", raw, least, most)
	}
	return d
}

// escape encodes a key for a JSON pointer (RFC 6901, 3).
func escape(k string) string {
	return strings.NewReplacer("~", "~0", "/", "~1").Replace(k)
}
