// Package distant is a cluster whose edges are behind a real link:
//
//	origin, watcher, chain, the test ── Link ── edges, Neighbour ── LastMile ── each of the Homes
//
// It must run under netlab/isolate.sh, with which its processes end.
package distant

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/netip"
	"os"
	"path/filepath"
	"strings"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/fleet"
	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/viewer"
)

const (
	originRegion = iota
	edgeRegion
	firstHomeRegion
	regions = firstHomeRegion + 8
)

// Cluster has one origin, which is also the watcher, and two edges of one region.
type Cluster struct {
	*harness.Deployment
	Chain   *fleet.Chain
	Holders []harness.Wallet

	OriginNode, Edge, SecondEdge    *harness.Node
	OriginHost, EdgeHost, Neighbour netlab.Host
	Homes                           []Home

	network *netlab.Regions
}

// Home is a viewer's host, with a connection of its own to the edges.
type Home struct {
	netlab.Host
	network *netlab.Regions
	region  int
}

// LastMile sets that connection.
func (h Home) LastMile(p netlab.Profile) { h.network.Connect(edgeRegion, h.region, p) }

// Incoming counts the packets from the edges since LastMile.
func (h Home) Incoming() netlab.Traffic { return h.network.Traffic(edgeRegion, h.region) }

// Start starts all but the edges. All connections are perfect at first.
func Start(ctx context.Context, logs string, seed uint64) (c *Cluster, err error) {
	c = &Cluster{}
	if err := c.buildNetwork(seed); err != nil {
		return nil, err
	}
	if err := errors.Join(os.RemoveAll(logs), os.MkdirAll(logs, 0o755)); err != nil {
		return nil, err
	}

	if c.Holders, err = fleet.NewWallets(2); err != nil {
		return nil, err
	}
	if c.Chain, err = fleet.StartChain(ctx, harness.Binary(), logs, c.Holders); err != nil {
		return nil, err
	}

	if c.Deployment, err = harness.NewDeployment(); err != nil {
		return nil, err
	}
	c.Logs, c.Chains = logs, []conf.Chain{c.Chain.Config()}
	if err := c.addNodes(); err != nil {
		return nil, err
	}
	if err := c.Launch(c.OriginNode); err != nil {
		return nil, err
	}
	return c, c.OriginNode.AwaitReady(ctx)
}

func (c *Cluster) buildNetwork(seed uint64) (err error) {
	address := func(last byte) netip.Prefix { return netip.PrefixFrom(netip.AddrFrom4([4]byte{10, 88, 0, last}), 24) }
	noResolver := netlab.Loopback.IP()

	if c.network, err = netlab.StartRegions(regions, seed, func(_, _ int) netlab.Profile { return netlab.Profile{} }); err != nil {
		return err
	}
	if c.OriginHost, err = netlab.Join(originRegion, address(1)); err != nil {
		return err
	}
	if c.EdgeHost, err = netlab.NewIn(edgeRegion, "edges", address(2), noResolver); err != nil {
		return err
	}
	if c.Neighbour, err = netlab.NewIn(edgeRegion, "neighbour", address(3), noResolver); err != nil {
		return err
	}

	for region := firstHomeRegion; region < regions; region++ {
		host, err := netlab.NewIn(region, fmt.Sprint("home", region), address(byte(10+region)), noResolver)
		if err != nil {
			return err
		}
		c.Homes = append(c.Homes, Home{host, c.network, region})
	}
	return nil
}

func (c *Cluster) addNodes() (err error) {
	if c.OriginNode, err = c.Add("origin-1", c.OriginHost, model.OriginRole, model.WatcherRole); err != nil {
		return err
	}
	if c.Edge, err = c.Add("edge-1", c.EdgeHost, model.EdgeRole); err != nil {
		return err
	}
	if c.SecondEdge, err = c.Add("edge-2", c.EdgeHost, model.EdgeRole); err != nil {
		return err
	}

	origin := &c.OriginNode.Config
	origin.Cluster.Profile = conf.Default().Cluster.Profile
	for _, edge := range []*conf.Config{&c.Edge.Config, &c.SecondEdge.Config} {
		edge.Node.Region, edge.Cluster.Profile = "far", origin.Cluster.Profile
		edge.Edge.MemoryBytes = 256 << 20
		edge.Edge.MaxPerWallet = 256
		origin.Origin.LoginDomains = append(origin.Origin.LoginDomains, edge.Edge.Addr)
	}

	origin.Origin.RTMPAddr, err = c.Addr(netlab.Loopback)
	return err
}

// Link sets the connection between the origin and the edges.
func (c *Cluster) Link(p netlab.Profile) { c.network.Connect(originRegion, edgeRegion, p) }

// BytesToEdges returns what the link has carried from the origin so far.
func (c *Cluster) BytesToEdges() int64 { return c.network.Delivered(originRegion, edgeRegion) }

// ColdStart stops both edges, and starts the given nodes with empty caches, new connections and new logs.
func (c *Cluster) ColdStart(ctx context.Context, congestion netlab.Congestion, nodes ...*harness.Node) error {
	if err := errors.Join(c.Edge.Stop(), c.SecondEdge.Stop()); err != nil {
		return err
	}
	if err := errors.Join(c.OriginHost.SetCongestion(congestion), c.EdgeHost.SetCongestion(congestion)); err != nil {
		return err
	}

	for _, n := range nodes {
		if err := os.RemoveAll(filepath.Join(n.Config.Node.DataDir, "cache")); err != nil {
			return err
		}
		if err := os.WriteFile(n.Log, nil, 0o644); err != nil {
			return err
		}
		if err := c.Launch(n); err != nil {
			return err
		}
	}
	for _, n := range nodes {
		if err := n.AwaitReady(ctx); err != nil {
			return err
		}
	}
	return nil
}

// ViewerAt returns a viewer with an HTTP/2 connection of their own.
func (c *Cluster) ViewerAt(h netlab.Host) viewer.Client {
	transport := harness.BrowserTransport(c.TLS())
	transport.DialContext = h.Dial
	return viewer.Client{ChainID: harness.ChainID, HTTP: &http.Client{Transport: transport}}
}

// NoisyFilm generates a film of 3 Mbit/s, whose noise drives each rendition to its top rate. It returns the file.
func (c *Cluster) NoisyFilm(ctx context.Context, size string, seconds int) (string, error) {
	file := c.Path(fmt.Sprintf("%s-%d.mp4", size, seconds))
	scene := "testsrc2=size=320x180:rate=25,noise=alls=40:allf=t,scale=" + size + ":flags=fast_bilinear[out0];sine=sample_rate=48000[out1]"
	codecs := "-c:v libx264 -preset ultrafast -pix_fmt yuv420p -g 50 -b:v 3M -maxrate 3M -bufsize 3M -c:a aac"

	args := strings.Fields(fmt.Sprintf("-f lavfi -i %s -t %d %s", scene, seconds, codecs))
	return file, harness.FFmpeg(ctx, append(args, file)...)
}

// Gate admits the holders. It has the default max_staleness, so viewers notice if the link holds up the chain's head.
func (c *Cluster) Gate() json.RawMessage {
	return bytes.Replace(c.Chain.PassGate(), []byte(`,"max_staleness":"30s"`), nil, 1)
}

// PublishWhole publishes a file for the holders, and waits until all of its renditions are complete.
func (c *Cluster) PublishWhole(ctx context.Context, file string) (model.VideoID, error) {
	gate := c.Path("gate.json")
	if err := os.WriteFile(gate, c.Gate(), 0o600); err != nil {
		return "", err
	}

	var uploaded struct{ Video model.VideoID }
	if err := c.CLI().JSON(ctx, &uploaded, "video", "upload", file, "--title", "Noise", "--gate", gate, "--wait", "--json"); err != nil {
		return "", err
	}
	return uploaded.Video, c.CLI().JSON(ctx, nil, "video", "publish", string(uploaded.Video))
}
