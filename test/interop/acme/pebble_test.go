package acme

import (
	"context"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"

	"github.com/streamgate/streamgate/test/harness"
)

const pebbleIP = "127.0.40.100"

// pebble is the authority. Its certificates live for a short time, so that the test sees renewals.
type pebble struct {
	*harness.Process
	cluster         cluster
	api, management string // addresses
}

// newPebble reserves the authority's addresses, without starting it.
func newPebble(c cluster) *pebble {
	return &pebble{cluster: c, api: c.addr(pebbleIP), management: c.addr(pebbleIP)}
}

// start starts the authority. It asks a DNS server of the cluster for all names, and validates challenges at the
// ports that this node has, like all others.
func (p *pebble) start(program string, dns *harness.Node) {
	c := p.cluster
	c.t.Helper()
	files, err := c.Authority.Public("pebble", pebbleIP)
	c.require(err)
	cfg, err := json.Marshal(map[string]any{"pebble": map[string]any{
		"listenAddress": p.api, "managementListenAddress": p.management, "certificate": files.Cert, "privateKey": files.Key,
		"httpPort": port(dns.Config.ACME.HTTPAddr), "tlsPort": port(dns.Config.Edge.Addr),
		"keyAlgorithm": "ecdsa", "retryAfter": map[string]int{"authz": 1, "order": 1},
		"profiles": map[string]any{"default": map[string]any{"description": "short", "validityPeriod": int(life.Seconds())}},
	}})
	c.require(err)
	c.require(os.WriteFile(c.Path("pebble.json"), cfg, 0o600))
	p.Process, err = harness.Program{Path: program}.With("PEBBLE_VA_NOSLEEP=1").
		Start(filepath.Join(c.Logs, "pebble.log"), "-config", c.Path("pebble.json"), "-dnsserver", dns.Config.DNS.Addr)
	c.require(err)
	c.t.Cleanup(func() {
		p.Kill()
		c.require(p.Crashed())
	})
}

func (p *pebble) get(ctx context.Context, path string) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	return p.cluster.Viewer().Fetch(ctx, "https://"+p.management+path)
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
