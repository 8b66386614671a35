package backup_test

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"sync/atomic"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/internal/storage/objects"
	"github.com/streamgate/streamgate/origin/store"
	"github.com/streamgate/streamgate/origin/transfer/backup"
)

// origin is a small origin without a node.
type origin struct {
	t          *testing.T
	db, events *kv.DB
	blocks     *kv.DB // of content
	content    *store.Store
	conf       conf.Config
	blobs      map[model.VideoID][]model.Blob
}

// openDB opens a database in memory, which takes values of less than 1 MiB.
func openDB(t *testing.T) *kv.DB {
	t.Helper()
	db, err := kv.Open(kv.Config{CacheBytes: 1 << 20})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := db.Close(); err != nil {
			t.Error(err)
		}
	})
	return db
}

func newOrigin(t *testing.T) *origin {
	t.Helper()
	dir := t.TempDir()
	o := &origin{t: t, conf: conf.Default(), blobs: map[model.VideoID][]model.Blob{}}
	o.conf.Node.Name, o.conf.Node.DataDir = "origin-1", dir
	o.db, o.events, o.blocks = openDB(t), openDB(t), openDB(t)
	var err error
	o.content, err = store.New(store.Config{}, store.NewKV(o.blocks, "blob"), store.NewMetrics(prometheus.NewRegistry()))
	if err != nil {
		t.Fatal(err)
	}
	return o
}

// mega is a large block.
const mega = 1_000_000

// add stores random blocks for a video.
func (o *origin) add(id model.VideoID, sizes ...int) {
	o.t.Helper()
	for _, size := range sizes {
		b := make([]byte, size)
		_, _ = rand.NewChaCha8([32]byte([]byte(fmt.Sprintf("%-20s%12d", id, len(o.blobs[id]))))).Read(b) // never fails
		blob, err := o.content.PutBlob(o.t.Context(), id, bytes.NewReader(b))
		if err != nil {
			o.t.Fatal(err)
		}
		o.blobs[id] = append(o.blobs[id], blob)
	}
}

func (o *origin) put(db *kv.DB, bucket, key, value string) {
	o.t.Helper()
	if err := db.Bucket(bucket).Put([]byte(key), []byte(value)); err != nil {
		o.t.Fatal(err)
	}
}

func (o *origin) source() backup.Source {
	return backup.NodeSource(o.conf, "v1", backup.Databases{DB: o.db, Events: o.events}, o.content, func(id model.VideoID) (string, error) { return "Film " + string(id), nil })
}

func quiet(backup.Progress) {}

var key = []byte("correct horse battery staple\n")

func openArchive(t *testing.T, target objects.Store, now func() time.Time) *backup.Archive {
	t.Helper()
	a, err := backup.Open(t.Context(), backup.Config{Objects: target, Key: key, Now: now}, true)
	if err != nil {
		t.Fatal(err)
	}
	return a
}

func folder(t *testing.T) (objects.Store, string) {
	t.Helper()
	dir := t.TempDir()
	s, err := objects.Open(objects.Config{URL: dir})
	if err != nil {
		t.Fatal(err)
	}
	return s, dir
}

func create(t *testing.T, a *backup.Archive, o *origin) backup.Snapshot {
	t.Helper()
	s, err := a.Create(t.Context(), o.source(), quiet)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// restored is an empty origin for a backup.
type restored struct {
	*origin
	files map[string]*bytes.Buffer
}

type closer struct{ io.Writer }

func (closer) Close() error { return nil }

func restore(t *testing.T, a *backup.Archive, s backup.Snapshot) *restored {
	t.Helper()
	r := &restored{newOrigin(t), map[string]*bytes.Buffer{}}
	problems, err := a.Restore(t.Context(), s, backup.Target{
		File: func(f backup.File) (io.WriteCloser, error) {
			r.files[f.Name] = &bytes.Buffer{}
			return closer{r.files[f.Name]}, nil
		},
		Database: func(name string) (*kv.DB, error) { return map[string]*kv.DB{"db": r.db, "events": r.events}[name], nil },
		Content:  func() (*store.Store, error) { return r.content, nil },
	}, false, quiet)
	if err != nil || len(problems) != 0 {
		t.Fatal(problems, err)
	}
	return r
}

// rows returns all rows of a database as text.
func rows(t *testing.T, db *kv.DB) map[string]string {
	t.Helper()
	out := map[string]string{}
	err := db.Export(func(string) bool { return false }, func(r kv.StoredRow) error {
		out[string(r.Key)] = fmt.Sprintf("%d %x", r.Format, r.Value)
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return out
}

func (o *origin) sameContent(than *origin) {
	o.t.Helper()
	for id := range than.blobs {
		want, err := than.content.Hashes(o.t.Context(), id)
		if err != nil {
			o.t.Fatal(err)
		}
		got, err := o.content.Hashes(o.t.Context(), id)
		if err != nil || !bytes.Equal(got, want) {
			o.t.Errorf("video %s has %d bytes of hashes, want %d (%v)", id, len(got), len(want), err)
		}
		for at := 0; at < len(got); at += store.HashBytes {
			if _, err := o.content.AppendBlock(nil, got[at:at+store.HashBytes]); err != nil {
				o.t.Error(err)
			}
		}
	}
}

// names lists the objects of an archive with their sizes.
func names(t *testing.T, s objects.Store, prefix string) map[string]int64 {
	t.Helper()
	out := map[string]int64{}
	for o, err := range s.List(t.Context(), prefix, "") {
		if err != nil {
			t.Fatal(err)
		}
		out[o.Name] = o.Size
	}
	return out
}

func sum(m map[string]int64) (n int64) {
	for v := range maps.Values(m) {
		n += v
	}
	return n
}

// failing is a store that fails after some puts.
type failing struct {
	objects.Store
	left atomic.Int32
}

func (f *failing) Put(ctx context.Context, name string, body io.ReaderAt, size int64, sum []byte) error {
	if f.left.Add(-1) < 0 {
		return fault.New("test", fault.Unavailable, "the server is gone")
	}
	return f.Store.Put(ctx, name, body, size, sum)
}

func write(t *testing.T, path, content string) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
}
