package doctor

import (
	"testing"

	"github.com/streamgate/streamgate/internal/conf"
)

func TestProxySettingsAreChecked(t *testing.T) {
	if got := checkProxies("edge", nil, "https://example.org/"); len(got) != 0 {
		t.Errorf("without a proxy: %+v", got)
	}
	for _, c := range []struct {
		trusted conf.Proxies
		url     string
		warns   bool
	}{
		{conf.Proxies{"10.0.0.0/8"}, "https://example.org", false},
		{conf.Proxies{"10.0.0.1", "::/0"}, "https://example.org", true},
		{nil, "https://example.org/video/", true},
	} {
		if got := checkProxies("origin", c.trusted, c.url); len(got) != 1 || got[0].Warning != c.warns {
			t.Errorf("%v at %s: %+v", c.trusted, c.url, got)
		}
	}
}
