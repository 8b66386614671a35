package compat

import (
	"bytes"
	"encoding/json"

	"github.com/streamgate/streamgate/internal/fault"
)

// First is the format of records without a format number.
const First = 1

// Check fails with Unsupported if a record's format is newer than newest, the last one that the
// caller can read. What names the record in the message.
func Check(what string, format, newest int) error {
	if format <= newest {
		return nil
	}
	return fault.New("internal/storage/compat.Check", fault.Unsupported,
		"%s has format %d and this release reads formats up to %d; nothing was changed: run the release that wrote it, or a newer one", what, format, newest)
}

// Rewrite returns the JSON of now with the members of the old record that T has no field for. In
// a changed list, the unchanged elements keep such members, even if they moved. Old may be empty.
func Rewrite[T any](old []byte, now T) ([]byte, error) {
	const op = "internal/storage/compat.Rewrite"
	next, err := json.Marshal(now)
	if err != nil {
		return nil, fault.As(op, fault.Invalid, err)
	}
	if len(old) == 0 {
		return next, nil
	}
	var was T
	if err := json.Unmarshal(old, &was); err != nil {
		return nil, fault.As(op, fault.Corrupt, err)
	}
	known, err := json.Marshal(was)
	if err != nil {
		return nil, fault.As(op, fault.Corrupt, err)
	}
	if bytes.Equal(known, old) {
		return next, nil
	}
	return merge(old, known, next), nil
}

// merge adds to next the members that old has and known lacks. Known is old as this release
// decodes it.
func merge(old, known, next json.RawMessage) json.RawMessage {
	if bytes.Equal(known, next) {
		return old
	}
	var out any
	switch {
	case isA('{', old, known, next):
		o, k, n := read[map[string]json.RawMessage](old), read[map[string]json.RawMessage](known), read[map[string]json.RawMessage](next)
		for name, value := range o {
			_, isKnown := k[name]
			now, has := n[name]
			switch {
			case isKnown && has:
				n[name] = merge(value, k[name], now)
			case !isKnown && !has:
				n[name] = value
			}
		}
		out = n
	case isA('[', old, known, next):
		o, k, n := read[[]json.RawMessage](old), read[[]json.RawMessage](known), read[[]json.RawMessage](next)
		out = keep(o, k, n)
	default:
		return next
	}
	raw, _ := json.Marshal(out) // cannot fail: all parts are valid JSON
	return raw
}

// keep replaces each unchanged element of next by the original in old, even if it has moved.
func keep(old, known, next []json.RawMessage) []json.RawMessage {
	at := map[string][]int{} // known element to its indexes in old
	for i := range min(len(old), len(known)) {
		at[string(known[i])] = append(at[string(known[i])], i)
	}
	for i, now := range next {
		if places := at[string(now)]; len(places) > 0 {
			next[i], at[string(now)] = old[places[0]], places[1:]
		}
	}
	return next
}

// isA reports whether all values start with bracket.
func isA(bracket byte, values ...json.RawMessage) bool {
	for _, v := range values {
		if v = bytes.TrimSpace(v); len(v) == 0 || v[0] != bracket {
			return false
		}
	}
	return true
}

// read decodes JSON that has been decoded before, so it cannot fail.
func read[T any](raw json.RawMessage) (v T) {
	_ = json.Unmarshal(raw, &v)
	return v
}
