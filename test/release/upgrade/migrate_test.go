package upgrade

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/streamgate/streamgate/origin/transfer/migrate"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/pgtest"
	"github.com/streamgate/streamgate/test/harness/s3test"
	"github.com/streamgate/streamgate/test/harness/wait"
)

const (
	// slowly delays each packet to and from PostgreSQL, and ten times as long each object, so that every step of a move
	// lasts for a while.
	slowly = 2 * time.Millisecond
	// lookEvery is how often the test looks how far the move is.
	lookEvery = 2 * time.Millisecond
	// awayTime is how long viewers may wait while the origin starts again. It takes a second or two.
	awayTime = 10 * time.Second
	// deadTime is how long an origin may be away after it was killed: until it is started again, and its lease has run out.
	deadTime = 15 * time.Second
)

func TestMigrationTurnsNoViewerAway(t *testing.T) {
	now := buildUnderTest(t)
	s := start(t, now, now)
	args := s.moveArgs(t, 0)
	audience := s.audience(t)
	stopArrivals := s.newcomers(t)

	s.run(t, "origin-1", now)
	output(t, now.path, args...)
	s.findOrigin(t)

	stopArrivals()
	audience.check(t, "migrate", awayTime)
}

func TestMigrationThatIsKilledLosesNothing(t *testing.T) {
	now := buildUnderTest(t)
	s := start(t, now, now)
	before := s.everything(t)
	args := s.moveArgs(t, slowly)
	creators := s.creators(t)
	audience := s.audience(t)
	kill := func(when string) {
		t.Logf("killed: %s", when)
		s.Signal(t, "origin-1", syscall.SIGKILL)
	}

	command := s.begin(t, args)
	for _, step := range []string{migrate.Content, migrate.Rows} {
		s.awaitStep(t, step)
		kill("copying: " + step)
	}
	s.awaitStep(t, migrate.Rows)
	must(t, command.Process.Kill())
	_ = command.Wait() // it was killed
	t.Log("killed: the command")
	command = s.begin(t, args)
	s.awaitStep(t, migrate.Changes)
	kill("before the switch")
	s.awaitState(t, migrate.State.Moved)
	kill("at the switch")
	s.awaitState(t, func(st migrate.State) bool { return st.Started })
	kill("starting in the new place")
	if err := command.Wait(); err != nil {
		t.Errorf("migrate: %v: %s", err, command.Stdout)
	}
	t.Logf("%s", command.Stdout)

	s.findOrigin(t)
	s.settle(t)
	creators.check(t)
	audience.check(t, "killed moves", deadTime)
	audience.leave()
	if s.everything(t) != before {
		t.Error("viewers get other content")
	}
	config, err := os.ReadFile(filepath.Join(s.Data, "origin-1.yaml"))
	if err != nil || !strings.Contains(string(config), "database_file") {
		t.Errorf("the configuration does not name the database (%v)", err)
	}
}

// everything returns the hash of all segments of both videos.
func (s *site) everything(t *testing.T) (hash [sha256.Size]byte) {
	t.Helper()
	for _, video := range s.Videos {
		session := s.AwaitPlayback(t, s.Edges[0], s.login, video)
		playlists, err := s.Viewer().Renditions(t.Context(), session)
		must(t, err)

		for _, playlist := range playlists {
			if strings.HasPrefix(playlist, "https://") {
				continue // the same at another edge
			}
			file, err := s.Viewer().Save(t.Context(), session, path.Dir(playlist))
			must(t, err)
			hash = sha256.Sum256(append(file, hash[:]...))
		}
	}
	return hash
}

// moveArgs starts PostgreSQL and an S3 server, and returns the command that moves the origin there. By slows them down.
func (s *site) moveArgs(t *testing.T, by time.Duration) []string {
	t.Helper()
	link := pgtest.Start(t).NewLink(t)
	link.Slow(by)
	database := filepath.Join(s.dir, "database")
	must(t, os.WriteFile(database, []byte(link.URL), 0o600))
	server := s3test.Start(t)
	bucket := server.Through(t, server.Bucket(t), func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		time.Sleep(10 * by)
		next.ServeHTTP(w, r)
	})
	return []string{"migrate", "--config", filepath.Join(s.Data, "origin-1.yaml"),
		"--database-file", database, "--content", bucket, "--credentials-file", server.Credentials}
}

// begin starts a command, whose output is in Stdout.
func (s *site) begin(t *testing.T, args []string) *exec.Cmd {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), s.now.path, args...)
	out := &bytes.Buffer{}
	cmd.Stdout, cmd.Stderr = out, out
	must(t, cmd.Start())
	return cmd
}

// awaitStep returns when the origin is at a step of its move.
func (s *site) awaitStep(t *testing.T, step string) {
	t.Helper()
	look(t, "the step "+step, func(ctx context.Context) (bool, error) {
		req, err := http.NewRequestWithContext(ctx, http.MethodGet, s.Admin["origin-1"]+"/migration", nil)
		if err != nil {
			return false, err
		}
		req.Header.Set("Authorization", "Bearer "+s.AdminToken)
		resp, err := s.HTTP().Do(req)
		if err != nil {
			return false, nil // it is starting again
		}
		a, err := harness.ReadAnswer(resp)
		var st migrate.Status
		if err != nil || a.Status != http.StatusOK || json.Unmarshal(a.Body, &st) != nil {
			return false, nil // it is starting again
		}
		if st.State == migrate.Done || st.State == migrate.Failed {
			return false, fmt.Errorf("the move is over: %s", a.Body)
		}
		return st.Progress != nil && st.Progress.Step == step, nil
	})
}

// awaitState returns when the origin has written something about its move.
func (s *site) awaitState(t *testing.T, is func(migrate.State) bool) {
	t.Helper()
	look(t, "the state", func(context.Context) (bool, error) {
		st, err := migrate.ReadState(filepath.Join(s.Data, "origin-1"))
		return err == nil && is(st), err
	})
}

func look(t *testing.T, what string, there func(context.Context) (bool, error)) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), wait.HangBound)
	defer cancel()
	for tick := time.Tick(lookEvery); ; {
		switch yes, err := there(ctx); {
		case err != nil:
			t.Fatalf("%s: %v", what, err)
		case yes:
			return
		}
		select {
		case <-ctx.Done():
			t.Fatalf("%s was not seen", what)
		case <-tick:
		}
	}
}
