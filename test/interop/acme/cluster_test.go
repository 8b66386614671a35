package acme

import (
	"context"
	"crypto/rand"
	"encoding/base64"
	"encoding/hex"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/process/supervise"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
)

const (
	zone       = "video.test"
	publicPort = "18443" // Pebble connects to it for tls-alpn
	httpPort   = "18080" // and to this one for http
	dnsPort    = "18053"
	// hang bounds each wait.
	hang = 4 * time.Minute
)

// cluster is an origin, two DNS servers and three edges, each with an address of its own.
type cluster struct {
	t         *testing.T
	dir       string
	program   string
	authority *tlsutil.Authority
	nodes     map[string]*node
	acme      conf.ACME
}

// node is a process of the cluster.
type node struct {
	name string
	ip   string
	conf conf.Config
	*process
}

// process is a program that runs until stop.
type process struct {
	pid  func() int
	stop func()
}

func newCluster(t *testing.T, program string, acme conf.ACME) *cluster {
	t.Helper()
	c := &cluster{t: t, dir: t.TempDir(), program: program, nodes: map[string]*node{}, acme: acme}
	var err error
	if c.authority, err = tlsutil.NewAuthority(c.dir); err != nil {
		t.Fatal(err)
	}
	random := func(n int) []byte { b := make([]byte, n); _, _ = rand.Read(b); return b }
	for name, text := range map[string]string{"admin.token": hex.EncodeToString(random(24)), "master.key": hex.EncodeToString(random(32)),
		"cluster.secret": hex.EncodeToString(random(32)), "gossip.key": base64.StdEncoding.EncodeToString(random(32))} {
		if err := os.WriteFile(filepath.Join(c.dir, name), []byte(text+"\n"), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return c
}

// add writes the configuration of a node. Its public listeners have files of the cluster's CA.
func (c *cluster) add(name, ip string, roles ...model.Role) *node {
	c.t.Helper()
	n := &node{name: name, ip: ip, conf: conf.Default()}
	files, err := c.authority.Node(model.NodeName(name), roles)
	if err != nil {
		c.t.Fatal(err)
	}
	public, err := c.authority.Public(name, name+"."+zone, "watch."+zone, "localhost")
	if err != nil {
		c.t.Fatal(err)
	}
	at := func(port string) string { return ip + ":" + port }
	path := func(file string) string { return filepath.Join(c.dir, file) }
	o := &n.conf
	o.Roles = roles
	o.Node.Name, o.Node.Region, o.Node.DataDir, o.Node.PublicAddresses = model.NodeName(name), "local", path(name), []string{ip}
	o.Cluster = conf.Cluster{GossipAddr: at("17946"), ActorAddr: at("17947"), PeerAddr: at("17948"), Profile: "local", Zone: zone,
		Seeds: []string{"127.0.40.1:17946"}, Bootstrap: len(c.nodes) == 0, GossipKey: path("gossip.key"), Secret: path("cluster.secret"),
		TLS: conf.TLS{Cert: files.Cert, Key: files.Key, CA: files.CA}}
	o.Admin.Addr, o.DNS.Addr = at("19090"), at(dnsPort)
	url, pair := "https://"+name+"."+zone+":"+publicPort, conf.KeyPair{Cert: public.Cert, Key: public.Key}
	o.Origin.Addr, o.Origin.PublicURL, o.Origin.TLS = at(publicPort), url, pair
	o.Origin.AdminTokenFile, o.Origin.MasterKeyFile = path("admin.token"), path("master.key")
	o.Edge.Addr, o.Edge.PublicURL, o.Edge.TLS = at(publicPort), url, pair
	o.Edge.Domains = []string{"watch." + zone + ":" + publicPort}
	o.Edge.MemoryBytes, o.Edge.DiskBytes, o.Edge.PerClient = 32<<20, 64<<20, 1<<12
	o.ACME = c.acme
	o.ACME.HTTPAddr = at(httpPort)
	c.nodes[name] = n
	return n
}

// start writes the configuration of a node and runs it.
func (c *cluster) start(n *node) {
	c.t.Helper()
	b, err := conf.Write(n.conf)
	if err != nil {
		c.t.Fatal(err)
	}
	file := filepath.Join(c.dir, n.name+".yaml")
	if err := os.WriteFile(file, b, 0o600); err != nil {
		c.t.Fatal(err)
	}
	n.process = run(c.t, n.name, nil, c.program, "serve", "--config", file)
}

// run starts a program. Its output is in the folder ARTIFACTS.
func run(t *testing.T, name string, env []string, program string, args ...string) *process {
	t.Helper()
	ctx, cancel := context.WithCancel(context.Background())
	started, ended := make(chan int, 1), make(chan error, 1)
	cfg := supervise.Config{Name: name, Path: program, Args: args, Env: env, Log: zap.NewNop(), LogFile: filepath.Join(os.Getenv("ARTIFACTS"), name+".log")}
	go func() { ended <- supervise.Run(ctx, cfg, func(pid int) { started <- pid }) }()
	var once sync.Once
	stop := func() {
		once.Do(func() {
			cancel()
			if err := <-ended; err != nil {
				t.Errorf("%v", err)
			}
		})
	}
	t.Cleanup(stop)
	select {
	case pid := <-started:
		return &process{pid: func() int { return pid }, stop: stop}
	case err := <-ended:
		t.Fatal(err)
		return nil
	}
}

// signal sends a signal to a process.
func (p *process) signal(t *testing.T, s syscall.Signal) {
	t.Helper()
	if err := syscall.Kill(p.pid(), s); err != nil {
		t.Fatal(err)
	}
}

// health returns what a node says about its readiness.
func (n *node) health() string {
	resp, err := http.Get("http://" + n.ip + ":19090/readyz")
	if err != nil {
		return err.Error()
	}
	defer resp.Body.Close()
	b, _ := io.ReadAll(resp.Body) // the caller looks at the text
	return string(b)
}

func (c *cluster) token() string {
	b, err := os.ReadFile(filepath.Join(c.dir, "admin.token"))
	if err != nil {
		c.t.Fatal(err)
	}
	return strings.TrimSpace(string(b))
}

// eventually waits until ask returns nil.
func eventually(t *testing.T, what string, ask func() error) {
	t.Helper()
	for end := time.Now().Add(hang); ; time.Sleep(200 * time.Millisecond) {
		err := ask()
		if err == nil {
			return
		}
		if time.Now().After(end) {
			t.Fatalf("%s: %v", what, err)
		}
	}
}
