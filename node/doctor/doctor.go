// Package doctor checks that the machine, the storage and the chains meet the requirements of a node's configuration,
// and suggests a fix for each problem. It changes nothing but a probe object of its own in each bucket.
package doctor

import (
	"context"
	"fmt"
	"net"
	"os"
	"time"

	"github.com/streamgate/streamgate/edge/listener"
	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/conf/studio"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/tcptune"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
)

// answerWithin bounds each question to a program, a name server or a chain.
const answerWithin = 5 * time.Second

// Check runs the checks that apply to the node's roles.
func Check(ctx context.Context, c conf.Config) []cli.Finding {
	if model.OnlyTranscodes(c.Roles) {
		return checkOutside(ctx, c)
	}

	file := c
	c, unread := studio.Effective(file)
	out := []cli.Finding{
		checkLog(c), checkDataFolder(c.Node), checkClock(c),
		checkSecret("gossip key", c.Cluster.GossipKey), checkSecret("cluster secret", c.Cluster.Secret),
		checkOwnCertificate("node certificate", c, tlsutil.Files(c.Cluster.TLS)),
		checkPort("gossip port", c.Cluster.GossipAddr, true), checkAdvertisedAddress(ctx, c.Cluster),
		checkPort("actor port", c.Cluster.ActorAddr, false), checkPort("admin port", c.Admin.Addr, false),
	}
	out = append(out, checkMove(c)...)
	out = append(out, checkNodeRoles(c)...)
	out = append(out, checkStudioSetup(c, unread)...)

	if c.Has(model.OriginRole) {
		out = append(out, checkOrigin(ctx, c)...)
		out = append(out, checkProxies("origin", c.Origin.TrustedProxies, c.Origin.PublicURL)...)
		out = append(out, checkLoginDomains(c.Origin.LoginDomains)...)
		out = append(out, checkOriginSites(c.Origin.AllowedOrigins)...)
	}
	if c.Has(model.OriginRole) || c.Has(model.EdgeRole) {
		out = append(out, checkPort("peer port", c.Cluster.PeerAddr, false), checkBBR(tcptune.Probe()))
	}
	if c.Has(model.EdgeRole) {
		out = append(out, checkPublicCertificate("edge certificate", c, c.Edge.TLS), checkPort("edge port", c.Edge.Addr, c.Edge.HTTP3))
		out = append(out, checkProxies("edge", c.Edge.TrustedProxies, c.Edge.PublicURL)...)
		out = append(out, checkEdgeAddresses(c)...)
		if c.Edge.RedirectAddr != "" {
			out = append(out, checkPort("redirect port", c.Edge.RedirectAddr, false))
		}
		if c.Edge.HTTP3 {
			out = append(out, checkUDP()...)
			out = append(out, checkHTTP3Congestion(listener.CongestionControl(), c.Edge.CongestionControl))
		}
	}

	if c.Has(model.WorkerRole) {
		out = append(out, checkWorker(ctx)...)
	}
	if c.Has(model.DNSRole) {
		out = append(out, checkDNS(c)...)
	}
	if c.ACME.Directory != "" && (c.Has(model.OriginRole) || c.Has(model.EdgeRole)) {
		out = append(out, checkAuthority(ctx, c), checkProof(ctx, c, net.DefaultResolver.LookupNS))
		out = append(out, warnOfWrongNames(ctx, c)...)
	}
	if c.Has(model.WatcherRole) {
		out = append(out, checkChains(ctx, c.Chains)...)
	}
	out = append(out, checkContact(ctx, c)...)

	var site []cli.Finding
	if isRunning(ctx, c) {
		ownPorts(out)
		out = append(out, checkWarnings(ctx, c)...)
		out = append(out, checkRegions(ctx, c)...)
		site = checkSite(ctx, c, out)
	}

	out = addPermissions(ctx, c, append(nameSettings(out), checkSettings(c)...))
	return append(addDamage(file, out), site...)
}

// checkStudioSetup reports entries from the studio that the node cannot read, or ignores.
func checkStudioSetup(c conf.Config, unread error) []cli.Finding {
	const what = "setup from the studio"
	if unread != nil {
		return []cli.Finding{bad(what, "the node does not start until it can read this file (docs/runbooks/damaged-files.md#setupjson)",
			"%s", fault.Detail(unread))}
	}

	if _, err := os.Stat(studio.Path(c)); err == nil && !c.HasStudioSetup() {
		return []cli.Finding{warn(what, "set origin.studio_setup, or delete "+studio.Path(c)+" once the configuration has all of it",
			"owners have entered providers, email or backups, which are not used")}
	}
	return nil
}

// checkOutside checks a node that only connects to the origins.
func checkOutside(ctx context.Context, c conf.Config) []cli.Finding {
	out := []cli.Finding{checkLog(c), checkDataFolder(c.Node), checkClock(c),
		checkCertificate("node certificate", c.Cluster.TLS.Cert, c.Cluster.TLS.Key, c.Cluster.TLS.CA), checkPort("admin port", c.Admin.Addr, false)}
	out = append(out, checkNodeRoles(c)...)
	out = append(out, checkBBR(tcptune.Probe()))
	out = append(append(out, checkWorker(ctx)...), checkContact(ctx, c)...)
	if isRunning(ctx, c) {
		ownPorts(out)
	}
	return addDamage(c, addPermissions(ctx, c, append(nameSettings(out), checkSettings(c)...)))
}

func good(check, format string, args ...any) cli.Finding {
	return cli.Finding{Check: check, OK: true, Says: fmt.Sprintf(format, args...)}
}

// bad reports a fault; mend says how to fix it.
func bad(check, mend, format string, args ...any) cli.Finding {
	return cli.Finding{Check: check, Says: fmt.Sprintf(format, args...), Fix: mend}
}

// warn reports something that works, but should be changed.
func warn(check, mend, format string, args ...any) cli.Finding {
	return cli.Finding{Check: check, OK: true, Warning: true, Says: fmt.Sprintf(format, args...), Fix: mend}
}
