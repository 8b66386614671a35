package acme

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"testing"
	"time"
)

const (
	directory  = "https://127.0.40.100:14000/dir"
	management = "https://127.0.40.100:15000"
)

// pebble is the authority. Its certificates live for a short time, so that the test sees renewals.
type pebble struct {
	*process
	client *http.Client
}

// startPebble starts the authority, which asks a DNS server of the cluster for all names.
func startPebble(t *testing.T, c *cluster, program, dns string, life time.Duration) *pebble {
	t.Helper()
	files, err := c.authority.Public("pebble", "127.0.40.100")
	if err != nil {
		t.Fatal(err)
	}
	cfg, err := json.Marshal(map[string]any{"pebble": map[string]any{
		"listenAddress": "127.0.40.100:14000", "managementListenAddress": "127.0.40.100:15000", "certificate": files.Cert, "privateKey": files.Key,
		"httpPort": 18080, "tlsPort": 18443, "keyAlgorithm": "ecdsa", "retryAfter": map[string]int{"authz": 1, "order": 1},
		"profiles": map[string]any{"default": map[string]any{"description": "short", "validityPeriod": int(life.Seconds())}},
	}})
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(c.dir, "pebble.json")
	if err := os.WriteFile(file, cfg, 0o600); err != nil {
		t.Fatal(err)
	}
	pem, err := os.ReadFile(c.authority.CAFile())
	if err != nil {
		t.Fatal(err)
	}
	pool := x509.NewCertPool()
	pool.AppendCertsFromPEM(pem)
	return &pebble{process: run(t, "pebble", append(os.Environ(), "PEBBLE_VA_NOSLEEP=1"), program, "-config", file, "-dnsserver", dns),
		client: &http.Client{Timeout: requestTimeout, Transport: &http.Transport{TLSClientConfig: &tls.Config{RootCAs: pool}}}}
}

func (p *pebble) get(ctx context.Context, path string) ([]byte, error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, management+path, nil)
	if err != nil {
		return nil, err
	}
	resp, err := p.client.Do(req)
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	b, err := io.ReadAll(resp.Body)
	if err == nil && resp.StatusCode != http.StatusOK {
		err = fmt.Errorf("status %d: %s", resp.StatusCode, b)
	}
	return b, err
}

// isRevoked returns whether the authority has revoked a certificate.
func (p *pebble) isRevoked(ctx context.Context, c *x509.Certificate) error {
	b, err := p.get(ctx, "/cert-status-by-serial/"+c.SerialNumber.Text(16))
	if err != nil {
		return err
	}
	var status struct{ Status string }
	if err := json.Unmarshal(b, &status); err != nil || status.Status != "Revoked" {
		return fmt.Errorf("%s, %w", b, err)
	}
	return nil
}
