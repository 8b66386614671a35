package live

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"go.yaml.in/yaml/v4"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/marked"
	"github.com/streamgate/streamgate/test/harness/wait"
)

func TestARecordingInAV1OrdersPasskeysAndKeptFilesSurviveARestoreAndAMigration(t *testing.T) {
	db, key := database(t), filepath.Join(t.TempDir(), "backup.key")
	backups, restored := t.TempDir(), filepath.Join(t.TempDir(), "restored")
	d, ctx := harness.Demo(t), t.Context()
	run := func(args ...string) {
		t.Helper()
		env := []string{"STREAMGATE_BACKUP_URL=" + backups, "STREAMGATE_BACKUP_KEY_FILE=" + key}
		_, _, err := harness.Program{Env: env}.Run(ctx, args...)
		noError(t, err)
	}
	run("backup", "key", key)
	d.Reconfigure(t, "origin-1", func(s harness.Settings) {
		s["roles"] = []model.Role{model.OriginRole, model.WatcherRole} // a shared origin serves no DNS
		s.Section("origin")["av1"], s["backup"] = true, harness.Settings{"url": backups, "key_file": key}
	})

	pass, viewer := d.Passes(t, "create", "Premiere"), harness.NewPasskey()
	_, secret, _ := strings.Cut(d.Passes(t, "link", pass, "used"), "#")
	unused, cancelled := d.Passes(t, "link", pass, "unused"), d.Passes(t, "link", pass, "cancelled")
	d.Passes(t, "cancel", pass, "cancelled")
	claim := map[string]any{"secret": secret, "passkey": viewer.Passkey}
	wait.Eventually(t, "the origin knows an edge for passkeys again", func(ctx context.Context) error {
		return d.Creator(t).Call(ctx, http.MethodPost, "/v1/claims", claim, nil)
	})
	d.AwaitPasses(t, "claimed", "orders", pass)
	orders := d.Passes(t, "orders", pass, "--json")
	var show model.ShowStatus
	wait.Eventually(t, "the watcher sees the pass", func(ctx context.Context) (err error) {
		show, err = d.NewShow(ctx, fmt.Appendf(nil, `{"erc721":{"chain":%d,"contract":%q}}`, d.ChainID, pass))
		return err
	})
	id := string(show.ID)
	harness.Encoder(t, show.RTMP, harness.Camera(tiny, "-t", "3")...)
	_, err := d.AwaitShow(ctx, show.ID, model.ShowInterrupted, 3)
	_, ended := d.CallShows(ctx, http.MethodPost, "/"+id+":end", nil)
	noError(t, err, ended)
	_, frames := d.PlayAV1(t, d.Edges[0], d.LoginAs(t, d.Edges[0], viewer), id)

	lesson := withKeptFile(t, d)

	check := func(emptyCache string) harness.Session {
		t.Helper()
		edge := d.AddNode(t, emptyCache, "edge-1", model.EdgeRole).Base
		s, got := d.PlayAV1(t, edge, d.LoginAs(t, d.Edges[0], viewer), id)
		if now := d.Passes(t, "orders", pass, "--json"); got != frames || got < 75 || now != orders {
			t.Errorf("%d of %d frames; the orders were\n%s\nand are\n%s", got, frames, orders, now)
		}
		noError(t, d.PlayFirst(ctx, s))
		// Edges may fill from each other. An export reads each block of the origin.
		d.VideoCommand(t, "export", id, "--with-keys", "-o", filepath.Join(t.TempDir(), "show.car"))
		return s
	}
	config := filepath.Join(d.Data, "origin-1.yaml")
	run("backup", "create", "--config", config)
	run("backup", "restore", "--data", restored)
	run("backup", "activate", "--force", "--config", filepath.Join(restored, "streamgate.yaml")) // the original stops below
	d.Reconfigure(t, "origin-1", func(s harness.Settings) {
		raw, err := os.ReadFile(filepath.Join(restored, "streamgate.yaml"))
		clear(s)
		noError(t, err, yaml.Unmarshal(raw, &s))
	})
	check("edge-3")
	run("migrate", "--config", config, "--database-file", db, "--content", t.TempDir())
	session := check("edge-4")
	d.VideoCommand(t, "undo", lesson, "--file", "1")
	download := d.VideoCommand(t, "download", lesson, "-o", filepath.Join(t.TempDir(), "lesson.mp4"))
	if got := marked.Frames(t, download); len(got) != 100 || got[99] != 99 {
		t.Errorf("the kept file has the frames %v", got)
	}

	bob := d.Wallet(t, "bob").Address
	if d.Claim(t, cancelled, bob) == nil {
		t.Error("the cancelled link works")
	}
	noError(t, d.Claim(t, unused, bob))
	d.AwaitPasses(t, "(?i)"+bob+".* held", "holders", pass)
	d.Passes(t, "cancel", pass, "used")
	wait.Eventually(t, "the cut-off", func(ctx context.Context) error {
		return d.Refused(ctx, session.HLSAV1, http.StatusForbidden, "right-lost")
	})
}

// withKeptFile returns a trimmed video whose first file, of 100 frames, is stored only for tracing.
func withKeptFile(t *testing.T, c *harness.Cluster) (id string) {
	t.Helper()
	film := marked.Film{Num: 25, Den: 1, Seconds: 4, Tracks: 1}
	id = c.VideoCommand(t, "upload", film.Make(t, "lesson.mp4"), "--trace", "--wait")
	c.VideoCommand(t, "trim", id, "--to", "2", "--keep-previous", "--wait")
	c.VideoCommand(t, "drop-previous", id)
	return id
}
