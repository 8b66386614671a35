package live

import (
	"context"
	"errors"
	"fmt"
	"os/exec"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/viewer"
	"github.com/streamgate/streamgate/test/harness/wait"
)

const tiny, large = "160x90", "854x480" // only the latter gets a small rendition

// stage is a cluster with a show.
type stage struct {
	*harness.Deployment
	t            *testing.T
	origin, edge *harness.Node
	show         model.ShowStatus
}

func noError(t testing.TB, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

// newStage starts an origin and an edge, and creates a public show.
func newStage(t *testing.T, change ...func(*stage)) *stage {
	t.Helper()
	t.Parallel()
	return soleStage(t, change...)
}

// soleStage is newStage for a test that needs the processors to itself.
func soleStage(t *testing.T, change ...func(*stage)) *stage {
	t.Helper()
	tier.Slow(t)
	s := &stage{Deployment: harness.Deploy(t), t: t}
	s.origin = s.add("origin-1", model.OriginRole, model.WatcherRole)
	s.edge = s.add("edge-1", model.EdgeRole)
	for _, c := range change {
		c(s)
	}
	noError(t, s.Start(t.Context()))
	return s.another(t)
}

func (s *stage) add(name string, roles ...model.Role) *harness.Node {
	n, err := s.Add(name, netlab.Loopback, roles...)
	plain, err1 := s.Addr(netlab.Loopback)
	secure, err2 := s.Addr(netlab.Loopback)
	noError(s.t, err, err1, err2)
	n.Config.Cluster.Profile = "edge" // gossip tolerates a busy machine
	n.Config.Origin.RTMPAddr, n.Config.Origin.RTMPSAddr, n.Config.Edge.PerClient = plain, secure, 1<<15
	return n
}

// another returns the same cluster with a new show.
func (s *stage) another(t *testing.T) *stage {
	t.Helper()
	show, err := s.NewShow(t.Context(), []byte(`{"public":true}`))
	noError(t, err)
	return &stage{s.Deployment, t, s.origin, s.edge, show}
}

func (s *stage) send(size string, more ...string) *harness.Process {
	return harness.Encoder(s.t, s.show.RTMP, harness.Camera(size, more...)...)
}

func (s *stage) await(state model.ShowState, seconds float64) model.ShowStatus {
	s.t.Helper()
	status, err := s.AwaitShow(s.t.Context(), s.show.ID, state, seconds)
	noError(s.t, err)
	return status
}

// live runs a verb of `streamgate live` on the show.
func (s *stage) live(verb string) (status model.ShowStatus) {
	s.t.Helper()
	noError(s.t, s.CLI().JSON(s.t.Context(), &status, "live", verb, string(s.show.ID), "--json"))
	return status
}

// explains waits until `live show` prints a text.
func (s *stage) explains(text string) {
	s.t.Helper()
	wait.Eventually(s.t, "live show says "+text, func(ctx context.Context) error {
		out, _, err := s.CLI().Run(ctx, "live", "show", string(s.show.ID))
		if err == nil && !strings.Contains(out, text) {
			err = errors.New(out)
		}
		return err
	})
}

func (s *stage) open(token string) (session harness.Session) {
	s.t.Helper()
	wait.Eventually(s.t, "a session opens", func(ctx context.Context) (err error) {
		session, err = s.Viewer().Open(ctx, s.edge.Base, token, string(s.show.ID))
		return err
	})
	return session
}

// awaitText waits until a file of a session has a text, and returns the file.
func (s *stage) awaitText(session harness.Session, file, text string) (body string) {
	s.t.Helper()
	wait.Eventually(s.t, file+" has "+text, func(ctx context.Context) error {
		b, err := s.Viewer().Fetch(ctx, session.URL(file))
		if body = string(b); err == nil && !strings.Contains(body, text) {
			err = errors.New(body)
		}
		return err
	})
	return body
}

// segments fetches and decrypts the segments of a playlist, by name.
func (s *stage) segments(session harness.Session, file string) map[string]string {
	s.t.Helper()
	list, err := viewer.ParsePlaylist(file, []byte(s.awaitText(session, file, "#EXTINF")))
	noError(s.t, err)
	all := map[string]string{}
	for _, segment := range list.Segments {
		plain, err := s.Viewer().Patient().Play(s.t.Context(), session, segment)
		noError(s.t, err)
		all[segment.Path] = string(plain)
	}
	return all
}

// nextPart returns the address of the part that does not exist yet.
func (s *stage) nextPart(session harness.Session) string {
	var head viewer.Head
	wait.Eventually(s.t, "a part is announced", func(ctx context.Context) (err error) {
		head, err = s.Viewer().Head(ctx, session, viewer.Head{})
		return err
	})
	return session.URL(viewer.PartFile(head.Next))
}

// played is what ffmpeg has decoded.
type played struct {
	pictures       int
	picture, sound float64 // when each track's last frame is shown, in seconds
}

var (
	timeBase = regexp.MustCompile(`#tb (\d): 1/(\d+)\n#media_type \d: (\w+)`)
	damage   = regexp.MustCompile(`\[(h264|aac) @.*`)
)

// decode plays an address with ffmpeg from its first segment, and fails if a frame is damaged.
func decode(ctx context.Context, url string, options ...string) (p played, err error) {
	args := append([]string{"-nostdin", "-v", "error", "-live_start_index", "0", "-i", url}, options...)
	ctx, cancel := context.WithTimeout(ctx, wait.HangBound)
	defer cancel()
	var said strings.Builder
	cmd := exec.CommandContext(ctx, "ffmpeg",
		append(args, "-fps_mode", "passthrough", "-enc_time_base:v", "1:1000", "-f", "framecrc", "-")...)
	cmd.Stderr = &said
	out, err := cmd.Output()
	if err != nil || damage.MatchString(said.String()) {
		return p, fmt.Errorf("ffmpeg: %v: %.2000s", err, &said)
	}
	for _, track := range timeBase.FindAllStringSubmatch(string(out), -1) {
		frames := regexp.MustCompile(`(?m)^`+track[1]+`, +\S+ +(\d+)`).FindAllStringSubmatch(string(out), -1)
		rate, _ := strconv.ParseFloat(track[2], 64)
		for _, f := range frames {
			at, _ := strconv.ParseFloat(f[1], 64)
			if track[3] == "video" {
				p.pictures, p.picture = len(frames), at/rate
			} else {
				p.sound = at / rate
			}
		}
	}
	return p, nil
}

func (s *stage) decode(url string, options ...string) played {
	s.t.Helper()
	p, err := decode(s.t.Context(), url, options...)
	noError(s.t, err)
	return p
}

// transcoded waits until the recording was replaced, and returns the video.
func (s *stage) transcoded() (v model.Video) {
	s.t.Helper()
	api := s.Creator(s.t)
	wait.Eventually(s.t, "the recording is transcoded", func(ctx context.Context) error {
		v = model.Video{}
		if err := api.Call(ctx, "GET", "/v1/videos/"+string(s.show.ID), nil, &v); err != nil || v.Replaced != nil {
			return err
		}
		if api.Call(ctx, "GET", "/v1/videos/"+string(v.Replacement), nil, &v) == nil && v.State == model.Failed {
			return fmt.Errorf("%w: %s", wait.ErrPermanent, v.Reason)
		}
		return fmt.Errorf("it is %s", v.State)
	})
	return v
}
