package accidents

import (
	"context"
	"net/http"
	"path/filepath"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/wait"
)

func TestAFullDiskRecoversAfterAVideoIsDeletedForGood(t *testing.T) {
	tier.Slow(t)
	ctx := t.Context()
	disk, leave := harness.SmallDisk(t)
	d := harness.Deploy(t)
	origin, err := d.Add("origin-1", netlab.Loopback, model.OriginRole)
	must(t, err)
	origin.Config.Node.DataDir = filepath.Join(disk, "data")
	origin.Config.Node.MinFreeBytes = kv.DefaultReserve
	must(t, d.Start(ctx))

	file := filepath.Join(t.TempDir(), "noise.mp4")
	noise := "testsrc2=size=1280x720:duration=30,noise=alls=60:allf=t"
	must(t, harness.FFmpeg(ctx, "-f", "lavfi", "-i", noise, "-preset", "ultrafast", "-b:v", "8M", file))
	film, err := d.Publish(ctx, file, "Noise", []byte(model.PublicGate))
	must(t, err)
	kept, err := d.Publish(ctx, harness.TinyFilm(t), "Kept", []byte(model.PublicGate))
	must(t, err)

	// The newest 64 MiB of a database are never collected. A start begins a new file, as further uploads would.
	origin.Kill()
	must(t, d.Start(ctx))
	must(t, leave(kv.DefaultReserve-(4<<20)))
	api := d.Creator(t)
	rename := func(ctx context.Context) error {
		return api.Call(ctx, http.MethodPatch, "/v1/videos/"+string(kept), map[string]string{"title": "Renamed"}, nil)
	}
	if rename(ctx) == nil {
		t.Fatal("the disk is not full")
	}

	must(t, api.Call(ctx, http.MethodDelete, "/v1/videos/"+string(film), nil, nil))
	must(t, api.Call(ctx, http.MethodDelete, "/v1/trash", nil, nil))
	began := time.Now()
	must(t, wait.Within(ctx, 5*time.Minute, "writing works again", rename))
	t.Logf("recovered after %v", time.Since(began).Round(time.Second))

	// A start examines the files, and refuses those that lack a commit or a value.
	origin.Kill()
	must(t, d.Start(ctx))
	d.VideoCommand(t, "download", string(kept), "-o", filepath.Join(t.TempDir(), "kept.mp4"))
}
