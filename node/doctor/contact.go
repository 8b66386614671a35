package doctor

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/cluster/admission"
	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
)

// checkContact tries the configured origins and seeds. If that fails, it includes those that the node has learnt of, as
// the node does: another origin may have taken over.
func checkContact(ctx context.Context, c conf.Config) []cli.Finding {
	found := tryContact(ctx, c)
	learnt := admission.NewRenewer(admission.RenewerConfig{Memory: admission.MemoryIn(c.Node.DataDir), Log: zap.NewNop()})
	if len(learnt.OriginsAndStandbys()) == 0 || !slices.ContainsFunc(found, func(f cli.Finding) bool { return !f.OK }) {
		return found
	}

	if slices.Contains(learnt.Seeds(), c.Cluster.Advertised(c.Cluster.GossipAddr)) {
		c.Cluster.Bootstrap = true // the others join this node, so it needs no seed
	}

	// An origin that has moved leaves its old address in the configuration, which needs no change.
	current := c
	current.Cluster.Origins, current.Cluster.Seeds = learnt.OriginsAndStandbys(), learnt.Seeds()
	found = tryContact(ctx, current)
	if len(found) > 0 && !slices.ContainsFunc(found, func(f cli.Finding) bool { return !f.OK || f.Warning }) {
		return found
	}

	union := func(a, b []string) []string { return slices.Compact(slices.Sorted(slices.Values(slices.Concat(a, b)))) }
	c.Cluster.Origins = union(c.Cluster.Origins, learnt.OriginsAndStandbys())
	c.Cluster.Seeds = union(c.Cluster.Seeds, learnt.Seeds())
	return tryContact(ctx, c)
}

// checkMove finds that the machine has lost the address which the node advertises.
func checkMove(c conf.Config) []cli.Finding {
	const what = "new address"
	m, hasMoved := admission.FindMove(&c)
	switch {
	case !hasMoved:
		return nil
	case m.IsLocal:
		return []cli.Finding{warn(what, m.Remedy(), "the machine has moved from %s to %s, and the node follows by itself", m.From, m.To)}
	}
	return []cli.Finding{bad(what, m.Remedy(), "%v", m)}
}

func tryContact(ctx context.Context, c conf.Config) []cli.Finding {
	var origins, seeds []cli.Finding
	var wg sync.WaitGroup
	// Without a certificate no origin answers, and checkCertificate reports why.
	if certs, err := tlsutil.Load(tlsutil.Files{Cert: c.Cluster.TLS.Cert, Key: c.Cluster.TLS.Key, CA: c.Cluster.TLS.CA}); err == nil {
		wg.Go(func() {
			ask := func(addr string) []cli.Finding { return askOrigin(ctx, c, certs, addr) }
			if c.Has(model.OriginRole) {
				origins = tryAll(others(c.Cluster.Origins, c.Cluster, c.Cluster.PeerAddr), false, ask)
			} else {
				origins = tryAll(c.Cluster.Origins, true, ask)
			}
		})
	}
	if !model.OnlyTranscodes(c.Roles) {
		seeds = tryAll(others(c.Cluster.Seeds, c.Cluster, c.Cluster.GossipAddr), !c.Cluster.Bootstrap,
			func(addr string) []cli.Finding { return []cli.Finding{trySeed(ctx, addr)} })
	}
	wg.Wait()
	return append(origins, seeds...)
}

// others returns the addresses that are not this node's own listener.
func others(addrs []string, c conf.Cluster, own string) []string {
	return slices.DeleteFunc(slices.Clone(addrs), func(a string) bool { return a == own || a == c.Advertised(own) })
}

// tryAll tries addresses concurrently. The first finding of try says whether the address answers. One that does not is
// only a warning if another one does, or if the node does not need any.
func tryAll(addrs []string, needsOne bool, try func(addr string) []cli.Finding) []cli.Finding {
	all := make([][]cli.Finding, len(addrs))
	var wg sync.WaitGroup
	for i, addr := range addrs {
		wg.Go(func() { all[i] = try(addr) })
	}
	wg.Wait()
	if !needsOne || slices.ContainsFunc(all, func(f []cli.Finding) bool { return f[0].OK }) {
		for _, f := range all {
			f[0].OK, f[0].Warning = true, !f[0].OK
		}
	}
	return slices.Concat(all...)
}

// askOrigin checks that an origin accepts this node's certificate, and compares its clock and zone with this node's.
func askOrigin(ctx context.Context, c conf.Config, certs *tlsutil.Certs, addr string) []cli.Finding {
	const what = "origin"
	ctx, cancel := context.WithTimeout(ctx, answerWithin)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, "https://"+addr+"/healthz", nil)
	if err != nil {
		return []cli.Finding{bad(what, "correct cluster.origins", "%v", err)}
	}
	resp, err := (&http.Transport{TLSClientConfig: certs.ClientOf(model.OriginRole), DisableKeepAlives: true}).RoundTrip(req) // without a proxy
	if invalid := (x509.CertificateInvalidError{}); errors.As(err, &invalid) && invalid.Reason == x509.Expired {
		return []cli.Finding{bad(what, fixClock, "the certificate of %s is not valid at %s: this machine's clock is probably wrong", addr, time.Now().UTC().Format(time.RFC3339))}
	}
	if err != nil {
		return []cli.Finding{bad(what, "check that cluster.origins has the origin's cluster.peer_addr, that the origin runs, and that this machine reaches it over TCP. "+
			"A full link can also cause a timeout (docs/networks.md). If the running node is older than release 0.6, upgrade it. "+
			"If an operator removed it, join again with a new code", "%s: %v", addr, err)}
	}
	resp.Body.Close()
	out := []cli.Finding{good(what, "%s answers", addr)}
	if at, err := http.ParseTime(resp.Header.Get("Date")); err == nil {
		if off := time.Since(at).Round(time.Second); off.Abs() > maxClockDifference {
			out = append(out, bad("clock of the origin", fixClock, "this machine's clock differs by %v from that of %s", off, addr))
		}
	}
	if zone := resp.Header.Get(conf.ZoneHeader); zone != "" && !model.OnlyTranscodes(c.Roles) {
		out = append(out, compareZones(c.Cluster.Zone, strings.TrimSuffix(zone, "."), addr)...)
	}
	if c.Has(model.EdgeRole) {
		out = append(out, compareChains(c.Chains, resp.Header.Values(conf.ChainHeader), addr)...)
	}
	return out
}

// compareChains finds the chains that an origin got after this edge had joined.
func compareChains(own []conf.Chain, origins []string, addr string) (out []cli.Finding) {
	for _, id := range origins {
		if !slices.ContainsFunc(own, func(c conf.Chain) bool { return fmt.Sprint(c.ID) == id }) {
			out = append(out, bad("chains", "copy the setting chains from the origin to this node, without the providers unless it is a watcher, and restart it",
				"%s has chain %s, but this edge does not: it cannot play videos whose gates use that chain", addr, id))
		}
	}
	return out
}

func compareZones(own, origins, addr string) []cli.Finding {
	const what = "zone"
	switch {
	case own == "" && origins == "":
		return nil
	case own == origins:
		return []cli.Finding{good(what, "%s, as at %s", own, addr)}
	case origins == "":
		return []cli.Finding{warn(what, "set the same cluster.zone on all nodes", "cluster.zone is %s, but the origin at %s has none", own, addr)}
	case own == "":
		return []cli.Finding{warn(what, "set cluster.zone to "+origins, "cluster.zone is not set, but the origin at %s has %s", addr, origins)}
	}
	return []cli.Finding{bad(what, "set cluster.zone to "+origins, "cluster.zone is %s, but the origin at %s has %s", own, addr, origins)}
}

// trySeed checks that a seed accepts connections. Gossip is the only one of a node's ports for other nodes that does
// not speak TLS, so a handshake finds a seed with the wrong port.
func trySeed(ctx context.Context, addr string) cli.Finding {
	const what = "seed"
	ctx, cancel := context.WithTimeout(ctx, answerWithin)
	defer cancel()
	conn, err := (&net.Dialer{}).DialContext(ctx, "tcp", addr)
	if err != nil {
		return bad(what, "check that cluster.seeds has the cluster.gossip_addr of a running node, and that this machine reaches it over TCP and UDP", "%s: %v", addr, err)
	}
	defer conn.Close()
	err = tls.Client(conn, &tls.Config{ServerName: tlsutil.NodeServerName, RootCAs: x509.NewCertPool()}).HandshakeContext(ctx)
	if _, hasCertificate := errors.AsType[*tls.CertificateVerificationError](err); hasCertificate {
		return bad(what, "in cluster.seeds, use the port of that node's cluster.gossip_addr (by default 7946)", "%s is not a gossip port: it answers with TLS", addr)
	}
	return good(what, "%s accepts connections", addr)
}
