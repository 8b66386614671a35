package av1

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/wait"
)

func noError(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

// start starts an origin, an edge and, if the origin has no slots, a worker.
func start(t *testing.T, change func(*conf.Origin)) (*harness.Deployment, *harness.Node) {
	tier.Slow(t)
	t.Parallel()
	d := harness.Deploy(t)
	add := func(name string, roles ...model.Role) *harness.Node {
		n, err := d.Add(name, netlab.Loopback, roles...)
		noError(t, err)
		n.Config.Cluster.Profile = "edge" // gossip tolerates a busy machine
		return n
	}
	origin := add("origin-1", model.OriginRole, model.WatcherRole)
	add("edge-1", model.EdgeRole)
	if change(&origin.Config.Origin); origin.Config.Origin.Workers == 0 {
		add("worker-1", model.WorkerRole)
	}
	noError(t, d.Start(t.Context()))
	return d, origin
}

func plays(t *testing.T, d *harness.Deployment, id string, seconds int) harness.Session {
	t.Helper()
	s, frames := d.PlayAV1(t, d.Edges[0], "", id)
	if frames != 25*seconds {
		t.Errorf("%d frames for %d s", frames, seconds)
	}
	return s
}

func leavesNothing(t *testing.T, origin *harness.Node) {
	t.Helper()
	wait.Eventually(t, "uploads and chunks are removed", func(context.Context) error {
		uploads, _ := filepath.Glob(origin.Config.Node.DataDir + "/uploads/*.json")
		chunks, _ := filepath.Glob(origin.Config.Node.DataDir + "/work/*")
		if len(uploads)+len(chunks) > 0 {
			return fmt.Errorf("left: %v %v", uploads, chunks)
		}
		return nil
	})
}

func TestALadderOfAWorkerGetsCaptionsAndIsExportedAndDeleted(t *testing.T) {
	d, origin := start(t, func(o *conf.Origin) { o.Workers = 0 })
	ctx, id := t.Context(), d.PublishAV1(t, harness.TinyFilm(t))
	s := plays(t, d, id, 4)
	leavesNothing(t, origin)
	sent := func(codec string) float64 {
		return d.Sum(t, "edge-1", `streamgate_edge_segment_bytes_total{codec="`+codec)
	}
	v := d.AwaitAV1(t, id, model.AV1Ready)
	if size := float64(v.Manifest.AV1.Renditions[0].Bytes()); sent("av1") < size || sent("h264") != 0 {
		t.Errorf("sent %v of %v bytes of AV1, and %v of H.264", sent("av1"), size, sent("h264"))
	}

	captions := []byte("WEBVTT\n\n00:00.000 --> 00:01.000\nHello\n")
	noError(t, d.Creator(t).Send(ctx, http.MethodPost, "/v1/videos/"+id+"/captions?language=en", "text/vtt", captions, nil))
	for url, other := range map[string]string{s.HLS: "av01", s.HLSAV1: "avc1"} {
		wait.Eventually(t, "a playlist with captions and without "+other, func(ctx context.Context) error {
			b, err := d.Viewer().Fetch(ctx, url)
			if text := string(b); !strings.Contains(text, "TYPE=SUBTITLES") || strings.Contains(text, other) {
				return errors.Join(err, errors.New(text))
			}
			return nil
		})
	}

	car := filepath.Join(t.TempDir(), "film.car")
	d.VideoCommand(t, "export", id, "-o", car, "--with-keys")
	d.VideoCommand(t, "set", id, "--av1=false")
	wait.Eventually(t, "AV1 is gone", func(ctx context.Context) error { return d.Refused(ctx, s.HLSAV1, 404, "not-found") })
	noError(t, d.PlayFirst(ctx, s))

	var imported struct{ Video model.Video }
	noError(t, d.CLI().JSON(ctx, &imported, "video", "import", car, "--new-id", "--json"))
	if got := imported.Video.AV1Status; got != v.AV1Status || got.Saving <= 0 {
		t.Errorf("imported %+v, exported %+v", got, v.AV1Status)
	}
	d.VideoCommand(t, "publish", string(imported.Video.ID))
	plays(t, d, string(imported.Video.ID), 4)
}

func TestALateWishWaitsForTheNextFileWhichSurvivesACrash(t *testing.T) {
	d, origin := start(t, func(*conf.Origin) {})
	video, err := d.Publish(t.Context(), harness.TinyFilm(t), "Old", []byte(`{"public":true}`))
	noError(t, err)
	id := string(video)
	d.AwaitAV1(t, id, "")
	if said := d.VideoCommand(t, "set", id, "--av1"); !strings.Contains(said, model.AV1NeedsUpload) {
		t.Errorf("it says:\n%s", said)
	}
	d.VideoCommand(t, "replace", id, harness.Film(t, "640x360", 8))
	d.HoldEncoder(t, origin.PID(), "libsvtav1\x00-preset")

	// The only slot is taken, and is given up.
	other := d.VideoCommand(t, "upload", harness.TinyFilm(t))
	d.AwaitAV1(t, other, "")

	origin.Kill()
	noError(t, d.Start(t.Context()))
	plays(t, d, id, 8)
	leavesNothing(t, origin)
}

func TestTheOriginsDefaultYieldsToAVideoAndFailsHarmlessly(t *testing.T) {
	d, origin := start(t, func(o *conf.Origin) { o.AV1 = true })
	d.AwaitAV1(t, d.VideoCommand(t, "upload", harness.TinyFilm(t)), model.AV1Ready)
	d.AwaitAV1(t, d.VideoCommand(t, "upload", harness.TinyFilm(t), "--av1=false"), "")
	v := d.AwaitAV1(t, d.PublishAV1(t, harness.Film(t, "96x54", 2)), model.AV1Failed)
	if v.State != model.Published || v.AV1Status.Reason != "the picture has fewer than 64 pixels on a side" {
		t.Errorf("it is %s, with %+v", v.State, v.AV1Status)
	}
	leavesNothing(t, origin)

	// An older release deletes the upload of a packaged video.
	id := d.PublishAV1(t, harness.Film(t, "640x360", 8))
	d.HoldEncoder(t, origin.PID(), "libsvtav1\x00-preset")
	noError(t, origin.Stop(), os.RemoveAll(origin.Config.Node.DataDir+"/uploads"), d.Start(t.Context()))
	if v = d.AwaitAV1(t, id, model.AV1Failed); v.State != model.Published || v.AV1Status.Reason != model.AV1NeedsUpload {
		t.Errorf("it is %s, with %+v", v.State, v.AV1Status)
	}
	leavesNothing(t, origin)
}
