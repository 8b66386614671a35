package harness

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/http"
	"path/filepath"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// VideoCommand runs `streamgate video` and returns what it prints.
func (c *Cluster) VideoCommand(t testing.TB, args ...string) string {
	t.Helper()
	out, _, err := c.CLI().Run(t.Context(), append([]string{"video"}, args...)...)
	if err != nil {
		t.Fatal(err)
	}
	return strings.TrimSpace(out)
}

// PublishAV1 uploads a film with --av1, for everybody. It does not wait.
func (c *Cluster) PublishAV1(t testing.TB, film string) string {
	t.Helper()
	id := c.VideoCommand(t, "upload", film, "--av1")
	if err := c.SetGate(t.Context(), model.VideoID(id), []byte(`{"public":true}`)); err != nil {
		t.Fatal(err)
	}
	c.VideoCommand(t, "publish", id)
	return id
}

// AwaitAV1 waits until a video has no new file or captions on the way, and its AV1 ladder is in this state.
func (c *Cluster) AwaitAV1(t testing.TB, id string, want model.AV1State) (v model.Video) {
	t.Helper()
	api := c.Creator(t)
	wait.Eventually(t, "AV1 is "+string(want), func(ctx context.Context) error {
		v = model.Video{}
		err := api.Call(ctx, http.MethodGet, "/v1/videos/"+id, nil, &v)
		if err == nil && (v.Manifest == nil || v.Replacement != "" || v.CaptionsPending || v.AV1Status.State != want) {
			err = fmt.Errorf("the video is %s %s, AV1 %+v", v.State, v.Reason, v.AV1Status)
		}
		return err
	})
	return v
}

// PlayAV1 waits until an edge offers the AV1 of a video's current file, and decodes it with ffmpeg. It returns the
// session and the number of frames.
func (c *Cluster) PlayAV1(t testing.TB, edge, token, id string) (s Session, frames int) {
	t.Helper()
	top := c.AwaitAV1(t, id, model.AV1Ready).Manifest.AV1.Renditions[0].Name
	wait.Eventually(t, "the edge has "+top, func(ctx context.Context) (err error) {
		if s, err = c.Open(t, edge, token, id); err != nil {
			return err
		}
		return errors.Join(c.Served(ctx, s.HLSAV1), c.Served(ctx, s.URL(top+"/index.m3u8")))
	})
	list := filepath.Join(t.TempDir(), "frames")
	err := FFmpeg(t.Context(), "-xerror", "-c:v", "libdav1d", "-i", s.HLSAV1, "-map", "0:v:0", "-f", "framecrc", list)
	if err != nil {
		t.Fatal(err)
	}
	return s, bytes.Count(readFile(t, list), []byte("\n0,"))
}
