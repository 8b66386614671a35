package schema_test

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/api/schema/librarytest"
)

func TestCallsKnowTheirRoutes(t *testing.T) {
	calls := librarytest.Library(t)
	for name, want := range map[string]string{"GetBook": "GET /v1/books/{book}", "UpdateBook": "PATCH /v1/books/{book}", "SetRule": "PUT /v1/books/{book}/rule"} {
		if got := calls[name].Route(); got != want {
			t.Errorf("%s: %s", name, got)
		}
	}
	if names := calls["SetRule"].Names(); len(names) != 1 || names[0] != "book" {
		t.Errorf("%q", names)
	}
}

func TestAnswersHaveTheWantedFields(t *testing.T) {
	const book = `{"id":"b1","title":"One","size_bytes":9007199254740993,"rule":{"any":[{"min":1,"max":2},{"max":3}]},"chapters":[{"title":"A","at":1},{"title":"B","at":2}],"labels":{"a":"1","b":"2"}}`
	for _, c := range []struct{ call, fields, answer, want string }{
		{"GetBook", "id", book, `{"id":"b1"}`},
		{"GetBook", "size_bytes,id", book, `{"id":"b1","size_bytes":9007199254740993}`},
		{"GetBook", "chapters.title", book, `{"chapters":[{"title":"A"},{"title":"B"}]}`},
		{"GetBook", "chapters.title,chapters", book, `{"chapters":[{"title":"A","at":1},{"title":"B","at":2}]}`},
		{"GetBook", "chapters,chapters.title", book, `{"chapters":[{"title":"A","at":1},{"title":"B","at":2}]}`},
		{"GetBook", "rule.any.max,labels.b", book, `{"labels":{"b":"2"},"rule":{"any":[{"max":2},{"max":3}]}}`},
		{"GetBook", "added_at", book, `{}`},
		{"GetBook", "labels.a.b,labels.c", `{"labels":{"a":"1","a.b":"2","c":"3"}}`, `{"labels":{"a.b":"2","c":"3"}}`},
		{"ListBooks", "id", `{"books":[` + book + `],"next_page_token":"x"}`, `{"books":[{"id":"b1"}],"next_page_token":"x"}`},
		{"ListBooks", "id", `{"books":[]}`, `{"books":[]}`},
		{"SetRule", "any.min", `{"any":[{"min":1,"max":2}]}`, `{"any":[{"min":1}]}`},
	} {
		call := librarytest.Library(t)[c.call]
		fields, err := call.Fields(c.fields)
		if err != nil {
			t.Errorf("%s: %v", c.fields, err)
			continue
		}
		if got, err := call.Keep(fields, []byte(c.answer)); err != nil || string(got) != c.want {
			t.Errorf("%s of %s: %s, want %s; %v", c.fields, c.call, got, c.want, err)
		}
	}
}

func TestUnknownFieldsAreNamed(t *testing.T) {
	call := librarytest.Library(t)["GetBook"]
	for _, fields := range []string{"name", "id,name", "chapters.name", "title.name", "", "id,", strings.Repeat("id,", 100) + "id"} {
		_, err := call.Fields(fields)
		if fault.KindOf(err) != fault.Invalid || fault.FieldOf(err) != "fields" {
			t.Errorf("%.20q: %v", fields, err)
		}
		if strings.Contains(fields, "name") && !strings.Contains(err.Error(), "name") {
			t.Errorf("%q: the error does not name the field: %v", fields, err)
		}
	}
}

func TestMaskNamesWhatAPatchSets(t *testing.T) {
	call := librarytest.Library(t)["UpdateBook"]
	for _, c := range []struct{ mask, body, want string }{
		{"title", `{"title":"New","listed":true}`, `{"title":"New"}`},
		{"title,listed,size_bytes,chapters,labels", `{}`, `{"chapters":[],"labels":null,"listed":false,"size_bytes":0,"title":""}`},
		{"title", `{"title":null}`, `{"title":""}`},
		{"listed", ``, `{"listed":false}`},
		{"labels.a.b,labels.c", `{"labels":{"a.b":"1","x":"2"}}`, `{"labels":{"a.b":"1","c":null}}`},
		{"labels,labels.c", `{"labels":{"x":"2"}}`, `{"labels":{"x":"2"}}`},
		{"title", `{"Title":"New","LISTED":true}`, `{"title":"New"}`},
		{"*", `{"title":"New"}`, `{"chapters":[],"labels":null,"listed":false,"size_bytes":0,"title":"New"}`},
		{"title", `{"title":"New","titel":1}`, `{"titel":1,"title":"New"}`}, // the handler refuses the misspelt name
		{"title", `{"title":`, `{"title":`},                                 // and says where the JSON ends
	} {
		if got, err := call.Masked(c.mask, []byte(c.body)); err != nil || string(got) != c.want {
			t.Errorf("%s on %s: %s, want %s; %v", c.mask, c.body, got, c.want, err)
		}
	}
	if got, err := librarytest.Library(t)["UpdateChapter"].Masked("at", []byte(`{"title":"A"}`)); err != nil || string(got) != `{"at":0}` {
		t.Errorf("%s, %v", got, err)
	}
	for _, mask := range []string{"name", "book", "update_mask", "chapters.title", "title,", strings.Repeat("title,", 100) + "title"} {
		if _, err := call.Masked(mask, []byte(`{}`)); fault.KindOf(err) != fault.Invalid || fault.FieldOf(err) != "update_mask" {
			t.Errorf("%.20q: %v", mask, err)
		}
	}
}

func FuzzMasks(f *testing.F) {
	f.Add("id,chapters.title", `{"id":"b1","chapters":[{"title":"A"}]}`)
	f.Add("title,labels.a", `{"title":null,"labels":{"a":1}}`)
	f.Add("*", `[{}]`)
	calls := librarytest.Library(f)
	f.Fuzz(func(t *testing.T, names, body string) {
		if !json.Valid([]byte(body)) {
			return
		}
		get, patch := calls["GetBook"], calls["UpdateBook"]
		if fields, err := get.Fields(names); err == nil {
			if kept, err := get.Keep(fields, []byte(body)); err == nil && !json.Valid(kept) {
				t.Errorf("%q keeps %q of %q", names, kept, body)
			}
		}
		if set, err := patch.Masked(names, []byte(body)); err == nil && !json.Valid(set) {
			t.Errorf("%q sets %q with %q", names, set, body)
		}
	})
}
