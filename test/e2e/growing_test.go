package e2e

import (
	"context"
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// A viewer opens a video as soon as its first chunk is there, and watches it to its end in the same session.
func TestVideoPlaysWhileItsRestIsTranscoded(t *testing.T) {
	slow(t)
	demo := start(t, harness.TinyFilm(t))
	const seconds, rate = 64, 24 // videos of a minute or more begin with a short chunk
	file := filepath.Join(t.TempDir(), "lecture.mp4")
	if out, err := exec.Command("ffmpeg", "-v", "error", "-f", "lavfi", "-i", fmt.Sprintf("smptehdbars=s=1920x1080:r=%d:d=%d", rate, seconds), "-f", "lavfi", "-i", fmt.Sprintf("sine=d=%d", seconds),
		"-c:v", "libx264", "-preset", "ultrafast", "-pix_fmt", "yuv420p", "-c:a", "aac", file).CombinedOutput(); err != nil {
		t.Fatalf("ffmpeg: %v: %s", err, out)
	}
	api, ctx := demo.Creator(t), t.Context()
	id, err := api.Upload(ctx, file, map[string]string{"title": "A lecture"}, nil)
	if err != nil {
		t.Fatal(err)
	}
	at := "/v1/videos/" + string(id)
	if err := api.Call(ctx, "PUT", at+"/gate", map[string]any{"public": true}, nil); err != nil {
		t.Fatal(err)
	}
	if err := api.Call(ctx, "POST", at+":publish", nil, nil); err != nil {
		t.Fatal(err)
	}
	var v model.Video
	wait.Eventually(t, "the beginning is ready", func(ctx context.Context) error {
		if err := api.Call(ctx, "GET", at, nil, &v); err != nil || v.Playable {
			return err
		}
		return fmt.Errorf("the video is %s", v.State)
	})
	release := demo.HoldTranscoding(t)
	var facts struct {
		Duration float64 `json:"duration_seconds"`
		Ready    float64 `json:"ready_seconds"`
	}
	wait.Eventually(t, "an edge has it", func(ctx context.Context) error {
		return demo.API(t, demo.Edges[0], "").Call(ctx, "GET", at, nil, &facts)
	})
	if err := api.Call(ctx, "GET", at, nil, &v); err != nil {
		t.Fatal(err)
	}
	if facts.Ready == 0 || facts.Ready >= seconds || facts.Duration != seconds || v.State != model.Transcoding || !v.Playable || v.Manifest != nil {
		t.Errorf("%+v; %s, playable %t", facts, v.State, v.Playable)
	}
	session, err := demo.Open(t, demo.Edges[0], "", string(id))
	if err != nil {
		t.Fatal(err)
	}
	early := demo.load(t, session)
	if n := strings.Count(early.text, ".m4s"); n == 0 || n >= seconds/2 || strings.Contains(early.text, "ENDLIST") || !strings.Contains(early.text, "EVENT") {
		t.Errorf("%d segments: %s", n, early.text)
	}
	first := early.start(t)
	release()

	// ffmpeg follows the playlists until they have an end. Other live streams begin near their end, so it is told where.
	out, err := exec.CommandContext(ctx, "ffmpeg", "-hide_banner", "-nostdin", "-v", "error", "-ca_file", demo.CA, "-tls_verify", "1", "-live_start_index", "0",
		"-i", session.HLS, "-map", "0:v:0", "-map", "0:a:0", "-f", "framehash", "-c", "copy", "-").Output()
	if err != nil {
		t.Fatalf("ffmpeg: %v", err)
	}
	frames := 0
	for line := range strings.Lines(string(out)) {
		if strings.HasPrefix(line, "0,") {
			frames++
		}
	}
	if frames != seconds*rate {
		t.Errorf("the viewer got %d frames, want %d", frames, seconds*rate)
	}
	late := demo.load(t, session)
	if !strings.Contains(late.text, "VOD") || !strings.HasSuffix(late.text, "#EXT-X-ENDLIST\n") || strings.Count(late.text, ".m4s") != seconds/2 || string(late.start(t)) != string(first) {
		t.Errorf("in the end: %s", late.text)
	}
}
