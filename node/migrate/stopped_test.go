package migrate

import (
	"strings"
	"testing"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/store"
	"github.com/streamgate/streamgate/origin/transfer/migrate"
	"github.com/streamgate/streamgate/test/harness/tier"
)

func TestDataFolderWithAnOlderDatabaseDoesNotMove(t *testing.T) {
	tier.Slow(t)
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	c := conf.Default()
	c.Node.DataDir = t.TempDir()
	change := func(fn func(store.Local) error) {
		t.Helper()
		db, err := kv.Open(kv.Config{Dir: c.Node.DataDir + "/db"})
		must(err)
		defer db.Close()
		blobs, err := kv.Open(kv.Config{Dir: c.Node.DataDir + "/blobs"})
		must(err)
		defer blobs.Close()
		l := store.Local{Rows: db, Blobs: blobs, Trust: store.Adopt, Log: zap.NewNop()}
		_, err = l.Open(t.Context())
		must(err)
		must(fn(l))
	}
	refused := func(advice string) {
		t.Helper()
		for _, dryRun := range []bool{true, false} {
			_, err := stopped(t.Context(), c, migrate.Target{ContentURL: t.TempDir()}, dryRun, func(migrate.Progress) {})
			if err == nil || fault.KindOf(err) != fault.Conflict || !strings.Contains(err.Error(), advice) {
				t.Errorf("dry run %t: %v, want advice to run %q", dryRun, err, advice)
			}
		}
	}
	change(func(l store.Local) error { return l.Rows.Bucket("database").Delete([]byte("marks of blobs")) })
	refused("streamgate storage adopt")
	change(func(store.Local) error { return nil }) // adopts it
	refused("streamgate storage release")
}
