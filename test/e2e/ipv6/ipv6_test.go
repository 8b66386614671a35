// Package ipv6 runs an origin and an edge that have no IPv4 address.
package ipv6

import (
	"context"
	"crypto/rand"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/test/harness"
)

// loopback is the only network of the nodes.
const loopback = "::1"

// house is a cluster of two nodes with their shared files.
type house struct {
	dir, bin  string
	authority *tlsutil.Authority
	seed      string
}

// free returns an unused address.
func free(t *testing.T) string {
	t.Helper()
	l, err := net.Listen("tcp", net.JoinHostPort(loopback, "0"))
	if err != nil {
		t.Skip("IPv6 is not available:", err)
	}
	defer l.Close()
	return l.Addr().String()
}

func (h house) path(name string) string { return filepath.Join(h.dir, name) }

func build(t *testing.T) house {
	t.Helper()
	root, err := harness.Root()
	if err != nil {
		t.Fatal(err)
	}
	h := house{dir: t.TempDir(), bin: filepath.Join(root, "bin", "streamgate"), seed: free(t)}
	if h.authority, err = tlsutil.NewAuthority(h.dir); err != nil {
		t.Fatal(err)
	}
	secret := make([]byte, 32)
	_, _ = rand.Read(secret) // never fails
	for name, text := range map[string]string{"admin.token": hex.EncodeToString(secret[:24]), "master.key": hex.EncodeToString(secret), "cluster.secret": hex.EncodeToString(secret),
		"gossip.key": base64.StdEncoding.EncodeToString(secret), "gate.json": `{"public":true}`} {
		if err := os.WriteFile(h.path(name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return h
}

// start runs a node until the test ends, and returns its public URL.
func (h house) start(t *testing.T, name model.NodeName, role model.Role) string {
	t.Helper()
	node, err := h.authority.Node(name, []model.Role{role})
	if err != nil {
		t.Fatal(err)
	}
	public, err := h.authority.Public(string(name), loopback)
	if err != nil {
		t.Fatal(err)
	}
	c := conf.Default()
	c.Node.Name, c.Node.DataDir, c.Roles = name, h.path(string(name)), []model.Role{role}
	c.Cluster = conf.Cluster{GossipAddr: free(t), ActorAddr: free(t), PeerAddr: free(t), Profile: "local", Seeds: []string{h.seed}, Bootstrap: role == model.OriginRole,
		GossipKey: h.path("gossip.key"), Secret: h.path("cluster.secret"), TLS: conf.TLS{Cert: node.Cert, Key: node.Key, CA: node.CA}}
	if role == model.OriginRole {
		c.Cluster.GossipAddr = h.seed
	}
	c.Admin.Addr, c.Log.Level = free(t), "warn"
	addr := free(t)
	url, pair := "https://"+addr, conf.KeyPair{Cert: public.Cert, Key: public.Key}
	c.Origin.Addr, c.Origin.PublicURL, c.Origin.TLS, c.Origin.Preset = addr, url, pair, "ultrafast"
	c.Origin.AdminTokenFile, c.Origin.MasterKeyFile = h.path("admin.token"), h.path("master.key")
	c.Edge.Addr, c.Edge.PublicURL, c.Edge.TLS, c.Edge.Domains = addr, url, pair, []string{addr}
	b, err := conf.Write(c)
	if err != nil {
		t.Fatal(err)
	}
	file := h.path(string(name) + ".yaml")
	if err := os.WriteFile(file, b, 0o600); err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command(h.bin, "serve", "--config", file)
	cmd.Stderr = os.Stderr
	if err := cmd.Start(); err != nil {
		t.Fatal(err, " (run 'make build' first)")
	}
	t.Cleanup(func() {
		_ = cmd.Process.Signal(syscall.SIGTERM) // it may have ended already
		if err := cmd.Wait(); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	})
	return url
}

func (h house) api(t *testing.T, url, token string) *client.Client {
	t.Helper()
	c, err := client.New(client.Config{Base: url, Token: token, CAFile: h.authority.CAFile()})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(c.CloseIdle)
	return c
}

func TestVideoIsPublishedAndWatchedOverIPv6Alone(t *testing.T) {
	if testing.Short() {
		t.Skip("starts two nodes")
	}
	h := build(t)
	origin, edge := h.start(t, "origin-1", model.OriginRole), h.start(t, "edge-1", model.EdgeRole)
	token, err := os.ReadFile(h.path("admin.token"))
	if err != nil {
		t.Fatal(err)
	}
	studio, viewer := h.api(t, origin, string(token)), h.api(t, edge, "")
	harness.Eventually(t, "the origin knows the edge", func(ctx context.Context) error {
		var seen json.RawMessage
		if err := studio.Call(ctx, "GET", "/v1/nodes", nil, &seen); err != nil || !strings.Contains(string(seen), edge) {
			return fmt.Errorf("%s, %w", seen, err)
		}
		return nil
	})

	film := h.path("film.mp4")
	if out, err := exec.CommandContext(t.Context(), "ffmpeg", "-v", "error", "-f", "lavfi", "-i", "testsrc2=s=160x90:r=25:d=3", "-c:v", "libx264", film).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	run := func(args ...string) []byte {
		t.Helper()
		ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
		defer cancel()
		cmd := exec.CommandContext(ctx, h.bin, append(args, "--json", "--server", origin, "--ca", h.authority.CAFile(), "--token-file", h.path("admin.token"))...)
		out, err := cmd.Output()
		if err != nil {
			t.Fatalf("%v: %v: %s", args, err, out)
		}
		return out
	}
	var video struct{ Video string }
	if out := run("video", "upload", film, "--gate", h.path("gate.json"), "--wait"); json.Unmarshal(out, &video) != nil || video.Video == "" {
		t.Fatalf("uploaded: %s", out)
	}
	run("video", "publish", video.Video)
	harness.Eventually(t, "the edge opens a session", func(ctx context.Context) error {
		var s harness.Session
		if err := viewer.Call(ctx, "POST", "/v1/videos/"+video.Video+"/sessions", nil, &s); err != nil {
			return err
		}
		if !strings.HasPrefix(s.HLS, edge+"/play/") {
			return fmt.Errorf("the playlist's URL is %q", s.HLS)
		}
		out, err := exec.CommandContext(ctx, "ffmpeg", "-v", "error", "-ca_file", h.authority.CAFile(), "-i", s.HLS, "-f", "null", "-").CombinedOutput()
		if err != nil || len(out) > 0 {
			return fmt.Errorf("ffmpeg: %w: %s", err, out)
		}
		return nil
	})
}
