package doctor

import (
	"context"
	"errors"
	"net"
	"os"
	"strings"

	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/acme"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
)

// checkPublicCertificate checks the certificate that a public listener would use now.
func checkPublicCertificate(what string, c conf.Config, files conf.KeyPair) cli.Finding {
	if c.ACME.Directory == "" {
		return checkOwnCertificate(what, c, tlsutil.Files{Cert: files.Cert, Key: files.Key})
	}
	issued := acme.CertificateFile(acme.Folder(c.Node.DataDir))
	if _, err := os.Stat(issued); err == nil {
		return checkCertificate(what, issued, issued, "")
	}
	if files != (conf.KeyPair{}) {
		return checkOwnCertificate(what, c, tlsutil.Files{Cert: files.Cert, Key: files.Key})
	}
	return good(what, "none yet; the node orders one when it runs")
}

// checkAuthority checks that the ACME authority answers and accepts the configured account.
func checkAuthority(ctx context.Context, c conf.Config) cli.Finding {
	const what = "certificate authority"
	const mayConnect = "check acme.directory, and that this machine may connect to it"

	roots, err := acme.Roots(c.ACME.CAFile)
	if err != nil {
		return bad(what, "correct acme.ca_file", "%s", fault.Detail(err))
	}
	ctx, cancel := context.WithTimeout(ctx, answerWithin)
	defer cancel()
	needsAccount, err := acme.Ask(ctx, c.ACME.Directory, roots)
	switch {
	case errors.Is(err, context.DeadlineExceeded):
		return bad(what, mayConnect, "%s does not answer", c.ACME.Directory)
	case err != nil:
		return bad(what, mayConnect+"; for a private authority also acme.ca_file", "%s", fault.Detail(err))
	case needsAccount && c.ACME.KeyID == "":
		return bad(what, "get an external account binding for this node from the authority, and set acme.eab_key_id and acme.eab_hmac_file", "%s requires an account of its own", c.ACME.Directory)
	}
	return good(what, "%s, for %s", c.ACME.Directory, strings.Join(c.PublicNames(), " and "))
}

// checkProof checks that the authority can verify the node's names. LookupNS asks the machine's
// resolver for the name servers of a zone.
func checkProof(ctx context.Context, c conf.Config, lookupNS func(context.Context, string) ([]*net.NS, error)) cli.Finding {
	const what = "proof of names"
	listener := c.Origin.Addr
	if c.Has(model.EdgeRole) {
		listener = c.Edge.Addr
	}
	switch c.ACMEChallenge() {
	case "http":
		return good(what, "the authority connects to port 80, which must lead to %s", c.ACME.HTTPAddr)
	case "tls-alpn":
		return good(what, "the authority connects to port 443, which must lead to %s", listener)
	}
	ctx, cancel := context.WithTimeout(ctx, answerWithin)
	defer cancel()
	servers, err := lookupNS(ctx, c.Cluster.Zone)
	if err != nil || len(servers) == 0 {
		f := bad(what, "in the parent domain, add NS records for the zone that name the cluster's DNS servers, and start a node with the role dns",
			"the zone %s cannot be resolved: %v", c.Cluster.Zone, err)
		f.Next = c.Cluster.Bootstrap && c.Has(model.DNSRole)
		return f
	}
	var names []string
	for _, s := range servers {
		names = append(names, strings.TrimSuffix(s.Host, "."))
	}
	return good(what, "%s is delegated to %s", c.Cluster.Zone, strings.Join(names, ", "))
}
