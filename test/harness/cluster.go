// Package harness runs the demo as its users do, with one process per node. It gives tests what
// they need to act from outside: viewers, creators, the chain, and signals to single processes.
package harness

import (
	"bufio"
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/client"
)

// HangBound limits how long a test waits before it counts as hanging.
const HangBound = 2 * time.Minute

// readyBound is how long the demo may take to start on a busy machine.
const readyBound = 3 * time.Minute

// Cluster is a running demo.
type Cluster struct {
	Ready      bool              `json:"ready"`
	Origin     string            `json:"origin"`
	Edges      []string          `json:"edges"`
	CA         string            `json:"ca"`
	RPC        string            `json:"rpc"`
	ChainID    uint64            `json:"chain_id"`
	AdminToken string            `json:"admin_token"`
	Video      string            `json:"video"`  // the first video
	Videos     []string          `json:"videos"` // one per file
	Contract   string            `json:"contract"`
	TokenID    string            `json:"token_id"`
	Wallets    []Wallet          `json:"wallets"`
	Play       string            `json:"play"`
	Admin      map[string]string `json:"admin"`
	Data       string            `json:"data"`

	Bin  string // the streamgate binary
	cmd  *exec.Cmd
	pool *x509.CertPool
	http *http.Client
}

// Root returns the repository's root, searched upwards from the working directory.
func Root() (string, error) {
	dir, err := os.Getwd()
	for err == nil && dir != "/" {
		if _, serr := os.Stat(filepath.Join(dir, "go.mod")); serr == nil {
			return dir, nil
		}
		dir = filepath.Dir(dir)
	}
	return "", errors.Join(err, errors.New("no go.mod above the working directory"))
}

// Start runs `streamgate demo --json` on free ports. The caller ends it with Stop.
func Start(files ...string) (*Cluster, error) {
	root, err := Root()
	if err != nil {
		return nil, err
	}
	return StartBinary(cmp.Or(os.Getenv("STREAMGATE_BIN"), filepath.Join(root, "bin", "streamgate")), files...)
}

// StartBinary runs the demo of the given streamgate binary.
func StartBinary(bin string, files ...string) (*Cluster, error) {
	base, err := freeBase()
	if err != nil {
		return nil, err
	}
	c := &Cluster{Bin: bin}
	args := append([]string{"demo", "--json", "--no-browser", "--log-level", "info", "--ports", strconv.Itoa(base)}, files...)
	c.cmd = exec.Command(c.Bin, args...)
	c.cmd.Stderr = os.Stderr
	c.cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGTERM}
	out, err := c.cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	if err := c.cmd.Start(); err != nil {
		return nil, fmt.Errorf("%w (run 'make build' first)", err)
	}
	if err := c.awaitReady(bufio.NewReader(out)); err != nil {
		return nil, errors.Join(err, c.Stop())
	}
	return c, nil
}

func (c *Cluster) awaitReady(out *bufio.Reader) error {
	line := make(chan error, 1)
	go func() { // ends with the line or with the process
		b, err := out.ReadBytes('\n')
		if err == nil {
			err = json.Unmarshal(b, c)
		}
		line <- err
	}()
	select {
	case err := <-line:
		if err != nil {
			return fmt.Errorf("demo: %w", err)
		}
	case <-time.After(readyBound):
		return fmt.Errorf("demo was not ready within %v", readyBound)
	}
	pem, err := os.ReadFile(c.CA)
	if err != nil {
		return err
	}
	c.pool = x509.NewCertPool()
	c.pool.AppendCertsFromPEM(pem)
	c.http = &http.Client{Transport: &http.Transport{TLSClientConfig: c.TLS(), ForceAttemptHTTP2: true}}
	return nil
}

// Each demo gets a block of ports below the range from which the kernel takes ports for outgoing
// connections. Otherwise a restarted node might find its port in use.
const (
	firstPort  = 20_000
	blocks     = 200
	blockPorts = 50
	usedPorts  = 30 // of each block
)

// started counts the demos of this process, so that each gets a block of its own.
var started atomic.Int64

// freeBase finds consecutive free ports for a demo.
func freeBase() (int, error) {
	first := os.Getpid() + int(started.Add(1)-1)*blocks/2
	for i := range blocks {
		base, free := firstPort+(first+i)%blocks*blockPorts, true
		for p := base; p < base+usedPorts && free; p++ {
			ln, err := net.Listen("tcp", "127.0.0.1:"+strconv.Itoa(p))
			if free = err == nil; free {
				ln.Close()
			}
		}
		if free {
			return base, nil
		}
	}
	return 0, errors.New("no free ports")
}

// Stop sends SIGTERM and waits until the demo has ended.
func (c *Cluster) Stop() error {
	_ = c.cmd.Process.Signal(syscall.SIGTERM)
	done := make(chan error, 1)
	go func() { done <- c.cmd.Wait() }() // ends with the process
	select {
	case err := <-done:
		return err
	case <-time.After(30 * time.Second):
		_ = c.cmd.Process.Kill()
		return errors.Join(errors.New("demo did not stop"), <-done)
	}
}

// TLS returns a configuration that trusts the demo's CA.
func (c *Cluster) TLS() *tls.Config {
	return &tls.Config{RootCAs: c.pool, MinVersion: tls.VersionTLS12}
}

// HTTP returns an HTTP/2 client that trusts the demo's CA.
func (c *Cluster) HTTP() *http.Client { return c.http }

// Creator returns a client of the origin with the admin token.
func (c *Cluster) Creator(t testing.TB) *client.Client { return c.API(t, c.Origin, c.AdminToken) }

// API returns a client of a server with a bearer token.
func (c *Cluster) API(t testing.TB, base, token string) *client.Client {
	t.Helper()
	cl, err := client.New(client.Config{Base: base, Token: token, CAFile: c.CA})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(cl.CloseIdle)
	return cl
}

// Wallet returns one of the demo's wallets by name.
func (c *Cluster) Wallet(t testing.TB, name string) Wallet {
	t.Helper()
	for _, w := range c.Wallets {
		if w.Name == name {
			return w
		}
	}
	t.Fatalf("no wallet named %s", name)
	return Wallet{}
}

// PID returns the process ID of a node ("edge-1") or of the "devchain".
func (c *Cluster) PID(t testing.TB, name string) int {
	t.Helper()
	children, err := filepath.Glob(fmt.Sprintf("/proc/%d/task/*/children", c.cmd.Process.Pid))
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range children {
		b, _ := os.ReadFile(file) // the thread may have ended
		for _, f := range strings.Fields(string(b)) {
			cmdline, _ := os.ReadFile("/proc/" + f + "/cmdline")
			if strings.Contains(string(cmdline), "/"+name+".yaml") || name == "devchain" && strings.Contains(string(cmdline), "devchain\x00--addr") {
				pid, err := strconv.Atoi(f)
				if err != nil {
					t.Fatal(err)
				}
				return pid
			}
		}
	}
	t.Fatalf("no process for %s", name)
	return 0
}

// Signal sends a signal to one process of the demo.
func (c *Cluster) Signal(t testing.TB, name string, sig syscall.Signal) {
	t.Helper()
	if err := syscall.Kill(c.PID(t, name), sig); err != nil {
		t.Fatalf("signal %v to %s: %v", sig, name, err)
	}
}

// Eventually calls ask until it returns nil. After HangBound it fails with the last error.
func Eventually(t testing.TB, what string, ask func(context.Context) error) {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.WithoutCancel(t.Context()), HangBound) // cleanups call this too, after t's own context has ended
	defer cancel()
	tick := time.NewTicker(20 * time.Millisecond)
	defer tick.Stop()
	for {
		err := ask(ctx)
		if err == nil {
			return
		}
		select {
		case <-ctx.Done():
			t.Fatalf("%s: timed out after %v: %v", what, HangBound, err)
		case <-tick.C:
		}
	}
}
