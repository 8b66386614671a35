package e2e

import (
	"context"
	"fmt"
	"net/http"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/wait"
)

func TestKilledEdgeResumesItsSessions(t *testing.T) {
	demo := own(t, harness.TinyFilm(t))
	alice, bob := demo.alice, demo.bob
	s := demo.Watch(t, demo.Edges[1], alice)
	demo.kill(t, "edge-2")
	if err := demo.Served(t.Context(), s.HLS); err != nil {
		t.Error(err)
	}
	demo.kill(t, "edge-2")
	demo.transfer(t, alice, bob) // before it has restored the session
	if err := demo.Refused(t.Context(), s.HLS, http.StatusForbidden, "right-lost"); err != nil {
		t.Error(err)
	}
	demo.transfer(t, bob, alice)
	wait.Eventually(t, "return", func(ctx context.Context) error { return demo.Served(ctx, s.HLS) })
}

func TestRevocationWhileTheWatcherIsDownTakesEffect(t *testing.T) {
	demo := own(t, harness.TinyFilm(t))
	alice, bob := demo.alice, demo.bob
	s := demo.Watch(t, demo.Edges[0], alice)
	demo.Signal(t, "origin-1", syscall.SIGKILL) // origin-1 is also the watcher
	demo.Transfer(t, alice, bob)                // nobody sees this block in real time
	wait.Eventually(t, "revocation", func(ctx context.Context) error {
		return demo.Refused(ctx, s.HLS, http.StatusForbidden, "right-lost")
	})
	wait.Eventually(t, "origin", func(ctx context.Context) error { return demo.Served(ctx, demo.Origin+"/readyz") })
	demo.transfer(t, bob, alice)
	wait.Eventually(t, "return", func(ctx context.Context) error { return demo.Served(ctx, s.HLS) })
}

func TestKilledOriginRepeatsOnlyUnfinishedChunks(t *testing.T) {
	slow(t)
	demo := start(t, harness.TinyFilm(t))
	file := filepath.Join(t.TempDir(), "long.mp4")
	out, err := exec.CommandContext(t.Context(), "ffmpeg", "-v", "error", "-f", "lavfi", "-i", "testsrc2=size=320x180:rate=30:duration=240",
		"-f", "lavfi", "-i", "sine=duration=240", "-c:v", "libx264", "-preset", "ultrafast", "-pix_fmt", "yuv420p", "-c:a", "aac", file).CombinedOutput()
	if err != nil {
		t.Fatalf("ffmpeg: %v\n%s", err, out)
	}
	api := demo.Creator(t)
	id, err := api.Upload(t.Context(), file, map[string]string{"filename": "long.mp4", "title": "long"}, nil)
	if err != nil {
		t.Fatal(err)
	}
	type view struct {
		State string `json:"state"`
		Done  []int  `json:"chunks_done"`
		Epoch uint64 `json:"epoch"`
		Plan  struct {
			Chunks []struct{} `json:"chunks"`
		} `json:"plan"`
	}
	var before view
	wait.Eventually(t, "some chunks but not all", func(ctx context.Context) error {
		if err := api.Call(ctx, "GET", "/v1/videos/"+string(id), nil, &before); err != nil {
			return err
		}
		if len(before.Done) == 0 || before.State == "packaged" {
			return fmt.Errorf("state %s, %d chunks done", before.State, len(before.Done))
		}
		return nil
	})
	if len(before.Done) >= len(before.Plan.Chunks) {
		t.Fatalf("all %d chunks were done before the kill: the test needs a longer video", len(before.Done))
	}
	demo.kill(t, "origin-1")
	var after view
	wait.Eventually(t, "packaged", func(ctx context.Context) error {
		if err := api.Call(ctx, "GET", "/v1/videos/"+string(id), nil, &after); err != nil {
			return err
		}
		if after.State != "packaged" {
			return fmt.Errorf("state %s", after.State)
		}
		return nil
	})
	runs := demo.metric(t, "origin-1", "streamgate_transcode_run_seconds_count")
	if left := float64(len(before.Plan.Chunks) - len(before.Done)); runs > left {
		t.Errorf("%v chunks were transcoded after the restart, %v were unfinished", runs, left)
	}
}
