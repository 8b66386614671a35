package migrate_test

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/ingest/upload"
	"github.com/streamgate/streamgate/origin/store"
	"github.com/streamgate/streamgate/origin/transfer/migrate"
	"github.com/streamgate/streamgate/test/harness/pgtest"
)

// silent are the events of an upload server without videos.
type silent struct{}

func (silent) Created(context.Context, upload.Info) (model.VideoID, error) { return "v1", nil }
func (silent) Progress(upload.Info)                                        {}
func (silent) Completed(context.Context, upload.Info) error                { return nil }
func (silent) Terminated(upload.Info)                                      {}

// origin is a small origin with data of each kind.
type origin struct {
	t            *testing.T
	conf         conf.Config
	rows, events *kv.DB
	from         migrate.Origin
	video        []byte
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func start(t *testing.T, database string) *origin {
	t.Helper()
	dir := t.TempDir()
	o := &origin{t: t, conf: conf.Default(), video: make([]byte, 3_500_000)}
	_, _ = rand.Read(o.video) // never fails
	o.conf.Node = conf.Node{Name: "origin-1", Region: "lab", DataDir: filepath.Join(dir, "data"), MinFreeBytes: 64 << 20, IndexBytes: 1 << 30}
	o.conf.Roles = []model.Role{model.OriginRole}
	pair := conf.KeyPair{Cert: "cert", Key: "key"}
	o.conf.Cluster.Bootstrap, o.conf.Cluster.GossipKey, o.conf.Cluster.Secret, o.conf.Cluster.TLS = true, "key", "secret", conf.TLS{Cert: "cert", Key: "key", CA: "ca"}
	o.conf.Origin.TLS, o.conf.Origin.AdminTokenFile, o.conf.Origin.MasterKeyFile, o.conf.Origin.PublicURL = pair, "token", "master", "https://films.test"
	must(t, os.WriteFile(filepath.Join(dir, "database"), []byte(database+"\n"), 0o600))
	open := func(name string) (*kv.DB, *kv.Mover) {
		db, err := kv.Open(kv.Config{Dir: filepath.Join(o.conf.Node.DataDir, name)})
		must(t, err)
		t.Cleanup(func() { _ = db.Close() })
		return db.Movable()
	}
	var rows, events *kv.Mover
	o.rows, rows = open("db")
	o.events, events = open("events")
	blobs, _ := open("blobs")
	mover := store.NewMover(store.NewKV(blobs, "blob"))
	content, err := store.New(store.Config{Verify: true}, mover, store.NewMetrics(prometheus.NewRegistry()))
	must(t, err)
	uploads, err := upload.New(upload.Config{Dir: filepath.Join(o.conf.Node.DataDir, "uploads"), MinFree: 1}, silent{}, upload.NewMetrics(prometheus.NewRegistry()))
	must(t, err)
	history, err := store.Local{Rows: o.rows, Blobs: blobs, Log: zap.NewNop()}.Open(t.Context())
	must(t, err)
	o.from = migrate.Origin{Databases: []migrate.Database{{DB: o.rows, Mover: rows}, {DB: o.events, Mover: events}}, Content: content, ContentMover: mover,
		History: history, Uploads: uploads, Title: func(model.VideoID) string { return "Film" }}

	for i := range 5000 {
		must(t, o.rows.Import([]kv.StoredRow{{Key: fmt.Appendf(nil, "catalog_videos\x00%04d", i), Value: []byte("video")}}))
	}
	must(t, o.rows.Bucket("key").Put([]byte("v1"), []byte("wrapped")))
	must(t, o.rows.Bucket("catalog_nonces").PutTTL([]byte("used"), nil, time.Hour))
	must(t, o.rows.Bucket("receipt").Put([]byte("r"), []byte("of an edge")))
	must(t, o.events.Bucket("event").WithFormat(3).Put([]byte("e"), []byte("happened")))
	_, err = content.PutBlob(t.Context(), "v1", bytes.NewReader(o.video))
	must(t, err)
	o.upload("", 10, "01234")
	return o
}

// upload sends bytes at the end of an upload, or of a new one, and returns its path.
func (o *origin) upload(path string, size int, body string) string {
	o.t.Helper()
	send := func(method, path, body string, headers ...string) *http.Response {
		r := httptest.NewRequestWithContext(o.t.Context(), method, path, strings.NewReader(body))
		r.Header.Set("Tus-Resumable", "1.0.0")
		r.Header.Set("Content-Type", "application/offset+octet-stream")
		for i := 0; i < len(headers); i += 2 {
			r.Header.Set(headers[i], headers[i+1])
		}
		w := httptest.NewRecorder()
		o.from.Uploads.ServeHTTP(w, r)
		return w.Result()
	}
	if path == "" {
		got := send(http.MethodPost, "/v1/uploads", body, "Upload-Length", strconv.Itoa(size))
		if got.StatusCode != http.StatusCreated {
			o.t.Fatalf("new upload: %d", got.StatusCode)
		}
		return got.Header.Get("Location")
	}
	at := send(http.MethodHead, path, "").Header.Get("Upload-Offset")
	if got := send(http.MethodPatch, path, body, "Upload-Offset", at); got.StatusCode != http.StatusNoContent {
		o.t.Errorf("upload at %s: %d", at, got.StatusCode)
	}
	return path
}

func (o *origin) target(t *testing.T) migrate.Target {
	return migrate.Target{DatabaseFile: filepath.Join(o.conf.Node.DataDir, "../database"), ContentURL: filepath.Join(t.TempDir(), "content")}
}

func (o *origin) move(ctx context.Context, to migrate.Target) (*migrate.Destination, migrate.Summary, error) {
	return migrate.Run(ctx, o.conf, to, o.from, zap.NewNop(), func(migrate.Progress) {})
}

// all returns the rows of a database as text.
func all(t *testing.T, db *kv.DB) map[string]string {
	t.Helper()
	out := map[string]string{}
	must(t, db.Export(func(string) bool { return false }, func(r kv.StoredRow) error {
		out[string(r.Key)] = fmt.Sprint(hex.EncodeToString(r.Value), r.Format, r.Expires.Unix())
		return nil
	}))
	return out
}

func TestOriginMovesWhileItIsUsed(t *testing.T) {
	o := start(t, pgtest.Start(t).Database(t))
	want := all(t, o.rows)
	delete(want, "database\x00marks of blobs") // they stay with the data folder
	for k, v := range all(t, o.events) {
		want[k] = v
	}
	film := o.upload("", 2000, "a")
	ctx, stop := context.WithCancel(t.Context())
	written := make(chan int)
	go func() { // a busy creator
		pace := time.NewTicker(5 * time.Millisecond) // the databases of the test do not sync, and would be faster than any copy
		defer pace.Stop()
		n := 0
		for ; ctx.Err() == nil; n++ {
			<-pace.C
			if err := o.rows.Bucket("catalog_audit").Put(fmt.Appendf(nil, "%06d", n), []byte("line")); err != nil {
				t.Error(err)
			}
			if _, err := o.from.Content.PutBlob(context.WithoutCancel(ctx), "v2", strings.NewReader(strconv.Itoa(n))); err != nil {
				t.Error(err)
			}
			if n < 1000 {
				o.upload(film, 0, "b")
			}
		}
		written <- n
	}()
	dest, sum, err := o.move(t.Context(), o.target(t))
	must(t, err)
	defer dest.Close()
	time.Sleep(50 * time.Millisecond) // the creator goes on
	stop()
	n := <-written
	t.Logf("%+v, %d writes", sum, n)
	got := all(t, dest.Rows)
	for k, v := range want {
		if name, _, _ := strings.Cut(k, "\x00"); name == "receipt" {
			if got[k] != "" {
				t.Errorf("the receipt of an edge has moved")
			}
		} else if got[k] != v {
			t.Errorf("row %q is %q, want %q", k, got[k], v)
		}
	}
	for i := range n {
		if got[fmt.Sprintf("catalog_audit\x00%06d", i)] == "" {
			t.Fatalf("write %d of %d is lost", i, n)
		}
	}
	missing, extra, err := dest.Content.Difference(t.Context(), o.from.Content, "v2")
	if hashes, herr := dest.Content.Hashes(t.Context(), "v2"); err != nil || herr != nil || len(missing)+len(extra) > 0 || len(hashes) != n*store.HashBytes {
		t.Errorf("%d blocks of %d, %v, %v", len(hashes)/store.HashBytes, n, err, herr)
	}
	again, err := upload.New(upload.Config{Dir: t.TempDir(), Copies: dest.Objects}, silent{}, upload.NewMetrics(prometheus.NewRegistry()))
	must(t, err)
	for _, was := range o.from.Uploads.List() {
		if is, err := again.Lookup(was.ID); err != nil || is.Offset != was.Offset || was.Offset < 5 && was.Size == 10 {
			t.Errorf("upload %+v is %+v, %v", was, is, err)
		}
	}
	state, err := migrate.ReadState(o.conf.Node.DataDir)
	if err != nil || !state.Moved() {
		t.Errorf("%+v, %v", state, err)
	}
}

func TestStoppedMoveContinues(t *testing.T) {
	o := start(t, pgtest.Start(t).Database(t))
	to := o.target(t)
	o.stopAt(migrate.Rows, to)
	must(t, o.rows.Bucket("key").Put([]byte("v2"), []byte("the origin works"))) // also after a failure
	must(t, o.rows.Bucket("key").Delete([]byte("v1")))
	dest, sum, err := o.move(t.Context(), to)
	must(t, err)
	defer dest.Close()
	if sum.Sent != 0 {
		t.Errorf("%d bytes were sent again", sum.Sent)
	}
	if has, err := dest.Rows.Bucket("key").Has([]byte("v1")); has || err != nil {
		t.Errorf("a deleted row is back: %v", err)
	}
}

func TestDestinationOfAnotherOriginIsRefused(t *testing.T) {
	server := pgtest.Start(t)
	database := server.Database(t)
	first := start(t, database)
	to := first.target(t)
	dest, _, err := first.move(t.Context(), to)
	must(t, err)
	if _, err := migrate.Enter(dest.Rows, first.conf.Node); err != nil {
		t.Error(err)
	}
	if name, err := migrate.Former(dest.Rows); name != "origin-1" || err != nil {
		t.Errorf("the invitations of %q work, %v", name, err)
	}
	must(t, dest.Close())
	second := start(t, database)
	if _, _, err := second.move(t.Context(), second.target(t)); fault.KindOf(err) != fault.Conflict {
		t.Errorf("a database with data: %v", err)
	}
	third := start(t, server.Database(t))
	used := third.target(t)
	used.ContentURL = to.ContentURL
	if _, _, err := third.move(t.Context(), used); fault.KindOf(err) != fault.Conflict {
		t.Errorf("a bucket with data: %v", err)
	}
	if _, err := migrate.Check(t.Context(), third.conf, third.target(t), third.from, zap.NewNop()); err != nil {
		t.Errorf("an empty place: %v", err)
	}
}

func TestDamagedVideoStopsTheMove(t *testing.T) {
	for _, lost := range []bool{false, true} {
		o := start(t, pgtest.Start(t).Database(t))
		o.from.Content = damage(t, o.from.ContentMover, lost)
		_, _, err := o.move(t.Context(), o.target(t))
		if fault.KindOf(err) != fault.Corrupt || !strings.Contains(err.Error(), "v1 Film") {
			t.Errorf("lost %v: got %v", lost, err)
		}
		if state, err := migrate.ReadState(o.conf.Node.DataDir); err != nil || state.Moved() {
			t.Errorf("%+v, %v", state, err)
		}
	}
}

// damage changes a byte of a block, or deletes the block.
func damage(t *testing.T, b store.Backend, lost bool) *store.Store {
	t.Helper()
	changed := errors.New("changed")
	err := b.Scan([]byte("b/"), nil, func(key, value []byte) (bool, error) {
		if key = bytes.Clone(key); lost {
			must(t, b.Write(store.Batch{Delete: [][]byte{key}}))
			return false, changed
		}
		value = bytes.Clone(value)
		value[0]++
		must(t, b.Write(store.Batch{Put: []store.Pair{{Key: key, Value: value}}}))
		return false, changed
	})
	if !errors.Is(err, changed) {
		t.Fatal(err)
	}
	s, err := store.New(store.Config{Verify: true}, b, store.NewMetrics(prometheus.NewRegistry()))
	must(t, err)
	return s
}
