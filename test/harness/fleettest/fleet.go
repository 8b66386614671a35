// Package fleettest runs many real nodes on one machine for benchmarks: a dev chain, an origin
// that is also the watcher, and any number of edges. Each is a process with a configuration file,
// as in production. Ports are fixed, so it runs only in the network namespace that
// test/bench/run.sh creates. All processes end with that script.
package fleettest

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
)

// setupBound limits how long each part may take to start.
const setupBound = time.Minute

// roomVar is set by test/bench/run.sh.
const roomVar = "STREAMGATE_FLEET_ROOM"

// Config configures a fleet.
type Config struct {
	Edges     int
	PerWallet int    // sessions per wallet and edge, 0 for the default
	Bin       string // directory of the binaries
	Logs      string // directory for the processes' output, created if missing
	Spans     bool   // write spans next to the logs

	MemoryBytes, DiskBytes int64 // size of an edge's segment cache, 0 for 32 MiB and 1 GiB
	Prefetch               int   // segments that an edge prefetches
	// Region, if set, returns the region of an edge, counted from 0.
	Region func(edge int) string
	// Other, if set, is a directory with another build of streamgate, which the last edge runs.
	Other string
	// Prepare, if set, fills the origin's databases before the start and returns the video to
	// watch. Without it, a small video is uploaded.
	Prepare func(dataDir string, gate json.RawMessage) (model.VideoID, error)
	// Chains are watched in addition to the fleet's own dev chain.
	Chains []conf.Chain
	// Public makes the uploaded video public and keeps the default limits per address.
	Public bool
	// Sample is the video to upload. The default is 6 s of 640x360 in 2-second segments.
	Sample Sample
	// Segments, if set, are published as they are, instead of a sample from ffmpeg. Each becomes
	// the only segment of a rendition with that name.
	Segments map[string][]byte
	// Crowds is the number of additional videos with the same segments, listed in Fleet.Crowds.
	// Every wallet may watch them.
	Crowds int
}

// Sample describes a video that ffmpeg generates.
type Sample struct {
	Seconds, Segment int    // length of the video and of its segments
	Filter           string // ffmpeg's video source, without a duration
}

// Fleet is a set of running nodes.
type Fleet struct {
	cfg       Config
	dir       string
	authority *tlsutil.Authority
	token     string
	pool      *x509.CertPool

	Chain  *Chain
	Nodes  []*Node // the origin first
	Video  model.VideoID
	Crowds []model.VideoID // see Config.Crowds
}

// Node is a process of the fleet.
type Node struct {
	Name string
	Base string // https://host:port
	pid  int
	cmd  *exec.Cmd
	port int // first of five: public, gossip, actors, peers, admin
}

// Start starts all processes, funds the wallets, and publishes a video for holders of a pass. The
// caller closes the result, also after an error.
func Start(ctx context.Context, cfg Config, wallets []*Wallet) (f *Fleet, err error) {
	f = &Fleet{cfg: cfg}
	if os.Getenv(roomVar) != "yes" {
		return f, errors.New("no network namespace: start the benchmark with test/bench/run.sh")
	}
	if cfg.Edges < 1 || cfg.Edges > 200 {
		return f, fmt.Errorf("%d edges: must be 1 to 200", cfg.Edges)
	}
	if f.dir, err = os.MkdirTemp("", "streamgate-fleet-"); err != nil {
		return f, err
	}
	if err := os.MkdirAll(cfg.Logs, 0o755); err != nil {
		return f, err
	}
	if err := f.secrets(); err != nil {
		return f, err
	}
	f.Nodes = append(f.Nodes, &Node{Name: "origin-1", port: firstPort})
	for i := range cfg.Edges {
		f.Nodes = append(f.Nodes, &Node{Name: fmt.Sprintf("edge-%d", i+1), port: firstPort + portStep*(i+1)})
	}
	if f.Chain, err = f.startChain(ctx, wallets); err != nil {
		return f, fmt.Errorf("dev chain: %w", err)
	}
	switch {
	case cfg.Prepare != nil:
		if f.Video, err = cfg.Prepare(f.path(f.Nodes[0].Name), f.Chain.gate()); err != nil {
			return f, fmt.Errorf("catalog: %w", err)
		}
	case len(cfg.Segments) > 0:
		if err := f.seed(ctx); err != nil {
			return f, fmt.Errorf("seed: %w", err)
		}
	}
	for _, n := range f.Nodes {
		if err := f.startNode(n); err != nil {
			return f, err
		}
	}
	for _, n := range f.Nodes {
		if err := eventually(ctx, n.Name, n.ready); err != nil {
			return f, fmt.Errorf("%w; see %s", err, f.log(n.Name))
		}
	}
	if cfg.Prepare != nil || len(cfg.Segments) > 0 {
		return f, nil
	}
	return f, f.publish(ctx)
}

// Edges returns the nodes that serve viewers.
func (f *Fleet) Edges() []*Node { return f.Nodes[1:] }

// CAFile returns the CA certificate of the fleet.
func (f *Fleet) CAFile() string { return f.authority.CAFile() }

// Certificate issues a certificate for another server at 127.0.0.1.
func (f *Fleet) Certificate(name string) (tlsutil.Files, error) {
	return f.authority.Public(name, "127.0.0.1")
}

// PID returns the node's process ID.
func (n *Node) PID() int { return n.pid }

func (f *Fleet) log(name string) string { return filepath.Join(f.cfg.Logs, name+".log") }

func (f *Fleet) trust() *tls.Config {
	return &tls.Config{RootCAs: f.pool, MinVersion: tls.VersionTLS12}
}

// run starts a program and writes its output to a log file.
func (f *Fleet) run(name string, args ...string) (*exec.Cmd, error) {
	log, err := os.Create(f.log(name))
	if err != nil {
		return nil, err
	}
	defer log.Close()
	cmd := exec.Command(args[0], args[1:]...)
	cmd.Stdout, cmd.Stderr = log, log
	if err := cmd.Start(); err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	return cmd, nil
}

func (f *Fleet) startNode(n *Node) error {
	n.Base = "https://" + n.addr(0)
	file, err := f.configure(n)
	if err != nil {
		return err
	}
	bin := f.cfg.Bin
	if f.cfg.Other != "" && n == f.Nodes[len(f.Nodes)-1] {
		bin = f.cfg.Other
	}
	if n.cmd, err = f.run(n.Name, filepath.Join(bin, "streamgate"), "serve", "--config", file); err != nil {
		return err
	}
	n.pid = n.cmd.Process.Pid
	return nil
}

// Gate replaces a video's gate.
func (f *Fleet) Gate(ctx context.Context, video model.VideoID, gate json.RawMessage) error {
	c, err := client.New(client.Config{Base: f.Nodes[0].Base, Token: f.token, CAFile: f.authority.CAFile()})
	if err != nil {
		return err
	}
	defer c.CloseIdle()
	return c.Call(ctx, http.MethodPut, "/v1/videos/"+string(video)+"/gate", gate, nil)
}

// publish uploads and publishes a small video through the public API.
func (f *Fleet) publish(ctx context.Context) error {
	file := filepath.Join(f.dir, "sample.mp4")
	picture := cmp.Or(f.cfg.Sample.Filter, "testsrc2=size=640x360:rate=30") + ":duration=" + strconv.Itoa(cmp.Or(f.cfg.Sample.Seconds, 6))
	out, err := exec.CommandContext(ctx, "ffmpeg", "-hide_banner", "-nostdin", "-v", "error", "-f", "lavfi", "-i", picture,
		"-c:v", "libx264", "-preset", "ultrafast", "-pix_fmt", "yuv420p", file).CombinedOutput()
	if err != nil {
		return fmt.Errorf("ffmpeg: %w: %s", err, out)
	}
	c, err := client.New(client.Config{Base: f.Nodes[0].Base, Token: f.token, CAFile: f.authority.CAFile()})
	if err != nil {
		return err
	}
	defer c.CloseIdle()
	if f.Video, err = c.Upload(ctx, file, map[string]string{"filename": "sample.mp4", "title": "fleet"}, nil); err != nil {
		return err
	}
	path, gate := "/v1/videos/"+string(f.Video), f.Chain.gate()
	if f.cfg.Public {
		gate = json.RawMessage(`{"public":true}`)
	}
	if err := c.Call(ctx, http.MethodPut, path+"/gate", gate, nil); err != nil {
		return fmt.Errorf("gate: %w", err)
	}
	if err := c.Call(ctx, http.MethodPost, path+":publish", nil, nil); err != nil {
		return fmt.Errorf("publish: %w", err)
	}
	return eventually(ctx, "the video to be published", func(ctx context.Context) error {
		var p struct{ State, Reason string }
		if err := c.Call(ctx, http.MethodGet, path+"/progress", nil, &p); err != nil {
			return err
		}
		if p.State != string(model.Published) {
			return fmt.Errorf("state %s %s", p.State, p.Reason)
		}
		return nil
	})
}

// Close ends all processes and deletes their data.
func (f *Fleet) Close() error {
	for _, n := range f.Nodes {
		if n.cmd != nil {
			_ = n.cmd.Process.Kill() // may have ended already
			_ = n.cmd.Wait()         // always fails after a kill
		}
	}
	if f.Chain != nil {
		f.Chain.close()
	}
	return os.RemoveAll(f.dir)
}

// Died returns the nodes that ended by themselves.
func (f *Fleet) Died() []string {
	var out []string
	for _, n := range f.Nodes {
		if b, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", n.pid)); err != nil || strings.Contains(string(b), ") Z ") {
			out = append(out, n.Name)
		}
	}
	return out
}

// eventually calls ask until it returns nil. After setupBound it returns the last error.
func eventually(ctx context.Context, what string, ask func(context.Context) error) error {
	ctx, cancel := context.WithTimeout(ctx, setupBound)
	defer cancel()
	for {
		err := ask(ctx)
		if err == nil {
			return nil
		}
		select {
		case <-ctx.Done():
			return fmt.Errorf("%s: timed out: %w", what, errors.Join(err, context.Cause(ctx)))
		case <-time.After(20 * time.Millisecond):
		}
	}
}
