package catalog

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/base64"
	"encoding/hex"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/test/harness"
)

// site has what the origins have in common: one runs after the other.
type site struct {
	dir       string
	authority *tlsutil.Authority
	master    []byte
	edge      *http.Client // with the certificate of an edge
}

const token = "a-token-for-the-benchmark"

func newSite(b *testing.B) *site {
	b.Helper()
	s := &site{dir: b.TempDir(), master: make([]byte, 32)}
	_, _ = rand.Read(s.master) // never fails
	var err error
	if s.authority, err = tlsutil.NewAuthority(s.dir); err != nil {
		b.Fatal(err)
	}
	for file, text := range map[string]string{"admin.token": token, "master.key": hex.EncodeToString(s.master), "cluster.secret": hex.EncodeToString(s.master), "gossip.key": base64.StdEncoding.EncodeToString(s.master)} {
		if err := os.WriteFile(s.path(file), []byte(text+"\n"), 0o600); err != nil {
			b.Fatal(err)
		}
	}
	files, err := s.authority.Node("edge-1", []model.Role{model.EdgeRole})
	if err != nil {
		b.Fatal(err)
	}
	certs, err := tlsutil.Load(files)
	if err != nil {
		b.Fatal(err)
	}
	s.edge = &http.Client{Transport: &http.Transport{TLSClientConfig: certs.ClientOf(model.OriginRole), ForceAttemptHTTP2: true}}
	b.Cleanup(s.edge.CloseIdleConnections)
	return s
}

func (s *site) path(file string) string { return filepath.Join(s.dir, file) }

const host = "127.77.0.1"

func at(port int) string { return fmt.Sprint(host, ":", port) }

const public, peer = 7443, 7948

// start runs an origin with a data folder, and with a shared database unless that is empty. It returns how long the
// origin took until it answered.
func (s *site) start(b *testing.B, name, database string) (took time.Duration, creator *client.Client, stop func()) {
	b.Helper()
	root, err := harness.Root()
	if err != nil {
		b.Fatal(err)
	}
	own, err := s.authority.Node("origin-1", []model.Role{model.OriginRole})
	if err != nil {
		b.Fatal(err)
	}
	cert, err := s.authority.Public("origin-1", host)
	if err != nil {
		b.Fatal(err)
	}
	c := conf.Default()
	c.Node, c.Roles = conf.Node{Name: "origin-1", Region: "lab", DataDir: s.path(name)}, []model.Role{model.OriginRole}
	c.Cluster = conf.Cluster{GossipAddr: at(7946), ActorAddr: at(7947), PeerAddr: at(peer), Profile: "local", Bootstrap: true,
		GossipKey: s.path("gossip.key"), Secret: s.path("cluster.secret"), TLS: conf.TLS{Cert: own.Cert, Key: own.Key, CA: own.CA}}
	c.Admin.Addr = at(9090)
	c.Origin.Addr, c.Origin.PublicURL, c.Origin.TLS = at(public), "https://"+at(public), conf.KeyPair{Cert: cert.Cert, Key: cert.Key}
	c.Origin.AdminTokenFile, c.Origin.MasterKeyFile = s.path("admin.token"), s.path("master.key")
	if database != "" {
		c.Origin.DatabaseFile, c.Origin.Content.URL = s.path("database"), s.path("content")
		if err := os.WriteFile(c.Origin.DatabaseFile, []byte(database), 0o600); err != nil {
			b.Fatal(err)
		}
	}
	text, err := conf.Write(c)
	if err == nil {
		err = os.WriteFile(s.path(name+".yaml"), text, 0o600)
	}
	if err != nil {
		b.Fatal(err)
	}
	bin := os.Getenv("STREAMGATE_BIN")
	if bin == "" {
		bin = filepath.Join(root, "bin", "streamgate")
	}
	cmd := exec.Command(bin, "serve", "--config", s.path(name+".yaml"))
	var log bytes.Buffer
	cmd.Stdout, cmd.Stderr, cmd.SysProcAttr = &log, &log, &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	began := time.Now()
	if err := cmd.Start(); err != nil {
		b.Fatal(err)
	}
	stop = func() {
		_ = cmd.Process.Signal(syscall.SIGTERM)
		_ = cmd.Wait()
		if b.Failed() {
			b.Logf("%s", log.Bytes()[max(0, log.Len()-4000):])
		}
	}
	for { // it listens when everything is open
		conn, err := net.DialTimeout("tcp", at(public), time.Second)
		if err == nil {
			conn.Close()
			break
		}
		if time.Since(began) > 5*time.Minute {
			b.Error("the origin does not start")
			stop()
			b.FailNow()
		}
		time.Sleep(20 * time.Millisecond)
	}
	if creator, err = client.New(client.Config{Base: "https://" + at(public), Token: token, CAFile: s.authority.CAFile()}); err != nil {
		b.Fatal(err)
	}
	b.Cleanup(creator.CloseIdle)
	var page struct{ Videos []model.Video }
	for {
		if err = creator.Call(b.Context(), "GET", "/v1/videos?page_size=1", nil, &page); err == nil && len(page.Videos) == 1 {
			return time.Since(began), creator, stop
		}
		if time.Since(began) > 5*time.Minute {
			b.Errorf("the origin does not answer: %v", err)
			stop()
			b.FailNow()
		}
		time.Sleep(20 * time.Millisecond)
	}
}

// key asks for a content key as an edge does.
func (s *site) key(ctx context.Context, video model.VideoID) error {
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, "https://"+at(peer)+"/keys/"+string(video)+"/0", bytes.NewReader([]byte(`{"session":"benchmark"}`)))
	if err != nil {
		return err
	}
	resp, err := s.edge.Do(req)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	var body bytes.Buffer
	if _, err := body.ReadFrom(resp.Body); err != nil || resp.StatusCode != http.StatusOK || body.Len() != 16 {
		return fmt.Errorf("key of %s: status %d, %.200s, %w", video, resp.StatusCode, body.Bytes(), err)
	}
	return nil
}
