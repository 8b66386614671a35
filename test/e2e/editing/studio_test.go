package editing

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/marked"
	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/wait"
)

var short = marked.Film{Num: 25, Den: 1, Seconds: 12, Tracks: 1}

// studio is an origin and an edge, as a creator uses them.
type studio struct {
	*harness.Deployment
	t      *testing.T
	origin *harness.Node
}

func start(t *testing.T, changes ...func(*studio, *conf.Origin)) *studio {
	tier.Slow(t)
	t.Parallel()
	s := &studio{Deployment: harness.Deploy(t), t: t}
	add := func(name string, roles ...model.Role) *harness.Node {
		n, err := s.Add(name, netlab.Loopback, roles...)
		s.must(err)
		n.Config.Cluster.Profile = "edge" // gossip tolerates a busy machine
		return n
	}
	s.origin = add("origin-1", model.OriginRole, model.WatcherRole)
	add("edge-1", model.EdgeRole)
	for _, change := range changes {
		change(s, &s.origin.Config.Origin)
	}
	s.must(s.Start(t.Context()))
	return s
}

func (s *studio) must(errs ...error) {
	s.t.Helper()
	if err := errors.Join(errs...); err != nil {
		s.t.Fatal(err)
	}
}

// video runs `streamgate video`.
func (s *studio) video(args ...string) string {
	s.t.Helper()
	return s.VideoCommand(s.t, args...)
}

// refuses expects `streamgate video` to fail with a reason.
func (s *studio) refuses(reason string, args ...string) {
	s.t.Helper()
	if _, said, err := s.CLI().Run(s.t.Context(), append([]string{"video"}, args...)...); err == nil || !strings.Contains(said, reason) {
		s.t.Errorf("video %v: %v: %s, want %q", args, err, said, reason)
	}
}

func (s *studio) call(method, path string, in, out any) {
	s.t.Helper()
	s.must(s.Creator(s.t).Call(s.t.Context(), method, path, in, out))
}

func (s *studio) publish(file, gate string) string {
	s.t.Helper()
	id, err := s.Publish(s.t.Context(), file, "A film", []byte(gate))
	s.must(err)
	return string(id)
}

func (s *studio) get(id string) (v model.Video) {
	s.t.Helper()
	s.call(http.MethodGet, "/v1/videos/"+id, nil, &v)
	return v
}

func (s *studio) await(what, id string, is func(model.Video) bool) (v model.Video) {
	s.t.Helper()
	api := s.Creator(s.t)
	wait.Eventually(s.t, what, func(ctx context.Context) error {
		v = model.Video{}
		err := api.Call(ctx, http.MethodGet, "/v1/videos/"+id, nil, &v)
		if err == nil && !is(v) {
			err = fmt.Errorf("the video is %s %s, with the replacement %q", v.State, v.Reason, v.Replacement)
		}
		return err
	})
	return v
}

// settled waits until a video has its file and its captions.
func (s *studio) settled(id string) model.Video {
	s.t.Helper()
	return s.await("the video is ready", id, func(v model.Video) bool {
		return v.Manifest != nil && !v.Manifest.IsShow() && v.Replacement == "" && !v.CaptionsPending
	})
}

func (s *studio) download(id string) string {
	s.t.Helper()
	return s.video("download", id, "-o", filepath.Join(s.t.TempDir(), "film.mp4"))
}

// playlist waits until the edge has the current file of a public video, and returns the address of its playlist.
func (s *studio) playlist(id string) string {
	s.t.Helper()
	top := s.settled(id).Manifest.Renditions[0].Name
	var session harness.Session
	wait.Eventually(s.t, "the edge has "+top, func(ctx context.Context) (err error) {
		if session, err = s.Open(s.t, s.Edges[0], "", id); err != nil {
			return err
		}
		return s.Served(ctx, session.URL(top+"/index.m3u8"))
	})
	return session.HLS
}

// clearFiles lists the uploads and the chunks on the origin's disk.
func (s *studio) clearFiles() []string {
	uploads, _ := filepath.Glob(s.origin.Config.Node.DataDir + "/uploads/*") // the pattern is valid
	chunks, _ := filepath.Glob(s.origin.Config.Node.DataDir + "/work/*")
	return append(uploads, chunks...)
}

func (s *studio) leavesNoClearFile() {
	s.t.Helper()
	wait.Eventually(s.t, "uploads and chunks are removed", func(context.Context) error {
		if left := s.clearFiles(); len(left) > 0 {
			return fmt.Errorf("left: %v", left)
		}
		return nil
	})
}

func (s *studio) crash() {
	s.t.Helper()
	s.origin.Kill()
	s.must(s.Start(s.t.Context()))
}

func (s *studio) write(name, text string) string {
	s.t.Helper()
	file := filepath.Join(s.t.TempDir(), name)
	s.must(os.WriteFile(file, []byte(text), 0o600))
	return file
}

// captions returns the lines of all of a video's captions.
func (s *studio) captions(id string) string {
	s.t.Helper()
	var all []string
	for _, c := range s.settled(id).Captions {
		file := filepath.Join(s.t.TempDir(), "captions.vtt")
		s.must(s.Creator(s.t).Download(s.t.Context(), "/v1/videos/"+id+"/captions/"+c.ID, file, client.Watch{}))
		text, err := os.ReadFile(file)
		s.must(err)
		all = append(append(all, c.Language), strings.Fields(string(text))[1:]...)
	}
	return strings.Join(all, " ")
}
