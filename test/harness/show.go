package harness

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http/cookiejar"
	"path/filepath"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/viewer"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// Camera returns the options with which ffmpeg sends 25 frames a second and sound, with a key frame every 2 s. Later
// options override them.
func Camera(size string, more ...string) []string {
	return append(strings.Fields("-f lavfi -i testsrc=rate=25:size="+size+"[out0];sine=sample_rate=48000[out1] "+
		"-c:v libx264 -preset ultrafast -tune zerolatency -pix_fmt yuv420p -g 50 -c:a aac"), more...)
}

// StartEncoder starts an ffmpeg that feeds a show in real time.
func StartEncoder(log, url string, options ...string) (*Process, error) {
	args := append([]string{"-nostdin", "-v", "error", "-re"}, options...)
	return Program{Path: "ffmpeg"}.Start(log, append(args, "-f", "flv", url)...)
}

// Encoder is StartEncoder in a test, which kills it at its end.
func Encoder(t testing.TB, url string, options ...string) *Process {
	t.Helper()
	p, err := StartEncoder(filepath.Join(t.TempDir(), "encoder.log"), url, options...)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(p.Kill)
	return p
}

// CallShows calls a route below /v1/shows as the admin.
func (c *Cluster) CallShows(ctx context.Context, method, path string, in any) (s model.ShowStatus, err error) {
	api, err := c.AdminClient()
	if err != nil {
		return s, err
	}
	defer api.CloseIdle()
	err = api.Call(ctx, method, "/v1/shows"+path, in, &s)
	return s, err
}

// NewShow creates a show.
func (c *Cluster) NewShow(ctx context.Context, gate json.RawMessage) (model.ShowStatus, error) {
	return c.CallShows(ctx, "POST", "", map[string]any{"title": "Launch day", "gate": gate})
}

// AwaitShow waits until a show is in a state, and has recorded this many seconds.
func (c *Cluster) AwaitShow(ctx context.Context, id model.VideoID, state model.ShowState, seconds float64,
) (s model.ShowStatus, err error) {
	err = wait.For(ctx, fmt.Sprintf("the show is %s, with %v s", state, seconds), func(ctx context.Context) (err error) {
		if s, err = c.CallShows(ctx, "GET", "/"+string(id), nil); err == nil && (s.State != state || s.Seconds < seconds) {
			err = fmt.Errorf("%+v, refusal: %v", s, s.Refusal)
		}
		return err
	})
	return s, err
}

// Preview opens a session of a video's preview at an edge. Only the client that it returns has the cookie for it.
func (c *Cluster) Preview(ctx context.Context, edge string, id model.VideoID) (viewer.Client, Session, error) {
	browser := c.Viewer()
	withCookies := *browser.HTTP
	withCookies.Jar, _ = cookiejar.New(nil) // never fails without options
	browser.HTTP = &withCookies
	api, err := c.AdminClient()
	if err != nil {
		return browser, Session{}, err
	}
	defer api.CloseIdle()
	var preview struct{ ID, URL string }
	if err := api.Call(ctx, "POST", "/v1/videos/"+string(id)+"/previews", map[string]string{}, &preview); err != nil {
		return browser, Session{}, err
	}
	_, pathAndGrant, _ := strings.Cut(preview.URL, "/watch/")
	if _, err := browser.Fetch(ctx, edge+"/watch/"+pathAndGrant); err != nil {
		return browser, Session{}, err
	}
	session, err := browser.Open(ctx, edge, "", preview.ID)
	return browser, session, err
}

// AwaitRehearsal waits until a show's rehearsal is running, and is this many seconds long.
func (c *Cluster) AwaitRehearsal(ctx context.Context, id model.VideoID, seconds float64) (s model.ShowStatus, err error) {
	err = wait.For(ctx, fmt.Sprintf("a rehearsal has %v s", seconds), func(ctx context.Context) (err error) {
		s, err = c.CallShows(ctx, "GET", "/"+string(id), nil)
		if r := s.Rehearsal; err == nil && (r == nil || !r.Running || r.Seconds < seconds) {
			err = fmt.Errorf("%+v, rehearsal: %v, refusal: %v", s, r, s.Refusal)
		}
		return err
	})
	return s, err
}
