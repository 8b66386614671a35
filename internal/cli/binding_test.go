package cli

import (
	"strings"
	"testing"
)

func TestJoiningNodeLearnsThatItNeedsABinding(t *testing.T) {
	for _, c := range []struct{ directory, keyID, want string }{
		{"https://dv.acme-v02.api.pki.goog/directory", "", "cannot be used again"},
		{"https://acme.zerossl.com/v2/DV90", "", "acme.eab_key_id"},
		{"https://acme.zerossl.com/v2/DV90", "set", ""},
		{"https://acme-v02.api.letsencrypt.org/directory", "", ""},
		{"", "", ""},
	} {
		var n NewNode
		n.Conf.ACME.Directory, n.Conf.ACME.KeyID = c.directory, c.keyID
		if got := n.bindingNote(); (got == "") != (c.want == "") || !strings.Contains(got, c.want) {
			t.Errorf("%s: %q, want %q", c.directory, got, c.want)
		}
	}
}
