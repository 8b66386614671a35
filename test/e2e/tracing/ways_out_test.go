package tracing

import (
	"bytes"
	"context"
	"fmt"
	"net/http"
	"path/filepath"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/leaks"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/wait"
)

const cdn = "https://cdn.example"

// start starts an origin that leaves all encoding to a worker, and an edge with a CDN. A key window lasts 2 s.
func start(t *testing.T) (*site, *harness.Deployment) {
	d := harness.Deploy(t)
	add := func(name string, roles ...model.Role) *harness.Node {
		n, err := d.Add(name, netlab.Loopback, roles...)
		noError(t, err)
		n.Config.Cluster.Profile = "edge" // gossip tolerates a busy machine
		return n
	}
	origin := &add("origin-1", model.OriginRole, model.WatcherRole).Config.Origin
	origin.Workers, origin.Segment, origin.AV1 = 0, 1, true
	add("edge-1", model.EdgeRole).Config.Edge.SegmentURL = cdn
	add("worker-1", model.WorkerRole)
	noError(t, d.Start(t.Context()))
	return &site{Cluster: d.Cluster, t: t}, d
}

func TestEveryWayOutIsMarkedOrClosed(t *testing.T) {
	tier.Slow(t)
	s, d := start(t)
	ctx, leaker, innocent := t.Context(), newWallet(t, "the leaker"), newWallet(t, "another viewer")
	s.publish(50, fmt.Sprintf(`{"allow":[%q,%q]}`, leaker.Address, innocent.Address))
	v := s.ready(s.id)
	s.AwaitSession(t, innocent, s.id)
	session := s.AwaitSession(t, leaker, s.id)
	file, err := s.Viewer().Save(ctx, session, "240p")
	noError(t, err)
	leak := s.write("leak.mp4", file)
	wantNamed := func(video string) {
		t.Helper()
		if got := s.trace(video, leak); len(got.Matches) != 1 || !strings.EqualFold(got.Matches[0].Wallet.String(), leaker.Address) || got.Viewers != 2 {
			t.Fatalf("%+v, want %s of two viewers", got, leaker.Address)
		}
	}

	step := func(name string, test func()) {
		t.Log(name)
		test()
	}
	step("a viewer's download is traced after a crash, and the audit log says so", func() {
		d.Node("origin-1").Kill()
		noError(t, d.Start(ctx))
		wantNamed(s.id)
		var audit struct{ Lines []catalog.Line }
		noError(t, s.Creator(t).Call(ctx, http.MethodGet, "/v1/audit?action=trace.result&wallet="+leaker.Address, nil, &audit))
		left, _ := filepath.Glob(d.Node("origin-1").Config.Node.DataDir + "/copies/*")
		if len(audit.Lines) != 1 || len(left) > 0 {
			t.Errorf("audit lines %+v, copies %v", audit.Lines, left)
		}
	})
	step("the CDN gets nothing", func() {
		if playlist := s.fetch(session.URL("360p/index.m3u8")); bytes.Contains(playlist, []byte(cdn)) {
			t.Errorf("the playlist is\n%s", playlist)
		}
		for _, b := range v.Manifest.Renditions[0].Segments[0].Variants() {
			noError(t, s.Refused(ctx, s.Edges[0]+"/segments/"+s.id+"/360p/0/"+b.CID+".m4s", http.StatusNotFound, "not-found"))
		}
	})
	step("there is no AV1", func() {
		if v.Manifest.AV1 != nil || v.AV1Status.State != "" {
			t.Errorf("AV1 is %+v", v.AV1Status)
		}
	})
	step("the team's download is marked, for nobody", func() {
		path := filepath.Join(t.TempDir(), "download.mp4")
		s.VideoCommand(t, "download", s.id, "-o", path)
		if got := s.trace(s.id, path); got.Reason != leaks.NoViewer && got.Reason != leaks.TooShort || got.BitsRead != 25 {
			t.Errorf("%+v", got)
		}
	})
	step("a frame can be chosen as the poster", func() {
		noError(t, s.Creator(t).Call(ctx, http.MethodPut, "/v1/videos/"+s.id+"/poster", map[string]int{"at_seconds": 7}, nil))
	})
	step("an archive with keys can be traced", func() {
		car := filepath.Join(t.TempDir(), "film.car")
		s.VideoCommand(t, "export", s.id, "-o", car, "--with-keys")
		wantNamed(s.VideoCommand(t, "import", car, "--new-id"))
	})
	step("an erased wallet is not named", func() {
		_, _, err := s.CLI().Run(ctx, "event", "erase", leaker.Address)
		noError(t, err)
		if got := s.trace(s.id, leak); len(got.Matches) > 0 || got.Viewers != 1 {
			t.Errorf("%+v", got)
		}
	})
	step("a clip and a trim are marked anew", func() {
		clip := s.VideoCommand(t, "clip", s.id, "--from", "2", "--to", "6")
		s.VideoCommand(t, "trim", s.id, "--to", "4", "--wait")
		if c, v := s.ready(clip), s.ready(s.id); !c.Traced || !v.Traced || v.Manifest.Cut != 2 {
			t.Errorf("the clip is traced: %v; file %d of the video: %v", c.Traced, v.Manifest.Cut, v.Traced)
		}
	})
	step("a video that is made public plays for strangers", func() {
		noError(t, s.SetGate(ctx, model.VideoID(s.id), []byte(model.PublicGate)))
		wait.Eventually(t, "a stranger plays", func(ctx context.Context) error {
			stranger, err := s.Viewer().Open(ctx, s.Edges[0], "", s.id)
			if err != nil {
				return err
			}
			return s.PlayFirst(ctx, stranger)
		})
	})
	step("a public upload cannot be traced", func() {
		_, said, err := s.CLI().Run(ctx, "video", "upload", harness.TinyFilm(t), "--trace", "--gate", s.write("gate.json", []byte(model.PublicGate)))
		if err == nil || !strings.Contains(said, "a public video cannot be traced") {
			t.Errorf("%v: %s", err, said)
		}
	})
}
