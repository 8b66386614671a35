package join

import (
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/pgtest"
	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// bob is another well-known wallet of test chains.
var bob = harness.Wallet{Name: "bob", Address: "0x70997970C51812dc3A010C7d01b50e0d17dc79C8", Key: "0x59c6995e998f97a5a0044966f0945389dc9e86dae88c7a8412f4603b6b78690d"}

// drill is an origin with a gated film, an edge, and a place for backups.
type drill struct {
	t            *testing.T
	backups      []string // variables of the origin that say where they are
	origin, edge *machine
	c            harness.Patient
	film         string
}

// newDrill starts the cluster. Settings are variables of the origin, in the form NAME=VALUE.
func newDrill(t *testing.T, settings ...string) *drill {
	t.Helper()
	tier.Slow(t)
	key := filepath.Join(t.TempDir(), "backup.key")
	d := &drill{t: t, backups: []string{"STREAMGATE_BACKUP_URL=" + t.TempDir(), "STREAMGATE_BACKUP_KEY_FILE=" + key, "STREAMGATE_BACKUP_EVERY=0"}}
	newMachine(t).must("backup", "key", key)
	d.origin, d.c = found(t, slices.Concat(d.backups, settings)...)
	d.film = d.origin.publish(`{"any":[{"allow":["` + alice.Address + `"]}]}`)
	d.edge = d.origin.add("--region", "us-east")
	return d
}

// play checks that a holder watches and a stranger does not.
func (d *drill) play() {
	d.t.Helper()
	wait.Eventually(d.t, "a holder watches", func(ctx context.Context) error {
		token, err := d.c.Viewer().Login(ctx, d.edge.edgeURL(), alice)
		if err != nil {
			return err
		}
		return watch(d.c, d.edge, token, d.film)(ctx)
	})
	if _, err := d.c.Open(d.t, d.edge.edgeURL(), d.c.Login(d.t, d.edge.edgeURL(), bob), d.film); err == nil || fault.KindOf(err) != fault.Forbidden {
		d.t.Errorf("a stranger: %v", err)
	}
}

// backUp makes a backup and returns how many videos it has and how many bytes were sent.
func (d *drill) backUp() (videos int, sent int64) {
	d.t.Helper()
	var made struct {
		Videos int
		Sent   int64
	}
	if out := d.origin.must("backup", "create", "--config", d.origin.config(), "--json"); json.Unmarshal([]byte(out), &made) != nil {
		d.t.Errorf("backup create prints %s", out)
	}
	return made.Videos, made.Sent
}

// replace deletes the origin, restores it in another folder and starts it. Variables say where the data goes, in the
// form NAME=VALUE.
func (d *drill) replace(variables []string, args ...string) {
	d.t.Helper()
	d.origin.stop()
	if err := os.RemoveAll(d.origin.dir); err != nil {
		d.t.Fatal(err)
	}
	d.origin.dir, d.origin.program = filepath.Join(d.t.TempDir(), "new"), harness.Program{Env: slices.Concat(d.backups, variables)}
	restore := append([]string{"backup", "restore", "--data", d.origin.dir}, args...)
	d.origin.must(restore...)
	if _, errs, err := d.origin.run(restore...); err == nil || !strings.Contains(errs, "nothing was changed") {
		d.t.Errorf("restoring over a node: %v: %s", err, errs)
	}
	d.origin.must("backup", "activate", "--config", d.origin.config())
	d.origin.serve()
	d.origin.commandsGoHere()
	d.origin.trustedBy(d.c)
	d.origin.awaitReady()
	wait.Eventually(d.t, "the edge has found the restored origin", func(ctx context.Context) error {
		err := d.c.API(d.t, d.edge.edgeURL(), "").Call(ctx, "GET", "/v1/videos/unknown", nil, nil)
		if fault.KindOf(err) == fault.NotFound {
			return nil // says an origin
		}
		return err
	})
}

func TestOriginIsRestoredFromItsBackup(t *testing.T) {
	t.Parallel()
	d := newDrill(t)
	d.play()
	d.origin.must("key", "create", "website", "--scopes", "videos:read")
	denied := func() bool { return strings.Contains(d.origin.must("event", "list", "--json"), "access.denied") }
	wait.Eventually(t, "the origin has the edge's events", func(context.Context) error {
		if !denied() {
			return fault.New("test", fault.Unavailable, "no event")
		}
		return nil
	})
	if videos, sent := d.backUp(); videos != 1 || sent == 0 {
		t.Errorf("the backup has %d videos, and %d bytes were sent", videos, sent)
	}
	d.origin.stop()
	if _, sent := d.backUp(); sent > 1<<20 {
		t.Errorf("a backup of the stopped node sends %d bytes", sent)
	}
	d.origin.must("backup", "verify", "--read-all")
	d.replace(nil)
	d.play()
	if out := d.origin.must("key", "list"); !strings.Contains(out, "website") {
		t.Errorf("keys after the restore:\n%s", out)
	}
	if !denied() {
		t.Error("events and receipts are missing after the restore")
	}
}

// shared returns the settings of an origin with a new PostgreSQL database and a new place for content.
func shared(t *testing.T, server *pgtest.Server) []string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "database")
	if err := os.WriteFile(file, []byte(server.Database(t)), 0o600); err != nil {
		t.Fatal(err)
	}
	return []string{"STREAMGATE_ROLES=origin", "STREAMGATE_ORIGIN_DATABASE_FILE=" + file, "STREAMGATE_ORIGIN_CONTENT_URL=" + t.TempDir()}
}

func TestBackupsMoveBetweenSharedAndEmbeddedOrigins(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	server := pgtest.Start(t)
	d := newDrill(t, shared(t, server)...)
	// A watcher without a chain decides who is on a list. It has to be another origin.
	d.origin.add("--roles", "origin,watcher", "--region", "us-east")
	d.play()
	if videos, sent := d.backUp(); videos != 1 || sent == 0 {
		t.Errorf("the backup has %d videos, and %d bytes were sent", videos, sent)
	}
	d.origin.stop()
	if _, sent := d.backUp(); sent > 1<<20 {
		t.Errorf("a backup of the stopped node sends %d bytes", sent)
	}
	d.replace(nil)
	if _, err := os.Stat(filepath.Join(d.origin.dir, "data", "blobs")); err != nil {
		t.Errorf("the copy is not embedded: %v", err)
	}
	d.play()
	d.backUp()
	d.replace(shared(t, server), "--node", "origin-1")
	if _, err := os.Stat(filepath.Join(d.origin.dir, "data", "blobs")); err == nil {
		t.Error("the copy is embedded")
	}
	d.play()
}
