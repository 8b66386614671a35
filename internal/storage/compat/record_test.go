package compat_test

import (
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/compat"
)

type part struct {
	Name string `json:"name"`
}

type row struct {
	Title string `json:"title"`
	Note  string `json:"note,omitempty"`
	Part  *part  `json:"part,omitempty"`
	List  []part `json:"list,omitempty"`
}

func TestRewriteKeepsUnknownMembers(t *testing.T) {
	for _, c := range []struct {
		name, old string
		now       row
		want      string
	}{
		{"a first record", ``, row{Title: "a"}, `{"title":"a"}`},
		{"nothing unknown", `{"title":"a","note":"n"}`, row{Title: "b"}, `{"title":"b"}`},
		{"a new member", `{"title":"a","new":{"x":[1]}}`, row{Title: "b"}, `{"new":{"x":[1]},"title":"b"}`},
		{"a known member that was cleared", `{"title":"a","note":"n","new":1}`, row{Title: "a"}, `{"new":1,"title":"a"}`},
		{"a new member of a part", `{"title":"a","part":{"name":"p","new":1}}`, row{Title: "b", Part: &part{"q"}}, `{"part":{"name":"q","new":1},"title":"b"}`},
		{"a part that is gone", `{"title":"a","part":{"name":"p","new":1}}`, row{Title: "a"}, `{"title":"a"}`},
		{"an unchanged list", `{"title":"a","list":[{"name":"p","new":1}]}`, row{Title: "b", List: []part{{"p"}}}, `{"list":[{"name":"p","new":1}],"title":"b"}`},
		{"a list with one change", `{"title":"a","list":[{"name":"p","new":1},{"name":"q","new":2}]}`, row{Title: "a", List: []part{{"p"}, {"r"}, {"s"}}},
			`{"list":[{"name":"p","new":1},{"name":"r"},{"name":"s"}],"title":"a"}`},
		{"a list in another order", `{"title":"a","list":[{"name":"p","new":1},{"name":"q","new":2},{"name":"q","new":3}]}`, row{Title: "a", List: []part{{"q"}, {"q"}, {"p"}}},
			`{"list":[{"name":"q","new":2},{"name":"q","new":3},{"name":"p","new":1}],"title":"a"}`},
		{"no change", `{"new":1, "title":"a"}`, row{Title: "a"}, `{"new":1, "title":"a"}`},
		{"a number too large for a float", `{"title":"a","new":18446744073709551615}`, row{Title: "b"}, `{"new":18446744073709551615,"title":"b"}`},
	} {
		t.Run(c.name, func(t *testing.T) {
			got, err := compat.Rewrite([]byte(c.old), c.now)
			if err != nil || string(got) != c.want {
				t.Errorf("%s, %v, want %s", got, err, c.want)
			}
		})
	}
	if _, err := compat.Rewrite([]byte(`{"title":`), row{}); fault.KindOf(err) != fault.Corrupt {
		t.Errorf("a broken record is replaced: %v", err)
	}
}

func TestNewerFormatsAreRejected(t *testing.T) {
	for _, format := range []int{0, 1, 2} {
		if err := compat.Check("upload x", format, 2); err != nil {
			t.Errorf("format %d: %v", format, err)
		}
	}
	err := compat.Check("upload x", 3, 2)
	if fault.KindOf(err) != fault.Unsupported || !strings.Contains(err.Error(), "upload x has format 3") || !strings.Contains(err.Error(), "run the release") {
		t.Errorf("%v", err)
	}
}
