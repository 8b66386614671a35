// Package objectstest has the test suite that every implementation of objects.Store must pass.
package objectstest

import (
	"bytes"
	"context"
	"crypto/sha256"
	"io"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/objects"
)

// Run tests stores that open returns, each of which is empty.
func Run(t *testing.T, open func(*testing.T) objects.Store) {
	for name, test := range map[string]func(*testing.T, objects.Store){
		"an object is read whole and in parts":    readsBack,
		"damaged bytes are not stored":            checksSums,
		"missing objects are not found":           missing,
		"the list is complete and in order":       lists,
		"deleted objects are gone":                deletes,
		"names that could escape are rejected":    names,
		"the last of several writers wins":        writers,
		"a cancelled call ends without an object": cancelled,
	} {
		t.Run(name, func(t *testing.T) { test(t, open(t)) })
	}
}

// RunLarge tests an object that is so large that it is sent in parts.
func RunLarge(t *testing.T, open func(*testing.T) objects.Store) {
	t.Run("large objects arrive whole", func(t *testing.T) { large(t, open(t)) })
}

// Put stores bytes.
func Put(t testing.TB, s objects.Store, name string, b []byte) {
	t.Helper()
	if err := s.Put(context.Background(), name, bytes.NewReader(b), int64(len(b)), nil); err != nil {
		t.Fatalf("put %s: %v", name, err)
	}
}

func get(t *testing.T, s objects.Store, name string, offset, length int64) []byte {
	t.Helper()
	r, err := s.Get(t.Context(), name, offset, length)
	if err != nil {
		t.Fatalf("get %s: %v", name, err)
	}
	defer r.Close()
	b, err := io.ReadAll(r)
	if err != nil {
		t.Fatalf("read %s: %v", name, err)
	}
	return b
}

func readsBack(t *testing.T, s objects.Store) {
	before := time.Now().Add(-time.Minute)
	Put(t, s, "a/b", []byte("first"))
	Put(t, s, "a/b", []byte("0123456789"))
	Put(t, s, "empty", nil)
	for _, c := range []struct {
		offset, length int64
		want           string
	}{{0, -1, "0123456789"}, {0, 10, "0123456789"}, {0, 1, "0"}, {3, 4, "3456"}, {9, -1, "9"}, {4, 0, ""}} {
		if got := get(t, s, "a/b", c.offset, c.length); string(got) != c.want {
			t.Errorf("%d bytes from %d: %q, want %q", c.length, c.offset, got, c.want)
		}
	}
	if got := get(t, s, "empty", 0, -1); len(got) != 0 {
		t.Errorf("empty object has %q", got)
	}
	for _, c := range []struct{ offset, length int64 }{{8, 5}, {11, -1}} {
		r, err := s.Get(t.Context(), "a/b", c.offset, c.length)
		if err == nil {
			_, err = io.ReadAll(r)
			r.Close()
		}
		if err == nil {
			t.Errorf("%d bytes from %d, beyond the end, were read without an error", c.length, c.offset)
		}
	}
	if _, err := objects.ReadAll(t.Context(), s, "a/b", 9); fault.KindOf(err) != fault.TooLarge {
		t.Errorf("ReadAll above the limit: %v", err)
	}
	o, err := s.Head(t.Context(), "a/b")
	if err != nil || o.Name != "a/b" || o.Size != 10 || o.Modified.Before(before) || o.Modified.After(time.Now().Add(time.Minute)) {
		t.Errorf("head: %+v, %v", o, err)
	}
}

func checksSums(t *testing.T, s objects.Store) {
	data := []byte("what was meant")
	sum := sha256.Sum256(data)
	if err := s.Put(t.Context(), "x", strings.NewReader("what was neant"), int64(len(data)), sum[:]); fault.KindOf(err) != fault.Corrupt {
		t.Errorf("other bytes: %v", err)
	}
	if err := s.Put(t.Context(), "x", strings.NewReader("short"), 6, nil); fault.KindOf(err) != fault.Corrupt {
		t.Errorf("fewer bytes: %v", err)
	}
	if _, err := s.Head(t.Context(), "x"); err == nil || fault.KindOf(err) != fault.NotFound {
		t.Errorf("after rejected bytes: %v", err)
	}
	if err := s.Put(t.Context(), "x", bytes.NewReader(data), int64(len(data)), sum[:]); err != nil {
		t.Error(err)
	}
}

func missing(t *testing.T, s objects.Store) {
	Put(t, s, "folder/x", nil)
	for _, name := range []string{"none", "folder", "folder/x/y"} {
		if _, err := s.Head(t.Context(), name); err == nil || fault.KindOf(err) != fault.NotFound {
			t.Errorf("head %s: %v", name, err)
		}
		if _, err := s.Get(t.Context(), name, 0, -1); err == nil || fault.KindOf(err) != fault.NotFound {
			t.Errorf("get %s: %v", name, err)
		}
	}
}

func list(t *testing.T, s objects.Store, prefix, after string) (out []string) {
	t.Helper()
	for o, err := range s.List(t.Context(), prefix, after) {
		if err != nil {
			t.Fatalf("list: %v", err)
		}
		out = append(out, o.Name)
	}
	return out
}

func lists(t *testing.T, s objects.Store) {
	want := []string{"a", "b-c", "b.c", "b/c", "b/d/e", "b0", "ba/c", "c/d"}
	for _, name := range want {
		Put(t, s, name, []byte(name))
	}
	for _, c := range []struct {
		prefix, after string
		want          []string
	}{
		{"", "", want}, {"b/", "", []string{"b/c", "b/d/e"}}, {"b", "", want[1:7]}, {"b/d/", "", []string{"b/d/e"}},
		{"", "b/c", want[4:]}, {"", "b/d", want[4:]}, {"", "b/d/e", want[5:]}, {"b", "b0", []string{"ba/c"}}, {"x", "", nil}, {"", "z", nil},
	} {
		if got := list(t, s, c.prefix, c.after); !slices.Equal(got, c.want) {
			t.Errorf("list of %q after %q: %q, want %q", c.prefix, c.after, got, c.want)
		}
	}
	for o, err := range s.List(t.Context(), "b", "") {
		if err != nil || o.Size != 3 {
			t.Errorf("%+v, %v", o, err)
		}
		break
	}
}

func deletes(t *testing.T, s objects.Store) {
	for _, name := range []string{"a/b/c", "a/d", "e"} {
		Put(t, s, name, []byte(name))
	}
	if err := s.Delete(t.Context(), "a/b/c", "e", "never-there"); err != nil {
		t.Error(err)
	}
	if got := list(t, s, "", ""); !slices.Equal(got, []string{"a/d"}) {
		t.Errorf("left: %q", got)
	}
	if err := s.Delete(t.Context(), "a/d"); err != nil {
		t.Error(err)
	}
	if err := s.Delete(t.Context(), "a/d"); err != nil {
		t.Errorf("deleted again: %v", err)
	}
	Put(t, s, "a/d", nil)
}

func names(t *testing.T, s objects.Store) {
	for _, name := range []string{"", "/a", "a/", "a//b", "..", "a/../b", ".hidden", "a/.b", "a b", "a\\b", "ä", strings.Repeat("a", 300), strings.Repeat("ab/", 300) + "c"} {
		if err := s.Put(t.Context(), name, strings.NewReader("x"), 1, nil); fault.KindOf(err) != fault.Invalid {
			t.Errorf("put %.20q: %v", name, err)
		}
		if _, err := s.Get(t.Context(), name, 0, -1); fault.KindOf(err) != fault.Invalid {
			t.Errorf("get %.20q: %v", name, err)
		}
		if err := s.Delete(t.Context(), name); fault.KindOf(err) != fault.Invalid {
			t.Errorf("delete %.20q: %v", name, err)
		}
	}
}

func writers(t *testing.T, s objects.Store) {
	var all sync.WaitGroup
	for i := range 8 {
		all.Go(func() {
			b := bytes.Repeat([]byte{byte('a' + i)}, 100_000)
			if err := s.Put(context.Background(), "same/name", bytes.NewReader(b), int64(len(b)), nil); err != nil {
				t.Error(err)
			}
		})
	}
	all.Wait()
	if b := get(t, s, "same/name", 0, -1); len(b) != 100_000 || !bytes.Equal(b, bytes.Repeat(b[:1], len(b))) {
		t.Errorf("%d bytes of several writers", len(b))
	}
}

// pattern is a large body that needs no memory.
type pattern int64

func (p pattern) ReadAt(b []byte, at int64) (int, error) {
	n := int(min(int64(len(b)), int64(p)-at))
	for i := range n {
		b[i] = byte((at + int64(i)) / 1000)
	}
	if n < len(b) {
		return n, io.EOF
	}
	return n, nil
}

func large(t *testing.T, s objects.Store) {
	const size = 130<<20 + 7 // three parts
	h := sha256.New()
	if _, err := io.Copy(h, io.NewSectionReader(pattern(size), 0, size)); err != nil {
		t.Fatal(err)
	}
	wrong := sha256.Sum256(nil)
	if err := s.Put(t.Context(), "large", pattern(size), size, wrong[:]); fault.KindOf(err) != fault.Corrupt {
		t.Errorf("wrong sum: %v", err)
	}
	if got := list(t, s, "", ""); len(got) != 0 {
		t.Errorf("stored with a wrong sum: %q", got)
	}
	if err := s.Put(t.Context(), "large", pattern(size), size, h.Sum(nil)); err != nil {
		t.Fatal(err)
	}
	r, err := s.Get(t.Context(), "large", 0, -1)
	if err != nil {
		t.Fatal(err)
	}
	defer r.Close()
	back := sha256.New()
	if n, err := io.Copy(back, r); n != size || err != nil || !bytes.Equal(back.Sum(nil), h.Sum(nil)) {
		t.Errorf("read %d bytes, %v", n, err)
	}
}

func cancelled(t *testing.T, s objects.Store) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if err := s.Put(ctx, "x", strings.NewReader("x"), 1, nil); err == nil {
		t.Error("put succeeded")
	}
	for _, err := range s.List(ctx, "", "") {
		if err == nil {
			t.Error("an object after the end")
		}
	}
	if got := list(t, s, "", ""); len(got) != 0 {
		t.Errorf("left: %q", got)
	}
}
