package store_test

import (
	"bytes"
	"crypto/rand"
	"os"
	"path/filepath"
	"testing"

	"go.uber.org/zap"
	"go.uber.org/zap/zaptest/observer"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/internal/storage/objects"
	"github.com/streamgate/streamgate/origin/store"
	"github.com/streamgate/streamgate/origin/store/storetest"
)

func require(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// server is a database that can fail over to another one.
type server struct {
	*kv.Mover
	commits *store.Commits
}

func (s server) Update(fn func(kv.Writer) error) error { return s.commits.Update(s.Mover, fn) }

// origin is the storage of a running origin.
type origin struct {
	*store.Objects
	t      *testing.T
	db     *kv.DB
	server server
	store  *store.Store
	bucket objects.Store
	log    *observer.ObservedLogs
}

// tryStart opens a database with the bucket in a folder.
func tryStart(t *testing.T, db *kv.DB, dir string, trust store.Trust) (o *origin, err error) {
	core, log := observer.New(zap.InfoLevel)
	_, engine := db.Movable()
	o = &origin{t: t, log: log, server: server{engine, store.NewCommits(true, func(bucket string) bool { return bucket != "cursor" })}}
	o.db = kv.UseEngine(o.server, zap.NewNop())
	o.Objects, o.bucket, err = store.OpenBucket(t.Context(), store.Bucket{Content: conf.Content{URL: dir}, Rows: o.db, Commits: o.server.commits, Trust: trust, Log: zap.New(core)})
	if err == nil {
		o.store = storetest.Store(t, o.Objects)
	}
	return o, err
}

func start(t *testing.T, db *kv.DB, dir string, trust store.Trust) *origin {
	t.Helper()
	o, err := tryStart(t, db, dir, trust)
	require(t, err)
	return o
}

func (o *origin) failOver(to *kv.DB) {
	_, engine := to.Movable()
	o.server.MoveTo(engine)
}

// publish stores a video of one object, and advances the mark as packaging does.
func (o *origin) publish(id model.VideoID) model.Blob {
	o.t.Helper()
	data := make([]byte, 5000)
	_, _ = rand.Read(data)
	blob, err := o.store.PutBlob(o.t.Context(), id, bytes.NewReader(data))
	require(o.t, err)
	o.sync()
	return blob
}

func (o *origin) drop(id model.VideoID) {
	o.t.Helper()
	_, err := o.store.Drop(o.t.Context(), id)
	require(o.t, err)
}

func (o *origin) change() {
	o.t.Helper()
	require(o.t, o.db.Bucket("members").Put([]byte("ada"), []byte(rand.Text())))
}

func (o *origin) sync() {
	o.t.Helper()
	require(o.t, o.History.Sync(o.t.Context()))
}

func (o *origin) sweep() store.Swept {
	o.t.Helper()
	s, err := o.Sweep(o.t.Context())
	require(o.t, err)
	return s
}

// blocksAfter purges the bucket as if some hours had passed, and returns how many blocks are left.
func (o *origin) blocksAfter(hours int) int {
	o.t.Helper()
	require(o.t, o.Purge(o.t.Context(), hours))
	return len(names(o.t, o.bucket, "blocks/"))
}

func (o *origin) plays(blob model.Blob) {
	o.t.Helper()
	if _, err := o.store.Block(o.t.Context(), blob.CID); err != nil {
		o.t.Errorf("the video does not play: %v", err)
	}
}

// names lists the objects of a bucket.
func names(t *testing.T, b objects.Store, prefix string) (out []string) {
	t.Helper()
	for o, err := range b.List(t.Context(), prefix, "") {
		require(t, err)
		out = append(out, o.Name)
	}
	return out
}

func ownerOf(t *testing.T, dir string) string {
	t.Helper()
	raw, err := os.ReadFile(filepath.Join(dir, store.OwnerObject))
	require(t, err)
	return string(raw)
}

func setOwner(t *testing.T, dir, text string) {
	t.Helper()
	require(t, os.WriteFile(filepath.Join(dir, store.OwnerObject), []byte(text), 0o600))
}

func releaseHold(t *testing.T, dir string) {
	t.Helper()
	if hold, err := store.ReleaseHold(t.Context(), store.Bucket{Content: conf.Content{URL: dir}, Log: zap.NewNop()}); hold == nil || err != nil {
		t.Fatalf("released %v, %v", hold, err)
	}
}
