package origins

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"encoding/base64"
	"encoding/hex"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/pgtest"
	"github.com/streamgate/streamgate/test/harness/s3test"
)

const (
	publicPort = "7443"
	gossipPort = "7946"
	actorPort  = "7947"
	peerPort   = "7948"
	adminPort  = "9090"

	chainID = 31337
	rpc     = "127.0.0.1:8545" // on the edge's machine, which is the watcher
)

// site is a cluster of origins that share a database and a bucket, an edge and a worker. Each part is on a machine of its own.
type site struct {
	t         *testing.T
	dir, bin  string
	logDir    string // LOGS, or dir
	authority *tlsutil.Authority
	token     string
	database  *pgtest.Server
	bucket    *s3test.Server
	content   string         // address of the bucket
	nodes     []*process     // the origins first, then the edge and a worker
	front     *balancer      // where creators call the origins
	engines   [2]netlab.Host // of the database and the bucket
}

// origins is how many nodes are origins.
const origins = 3

// process is a node. It is started again after kill.
type process struct {
	*site
	netlab.Host
	roles []model.Role

	mu  sync.Mutex // guards cmd
	cmd *exec.Cmd
	log *os.File
}

func (p *process) at(port string) string { return net.JoinHostPort(p.Addr, port) }
func (p *process) url() string           { return "https://" + p.at(publicPort) }

// start starts three origins, an edge and a worker.
func start(t *testing.T) *site {
	t.Helper()
	root, err := harness.Root()
	if err != nil {
		t.Fatal(err)
	}
	s := &site{t: t, dir: t.TempDir(), bin: filepath.Join(root, "bin")}
	s.logDir = cmp.Or(os.Getenv("LOGS"), s.dir)
	if s.authority, err = tlsutil.NewAuthority(s.dir); err != nil {
		t.Fatal(err)
	}
	if err := netlab.Start(); err != nil {
		t.Fatal(err)
	}
	s.engines = [2]netlab.Host{s.machine("database", 31), s.machine("bucket", 32)}
	s.database, s.bucket = pgtest.StartOn(t, s.engines[0]), s3test.StartOn(t, s.engines[1])
	s.content = s.bucket.Bucket(t)
	random := func(n int) []byte {
		b := make([]byte, n)
		_, _ = rand.Read(b) // never fails
		return b
	}
	s.token = hex.EncodeToString(random(24))
	for file, text := range map[string]string{"admin.token": s.token, "master.key": hex.EncodeToString(random(32)), "database": s.database.URL,
		"cluster.secret": hex.EncodeToString(random(32)), "gossip.key": base64.StdEncoding.EncodeToString(random(32))} {
		if err := os.WriteFile(filepath.Join(s.dir, file), []byte(text+"\n"), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for i, n := range []struct {
		name  string
		roles []model.Role
	}{
		{"origin-1", []model.Role{model.OriginRole}}, {"origin-2", []model.Role{model.OriginRole}}, {"origin-3", []model.Role{model.OriginRole}},
		{"edge-1", []model.Role{model.EdgeRole, model.WatcherRole}}, {"worker-1", []model.Role{model.WorkerRole}},
	} {
		s.nodes = append(s.nodes, &process{site: s, Host: s.machine(n.name, 11+i), roles: n.roles})
	}
	s.front = balance(t, s.nodes[:origins])
	chain := exec.Command(filepath.Join(s.bin, "streamgate-devchain"), "--addr", rpc, "--chain-id", fmt.Sprint(chainID))
	chain.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	if err := s.edge().Start(chain); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _, _ = chain.Process.Kill(), chain.Wait() })
	for _, p := range s.nodes {
		p.configure()
		p.run()
		t.Cleanup(func() { p.stop(syscall.SIGTERM) })
	}
	for _, p := range s.nodes {
		s.eventually(p.Name+" is ready", 2*time.Minute, p.ready)
	}
	return s
}

func (s *site) edge() *process   { return s.nodes[origins] }
func (s *site) worker() *process { return s.nodes[origins+1] }

func (s *site) machine(name string, number int) netlab.Host {
	s.t.Helper()
	h, err := netlab.New(name, number)
	if err != nil {
		s.t.Fatal(err)
	}
	return h
}

func (p *process) path(file string) string { return filepath.Join(p.dir, file) }
func (p *process) logFile() string         { return filepath.Join(p.logDir, p.Name+".log") }

func (p *process) configure() {
	p.t.Helper()
	own, err := p.authority.Node(model.NodeName(p.Name), p.roles)
	if err != nil {
		p.t.Fatal(err)
	}
	cert, err := p.authority.Public(p.Name, p.Addr, netlab.Driver)
	if err != nil {
		p.t.Fatal(err)
	}
	c := conf.Default()
	c.Node = conf.Node{Name: model.NodeName(p.Name), Region: "lab", DataDir: p.path(p.Name)}
	c.Roles = p.roles
	c.Cluster = conf.Cluster{GossipAddr: p.at(gossipPort), ActorAddr: p.at(actorPort), PeerAddr: p.at(peerPort), Profile: "local",
		Bootstrap: p == p.nodes[0], GossipKey: p.path("gossip.key"), Secret: p.path("cluster.secret"), TLS: conf.TLS{Cert: own.Cert, Key: own.Key, CA: own.CA}}
	for _, n := range p.nodes[:origins+1] {
		c.Cluster.Seeds = append(c.Cluster.Seeds, n.at(gossipPort))
	}
	if p == p.worker() { // it has no secrets and opens no ports
		c.Cluster = conf.Cluster{TLS: c.Cluster.TLS}
		for _, n := range p.nodes[:origins] {
			c.Cluster.Origins = append(c.Cluster.Origins, n.at(peerPort))
		}
		c.Worker.Slots = 1
	}
	c.Admin.Addr = p.at(adminPort)
	pair := conf.KeyPair{Cert: cert.Cert, Key: cert.Key}
	c.Origin.Addr, c.Origin.PublicURL, c.Origin.TLS = p.at(publicPort), p.front.url(), pair
	c.Origin.AdminTokenFile, c.Origin.MasterKeyFile, c.Origin.DatabaseFile = p.path("admin.token"), p.path("master.key"), p.path("database")
	c.Origin.Content.URL, c.Origin.Content.CredentialsFile = p.content, p.bucket.Credentials
	c.Chains = []conf.Chain{{ID: chainID, Name: "dev chain", RPC: []string{"http://" + rpc}, BlockTime: time.Second, Window: 96}}
	c.Origin.Preset, c.Origin.Workers = "ultrafast", 1
	c.Edge.Addr, c.Edge.PublicURL, c.Edge.TLS, c.Edge.Domains = p.at(publicPort), p.url(), pair, []string{p.at(publicPort)}
	b, err := conf.Write(c)
	if err == nil {
		err = os.WriteFile(p.path(p.Name+".yaml"), b, 0o600)
	}
	if err != nil {
		p.t.Fatal(err)
	}
}

// run starts the process unless it runs.
func (p *process) run() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.cmd != nil {
		return
	}
	var err error
	if p.log == nil {
		if p.log, err = os.Create(p.logFile()); err != nil {
			p.t.Error(err)
			return
		}
	}
	p.cmd = exec.Command(filepath.Join(p.bin, "streamgate"), "serve", "--config", p.path(p.Name+".yaml"))
	p.cmd.Stdout, p.cmd.Stderr = p.log, p.log
	p.cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	if err := p.Start(p.cmd); err != nil {
		p.t.Error(err)
		p.cmd = nil
	}
}

// stop ends the process and waits.
func (p *process) stop(with syscall.Signal) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.cmd == nil {
		return
	}
	p.signal(with)
	_ = p.cmd.Wait() // the signal is its error
	p.cmd = nil
}

// signal sends a signal. The caller holds p.mu or is the only one who uses p.
func (p *process) signal(s syscall.Signal) {
	if err := p.cmd.Process.Signal(s); err != nil {
		p.t.Error(err)
	}
}

func (p *process) ready(ctx context.Context) error {
	return get(ctx, http.DefaultClient, "http://"+p.at(adminPort)+"/readyz", nil)
}

// statusError is an answer other than 200.
type statusError struct {
	status int
	text   string
}

func (e statusError) Error() string { return fmt.Sprintf("status %d from %s", e.status, e.text) }

// get requests a URL and returns an error for anything but 200.
func get(ctx context.Context, c *http.Client, url string, body *[]byte) error {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return err
	}
	resp, err := c.Do(req)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	b, err := io.ReadAll(resp.Body)
	if err == nil && resp.StatusCode != http.StatusOK {
		err = statusError{resp.StatusCode, fmt.Sprintf("%s: %.300s", url[strings.LastIndexByte(url, '/'):], b)}
	}
	if body != nil {
		*body = b
	}
	return err
}

// eventually repeats ask until it returns nil.
func (s *site) eventually(what string, within time.Duration, ask func(context.Context) error) time.Duration {
	s.t.Helper()
	begun := time.Now()
	for {
		ctx, cancel := context.WithTimeout(s.t.Context(), 20*time.Second)
		err := ask(ctx)
		cancel()
		took := time.Since(begun)
		if err == nil {
			return took
		}
		if took > within {
			s.t.Fatalf("%s: not after %v: %v\n%s", what, took, err, s.logs())
		}
		time.Sleep(100 * time.Millisecond)
	}
}

// logs returns the last lines of all nodes.
func (s *site) logs() string {
	var out strings.Builder
	for _, p := range s.nodes {
		b, err := os.ReadFile(p.logFile())
		lines := bytes.Split(bytes.TrimSpace(b), []byte("\n"))
		fmt.Fprintf(&out, "== %s (%v)\n%s\n", p.Name, err, bytes.Join(lines[max(0, len(lines)-15):], []byte("\n")))
	}
	return out.String()
}

// creator returns a client of the origins' API.
func (s *site) creator() *client.Client {
	s.t.Helper()
	c, err := client.New(client.Config{Base: s.front.url(), Token: s.token, CAFile: s.authority.CAFile()})
	if err != nil {
		s.t.Fatal(err)
	}
	s.t.Cleanup(c.CloseIdle)
	return c
}

// leader returns the origin that holds the lease, nil if there is none.
func (s *site) leader() *process {
	out, err := s.database.Query(s.t, "SELECT node FROM streamgate_lease WHERE until > now()")
	if err != nil {
		return nil
	}
	for _, p := range s.nodes {
		if p.Name == strings.TrimSpace(string(out)) {
			return p
		}
	}
	return nil
}
