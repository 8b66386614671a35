package tracing

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/leaks"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/viewer"
	"github.com/streamgate/streamgate/test/harness/wait"
)

func noError(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

// site is a cluster with a traced video.
type site struct {
	*harness.Cluster
	t  *testing.T
	id string
}

func (s *site) write(name string, content []byte) string {
	path := filepath.Join(s.t.TempDir(), name)
	noError(s.t, os.WriteFile(path, content, 0o600))
	return path
}

// publish uploads a film with sound, in two renditions, with --trace.
func (s *site) publish(seconds int, gate string) {
	film := filepath.Join(s.t.TempDir(), "film.mp4")
	noError(s.t, harness.FFmpeg(s.t.Context(), "-f", "lavfi", "-i", "testsrc2=size=480x360:rate=5,rotate=t/9:c=gray", "-f", "lavfi", "-i", "sine",
		"-t", fmt.Sprint(seconds), "-preset", "ultrafast", "-pix_fmt", "yuv420p", film))
	s.id = s.VideoCommand(s.t, "upload", film, "--trace", "--gate", s.write("gate.json", []byte(gate)), "--wait")
	s.VideoCommand(s.t, "publish", s.id)
}

// ready waits until a video has its file, and nothing is on the way.
func (s *site) ready(id string) (v model.Video) {
	s.t.Helper()
	wait.Eventually(s.t, "the video is ready", func(ctx context.Context) error {
		v = model.Video{}
		err := s.Creator(s.t).Call(ctx, http.MethodGet, "/v1/videos/"+id, nil, &v)
		if err == nil && (v.Manifest == nil || v.Replacement != "" || v.CaptionsPending || v.AV1Status.Unfinished()) {
			err = fmt.Errorf("it is %s %s", v.State, v.Reason)
		}
		return err
	})
	return v
}

func (s *site) fetch(url string) []byte {
	s.t.Helper()
	b, err := s.Viewer().Fetch(s.t.Context(), url)
	noError(s.t, err)
	return b
}

func (s *site) trace(video, path string) (got leaks.Trace) {
	s.t.Helper()
	noError(s.t, s.CLI().JSON(s.t.Context(), &got, "video", "trace", video, path, "--json"))
	return got
}

func newWallet(t *testing.T, name string) harness.Wallet {
	w, err := viewer.NewWallet(name)
	noError(t, err)
	return w
}
