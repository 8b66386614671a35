package e2e

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/wait"
)

func TestAnOlderEmbeddedDatabaseLosesNothingUntilADayAfterItsRelease(t *testing.T) {
	slow(t)
	ctx, d := t.Context(), harness.Deploy(t)
	origin, err1 := d.Add("origin-1", netlab.Loopback, model.OriginRole)
	edge, err2 := d.Add("edge-1", netlab.Loopback, model.EdgeRole)
	noError(t, err1, err2, d.Start(ctx))
	publish := func() model.VideoID {
		id, err := d.Publish(ctx, harness.TinyFilm(t), "film", json.RawMessage(`{"public":true}`))
		noError(t, err)
		return id
	}
	remove := func(id model.VideoID) {
		noError(t, d.Creator(t).Call(ctx, http.MethodDelete, "/v1/videos/"+string(id)+"?permanently=true", nil, nil))
	}
	shell := func(script string) {
		cmd := exec.CommandContext(ctx, "sh", "-ec", script)
		cmd.Dir = origin.Config.Node.DataDir
		noError(t, cmd.Run())
	}
	storage := func(verb string, want ...string) {
		t.Helper()
		out, _, err := harness.Program{}.Run(ctx, "storage", verb, "--config", d.Path("origin-1.yaml"))
		t.Log(out)
		noError(t, err)
		for _, text := range want {
			if !strings.Contains(out, text) {
				t.Errorf("storage %s does not say %q", verb, text)
			}
		}
	}
	run := func(do func()) {
		noError(t, origin.Start(), origin.AwaitReady(ctx))
		do()
		noError(t, origin.Stop())
	}

	both, deleted := publish(), publish()
	noError(t, origin.Stop())
	shell("cp -a db older")
	var newer model.VideoID
	run(func() { remove(deleted); newer = publish() })

	shell("mv db newer; mv older db")
	storage("adopt")
	storage("status", "unknown:  the content of 1 video ", string(newer), "missing:  1 published", string(deleted))
	run(func() { remove(both) })
	storage("release", string(newer), string(both), "to be deleted after")
	run(func() {})

	shell("mv db older; mv newer db")
	storage("adopt")
	run(func() {
		for _, id := range []model.VideoID{both, newer} {
			wait.Eventually(t, "the newer database plays", func(ctx context.Context) error {
				_, err := playThrough(ctx, d.Viewer(), edge.Base, "", id)
				return err
			})
		}
		remove(both)
	})
	storage("release", string(both))
	blobs, err := kv.Open(kv.Config{Dir: filepath.Join(origin.Config.Node.DataDir, "blobs")})
	noError(t, err)
	yesterday := fmt.Appendf(nil, `{"format":1,"released":%q}`, time.Now().Add(-25*time.Hour).Format(time.RFC3339))
	noError(t, blobs.Bucket("owner").Put([]byte("hold"), yesterday), blobs.Close())
	run(func() {})
	storage("status", "matches the content", "of 0 videos")
}

func TestViewersCauseNoWritesToTheBucket(t *testing.T) {
	slow(t)
	ctx, d, bucket := t.Context(), harness.Deploy(t), t.TempDir()
	origin, err1 := d.Add("origin-1", netlab.Loopback, model.OriginRole)
	edge, err2 := d.Add("edge-1", netlab.Loopback, model.EdgeRole)
	origin.Config.Origin.Content.URL = bucket
	noError(t, err1, err2, d.Start(ctx))
	video, err := d.Publish(ctx, harness.TinyFilm(t), "film", json.RawMessage(`{"public":true}`))
	noError(t, err)
	wallet := shared(t).alice
	var mark []byte
	var marked time.Time
	// The marks of the publication come first. An origin with changes writes one every 5 s.
	wait.Eventually(t, "the mark rests while viewers come and go", func(ctx context.Context) error {
		s, err := playThrough(ctx, d.Viewer(), edge.Base, d.Login(t, edge.Base, wallet), video)
		if err != nil {
			return err
		}
		now, err := os.ReadFile(filepath.Join(bucket, "owner"))
		if noError(t, err, d.Viewer().Close(ctx, s)); string(now) != string(mark) {
			mark, marked = now, time.Now()
		}
		if rest := time.Since(marked); rest < 12*time.Second {
			return fmt.Errorf("it was written %v ago", rest)
		}
		return nil
	})
}
