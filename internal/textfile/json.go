package textfile

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/streamgate/streamgate/internal/fault"
)

// JSON returns an error with line, column and reason if b is not JSON.
func JSON(b []byte) error {
	const op = "internal/textfile.JSON"
	if len(bytes.TrimSpace(b)) == 0 {
		return fault.New(op, fault.Invalid, "empty, want JSON")
	}
	var raw json.RawMessage
	err := json.Unmarshal(b, &raw)
	if err == nil {
		return nil
	}
	var syntax *json.SyntaxError
	if !errors.As(err, &syntax) {
		return fault.As(op, fault.Invalid, err)
	}
	at, why := reason(b, int(syntax.Offset)-1, syntax)
	start := bytes.LastIndexByte(b[:at], '\n') + 1
	return fault.New(op, fault.Invalid, "line %d, column %d: %s", lineOf(b, at), utf8.RuneCount(b[start:at])+1, why)
}

// reason returns the offset of a syntax error and what the author probably did wrong.
func reason(b []byte, at int, err *json.SyntaxError) (int, string) {
	if at >= len(b) || strings.HasPrefix(err.Error(), "unexpected end") {
		return len(b), "the JSON ends here, but a bracket, a brace or a quotation mark is still open"
	}
	at = max(at, 0)
	for at > 0 && !utf8.RuneStart(b[at]) { // the offset is that of a character's last byte
		at--
	}
	before := bytes.TrimRight(b[:at], " \t\r\n")
	missing := strings.Contains(err.Error(), "after object key:value pair") || strings.Contains(err.Error(), "after array element")
	r, _ := utf8.DecodeRune(b[at:])
	switch {
	case (r == ']' || r == '}') && bytes.HasSuffix(before, []byte(",")):
		return len(before) - 1, fmt.Sprintf("there is a comma before the closing %c: remove it", r)
	case r == '\'' || strings.ContainsRune("“”„‘’«»", r):
		return at, fmt.Sprintf("found %c: JSON needs straight double quotes, \"like this\"", r)
	case r == '/' || r == '#':
		return at, "JSON has no comments: remove this one"
	case r == '`':
		return at, "remove the lines with ``` around the JSON"
	case r == '\n' || r == '\r':
		return at, "the line ends inside a string: a quotation mark is missing"
	case missing && (r == '"' || r == '{' || r == '['):
		return at, "a comma is missing before this"
	case strings.Contains(err.Error(), "after top-level value"):
		return at, "there is more text after the end of the JSON: remove it"
	}
	found := fmt.Sprintf("found %q", string(r))
	if !unicode.IsPrint(r) || unicode.IsSpace(r) {
		found = fmt.Sprintf("found the invisible character %U", r)
	}
	if unicode.IsSpace(r) {
		return at, found + ": replace it with an ordinary space"
	}
	switch {
	case strings.Contains(err.Error(), "beginning of object key"):
		return at, found + ", want a key in double quotes, such as \"allow\""
	case strings.Contains(err.Error(), "beginning of value"):
		return at, found + ", want a value: text in double quotes, a number, true, false, a list or an object"
	}
	return at, found + ", which is not allowed here"
}

// Line returns the line of the value at a JSON pointer (RFC 6901), 0 if there is none.
func Line(b []byte, pointer string) int {
	at := 0
	for _, segment := range strings.Split(pointer, "/")[1:] {
		next := member(b[at:], strings.NewReplacer("~1", "/", "~0", "~").Replace(segment))
		if next < 0 {
			return 0
		}
		at += next
	}
	if pointer == "" {
		return 0
	}
	return lineOf(b, at)
}

// member returns the offset of a member or a list entry, -1 if there is none.
func member(b []byte, name string) int {
	dec := json.NewDecoder(bytes.NewReader(b))
	open, err := dec.Token()
	if err != nil {
		return -1
	}
	for n := 0; dec.More(); n++ {
		key := strconv.Itoa(n)
		if open == json.Delim('{') {
			token, err := dec.Token()
			if err != nil {
				return -1
			}
			key, _ = token.(string) // keys are always strings
		}
		from := int(dec.InputOffset())
		if key == name {
			return from + len(b[from:]) - len(bytes.TrimLeft(b[from:], " \t\r\n:,"))
		}
		var skipped json.RawMessage
		if err := dec.Decode(&skipped); err != nil {
			return -1
		}
	}
	return -1
}

// mismatch explains the error for a member of the wrong type. Found is false for other errors.
func mismatch(err error) (pointer, message string, found bool) {
	var wrong *json.UnmarshalTypeError
	if !errors.As(err, &wrong) {
		return "", "", false
	}
	if wrong.Field != "" {
		pointer = "/" + strings.ReplaceAll(wrong.Field, ".", "/")
	}
	return pointer, fmt.Sprintf("found %s, want %s", describe(wrong.Value), expected(wrong)), true
}

// describe names a kind of JSON value, or returns the number in "number 1.5".
func describe(value string) string {
	kind, number, _ := strings.Cut(value, " ")
	if number != "" {
		return number
	}
	word := map[string]string{"string": "text", "number": "a number", "bool": "true or false", "array": "a list", "object": "an object"}[kind]
	if word == "" {
		return value
	}
	return word
}

func expected(e *json.UnmarshalTypeError) string {
	switch kind := e.Type.Kind().String(); {
	case strings.HasPrefix(kind, "int"):
		return "a whole number, such as 7"
	case strings.HasPrefix(kind, "uint"):
		return "a whole number, 0 or more, such as 7"
	case strings.HasPrefix(kind, "float"):
		return "a number, such as 1.5"
	case kind == "bool":
		return "true or false"
	case kind == "string":
		return `text, such as "text"`
	case kind == "slice" || kind == "array":
		return `a list, such as ["text"]`
	}
	return `an object, such as {"name": "value"}`
}
