// Package networks tests edges and workers that reach their origin over a long, lossy or narrow link. See run.sh.
package networks

import (
	"bytes"
	"context"
	"flag"
	"os"
	"regexp"
	"slices"
	"sync"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/distant"
	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/viewer"
)

var seed = flag.Uint64("seed", 1, "of the losses")

// world is the cluster that all tests share, with a film of one minute.
type world struct {
	*distant.Cluster
	file string
	film model.VideoID
}

var sharedWorld = sync.OnceValues(func() (w world, err error) {
	ctx := context.Background()
	if w.Cluster, err = distant.Start(ctx, "test/artifacts/networks", *seed); err != nil {
		return w, err
	}
	if w.file, err = w.NoisyFilm(ctx, "1280x720", 60); err != nil {
		return w, err
	}
	w.film, err = w.PublishWhole(ctx, w.file)
	return w, err
})

func theWorld(t *testing.T) world {
	t.Helper()
	if err := netlab.Isolated(); err != nil {
		t.Skip(err)
	}
	w, err := sharedWorld()
	must(t, err)
	return w
}

// link is a connection to the origin, and what the kernels at both ends allow.
type link struct {
	name       string
	profile    netlab.Profile
	congestion netlab.Congestion
	controller string // that the nodes must get
}

var (
	withBBR    = link{"with BBR", netlab.Intercontinental, netlab.Cubic, "bbr"}
	withoutBBR = link{"without BBR", netlab.Intercontinental, netlab.OnlyCubic, "cubic"}
	narrow     = link{"2 Mbit", limited(netlab.Intercontinental, 2), netlab.Cubic, "bbr"} // less than the best rendition
)

func limited(p netlab.Profile, mbits float64) netlab.Profile {
	p.Mbits = mbits
	return p
}

// failure matches the log lines of a node that has given up on another one.
var failure = regexp.MustCompile(`.*(node failed|stream of a show lost|chunk failed|origin cancelled the chunk).*`)

var newView = regexp.MustCompile(`view changed.*`)

// start starts cold nodes behind a link. Until the test ends, they must take no other node for failed.
func (w world) start(t *testing.T, l link, nodes ...*harness.Node) {
	t.Helper()
	w.Link(l.profile)
	must(t, w.ColdStart(t.Context(), l.congestion, nodes...))

	begun := map[*harness.Node]int{}
	for _, n := range nodes {
		log, err := os.ReadFile(n.Log)
		must(t, err)
		begun[n] = len(log)
	}

	t.Cleanup(func() {
		for _, n := range nodes {
			log, err := os.ReadFile(n.Log)
			must(t, err)
			for _, line := range failure.FindAll(log, 3) {
				t.Errorf("%s: %s", n.Name, line)
			}
			for _, line := range newView.FindAll(log[begun[n]:], -1) {
				if !bytes.Contains(line, []byte(w.OriginNode.Name)) {
					t.Errorf("gossip has lost the origin: %s", line)
				}
			}
		}
	})
}

// watch opens a session for a viewer with a perfect connection to the first edge. They repeat no request, and
// their session must never be suspended.
func (w world) watch(t *testing.T, video model.VideoID) (viewer.Client, viewer.Session) {
	t.Helper()
	v := w.ViewerAt(w.Neighbour)
	t.Cleanup(v.HTTP.CloseIdleConnections)

	s, err := v.Watch(t.Context(), w.Edge.Base, w.Holders[0], string(video))
	must(t, err)

	events, err := v.Events(t.Context(), s)
	must(t, err)
	var following sync.WaitGroup
	t.Cleanup(following.Wait)
	following.Go(func() {
		defer events.Close()
		for info, err := events.Next(); err == nil; info, err = events.Next() {
			if info.State != model.Active {
				t.Errorf("the session is %s", info.State)
			}
		}
	})
	return v, s
}

// checkSockets checks the controller and the unsent bytes of all connections from one host to another.
func (w world) checkSockets(t *testing.T, l link, from, to netlab.Host) {
	t.Helper()
	const mostUnsent = 256 << 10 // the kernel exceeds the limit by up to one buffer

	sockets, err := from.Sockets(t.Context(), to)
	must(t, err)
	sockets = slices.DeleteFunc(sockets, w.isBrief)
	if len(sockets) == 0 {
		t.Errorf("%s has no connection to %s", from.Addr, to.Addr)
	}

	for _, s := range sockets {
		if s.Controller != l.controller || s.UnsentBytes > mostUnsent {
			t.Errorf("%+v: want %s, and at most %d unsent bytes", s, l.controller, mostUnsent)
		}
	}
}

// isBrief reports whether a connection is for one small exchange: gossip, or the probe of an edge's public address.
func (w world) isBrief(s netlab.Socket) bool {
	return slices.ContainsFunc(w.Nodes, func(n *harness.Node) bool {
		gossip := n.Config.Cluster.GossipAddr
		return s.Local == gossip || s.Remote == gossip || s.Remote == n.Config.Edge.Addr
	})
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
