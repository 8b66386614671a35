package join

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/pgtest"
	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/viewer"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// darkest is the longest time for which a viewer may get no key while the origin moves.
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
	text := m.must(append([]string{"migrate", "--config", m.config(), "--database-file", database, "--json"}, args...)...)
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
	tier.Slow(t)
	db, content := database(t), filepath.Join(t.TempDir(), "content")
	origin, c := found(t)
	film := origin.publish(`{"any":[{"allow":["` + alice.Address + `"]}]}`)
	edge := origin.add("--region", "us-east")
	var session harness.Session
	wait.Eventually(t, "alice watches", func(ctx context.Context) (err error) {
		if session, err = c.Open(t, edge.edgeURL(), c.Login(t, edge.edgeURL(), alice), film); err == nil {
			err = play(ctx, c.Viewer(), session)
		}
		return err
	})

	ctx, stop := context.WithCancel(t.Context())
	var busy sync.WaitGroup
	defer func() { stop(); busy.Wait() }()
	var played, changed atomic.Int64
	busy.Go(func() { // a viewer
		last, longest := time.Now(), time.Duration(0)
		for ctx.Err() == nil {
			err := play(ctx, c.Cluster.Viewer(), session)
			if status := viewer.Status(err); status == http.StatusUnauthorized || status == http.StatusForbidden {
				t.Errorf("the viewer was refused: %v", err)
			}
			if longest = max(longest, time.Since(last)); err == nil {
				last = time.Now()
				played.Add(1)
			}
			select { // four requests a round stay below the limit of 100 a second
			case <-ctx.Done():
			case <-time.After(50 * time.Millisecond):
			}
		}
		t.Logf("the viewer fetched playlists, key and segment %d times, and once waited for %v", played.Load(), longest)
		tier.Within(t, "the viewer's longest wait", longest, darkest)
	})
	title := ""
	busy.Go(func() { // a creator
		api, err := c.AdminClient()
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
			changed.Add(1)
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
	const more = 20
	wantPlayed, wantChanged := played.Load()+more, changed.Load()+more
	wait.Until(t, "the viewer and the creator continue", func() bool { return played.Load() >= wantPlayed && changed.Load() >= wantChanged })
	stop()
	busy.Wait()
	if again != out {
		t.Errorf("once more: %+v", again)
	}
	if raw, err := os.ReadFile(origin.config()); err != nil || !strings.Contains(string(raw), content) {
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
	origin.serve()
	origin.publishes(c, edge)
}

// publishes publishes another video, which must play at an edge.
func (m *machine) publishes(c harness.Patient, edge *machine) {
	m.t.Helper()
	m.awaitReady()
	wait.Eventually(m.t, "a new video plays", watch(c, edge, "", m.publish(`{"public":true}`)))
}

func TestStoppedOriginMoves(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	db, content := database(t), filepath.Join(t.TempDir(), "content")
	origin, c := found(t)
	film := origin.publish(`{"public":true}`)
	edge := origin.add("--region", "us-east")
	origin.stop()
	if out := origin.migrate(db, "--content", content); !out.Moved || out.Videos != 1 || out.Sent == 0 {
		t.Errorf("migrate prints %+v", out)
	}
	origin.serve()
	wait.Eventually(t, "the video plays", watch(c, edge, "", film))
	origin.publishes(c, edge)
}
