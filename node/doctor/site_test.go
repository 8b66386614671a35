//go:build !edge

package doctor

import (
	"testing"

	"github.com/streamgate/streamgate/internal/conf"
)

func TestLetsEncryptNeedsPort443(t *testing.T) {
	for name, tc := range map[string]struct {
		addr, url, directory string
		ok, warning          bool
	}{
		"usual":             {":443", "https://films.test", conf.LetsEncrypt, true, false},
		"--ports":           {":8443", "https://films.test:8443", conf.LetsEncrypt, false, false},
		"forwarded":         {":8443", "https://films.test", conf.LetsEncrypt, true, true},
		"private authority": {":8443", "https://films.test:8443", "https://ca.test/dir", true, true},
	} {
		got := checkChallengePort(conf.Config{Edge: conf.Edge{Addr: tc.addr, PublicURL: tc.url}, ACME: conf.ACME{Directory: tc.directory}})
		if got.OK != tc.ok || got.Warning != tc.warning {
			t.Errorf("%s: %+v", name, got)
		}
	}
}
