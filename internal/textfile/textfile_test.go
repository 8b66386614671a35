package textfile_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/textfile"
)

func utf16(text string, little bool) string {
	out := "\xfe\xff"
	if little {
		out = "\xff\xfe"
	}
	for _, r := range text { // below U+10000
		if little {
			out += string([]byte{byte(r), byte(r >> 8)})
		} else {
			out += string([]byte{byte(r >> 8), byte(r)})
		}
	}
	return out
}

func TestTextMayHaveAnyEncoding(t *testing.T) {
	const want = "ä: 1\r\n"
	for name, text := range map[string]string{"plain": want, "byte order mark": "\ufeff" + want, "PowerShell": utf16(want, true), "big endian": utf16(want, false)} {
		if got, err := textfile.Text([]byte(text)); err != nil || string(got) != want {
			t.Errorf("%s: %q, %v", name, got, err)
		}
	}
	for text, want := range map[string]string{"a\nb\nc\xe4\n": "line 3 is not UTF-8", "a\x00b\x00": "without a byte order mark", "PK\x03\x04\x00": "save it as text, or a table as CSV"} {
		if _, err := textfile.Text([]byte(text)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v, want %q", text, err, want)
		}
	}
}

func TestFileErrorsNameTheFileAndLimit(t *testing.T) {
	path := filepath.Join(t.TempDir(), "list.txt")
	if err := os.WriteFile(path, []byte("\ufeff12345"), 0o600); err != nil {
		t.Fatal(err)
	}
	if b, err := textfile.File(path, 8); err != nil || string(b) != "12345" {
		t.Errorf("%q, %v", b, err)
	}
	if _, err := textfile.File(path, 7); err == nil || !strings.Contains(err.Error(), path+": ") || !strings.Contains(err.Error(), "larger than 7 bytes") {
		t.Errorf("a file above the limit: %v", err)
	}
}

func TestSyntaxErrorsHavePositionAndReason(t *testing.T) {
	for text, want := range map[string]string{
		"":                              "empty",
		"{\"allow\": [\n  \"0x1\",\n]}": "line 2, column 8: there is a comma before the closing ]",
		"{\"ä\": 1,}":                   "line 1, column 8: there is a comma before the closing }",
		"{'a': 1}":                      "line 1, column 2: found ': ",
		"{“a”: 1}":                      "line 1, column 2: found “: ",
		"{\n// mine\n\"a\": 1}":         "line 2, column 1: JSON has no comments",
		"{\"a\": 1\n \"b\": 2}":         "line 2, column 2: a comma is missing",
		"{\"a\": [1, 2":                 "still open",
		"{\"a\": \"b\n\"}":              "line 1, column 9: the line ends inside a string",
		"{} {}":                         "line 1, column 4: there is more text after the end",
		"{\"a\": yes}":                  "line 1, column 7: found \"y\", want a value: ",
		"{a: 1}":                        "line 1, column 2: found \"a\", want a key in double quotes",
		"{\n\u00a0\"a\": 1}":            "line 2, column 1: found the invisible character U+00A0: replace it with an ordinary space",
		"{\"ä\":\u200b1}":               "line 1, column 6: found the invisible character U+200B",
		"{\"a\": 1é}":                   "line 1, column 8: found \"é\", which is not allowed here",
	} {
		if err := textfile.JSON([]byte(text)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v, want %q", text, err, want)
		}
	}
	if err := textfile.JSON([]byte(` {"a": [1]} `)); err != nil {
		t.Error(err)
	}
}

func TestLineOfAPointer(t *testing.T) {
	text := []byte("{\"any\": [\n{\"allow\": []},\n{\"a/b~\":\n {\"min\": 0}}]}\n")
	for pointer, want := range map[string]int{"": 0, "/any": 1, "/any/0/allow": 2, "/any/1": 3, "/any/1/a~1b~0": 4, "/any/1/a~1b~0/min": 4, "/any/2": 0, "/none": 0} {
		if got := textfile.Line(text, pointer); got != want {
			t.Errorf("%s: line %d, want %d", pointer, got, want)
		}
	}
}

func TestTypeMismatches(t *testing.T) {
	var into struct {
		Chain uint64   `json:"chain_id"`
		Names []string `json:"names"`
		In    struct {
			On bool `json:"on"`
		} `json:"in"`
	}
	for text, want := range map[string][2]string{
		`{"chain_id": "x"}`:   {"/chain_id", "found text, want a whole number, 0 or more, such as 7"},
		`{"chain_id": -1}`:    {"/chain_id", "found -1, want a whole number, 0 or more, such as 7"},
		`{"names": {}}`:       {"/names", `found an object, want a list, such as ["text"]`},
		`{"in": {"on": "x"}}`: {"/in/on", "found text, want true or false"},
		`[]`:                  {"", `found a list, want an object, such as {"name": "value"}`},
	} {
		if err := textfile.Decode([]byte(text), &into); fault.FieldOf(err) != want[0] || fault.Detail(err) != want[1] {
			t.Errorf("%s: %v", text, err)
		}
	}
}

func FuzzJSON(f *testing.F) {
	f.Add([]byte("{\"a\": [1,]}"), "/a/0")
	f.Add([]byte("'"), "/")
	f.Fuzz(func(t *testing.T, b []byte, pointer string) {
		if textfile.JSON(b) == nil != json.Valid(b) {
			t.Errorf("%q: %v", b, textfile.JSON(b))
		}
		if strings.HasPrefix(pointer, "/") {
			textfile.Line(b, pointer)
		}
	})
}
