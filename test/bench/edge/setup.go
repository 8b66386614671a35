package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/fleet"
	"github.com/streamgate/streamgate/test/harness/viewer"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// Fixed addresses of the other servers. The network namespace belongs to the benchmark alone, and
// the harness reserves no ports in this range.
const (
	caddyAddr   = "127.0.0.1:19001"
	nginxAddr   = "127.0.0.1:19002"
	openAddr    = "127.0.0.1:19003"
	bareAddr    = "127.0.0.1:19004"
	ungatedAddr = "127.0.0.1:19005"
	caddyAuth   = "127.0.0.1:19011"
	nginxAuth   = "127.0.0.1:19012"
	ngtcp2Addr  = "127.0.0.1:19006"
)

const (
	// cacheBytes is far more than all objects need.
	cacheBytes = 256 << 20
	// sessions is the number of sessions shared by the connections to the gated edge.
	sessions = 64
)

// contender is a server, its load generator and its CPU time.
type contender struct {
	name  string
	proto string
	lines bool // also measured with viewers behind internet connections
	pids  []int
	bases []string
	load  *exec.Cmd
	tell  *json.Encoder
	hear  *json.Decoder
	hush  io.Closer
	asked time.Time // when its connections last began to make a request each
}

// bench is the state of the whole run.
type bench struct {
	o       options
	dir     string
	self    string
	fleet   *fleet.Fleet
	edge    *harness.Node
	http3   bool // nginx has HTTP/3
	servers []*harness.Process
	all     []*contender
}

// setUp starts all contenders. The caller closes the result, also after an error.
func setUp(ctx context.Context, o options) (b *bench, err error) {
	b = &bench{o: o}
	if b.self, err = os.Executable(); err != nil {
		return b, err
	}
	if b.dir, err = os.MkdirTemp("", "edgebench-"); err != nil {
		return b, err
	}
	if err := b.startEdge(ctx); err != nil {
		return b, err
	}
	if o.wants("nginx", "nginx-h2", "nginx-open-h2", "ngtcp2", "bare", "caddy", "ungated") {
		if err := b.startOthers(ctx); err != nil {
			return b, err
		}
	}
	b.all = slices.DeleteFunc(b.all, func(c *contender) bool { return !o.wants(c.name) })
	for _, c := range b.all {
		if err := b.startLoad(c); err != nil {
			return b, err
		}
	}
	return b, nil
}

// label returns a contender's name in the tables.
func (o options) label(name string) string { return strings.Replace(name, "other", o.otherName, 1) }

// wants reports whether -only selects one of some contenders.
func (o options) wants(names ...string) bool {
	only := strings.Split(o.contenders, ",")
	return o.contenders == "" || slices.ContainsFunc(names, func(name string) bool { return slices.Contains(only, name) || slices.Contains(only, o.label(name)) })
}

// startEdge starts a cluster with one edge and opens the sessions.
func (b *bench) startEdge(ctx context.Context) error {
	wallets, err := fleet.NewWallets(1)
	if err != nil {
		return err
	}
	edges, other := 1, ""
	if b.o.other != "" && b.o.wants("other", "other-h2") {
		edges, other = 2, b.o.other
	}
	say("starting a dev chain, an origin and %d edge(s)", edges)
	segments := map[string][]byte{}
	for name := range sizes {
		segments[name] = content(name)
	}
	b.fleet, err = fleet.Start(ctx, fleet.Config{Edges: edges, Other: other, PerWallet: sessions, Bin: b.o.bin, Logs: b.o.logs, Segments: segments, MemoryBytes: cacheBytes}, wallets)
	if err != nil {
		return err
	}
	b.edge = b.fleet.Edges()[0]
	for i, edge := range b.fleet.Edges() {
		bases, err := b.openSessions(ctx, edge, wallets[0])
		if err != nil {
			return fmt.Errorf("sessions at %s: %w", edge.Name, err)
		}
		name, pids := []string{"gated", "other"}[i], []int{edge.PID()}
		b.all = append(b.all, &contender{name: name, proto: "h3", lines: true, pids: pids, bases: bases}, &contender{name: name + "-h2", proto: "h2", pids: pids, bases: bases})
	}
	return nil
}

// openSessions returns the base URLs of the sessions.
func (b *bench) openSessions(ctx context.Context, edge *harness.Node, w viewer.Wallet) (bases []string, err error) {
	client := b.fleet.Client(0)
	defer client.HTTP.CloseIdleConnections()
	token, err := client.Login(ctx, edge.Base, w)
	if err != nil {
		return nil, err
	}
	for range sessions {
		var s viewer.Session
		err := edge.Await(ctx, func(ctx context.Context) (err error) { // a new edge may reject viewers for a moment
			s, err = client.Open(ctx, edge.Base, token, string(b.fleet.Video))
			return err
		})
		if err != nil {
			return nil, err
		}
		bases = append(bases, s.URL(""))
	}
	return bases, nil
}

// startOthers starts the servers that the edge is compared with.
func (b *bench) startOthers(ctx context.Context) error {
	say("starting the other servers")
	files := filepath.Join(b.dir, "files")
	if err := writeFiles(files); err != nil {
		return err
	}
	cert, err := b.fleet.Authority.Public("edgebench", "127.0.0.1")
	if err != nil {
		return err
	}
	config := filepath.Join(b.dir, "Caddyfile")
	if err := os.WriteFile(config, []byte(caddyfile(caddyAddr, caddyAuth, cert.Cert, cert.Key, files)), 0o600); err != nil {
		return err
	}
	nginx := filepath.Join(b.dir, "nginx.conf")
	if b.http3, err = hasHTTP3(ctx, b.o.nginx); err != nil {
		return err
	}
	if err := os.WriteFile(nginx, []byte(nginxConf(nginxAddr, openAddr, nginxAuth, cert.Cert, cert.Key, files, b.dir, b.http3)), 0o600); err != nil {
		return err
	}
	// nginx's workers are not root and must be able to read the files.
	for _, d := range []string{b.dir, filepath.Dir(b.dir)} {
		if err := os.Chmod(d, 0o755); err != nil {
			return err
		}
	}
	for _, s := range []struct {
		name, proto, addr string
		lines             bool
		programs          [][]string // the first server listens at addr
	}{
		{"nginx-h2", "h2", nginxAddr, false, [][]string{{b.o.nginx, "-c", nginx}, {b.self, "auth", nginxAuth}}},
		{"nginx-open-h2", "h2", openAddr, false, nil},
		{"nginx", "h3", nginxAddr, true, nil},
		{"ngtcp2", "h3", ngtcp2Addr, true, [][]string{ngtcp2Command(b.o.ngtcp2, ngtcp2Addr, cert.Cert, cert.Key, files)}},
		{"bare", "h3", bareAddr, true, [][]string{{b.self, "bare", bareAddr, cert.Cert, cert.Key}}},
		{"caddy", "h3", caddyAddr, false, [][]string{{b.o.caddy, "run", "--config", config, "--adapter", "caddyfile"}, {b.self, "auth", caddyAuth}}},
		{"ungated", "h3", ungatedAddr, false, [][]string{{b.self, "ungated", ungatedAddr, cert.Cert, cert.Key}}},
	} {
		if s.name == "nginx" && !b.http3 || s.name == "ngtcp2" && b.o.ngtcp2 == "" {
			continue
		}
		c := &contender{name: s.name, proto: s.proto, lines: s.lines, bases: []string{"https://" + s.addr + "/"}}
		if s.name == "ungated" {
			c.bases = []string{"https://" + s.addr + "/play/any-ticket/"}
		}
		for i, args := range s.programs {
			server, err := b.start(fmt.Sprintf("%s-%d", s.name, i), args)
			if err != nil {
				return err
			}
			c.pids = append(c.pids, server.PID())
		}
		b.all = append(b.all, c)
	}
	return b.awaitOthers(ctx)
}

// awaitOthers waits until all servers listen, and finds nginx's workers.
func (b *bench) awaitOthers(ctx context.Context) error {
	for _, addr := range []string{caddyAddr, nginxAddr, openAddr, ungatedAddr, caddyAuth, nginxAuth} {
		err := wait.For(ctx, addr, func(ctx context.Context) error {
			for _, server := range b.servers {
				if err := server.Crashed(); err != nil {
					return err
				}
			}
			return wait.Listening(addr)(ctx)
		})
		if err != nil {
			return fmt.Errorf("%w; see %s", err, b.o.logs)
		}
	}
	var workers, asking []int // without and with the authorization server
	for _, c := range b.all {
		switch c.name {
		case "nginx-h2":
			found, err := family(c.pids[0])
			if err != nil {
				return err
			}
			workers, asking = found, append(slices.Clip(found), c.pids[1:]...)
			c.pids = asking
		case "nginx-open-h2":
			c.pids = workers
		case "nginx":
			c.pids = asking
		}
	}
	return nil
}

// start starts a server with a new log file.
func (b *bench) start(name string, args []string) (*harness.Process, error) {
	log := filepath.Join(b.o.logs, name+".log")
	if err := os.RemoveAll(log); err != nil {
		return nil, err
	}
	server, err := harness.Program{Path: args[0]}.With("HOME="+b.dir, "XDG_DATA_HOME="+b.dir, "XDG_CONFIG_HOME="+b.dir).Start(log, args[1:]...)
	b.servers = append(b.servers, server)
	return server, err
}

// startLoad starts a contender's load generator.
func (b *bench) startLoad(c *contender) error {
	c.load = exec.Command(b.self, "load")
	c.load.Stderr = os.Stderr
	in, err := c.load.StdinPipe()
	if err != nil {
		return err
	}
	out, err := c.load.StdoutPipe()
	if err != nil {
		return err
	}
	if err := c.load.Start(); err != nil {
		return err
	}
	c.tell, c.hear, c.hush = json.NewEncoder(in), json.NewDecoder(out), in
	return nil
}

// order sends an order to a load generator and waits for the result.
func (c *contender) order(o order) (result, error) {
	var r result
	if err := c.tell.Encode(o); err != nil {
		return r, err
	}
	if err := c.hear.Decode(&r); err != nil {
		return r, fmt.Errorf("load generator of %s: %w", c.name, err)
	}
	return r, nil
}

func (b *bench) close() error {
	for _, c := range b.all {
		if c.load != nil && c.load.Process != nil {
			_ = c.load.Process.Kill() // may have ended already
			_ = c.load.Wait()         // always fails after a kill
		}
	}
	for _, server := range b.servers {
		server.Kill()
	}
	var err error
	if b.fleet != nil {
		err = b.fleet.Close()
	}
	return errors.Join(err, os.RemoveAll(b.dir))
}
