package join

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/pgtest"
)

// darkest is the longest time for which a viewer may get no key while the origin moves, on a busy machine.
const darkest = 10 * time.Second

// moved is what `migrate --json` prints.
type moved struct {
	Moved  bool    `json:"moved"`
	Videos int     `json:"videos"`
	Sent   int64   `json:"sent_bytes"`
	Waited float64 `json:"writers_waited_seconds"`
}

// migrate runs the command, which must succeed.
func (m *machine) migrate(database string, args ...string) (out moved) {
	m.t.Helper()
	text := m.must(append([]string{"migrate", "--config", filepath.Join(m.dir, "streamgate.yaml"), "--database-file", database, "--json"}, args...)...)
	if err := json.Unmarshal([]byte(text), &out); err != nil {
		m.t.Fatalf("%v: %s", err, text)
	}
	return out
}

// database starts PostgreSQL and returns a file with its connection string.
func database(t *testing.T) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "database")
	if err := os.WriteFile(file, []byte(pgtest.Start(t).URL), 0o600); err != nil {
		t.Fatal(err)
	}
	return file
}

func TestOriginMovesWhileViewersWatch(t *testing.T) {
	if testing.Short() {
		t.Skip("starts a cluster")
	}
	db, content := database(t), filepath.Join(t.TempDir(), "content")
	origin, c := found(t)
	film := origin.publish(`{"any":[{"allow":["` + alice.Address + `"]}]}`)
	edge := newMachine(t, 1)
	edge.start(append(origin.invite("--region", "us-east"), "--data", edge.dir, "--ports", strconv.Itoa(edge.base), "--serve")...)
	harness.Eventually(t, "the edge is ready", func(ctx context.Context) error { return get(ctx, c, edge.url(1)+"/readyz") })
	var session harness.Session
	harness.Eventually(t, "alice watches", func(ctx context.Context) (err error) {
		if session, err = c.Open(t, edge.url(1), c.Login(t, edge.url(1), alice), film); err == nil {
			err = play(ctx, c, session.HLS, false)
		}
		return err
	})

	ctx, stop := context.WithCancel(t.Context())
	var busy sync.WaitGroup
	busy.Go(func() { // a viewer
		last, longest, played := time.Now(), time.Duration(0), 0
		for ctx.Err() == nil {
			err := play(ctx, c, session.HLS, false)
			if err != nil && (strings.Contains(err.Error(), ": 401") || strings.Contains(err.Error(), ": 403")) {
				t.Errorf("the viewer was refused: %v", err)
			}
			if longest = max(longest, time.Since(last)); err == nil {
				last, played = time.Now(), played+1
			}
		}
		if t.Logf("the viewer fetched playlists, key and segment %d times, and once waited for %v", played, longest); longest > darkest {
			t.Errorf("the viewer waited for %v", longest)
		}
	})
	title := ""
	busy.Go(func() { // a creator
		api, err := client.New(client.Config{Base: c.Origin, Token: c.AdminToken, CAFile: c.CA})
		if err != nil {
			t.Error(err)
			return
		}
		defer api.CloseIdle()
		longest, n := time.Duration(0), 0
		for ; ctx.Err() == nil; n++ {
			began, next := time.Now(), fmt.Sprint("Film ", n)
			if err := api.Call(context.WithoutCancel(ctx), http.MethodPatch, "/v1/videos/"+film, map[string]string{"title": next}, nil); err != nil {
				t.Errorf("change %d of the creator after %v: %v", n, time.Since(began), err)
				continue
			}
			title, longest = next, max(longest, time.Since(began))
		}
		t.Logf("the creator made %d changes, and once waited for %v", n, longest)
	})

	if out := origin.migrate(db, "--content", content, "--dry-run"); out.Moved || out.Videos != 1 {
		t.Errorf("a dry run prints %+v", out)
	}
	out := origin.migrate(db, "--content", content)
	if t.Logf("%+v", out); !out.Moved || out.Videos != 1 || out.Sent == 0 {
		t.Errorf("migrate prints %+v", out)
	}
	again := origin.migrate(db, "--content", content)
	time.Sleep(2 * time.Second) // the viewer and the creator go on
	stop()
	busy.Wait()
	if again != out {
		t.Errorf("once more: %+v", again)
	}
	if raw, err := os.ReadFile(filepath.Join(origin.dir, "streamgate.yaml")); err != nil || !strings.Contains(string(raw), content) {
		t.Errorf("the configuration does not name the bucket: %v\n%s", err, raw)
	}
	if shown := origin.must("video", "show", film); !strings.Contains(shown, title) {
		t.Errorf("the title is not %q:\n%s", title, shown)
	}
	for _, old := range []string{"blobs", "events"} { // as the documentation says
		if err := os.RemoveAll(filepath.Join(origin.dir, "data", old)); err != nil {
			t.Error(err)
		}
	}
	origin.stop()
	origin.start("serve", "--config", filepath.Join(origin.dir, "streamgate.yaml"))
	origin.publishes(c, edge)
}

// publishes publishes another video, which must play at an edge.
func (m *machine) publishes(c *harness.Cluster, edge *machine) {
	m.t.Helper()
	harness.Eventually(m.t, "the origin is ready", func(ctx context.Context) error { return get(ctx, c, m.url(0)+"/readyz") })
	film := m.publish(`{"public":true}`)
	harness.Eventually(m.t, "a new video plays", func(ctx context.Context) error {
		s, err := c.Open(m.t, edge.url(1), "", film)
		if err == nil {
			err = play(ctx, c, s.HLS, false)
		}
		return err
	})
}

func TestStoppedOriginMoves(t *testing.T) {
	if testing.Short() {
		t.Skip("starts a cluster")
	}
	t.Parallel()
	db, content := database(t), filepath.Join(t.TempDir(), "content")
	origin, c := found(t)
	film := origin.publish(`{"public":true}`)
	edge := newMachine(t, 1)
	edge.start(append(origin.invite("--region", "us-east"), "--data", edge.dir, "--ports", strconv.Itoa(edge.base), "--serve")...)
	harness.Eventually(t, "the edge is ready", func(ctx context.Context) error { return get(ctx, c, edge.url(1)+"/readyz") })
	origin.stop()
	if out := origin.migrate(db, "--content", content); !out.Moved || out.Videos != 1 || out.Sent == 0 {
		t.Errorf("migrate prints %+v", out)
	}
	origin.start("serve", "--config", filepath.Join(origin.dir, "streamgate.yaml"))
	harness.Eventually(t, "the video plays", func(ctx context.Context) error {
		s, err := c.Open(t, edge.url(1), "", film)
		if err == nil {
			err = play(ctx, c, s.HLS, false)
		}
		return err
	})
	origin.publishes(c, edge)
}
