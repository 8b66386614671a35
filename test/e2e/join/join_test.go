// Package join makes a cluster and adds machines to it, with the commands that operators use.
package join

import (
	"bytes"
	"context"
	"crypto/x509"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/streamgate/streamgate/test/harness"
)

// firstViewer is how soon after `join` a viewer must be served.
const firstViewer = 30 * time.Second

// machine is a folder with a node, on ports of its own.
type machine struct {
	t    *testing.T
	bin  string
	dir  string
	base int
	env  []string
	stop func() // ends the node that was started last
}

// bases has the first port of each machine, because tests run at the same time.
var bases sync.Map

// newMachine finds free ports. n keeps the machines of a test apart. The ports are below the range
// from which the kernel takes ports for outgoing connections, so that a node can be restarted.
func newMachine(t *testing.T, n int) *machine {
	t.Helper()
	root, err := harness.Root()
	if err != nil {
		t.Fatal(err)
	}
	bin := os.Getenv("STREAMGATE_BIN")
	if bin == "" {
		bin = filepath.Join(root, "bin", "streamgate")
	}
	for base := 10000 + os.Getpid()%50*100 + n*20; base < 20000; base += 100 {
		if _, taken := bases.LoadOrStore(base, true); !taken && free(base, base+1, base+10, base+11, base+12, base+13) {
			return &machine{t: t, bin: bin, dir: t.TempDir(), base: base, env: os.Environ()}
		}
	}
	t.Fatal("no free ports")
	return nil
}

func free(ports ...int) bool {
	for _, p := range ports {
		ln, err := net.Listen("tcp", "127.0.0.1:"+strconv.Itoa(p))
		if err != nil {
			return false
		}
		ln.Close()
	}
	return true
}

// run runs a command, and returns what it prints on stdout and on stderr.
func (m *machine) run(args ...string) (string, string, error) {
	m.t.Helper()
	cmd := exec.CommandContext(m.t.Context(), m.bin, args...)
	cmd.Env = m.env
	var out, errs bytes.Buffer
	cmd.Stdout, cmd.Stderr = &out, &errs
	err := cmd.Run()
	return out.String(), errs.String(), err
}

func (m *machine) must(args ...string) string {
	m.t.Helper()
	out, errs, err := m.run(args...)
	if err != nil {
		m.t.Fatalf("%v: %v\n%s", args, err, errs)
	}
	return out
}

// start runs a command that serves until stop is called or the test ends. Its log is printed if the
// test fails.
func (m *machine) start(args ...string) (stop func()) {
	m.t.Helper()
	cmd := exec.Command(m.bin, args...)
	cmd.Env = m.env
	log, err := os.Create(filepath.Join(m.dir, "log"))
	if err != nil {
		m.t.Fatal(err)
	}
	cmd.Stdout, cmd.Stderr = log, log
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	if err := cmd.Start(); err != nil {
		m.t.Fatal(err)
	}
	stop = sync.OnceFunc(func() {
		_ = cmd.Process.Signal(syscall.SIGTERM)
		if err := cmd.Wait(); err != nil {
			m.t.Errorf("%v: %v", args[:1], err)
		}
		log.Close()
		if text, err := os.ReadFile(log.Name()); err == nil && m.t.Failed() {
			m.t.Logf("log of %v:\n%s", args[:1], text)
		}
	})
	m.t.Cleanup(stop)
	m.stop = stop
	return stop
}

func (m *machine) url(port int) string { return "https://127.0.0.1:" + strconv.Itoa(m.base+port) }

// found makes a cluster whose origin runs when it returns. The machine's later commands go there. Settings are variables
// of the origin, in the form NAME=VALUE.
func found(t *testing.T, settings ...string) (*machine, *harness.Cluster) {
	t.Helper()
	m := newMachine(t, 0)
	m.env = append(m.env, settings...)
	m.must("cluster", "init", "--data", m.dir, "--ports", strconv.Itoa(m.base), "--advertise", "127.0.0.1", "--region", "eu-west")
	m.start("serve", "--config", filepath.Join(m.dir, "streamgate.yaml"))
	m.commandsGoHere()
	c := &harness.Cluster{Bin: m.bin, Origin: m.url(0), CA: filepath.Join(m.dir, "secrets", "ca.pem"), AdminToken: strings.TrimSpace(string(m.read("admin.token"))), ChainID: 1}
	harness.Eventually(t, "the origin is ready", func(ctx context.Context) error { return get(ctx, c, m.url(0)+"/readyz") })
	return m, c
}

// commandsGoHere sends the machine's later commands to its own origin.
func (m *machine) commandsGoHere() {
	secret := func(name string) string { return filepath.Join(m.dir, "secrets", name) }
	m.env = append(m.env, "STREAMGATE_SERVER="+m.url(0), "STREAMGATE_CA="+secret("ca.pem"), "STREAMGATE_TOKEN_FILE="+secret("admin.token"))
}

// invite returns the arguments of the line that it prints.
func (m *machine) invite(args ...string) []string {
	m.t.Helper()
	line := strings.Fields(m.must(append([]string{"cluster", "invite"}, args...)...))
	if len(line) != 3 || line[0] != "streamgate" || line[1] != "join" {
		m.t.Fatalf("invite printed %q", line)
	}
	return line[1:]
}

// get fetches a URL, which must be answered with 200.
func get(ctx context.Context, c *harness.Cluster, url string) error {
	_, err := read(ctx, c, url)
	return err
}

// read is like get, and returns the body.
func read(ctx context.Context, c *harness.Cluster, url string) ([]byte, error) {
	pem, err := os.ReadFile(c.CA)
	if err != nil {
		return nil, err
	}
	conf := c.TLS()
	conf.RootCAs = x509.NewCertPool()
	conf.RootCAs.AppendCertsFromPEM(pem)
	tr := &http.Transport{TLSClientConfig: conf, ForceAttemptHTTP2: true}
	defer tr.CloseIdleConnections()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return nil, err
	}
	resp, err := (&http.Client{Transport: tr, Timeout: 10 * time.Second}).Do(req)
	if err != nil {
		return nil, err
	}
	a, err := harness.ReadAnswer(resp)
	if err == nil && a.Status != http.StatusOK {
		err = fmt.Errorf("%s: %d %s", url, a.Status, a.Body)
	}
	return a.Body, err
}

// publish uploads a short video with a gate, and returns its id.
func (m *machine) publish(gate string) string {
	m.t.Helper()
	film := filepath.Join(m.dir, "film.mp4")
	if _, err := os.Stat(film); err != nil {
		out, err := exec.CommandContext(m.t.Context(), "ffmpeg", "-v", "error", "-f", "lavfi", "-i", "testsrc2=size=320x180:rate=25:duration=4", "-pix_fmt", "yuv420p", film).CombinedOutput()
		if err != nil {
			m.t.Fatalf("ffmpeg: %v: %s", err, out)
		}
	}
	rule := filepath.Join(m.dir, "gate.json")
	if err := os.WriteFile(rule, []byte(gate), 0o600); err != nil {
		m.t.Fatal(err)
	}
	id := strings.Fields(m.must("video", "upload", film, "--title", "Film", "--gate", rule, "--wait"))[0]
	m.must("video", "publish", id)
	return id
}

// alice is a well-known wallet of test chains.
var alice = harness.Wallet{Name: "alice", Address: "0xf39Fd6e51aad88F6F4ce6aB8827279cffFb92266", Key: "0xac0974bec39a17e36ba4a6b4d238ff944bacb478cbed5efcae784d7bf4f2ff80"}

func TestRegionJoinsWithOneCommand(t *testing.T) {
	if testing.Short() {
		t.Skip("starts a cluster")
	}
	origin, c := found(t)
	public, listed := origin.publish(`{"public":true}`), origin.publish(`{"any":[{"allow":["`+alice.Address+`"]}]}`)

	code := origin.invite("--roles", "edge", "--region", "us-east")
	edge := newMachine(t, 1)
	began := time.Now()
	edge.start(append(code, "--data", edge.dir, "--ports", strconv.Itoa(edge.base), "--serve")...)
	play := func(edge, token, video string) func(context.Context) error {
		return func(ctx context.Context) error {
			s, err := c.Open(t, edge, token, video)
			if err == nil {
				err = get(ctx, c, s.HLS)
			}
			return err
		}
	}
	harness.Eventually(t, "the new edge serves a viewer", play(edge.url(1), "", public))
	took := time.Since(began)
	t.Logf("first viewer %.1f s after join", took.Seconds())
	if took > firstViewer {
		t.Errorf("the first viewer was served after %v, limit %v", took, firstViewer)
	}
	if err := play(edge.url(1), c.Login(t, edge.url(1), alice), listed)(t.Context()); err != nil {
		t.Errorf("a listed wallet: %v", err)
	}

	// The code is used up, and the name is taken.
	late := newMachine(t, 2)
	join := func(code []string, args ...string) string {
		_, errs, err := late.run(append(append(code, "--data", late.dir, "--ports", strconv.Itoa(late.base)), args...)...)
		if err == nil {
			t.Errorf("join %v succeeded", args)
		}
		return errs
	}
	if says := join(code); !strings.Contains(says, "already used, by edge-1") {
		t.Errorf("used code: %s", says)
	}
	code = origin.invite()
	if says := join(code, "--name", "edge-1"); !strings.Contains(says, `named "edge-1" is in the cluster`) {
		t.Errorf("name in use: %s", says)
	}

	// Viewers of the second edge can continue at the first, whose files nobody has changed.
	late.start(append(code, "--data", late.dir, "--ports", strconv.Itoa(late.base), "--region", "ap-south", "--serve")...)
	harness.Eventually(t, "the second edge serves a viewer", play(late.url(1), "", public))
	token := c.Login(t, late.url(1), alice)
	harness.Eventually(t, "the first edge accepts a login at the second", play(edge.url(1), token, listed))
	if out := origin.must("cluster", "members"); !strings.Contains(out, "edge-2") || !strings.Contains(out, "ap-south") {
		t.Errorf("members:\n%s", out)
	}
}
