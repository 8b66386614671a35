package origins

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/pgtest"
	"github.com/streamgate/streamgate/test/harness/viewer"
)

// sample makes a film with some noise, so that it has several megabytes.
func sample(t *testing.T, dir string, seconds int) string {
	t.Helper()
	file := filepath.Join(dir, fmt.Sprintf("film-%d.mp4", seconds))
	err := harness.FFmpeg(t.Context(), "-f", "lavfi", "-i", fmt.Sprintf("testsrc2=size=320x180:rate=25:duration=%d", seconds),
		"-f", "lavfi", "-i", "sine=frequency=220", "-vf", "noise=alls=60:allf=t", "-c:v", "libx264", "-preset", "ultrafast", "-crf", "20",
		"-pix_fmt", "yuv420p", "-c:a", "aac", "-shortest", file)
	if err != nil {
		t.Fatal(err)
	}
	return file
}

// patiently repeats a call that failed because its origin was killed.
func patiently(ctx context.Context, call func() error) error {
	for {
		err := call()
		if err == nil || ctx.Err() != nil {
			return err
		}
		pause(ctx, 200*time.Millisecond)
	}
}

func seed(t *testing.T) uint64 {
	n, err := strconv.ParseUint(os.Getenv("SEED"), 10, 64)
	if err != nil {
		n = rand.Uint64N(1e6)
	}
	t.Logf("SEED=%d repeats the order of the faults", n)
	return n
}

// oneWriter makes PostgreSQL itself check that only the leader writes.
const oneWriter = `
CREATE TABLE test_leaders (epoch bigint PRIMARY KEY, node text, at timestamptz DEFAULT clock_timestamp());
CREATE FUNCTION test_leader() RETURNS trigger AS $$ BEGIN
	INSERT INTO test_leaders (epoch, node) VALUES (NEW.epoch, NEW.node);
	RETURN NULL;
END $$ LANGUAGE plpgsql;
CREATE TRIGGER test_leader AFTER UPDATE ON streamgate_lease FOR EACH ROW WHEN (OLD.epoch <> NEW.epoch) EXECUTE FUNCTION test_leader();
CREATE FUNCTION test_writer() RETURNS trigger AS $$ DECLARE leader text; BEGIN
	SELECT 'streamgate ' || node INTO leader FROM streamgate_lease;
	IF leader <> current_setting('application_name') THEN
		RAISE EXCEPTION 'TWO WRITERS: % leads, % writes', leader, current_setting('application_name');
	END IF;
	RETURN NULL;
END $$ LANGUAGE plpgsql;
CREATE TRIGGER test_writer AFTER INSERT OR UPDATE OR DELETE ON streamgate_rows FOR EACH STATEMENT EXECUTE FUNCTION test_writer();`

func TestOriginsSurviveFaults(t *testing.T) {
	surviveFaults(t, func(s *pgtest.Server) string { return s.URL })
}

func TestOriginsSurviveFaultsBehindPgBouncer(t *testing.T) {
	surviveFaults(t, func(s *pgtest.Server) string { return s.NewPooler(t).URL })
}

func surviveFaults(t *testing.T, through func(*pgtest.Server) string) {
	if netlab.Isolated() != nil {
		t.Skip("run it with make test-origins")
	}
	random := rand.New(rand.NewPCG(seed(t), 0)) //nolint:gosec // a schedule
	s := start(t, through)
	if out, err := s.database.Query(t, oneWriter); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	ctx, cancel := context.WithTimeout(t.Context(), 15*time.Minute)
	defer cancel()
	holder, err := viewer.NewWallet("holder")
	s.require(err)
	long := sample(t, s.Data, 40)
	public := s.publish(ctx, s.Creator(t), long, `{"public":true}`)
	gated := s.publish(ctx, s.Creator(t), long, fmt.Sprintf(`{"allow":[%q]}`, holder.Address))
	if t.Failed() {
		t.FailNow()
	}
	viewers := []*player{{site: s, name: "a viewer", video: public, client: s.client()}, {site: s, name: "a viewer with a wallet", video: gated, wallet: &holder, client: s.client()}}
	creators, upload := &pulse{site: s}, newDrip(s, random)
	pieces := rand.New(rand.NewPCG(random.Uint64(), 0)) //nolint:gosec // sizes

	busy, calm := context.WithCancel(ctx)
	var all, films sync.WaitGroup
	all.Go(func() { creators.run(busy) })
	all.Go(func() { upload.run(busy, pieces) })
	for _, v := range viewers {
		all.Go(func() { v.watch(busy) })
	}
	var mu sync.Mutex // guards published
	var published []model.VideoID
	for i := range 2 {
		films.Go(func() {
			file := sample(t, s.Data, 4+3*i)
			for busy.Err() == nil && !t.Failed() {
				if id := s.publish(ctx, s.Creator(t), file, `{"public":true}`); id != "" {
					mu.Lock()
					published = append(published, id)
					mu.Unlock()
				}
				pause(busy, 2*time.Second)
			}
		})
	}
	s.disturb(random, creators, os.Getenv("ONLY"))
	calm()
	all.Wait()
	films.Wait()

	must(s, creators.check(ctx))
	must(s, upload.check(ctx))
	s.judge(viewers)
	t.Logf("%d films were uploaded and published", len(published))
	for _, id := range published {
		v := &player{site: s, video: id, client: s.client()}
		s.within(time.Minute, fmt.Sprintf("the film %s plays", id), v.play)
	}
	s.within(time.Minute, "a video that does not exist is not found", func(ctx context.Context) error {
		_, err := s.Viewer().Fetch(ctx, s.edge().Base+"/v1/videos/01ABCDEFGHJKMNPQRSTVWXYZ01")
		if viewer.Status(err) != http.StatusNotFound {
			return fmt.Errorf("want 404: %w", err)
		}
		return nil
	})
	out, err := s.database.Query(t, "SELECT string_agg(node, ', ' ORDER BY epoch) FROM test_leaders")
	t.Logf("leaders: %s %v", strings.TrimSpace(string(out)), err)
	for _, p := range s.Nodes {
		if log, err := os.ReadFile(p.Log); err != nil || strings.Contains(string(log), "TWO WRITERS") {
			t.Errorf("%s wrote while another origin led, %v", p.Name, err)
		}
	}
}

// judge reports what viewers saw.
func (s *site) judge(viewers []*player) {
	for _, v := range viewers {
		total, longest := time.Duration(0), time.Duration(0)
		for _, d := range v.stalls {
			total, longest = total+d, max(longest, d)
		}
		s.t.Logf("%s got %d segments and signed in %d times; the picture stood %d times, for %v, at most %v (last error: %v)",
			v.name, v.segments, v.logins, len(v.stalls), total.Round(time.Millisecond), longest.Round(time.Millisecond), v.last)
		if v.segments == 0 || longest > goOnWithin {
			s.t.Errorf("%s could not go on", v.name)
		}
	}
}

// publish uploads a film and publishes it with a gate. It returns its video, or nothing after an error.
func (s *site) publish(ctx context.Context, c *client.Client, file, gate string) (id model.VideoID) {
	err := patiently(ctx, func() (err error) {
		last := int64(0)
		id, err = c.Upload(ctx, file, map[string]string{"filename": filepath.Base(file)}, func(done, _ int64) {
			if done < last {
				s.t.Errorf("%d bytes were acknowledged, now %d", last, done)
			}
			last = done
		})
		return err
	})
	if err == nil {
		err = s.finish(ctx, c, id, gate)
	}
	if err != nil {
		s.t.Errorf("video %s: %v", id, err)
		return ""
	}
	return id
}

// finish waits until a video is packaged, sets its gate and publishes it.
func (s *site) finish(ctx context.Context, c *client.Client, id model.VideoID, gate string) error {
	path := "/v1/videos/" + string(id)
	for {
		var v struct {
			State  model.VideoState `json:"state"`
			Reason string           `json:"reason"`
		}
		if err := patiently(ctx, func() error { return c.Call(ctx, "GET", path, nil, &v) }); err != nil {
			return err
		}
		switch v.State {
		case model.Failed:
			return fmt.Errorf("it failed: %s", v.Reason)
		case model.Packaged:
			err := patiently(ctx, func() error {
				return errors.Join(c.Send(ctx, "PUT", path+"/gate", "application/json", []byte(gate), nil), c.Call(ctx, "POST", path+":publish", nil, nil))
			})
			if err != nil {
				return err
			}
		case model.Published:
			return nil
		}
		if pause(ctx, 200*time.Millisecond); ctx.Err() != nil {
			return fmt.Errorf("it is still %s", v.State)
		}
	}
}
