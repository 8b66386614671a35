package kubernetes

import (
	"bytes"
	"context"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// The ports are free, because the test has its own network namespace. Its servers end with that.
const apiServer, etcd = "https://127.0.0.1:6443", "http://127.0.0.1:2379"

// tool returns a program that run.sh has installed.
func tool(t testing.TB, folder, name string) harness.Program {
	t.Helper()
	if os.Getenv("STREAMGATE_TEST_KUBERNETES") == "" {
		t.Skip("run 'make test-kubernetes'")
	}
	return harness.Program{Path: toolPath(folder, name)}
}

func toolPath(folder, name string) string {
	return filepath.Join(os.Getenv("STREAMGATE_TEST_KUBERNETES"), folder, "bin", name)
}

// built returns the path of something that run.sh has prepared.
func built(name string) string { return filepath.Join(os.Getenv("STREAMGATE_TEST_RELEASES"), name) }

// controlPlane is shared by all tests, each of which has its own Kubernetes namespace.
type controlPlane struct {
	kubeconfig, token string
	ca                []byte
	http              *http.Client
	metrics           *metrics
}

var sharedControlPlane = sync.OnceValues(startControlPlane)

func startControlPlane() (*controlPlane, error) {
	if err := netlab.Start(); err != nil {
		return nil, err
	}
	dir, err := os.MkdirTemp("", "control-plane")
	if err != nil {
		return nil, err
	}
	file := func(name string) string { return filepath.Join(dir, name) }
	c := &controlPlane{kubeconfig: file("kubeconfig"), token: rand.Text()}
	if err := c.writeCredentials(file); err != nil {
		return nil, err
	}
	start := func(name string, args ...string) error {
		_, err := harness.Program{Path: toolPath("cluster", name)}.Start(file(name+".log"), args...)
		return err
	}
	if err := start("etcd", "--data-dir", file("etcd"), "--unsafe-no-fsync"); err != nil {
		return nil, err
	}
	err = start("kube-apiserver", "--etcd-servers", etcd, "--bind-address", "127.0.0.1", "--advertise-address", netlab.Driver, "--endpoint-reconciler-type", "none",
		"--tls-cert-file", file("server.crt"), "--tls-private-key-file", file("server.key"), "--service-cluster-ip-range", "10.96.0.0/16",
		"--service-account-issuer", apiServer, "--service-account-signing-key-file", file("server.key"), "--service-account-key-file", file("server.crt"),
		"--authorization-mode", "RBAC", "--token-auth-file", file("tokens.csv"))
	if err != nil {
		return nil, err
	}
	if err := wait.For(context.Background(), "kube-apiserver", func(ctx context.Context) error { return c.call(ctx, "GET", "/readyz", nil, nil) }); err != nil {
		log, _ := os.ReadFile(file("kube-apiserver.log"))
		return nil, fmt.Errorf("%w\n%s", err, log[max(0, len(log)-4000):])
	}
	if c.metrics, err = startMetrics(c); err != nil {
		return nil, err
	}
	return c, start("kube-controller-manager", "--kubeconfig", c.kubeconfig, "--leader-elect=false", "--secure-port", "0",
		"--controllers", "statefulset,daemonset,deployment,replicaset,job,horizontalpodautoscaling,garbagecollector",
		"--horizontal-pod-autoscaler-sync-period", "1s", "--horizontal-pod-autoscaler-cpu-initialization-period", "0s", "--horizontal-pod-autoscaler-initial-readiness-delay", "0s")
}

func (c *controlPlane) writeCredentials(file func(string) string) error {
	ca, err := tlsutil.NewIssuer("Kubernetes", 24*time.Hour)
	if err != nil {
		return err
	}
	key, err := tlsutil.NewKey()
	if err != nil {
		return err
	}
	private, err := tlsutil.KeyPEM(key)
	if err != nil {
		return err
	}
	cert, err := ca.Server(key.Public(), []string{"127.0.0.1"}, 24*time.Hour)
	if err != nil {
		return err
	}
	c.ca = ca.CertPEM()
	roots := x509.NewCertPool()
	roots.AddCert(ca.Cert())
	c.http = &http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots}, ForceAttemptHTTP2: true}}
	return writeFiles(file(""), map[string][]byte{"ca.crt": c.ca, "server.crt": cert, "server.key": private, "tokens.csv": []byte(c.token + ",admin,admin,system:masters\n"),
		"kubeconfig": fmt.Appendf(nil, `{"apiVersion": "v1", "kind": "Config", "current-context": "test", "contexts": [{"name": "test", "context": {"cluster": "test", "user": "admin"}}],
			"clusters": [{"name": "test", "cluster": {"server": %q, "certificate-authority": "ca.crt"}}], "users": [{"name": "admin", "user": {"token": %q}}]}`, apiServer, c.token)})
}

func writeFiles(dir string, files map[string][]byte) error {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	for name, content := range files {
		if err := os.WriteFile(filepath.Join(dir, name), content, 0o600); err != nil {
			return err
		}
	}
	return nil
}

// object is a request's body.
type object = map[string]any

// call calls the API as an administrator. In and out may be nil.
func (c *controlPlane) call(ctx context.Context, method, path string, in, out any) error {
	var body bytes.Buffer
	if in != nil {
		if err := json.NewEncoder(&body).Encode(in); err != nil {
			return err
		}
	}
	req, err := http.NewRequestWithContext(ctx, method, apiServer+path, &body)
	if err != nil {
		return err
	}
	req.Header.Set("Authorization", "Bearer "+c.token)
	if req.Header.Set("Content-Type", "application/json"); method == "PATCH" {
		req.Header.Set("Content-Type", "application/merge-patch+json")
	}
	resp, err := c.http.Do(req)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	text, err := io.ReadAll(resp.Body)
	if err == nil && resp.StatusCode >= 300 {
		err = fmt.Errorf("%s %s: %s: %s", method, path, resp.Status, text)
	}
	if err != nil || out == nil {
		return err
	}
	return json.Unmarshal(text, out)
}
