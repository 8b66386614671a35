//go:build !edge

package doctor

import (
	"slices"
	"strings"

	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
)

// checkPasskeys tells whether the cluster's names let viewers keep passes on passkeys.
func checkPasskeys(c conf.Config) cli.Finding {
	const check = "passkeys"
	const mend = "give the origin and the edges names under one domain that is only theirs, " +
		"and set origin.passkey_domain to it (docs/passkeys.md)"
	domain, missing := c.PasskeyDomain()
	switch {
	case c.Origin.Claims.KeyFile == "" || c.Origin.PasskeyDomain == conf.PasskeysOff:
		return good(check, "not offered: %s", missing)
	case domain == "":
		return warn(check, mend, "viewers need a wallet: %s", missing)
	}
	hosts := slices.Clone(c.Origin.LoginDomains)
	if c.Has(model.EdgeRole) {
		hosts = append(hosts, strings.TrimPrefix(c.Edge.PublicURL, "https://"))
	}
	under := func(host string) bool { return conf.UnderDomain("https://"+host, domain) }
	if c.Origin.PasskeyDomain == "" && domain != c.Cluster.Zone && !slices.ContainsFunc(hosts, under) {
		return warn(check, mend, "viewers need a wallet, unless the edges have names under %s", domain)
	}
	return good(check, "for pages under %s; they stop working if that domain changes", domain)
}

// checkStudioPasskeys tells whether the origin's name lets members sign in with passkeys.
func checkStudioPasskeys(o conf.Origin) cli.Finding {
	const check = "studio passkeys"
	domain, missing := o.StudioPasskeyDomain()
	if domain == "" {
		return warn(check, "give the origin a host name, and put it in origin.public_url (docs/people.md)",
			"members need a wallet: %s", missing)
	}
	return good(check, "at %s; members need recovery links if the name %s changes", o.PublicURL, domain)
}
