package restore

import (
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/store"
	"github.com/streamgate/streamgate/test/harness/tier"
)

// fallBehind leaves an origin with a database that lacks the mark of its content.
func fallBehind(t *testing.T, c conf.Config) {
	t.Helper()
	d, err := openData(t.Context(), c, zap.NewNop())
	if err != nil {
		t.Fatal(err)
	}
	defer d.close()
	if _, _, err := d.content(t.Context(), store.Bucket{}); err != nil {
		t.Fatal(err)
	}
	for _, key := range []string{"marks", "marks of blobs"} {
		if err := d.db.Bucket("database").Delete([]byte(key)); err != nil {
			t.Fatal(err)
		}
	}
}

func TestOlderDatabaseIsAdoptedAndReleased(t *testing.T) {
	tier.Slow(t)
	for name, url := range map[string]string{"data folder": "", "bucket": t.TempDir()} {
		t.Run(name, func(t *testing.T) {
			c, v := emptyOrigin(t), Verbs{Version: "v1"}
			c.Origin.Content.URL = url
			fallBehind(t, c)
			want := func(behind, held bool) {
				t.Helper()
				if s, err := v.Status(t.Context(), c); err != nil || s.Behind != behind || (s.Hold != nil) != held {
					t.Fatalf("status %+v, %v; want behind %t, held %t", s, err, behind, held)
				}
			}
			want(true, false)
			if _, err := v.stopped(t.Context(), c, quiet); fault.KindOf(err) != fault.Conflict {
				t.Errorf("a backup of the older database: %v", err)
			}
			if adopted, err := v.Adopt(t.Context(), c); !adopted || err != nil {
				t.Fatalf("adopted %t, %v", adopted, err)
			}
			want(false, true)
			if hold, err := v.Release(t.Context(), c); hold == nil || err != nil {
				t.Fatalf("released %v, %v", hold, err)
			}
			want(false, false)
		})
	}
}

func TestCopyIsRefusedBeforeItFillsADatabase(t *testing.T) {
	c := emptyOrigin(t)
	c.Origin.Content.URL = t.TempDir()
	v := Verbs{Version: "v1", Environ: []string{"STREAMGATE_ORIGIN_CONTENT_URL=" + c.Origin.Content.URL}}
	if _, err := v.stopped(t.Context(), c, quiet); err != nil {
		t.Fatal(err)
	}
	to := t.TempDir()
	_, err := v.Restore(t.Context(), c.Backup, cli.RestoreOptions{DataDir: to}, quiet)
	if _, missing := os.Stat(filepath.Join(to, "data", "db")); fault.KindOf(err) != fault.Conflict || missing == nil {
		t.Fatalf("%v; the database: %v", err, missing)
	}
	if text := err.Error(); !strings.Contains(text, "without --data") || strings.Contains(text, "delete the") {
		t.Errorf("the advice: %s", text)
	}
}

func TestAdoptIsRefusedBesideARunningOrigin(t *testing.T) {
	running := httptest.NewServer(http.NotFoundHandler())
	defer running.Close()
	c := emptyOrigin(t)
	c.Admin.Addr, c.Origin.DatabaseFile = running.Listener.Addr().String(), filepath.Join(t.TempDir(), "missing")
	if _, err := (Verbs{}).Adopt(t.Context(), c); err == nil || !strings.Contains(err.Error(), "an origin is running") {
		t.Errorf("adopt: %v", err)
	}
}

func TestCommandsLogNoStackTraces(t *testing.T) {
	log, err := logger()
	if err != nil {
		t.Fatal(err)
	}
	if stack := log.Check(zap.ErrorLevel, "failed").Stack; stack != "" {
		t.Errorf("an error has the stack %s", stack)
	}
}

func TestRefusedRestoreLeavesTheSharedDatabaseEmpty(t *testing.T) {
	db, err := kv.Open(kv.Config{CacheBytes: 1 << 20})
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	if err := db.Import([]kv.StoredRow{{Key: []byte("catalog_videos\x00v1")}, {Key: []byte("key\x00v1")}}); err != nil {
		t.Fatal(err)
	}
	n := node{ctx: t.Context(), log: zap.NewNop()}
	n.conf.Origin.DatabaseFile, n.conf.Origin.Content.URL = "database", t.TempDir()
	if err := os.WriteFile(filepath.Join(n.conf.Origin.Content.URL, store.OwnerObject), []byte(`{"format":1,"database":"another"}`), 0o600); err != nil {
		t.Fatal(err)
	}
	n.data = data{db: db, conf: n.conf, log: n.log}
	if _, err := n.content(); fault.KindOf(err) != fault.Conflict {
		t.Errorf("a bucket of another database: %v", err)
	}
	if err := isEmpty(db); err != nil || strings.Contains(strings.Join(n.created(), " "), "tables") {
		t.Errorf("%v; to be deleted: %q", err, n.created())
	}
}
