//go:build !edge

package doctor

import (
	"context"
	"net/http"
	"time"

	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
)

// checkOutside checks a node that only connects to the origins.
func checkOutside(ctx context.Context, c conf.Config) []cli.Finding {
	out := []cli.Finding{checkLog(c), checkDataFolder(c.Node.DataDir), checkClock(),
		checkCertificate("node certificate", c.Cluster.TLS.Cert, c.Cluster.TLS.Key, c.Cluster.TLS.CA), checkPort("admin port", c.Admin.Addr, false)}
	out = append(append(out, checkWorker(ctx)...), askOrigins(ctx, c.Cluster)...)
	if isRunning(ctx, c) {
		ownPorts(out)
	}
	return out
}

// askOrigins checks that origins answer this node's certificate, and compares their clocks with this
// one.
func askOrigins(ctx context.Context, c conf.Cluster) []cli.Finding {
	certs, err := tlsutil.Load(tlsutil.Files{Cert: c.TLS.Cert, Key: c.TLS.Key, CA: c.TLS.CA})
	if err != nil {
		return nil // checkCertificate reports it
	}
	var out []cli.Finding
	for _, addr := range c.Origins {
		out = append(out, askOrigin(ctx, certs, addr)...)
	}
	return out
}

func askOrigin(ctx context.Context, certs *tlsutil.Certs, addr string) []cli.Finding {
	const what = "origin"
	ctx, cancel := context.WithTimeout(ctx, answerWithin)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, "https://"+addr+"/healthz", nil)
	if err != nil {
		return []cli.Finding{bad(what, "correct cluster.origins", "%v", err)}
	}
	resp, err := (&http.Transport{TLSClientConfig: certs.ClientOf(model.OriginRole), DisableKeepAlives: true}).RoundTrip(req) // without a proxy
	if err != nil {
		return []cli.Finding{bad(what, "check that this machine reaches the address over TCP. If an operator removed this node, join again with a new code", "%s: %v", addr, err)}
	}
	resp.Body.Close()
	out := []cli.Finding{good(what, "%s answers", addr)}
	if at, err := http.ParseTime(resp.Header.Get("Date")); err == nil {
		if off := time.Since(at).Round(time.Second); off.Abs() > maxClockDifference {
			out = append(out, bad("clock of the origin", "let chrony or systemd-timesyncd synchronise the clocks: certificates depend on them",
				"this machine's clock differs by %v from that of %s", off, addr))
		}
	}
	return out
}
