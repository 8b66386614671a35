package backup_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"iter"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/objects"
	"github.com/streamgate/streamgate/origin/transfer/backup"
	"github.com/streamgate/streamgate/test/harness/tier"
)

func TestDamageIsFoundNamedAndRepaired(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	target, dir := folder(t)
	o := newOrigin(t)
	o.add("one", mega)
	o.add("two", mega)
	a := openArchive(t, target, nil)
	s := create(t, a, o)
	victim := ""
	for name, size := range names(t, target, "data/") {
		if size > mega {
			victim = name
		}
	}
	path := filepath.Join(dir, victim)
	b, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	b[len(b)/2]++
	write(t, path, string(b))
	check := func(all, repair bool) []backup.Problem {
		t.Helper()
		c, err := a.Verify(t.Context(), s, all, repair, quiet)
		if err != nil {
			t.Fatal(err)
		}
		return c.Problems
	}
	if p := check(false, false); len(p) != 0 {
		t.Errorf("the quick check reads objects: %v", p)
	}
	if p := check(true, true); len(p) != 1 || p[0].Object != victim || !strings.HasPrefix(p[0].String(), "video "+p[0].Name+" (Film "+p[0].Name+"): ") {
		t.Errorf("damaged object: %v", p)
	}
	if p := check(false, false); len(p) != 1 || !strings.Contains(p[0].Says, "missing") {
		t.Errorf("missing object: %v", p)
	}
	s = create(t, a, o)
	if p := check(true, false); len(p) != 0 {
		t.Errorf("after another backup: %v", p)
	}
	restore(t, a, s).sameContent(o)
}

func TestBlocksDamagedAtTheOriginAreReportedUntilTheyAreRepaired(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	target, _ := folder(t)
	o := newOrigin(t)
	o.add("film", mega, mega)
	rows := o.blocks.Bucket("blob")
	var key, good []byte
	if err := rows.Scan(nil, nil, func(k, v []byte) (bool, error) {
		key, good = bytes.Clone(k), bytes.Clone(v)
		return len(v) < mega, nil
	}); err != nil || len(good) < mega {
		t.Fatalf("no block found: %v", err)
	}
	a := openArchive(t, target, nil)
	put := func(value []byte) {
		t.Helper()
		if err := rows.Put(key, value); err != nil {
			t.Fatal(err)
		}
	}
	put(good[1:])
	for range 2 {
		s := create(t, a, o)
		c, err := a.Verify(t.Context(), s, true, false, quiet)
		if err != nil || len(c.Problems) != 1 || len(s.Summary().Damaged) != 1 {
			t.Errorf("damaged: %q, problems %v, %v", s.Summary().Damaged, c.Problems, err)
		}
	}
	put(good)
	s := create(t, a, o)
	if d := s.Summary().Damaged; len(d) != 0 {
		t.Errorf("after the repair: %q", d)
	}
	restore(t, a, s).sameContent(o)
}

// lateStore is a place whose server had answered before the caller stopped.
type lateStore struct{ objects.Store }

func (a lateStore) Get(ctx context.Context, name string, offset, length int64) (io.ReadCloser, error) {
	return a.Store.Get(context.WithoutCancel(ctx), name, offset, length)
}

func (a lateStore) List(ctx context.Context, prefix, after string) iter.Seq2[objects.Object, error] {
	return a.Store.List(context.WithoutCancel(ctx), prefix, after)
}

func TestStoppedCheckIsNoSuccess(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	target, _ := folder(t)
	o := newOrigin(t)
	for i := range 20 {
		o.add(model.VideoID(fmt.Sprint("v", i)), 1000)
	}
	a := openArchive(t, lateStore{target}, nil)
	s := create(t, a, o)
	ctx, stop := context.WithCancel(t.Context())
	if c, err := a.Verify(ctx, s, false, false, func(backup.Progress) { stop() }); !errors.Is(err, context.Canceled) {
		t.Errorf("stopped after %d of %d bytes: %v", c.Bytes, s.Bytes(), err)
	}
}
