package kvtest

import (
	"errors"
	"fmt"
	"maps"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

func together(t *testing.T, db *kv.DB) {
	a, b := db.Bucket("a"), db.Bucket("b")
	must(t, errors.Join(a.Put([]byte("x"), []byte("1")), b.Put([]byte("x"), []byte("2")), b.WithFormat(7).Put([]byte("new"), []byte("3"))))
	must(t, b.PutTTL([]byte("empty"), nil, 3600e9))
	refs := []kv.Ref{{Bucket: b, Key: []byte("x")}, {Bucket: a, Key: []byte("missing")}, {Bucket: a, Key: []byte("x")}, {Bucket: b, Key: []byte("new")}, {Bucket: b, Key: []byte("empty")}}
	got := map[int]string{}
	must(t, db.Read(refs, func(i int, value []byte, err error) error {
		got[i] = string(value)
		if err != nil {
			got[i] = fault.KindOf(err).String()
		}
		return nil
	}))
	if want := map[int]string{0: "2", 2: "1", 3: "unsupported", 4: ""}; !maps.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
	own := fault.New("test", fault.Invalid, "no")
	if err := db.Read(refs[:1], func(int, []byte, error) error { return own }); fault.KindOf(err) != fault.Invalid {
		t.Errorf("the caller's own error became %v", err)
	}
	must(t, db.Read(nil, nil))
}

func folders(t *testing.T, db *kv.DB) {
	b := db.Bucket("b")
	for _, k := range []string{"o/a/1", "o/a/2", "o/a-b/1", "o/b/1/2", "o/c", "o/d/", "o/\xff/1", "p/e/1"} {
		must(t, b.Put([]byte(k), nil))
	}
	must(t, db.Bucket("c").Put([]byte("o/f/1"), nil))
	got, err := b.Folders([]byte("o/"))
	if want := `["a-b" "a" "b" "d" "\xff"]`; err != nil || fmt.Sprintf("%q", got) != want {
		t.Errorf("got %q, %v; want %s", got, err, want)
	}
}
