package textfile

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"strconv"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
)

// Decode reads one JSON object into v. It rejects members that v does not have, so that a
// misspelt name is not ignored. Errors are Invalid, with a JSON pointer if possible.
func Decode(b []byte, v any) error {
	dec := json.NewDecoder(bytes.NewReader(b))
	dec.DisallowUnknownFields()
	return decode(b, dec, v)
}

// DecodeNewer is Decode for JSON that a newer release may have written: it ignores members
// that v does not have.
func DecodeNewer(b []byte, v any) error { return decode(b, json.NewDecoder(bytes.NewReader(b)), v) }

func decode(b []byte, dec *json.Decoder, v any) error {
	const op = "internal/textfile.Decode"
	if len(bytes.TrimSpace(b)) == 0 {
		return fault.New(op, fault.Invalid, "the body is empty, want a JSON object")
	}
	if err := dec.Decode(v); err != nil {
		return explain(op, b, err)
	}
	if _, err := dec.Token(); !errors.Is(err, io.EOF) {
		return fault.New(op, fault.Invalid, "there is more text after the JSON object")
	}
	return nil
}

func explain(op string, b []byte, err error) error {
	if pointer, message, ok := mismatch(err); ok {
		return fault.At(op, fault.Invalid, pointer, "%s", message)
	}
	if name, is := strings.CutPrefix(err.Error(), "json: unknown field "); is {
		if plain, uerr := strconv.Unquote(name); uerr == nil {
			// Bodies are flat, so the field is at the top level.
			return fault.At(op, fault.Invalid, "/"+strings.NewReplacer("~", "~0", "/", "~1").Replace(plain), "unknown field %s", name)
		}
	}
	if syntax := JSON(b); syntax != nil {
		return fault.Wrap(op, syntax)
	}
	return fault.As(op, fault.Invalid, err)
}
