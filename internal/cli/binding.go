package cli

import (
	"fmt"
	"net/url"
	"strings"
)

// bindingNote tells a node that has joined that it needs an external account binding, if its authority is known to require
// one. A join code passes on the authority but no binding, because Google accepts each only once.
func (n *NewNode) bindingNote() string {
	u, err := url.Parse(n.Conf.ACME.Directory)
	if err != nil || n.Conf.ACME.KeyID != "" {
		return ""
	}
	which := ""
	switch host := u.Hostname(); {
	case strings.HasSuffix(host, ".pki.goog"):
		which = "a new external account binding; that of another node cannot be used again"
	case strings.HasSuffix(host, ".zerossl.com"):
		which = "an external account binding"
	default:
		return ""
	}
	return fmt.Sprintf("To get a public certificate from %s, this node needs %s.\nSet acme.eab_key_id and acme.eab_hmac_file in %s, and restart the node.\n",
		u.Hostname(), which, n.Config)
}
