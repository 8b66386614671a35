package doctor

import (
	"net/url"
	"strings"

	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/conf"
)

// checkProxies checks the settings with which a role runs behind a proxy. It reports nothing without any.
func checkProxies(role string, trusted conf.Proxies, publicURL string) (out []cli.Finding) {
	if u, err := url.Parse(publicURL); err == nil && strings.Trim(u.Path, "/") != "" {
		out = append(out, warn(role+" address", "give the "+role+" a host name or port of its own, and remove the path from "+role+".public_url",
			"%s has a path, but the pages work only at the root of a host", publicURL))
	}
	if len(trusted) == 0 {
		return out
	}
	for _, n := range trusted.Networks() {
		if n.Bits() == 0 {
			return append(out, warn(role+" proxies", "list only your proxies in "+role+".trusted_proxies",
				"%s trusts everybody, so anybody can forge an address and evade the limits", n))
		}
	}
	return append(out, good(role+" proxies", "%s", strings.Join(trusted, ", ")))
}
