package upgrade

import (
	"context"
	"crypto/sha256"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	gocmp "github.com/google/go-cmp/cmp"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/pgtest"
	"github.com/streamgate/streamgate/test/harness/s3test"
	"github.com/streamgate/streamgate/test/harness/viewer"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// awayTime is how long viewers may wait while the origin starts again, for which edges wait that long. It takes a second or
// two, and longer on a busy machine.
const awayTime = 10 * time.Second

// estate is what an origin has, besides what stored checks.
type estate struct {
	videos  map[string]any    // JSON of every video, by id
	content map[string]string // hash of all that viewers get of the published ones: keys, init segments and segments
	archive string            // hash of an exported video
}

// fill brings videos into the states that last: failed, packaged, and without a file.
func (s *site) fill(t *testing.T) {
	t.Helper()
	c := s.Creator(t)
	upload := func(name string, content []byte, title string) model.VideoID {
		file := filepath.Join(s.dir, name)
		if err := os.WriteFile(file, content, 0o600); err != nil {
			t.Fatal(err)
		}
		id, err := c.Upload(t.Context(), file, map[string]string{"filename": name, "title": title}, nil)
		if err != nil {
			t.Fatal(err)
		}
		return id
	}
	film, err := os.ReadFile(filepath.Join(s.dir, "public.mp4"))
	if err != nil {
		t.Fatal(err)
	}
	for want, id := range map[model.VideoState]model.VideoID{
		model.Packaged: upload("draft.mp4", film, "Draft"),
		model.Failed:   upload("broken.mp4", append(slices.Clone(film[:2000]), make([]byte, 5000)...), "Broken"),
	} {
		wait.Eventually(t, "a video is "+string(want), func(ctx context.Context) error {
			var v model.Video
			err := c.Call(ctx, http.MethodGet, "/v1/videos/"+string(id), nil, &v)
			if err == nil && v.State != want {
				err = fmt.Errorf("state %s %s", v.State, v.Reason)
			}
			return err
		})
	}
}

// inventory reads everything through the API, and plays the site's two videos if they are published.
func (s *site) inventory(t *testing.T) (e estate) {
	t.Helper()
	e = estate{videos: map[string]any{}, content: map[string]string{}}
	var list struct {
		Videos []struct {
			ID    string           `json:"id"`
			State model.VideoState `json:"state"`
		} `json:"videos"`
	}
	if err := s.Creator(t).Call(t.Context(), http.MethodGet, "/v1/videos?page_size=100", nil, &list); err != nil {
		t.Fatal(err)
	}
	for _, v := range list.Videos {
		var fields map[string]any
		if err := s.Creator(t).Call(t.Context(), http.MethodGet, "/v1/videos/"+v.ID, nil, &fields); err != nil {
			t.Fatal(err)
		}
		for _, changing := range []string{"epoch", "version", "updated_at", "watch_url"} { // the URL is missing until the origin sees an edge
			delete(fields, changing)
		}
		e.videos[v.ID] = fields
		if v.State == model.Published && slices.Contains(s.Videos, v.ID) {
			e.content[v.ID] = s.everything(t, v.ID)
		}
	}
	file := filepath.Join(t.TempDir(), "film.car")
	cli := s.CLI()
	cli.Path = s.now.path
	if _, _, err := cli.Run(t.Context(), "video", "export", s.gated, "-o", file); err != nil {
		t.Fatal(err)
	}
	f, err := os.Open(file)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	sum := sha256.New()
	if _, err := io.Copy(sum, f); err != nil {
		t.Fatal(err)
	}
	e.archive = fmt.Sprintf("%x", sum.Sum(nil))
	return e
}

// everything returns the hash of all keys and segments of a published video.
func (s *site) everything(t *testing.T, video string) string {
	t.Helper()
	session, err := s.Open(t, s.Edges[0], s.login, video)
	if err != nil {
		t.Fatal(err)
	}
	sum := sha256.New()
	fetch := func(file string) []byte {
		body, err := s.Viewer().Fetch(t.Context(), session.URL(file))
		if err != nil {
			t.Fatalf("%s of %s: %v", file, video, err)
		}
		return body
	}
	for _, rendition := range viewer.URIs(fetch(viewer.Master)) { // playlists differ between releases and edges
		if strings.HasPrefix(rendition, "https://") {
			continue // the same at another edge
		}
		list, err := viewer.ParsePlaylist(rendition, fetch(rendition))
		if err != nil {
			t.Fatal(err)
		}
		_, _ = sum.Write(fetch(list.Init)) // never fails
		for _, segment := range list.Segments {
			_, _ = sum.Write(fetch(segment.Key))
			_, _ = sum.Write(fetch(segment.Path))
		}
	}
	return fmt.Sprintf("%x", sum.Sum(nil))
}

// moveArgs starts PostgreSQL and an S3 server, and returns the command that moves the origin there. By slows them down.
func (s *site) moveArgs(t *testing.T, by time.Duration) []string {
	t.Helper()
	link := pgtest.Start(t).NewLink(t)
	link.Slow(by)
	database := filepath.Join(s.dir, "database")
	if err := os.WriteFile(database, []byte(link.URL), 0o600); err != nil {
		t.Fatal(err)
	}
	server := s3test.Start(t)
	bucket := server.Through(t, server.Bucket(t), func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		time.Sleep(10 * by)
		next.ServeHTTP(w, r)
	})
	return []string{"migrate", "--config", filepath.Join(s.Data, "origin-1.yaml"), "--database-file", database, "--content", bucket, "--credentials-file", server.Credentials}
}

// migrate moves the origin to a shared database, with the build that it runs.
func (s *site) migrate(t *testing.T, b build) {
	t.Helper()
	out, err := exec.CommandContext(t.Context(), b.path, s.moveArgs(t, 0)...).CombinedOutput()
	if err != nil {
		t.Fatalf("migrate: %v: %s", err, out)
	}
	t.Logf("%s", out)
	s.findOrigin(t)
}

// drill skips a test outside of `make upgrade-drill`, and returns the build under test.
func drill(t *testing.T) build {
	t.Helper()
	if os.Getenv("DRILL") == "" {
		t.Skip("run it with make upgrade-drill")
	}
	return buildUnderTest(t)
}

func TestDataOfTheFirstReleaseMovesToASharedDatabase(t *testing.T) {
	now := drill(t)
	previous := release(t, from())
	s := start(t, release(t, firstRelease), now)
	s.fill(t)
	stored := s.store(t)
	before := s.published(t)
	s.allowWebhooks(t)
	s.upgradeAll(t)
	team := s.team(t) // the first release has none
	rollBack := func() {
		t.Helper()
		s.run(t, "origin-1", previous)
		s.settle(t)
		stored.check(t, s)
		team.check(t, previous)
		if diff := gocmp.Diff(before, s.published(t)); diff != "" {
			t.Errorf("%s serves other content:\n%s", previous.name, diff)
		}
		s.run(t, "origin-1", now)
		s.settle(t)
	}
	rollBack()
	embedded := s.inventory(t)
	stored.check(t, s)
	if diff := gocmp.Diff(before, embedded.content); diff != "" {
		t.Errorf("viewers get other content than before the upgrade:\n%s", diff)
	}
	audience, newcomers := s.audience(t), s.newcomers(t)
	s.run(t, "origin-1", now)
	newcomers.check(t, "restart", awayTime)
	s.migrate(t, now)
	newcomers.leave()
	newcomers.check(t, "migrate", awayTime)
	s.settle(t)
	shared := s.inventory(t)
	audience.check(t, "migrate", awayTime)
	stored.check(t, s)
	if diff := gocmp.Diff(embedded, shared, gocmp.AllowUnexported(estate{})); diff != "" {
		t.Errorf("after the move:\n%s", diff)
	}
	audience.leave()
	team.check(t, now)
	rollBack()
	stored.finish(t, s)
	if len(shared.videos) < 5 || len(shared.content) != 2 {
		t.Errorf("%d videos, %d of them published", len(shared.videos), len(shared.content))
	}
}

func TestDataOfThePreviousReleaseMovesToASharedDatabase(t *testing.T) {
	now := drill(t)
	previous := release(t, from())
	s := start(t, previous, now)
	check, finish := s.everyKind(t)
	team := s.team(t)
	run := func(b build) {
		t.Helper()
		s.run(t, "origin-1", b)
		check(b)
		team.check(t, b)
	}
	s.upgradeAll(t)
	check(now)
	team.check(t, now)
	run(previous)
	s.run(t, "origin-1", now)
	s.migrate(t, now)
	check(now)
	team.check(t, now)
	run(previous)
	run(now)
	finish()
}

func TestDatabaseThatThePreviousReleaseCreatedOpensWhole(t *testing.T) {
	now := drill(t)
	previous := release(t, from())
	s := start(t, previous, now)
	s.migrate(t, previous)
	s.settle(t)
	check, finish := s.everyKind(t)
	team := s.team(t)
	s.upgradeAll(t)
	check(now)
	team.check(t, now)
	database, err := os.ReadFile(filepath.Join(s.dir, "database"))
	if err != nil {
		t.Fatal(err)
	}
	out, err := exec.CommandContext(t.Context(), "psql", "-XAtc", `SELECT DISTINCT v.state FROM streamgate_videos v
		JOIN streamgate_events e ON e.video = v.id JOIN streamgate_audit a ON a.video = v.id WHERE v.id = '`+s.gated+`'`, string(database)).CombinedOutput()
	if err != nil || string(out) != "published\n" {
		t.Errorf("the SQL views show %q, %v", out, err)
	}
	finish()
	s.run(t, "origin-1", previous)
	check(previous)
	team.check(t, previous)
}

// published returns the hashes of what viewers get, by video.
func (s *site) published(t *testing.T) map[string]string {
	t.Helper()
	return map[string]string{s.gated: s.everything(t, s.gated), s.public: s.everything(t, s.public)}
}
