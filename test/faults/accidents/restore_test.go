package accidents

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/test/harness/tier"
)

func TestRestoreGivesNoAccessBack(t *testing.T) {
	tier.Slow(t)
	s := newSite(t)
	s.addVideo(t)

	var key struct{ ID, Secret string }
	must(t, s.program.JSON(t.Context(), &key, "key", "create", "shop", "--scopes", "videos:read", "--json"))
	useKey := func() error {
		_, _, err := s.call(t.Context(), http.MethodGet, "/v1/videos", "", "Authorization", "Bearer "+key.Secret)
		return err
	}
	must(t, useKey())
	history := []string{"/v1/events?wallet=" + s.holder.Address, "/v1/audit?wallet=" + s.holder.Address}
	for _, path := range history {
		must(t, s.Await(t.Context(), s.has(path, s.holder.Address)))
	}

	backups := t.TempDir()
	must(t, s.Stop())
	s.program = s.program.With("STREAMGATE_BACKUP_URL=" + backups)
	s.start(t)
	s.run(t, "backup", "create", "--config", s.path("streamgate.yaml"))

	s.run(t, "key", "end", key.ID)
	s.run(t, "event", "erase", s.holder.Address)
	for id := range s.films {
		s.run(t, "video", "unpublish", id)
	}
	s.awaitBackupAfter(t, time.Now())

	keyFile := filepath.Join(t.TempDir(), "backup.key")
	must(t, os.WriteFile(keyFile, []byte(s.secret("backup.key")), 0o600))
	s.Kill()
	must(t, os.RemoveAll(s.dir))
	s.run(t, "backup", "restore", "--from", backups, "--key-file", keyFile, "--data", s.dir)
	s.start(t)

	if err := useKey(); err == nil || !strings.Contains(err.Error(), "status 401") {
		t.Errorf("the revoked key: %v", err)
	}
	for _, path := range history {
		answer, _, err := s.call(t.Context(), http.MethodGet, path, "")
		if err != nil || strings.Contains(strings.ToLower(answer), strings.ToLower(s.holder.Address)) {
			t.Errorf("the erased customer is in %s: %s %v", path, answer, err)
		}
	}
	for id := range s.films {
		if _, err := s.watch(t.Context(), id); err == nil {
			t.Error("the unpublished video plays")
		}
		s.run(t, "video", "publish", id)
		must(t, s.Await(t.Context(), func(ctx context.Context) error {
			_, err := s.watch(ctx, id)
			return err
		}))
	}
}

// awaitBackupAfter waits for a backup that nobody has asked for.
func (s *site) awaitBackupAfter(t *testing.T, change time.Time) {
	must(t, s.Await(t.Context(), func(ctx context.Context) error {
		var all []cli.Backup
		if err := s.program.JSON(ctx, &all, "backup", "list", "--config", s.path("streamgate.yaml"), "--json"); err != nil {
			return fmt.Errorf("listing backups: %w", err)
		}
		if !all[len(all)-1].Began.After(change) {
			return errors.New("no backup has begun since the change")
		}
		return nil
	}))
}
