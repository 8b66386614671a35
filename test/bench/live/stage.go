package main

import (
	"context"
	"errors"
	"net"
	"net/http"
	"net/netip"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/fleet"
	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/viewer"
)

const (
	logs      = "test/artifacts/live"
	roundTrip = 150 * time.Millisecond
	holders   = 50

	peerRTMP, peerHLS = "127.0.0.1:1935", "127.0.0.1:8888"
	peerConfig        = "{rtsp: false, webrtc: false, srt: false, paths: {show: {}}, " +
		"rtmpAddress: '" + peerRTMP + "', hlsAddress: '" + peerHLS + "', " +
		"hlsVariant: lowLatency, hlsAlwaysRemux: true, hlsSegmentDuration: 2s, hlsPartDuration: 500ms}"

	// camera has a bar along its top: the Unix time in ms, as 32 black or white fields, the lowest bit first.
	camera = "color=size=32x2:rate=30,realtime,settb=1/1000,setpts=RTCTIME/1000,format=gray," +
		"geq=lum='255*mod(floor(round(T*1000)/pow(2,X)),2)',settb=1/30,setpts=N," +
		"scale=1280:48:flags=neighbor,format=yuv420p[clock];testsrc2=size=1280x672:rate=30[scene];" +
		"[clock][scene]vstack,setsar=1[out0];sine=sample_rate=48000[out1]"
	codecs = "-map 0 -r 30 -c:v libx264 -threads 1 -preset ultrafast -tune zerolatency -g 60 " +
		"-b:v 3M -maxrate 3M -bufsize 3M -c:a aac -flags +global_header"
)

// stage is a cluster with a running show, and the peer. Their processes and files end with run.sh.
type stage struct {
	options
	*harness.Deployment
	chain                      *fleet.Chain
	origin, watcher, near, far *harness.Node
	wallets                    []harness.Wallet
	logins                     []string // of wallets
	show                       model.VideoID
}

func (s *stage) start(ctx context.Context) (err error) {
	if err := errors.Join(os.RemoveAll(logs), os.MkdirAll(logs, 0o755)); err != nil {
		return err
	}
	if s.wallets, err = fleet.NewWallets(holders); err != nil {
		return err
	}
	if s.Deployment, err = harness.NewDeployment(); err != nil {
		return err
	}
	if s.chain, err = fleet.StartChain(ctx, s.Bin, logs, s.wallets); err != nil {
		return err
	}
	s.Logs, s.Chains = logs, []conf.Chain{s.chain.Config()}
	if err := errors.Join(s.startNodes(ctx), s.startPeer(ctx)); err != nil {
		return err
	}
	for _, w := range s.wallets {
		login, err := s.Viewer().Patient().Login(ctx, s.near.Base, w)
		if err != nil {
			return err
		}
		s.logins = append(s.logins, login)
	}
	return s.goLive(ctx)
}

// startNodes starts one edge in a region of its own. Packets are delayed, so TCP feels the distance.
func (s *stage) startNodes(ctx context.Context) error {
	if _, err := netlab.StartRegions(2, 1, func(_, _ int) netlab.Profile { return netlab.Profile{RoundTrip: roundTrip} }); err != nil {
		return err
	}
	here, err := netlab.Join(0, netip.MustParsePrefix("10.88.0.1/24"))
	if err != nil {
		return err
	}
	there, err := netlab.NewIn(1, "far", netip.MustParsePrefix("10.88.0.2/24"), netlab.Loopback.IP())
	add := func(name string, host netlab.Host, role model.Role) (n *harness.Node) {
		if err == nil {
			n, err = s.Add(name, host, role)
		}
		return n
	}
	s.origin, s.watcher = add("origin-1", here, model.OriginRole), add("watcher-1", here, model.WatcherRole)
	s.near, s.far = add("edge-1", here, model.EdgeRole), add("edge-2", there, model.EdgeRole)
	if err != nil {
		return err
	}
	for _, n := range s.Nodes {
		n.Config.Cluster.Profile, n.Config.Edge.PerClient, n.Config.Edge.MaxPerWallet = "edge", 1<<16, 256
	}
	s.far.Config.Node.Region = "far"
	s.origin.Config.Origin.LoginDomains = []string{s.near.Config.Edge.Addr, s.far.Config.Edge.Addr}
	if s.origin.Config.Origin.RTMPAddr, err = s.Addr(netlab.Loopback); err != nil {
		return err
	}
	return s.Start(ctx)
}

func (s *stage) startPeer(ctx context.Context) error {
	config := s.Path("mediamtx.yml")
	if err := os.WriteFile(config, []byte(peerConfig), 0o600); err != nil {
		return err
	}
	peer, err := harness.Program{Path: s.mediamtx}.Start(filepath.Join(logs, "mediamtx.log"), config)
	if err != nil {
		return err
	}
	return peer.Await(ctx, func(context.Context) error {
		c, err := net.Dial("tcp", peerHLS)
		if err != nil {
			return err
		}
		return c.Close()
	})
}

func (s *stage) goLive(ctx context.Context) error {
	show, err := s.NewShow(ctx, s.chain.PassGate())
	if err != nil {
		return err
	}
	s.show = show.ID
	args := strings.Fields("-nostdin -v error -f lavfi -i " + camera + " " + codecs +
		" -f tee [f=flv]rtmp://" + peerRTMP + "/show|[f=flv]" + show.RTMP)
	if _, err := (harness.Program{Path: "ffmpeg"}).Start(filepath.Join(logs, "encoder.log"), args...); err != nil {
		return err
	}
	_, err = s.AwaitShow(ctx, s.show, model.ShowLive, 6)
	return err
}

// beside returns a viewer next to an edge.
func (s *stage) beside(edge *harness.Node) viewer.Client {
	transport := harness.BrowserTransport(s.TLS())
	transport.DialContext = edge.Program.Host.Dial
	return viewer.Client{HTTP: &http.Client{Transport: transport}}
}

func (s *stage) nameOf(edge *harness.Node) string {
	if edge == s.far {
		return "edge " + roundTrip.String() + " away"
	}
	return "near edge"
}
