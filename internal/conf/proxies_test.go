package conf_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
)

func TestTrustedProxiesAreAddressesOrNetworks(t *testing.T) {
	load := func(env ...string) (conf.Config, string) {
		c, err := conf.Load("", env, []model.Role{model.EdgeRole, model.OriginRole})
		return c, fmt.Sprint(err) // other settings are missing
	}
	c, faults := load("STREAMGATE_EDGE_TRUSTED_PROXIES=10.0.0.7, fd00::/8,[::1],::ffff:10.1.0.0/112,")
	if got := fmt.Sprint(c.Edge.TrustedProxies.Networks()); got != "[10.0.0.7/32 fd00::/8 ::1/128 10.1.0.0/16]" || strings.Contains(faults, "trusted_proxies") || !c.Edge.HTTP3 {
		t.Errorf("%s, HTTP/3 %v: %s", got, c.Edge.HTTP3, faults)
	}
	for variable, want := range map[string]string{
		"STREAMGATE_EDGE_TRUSTED_PROXIES=nginx":        `edge.trusted_proxies: "nginx": want an IP address`,
		"STREAMGATE_ORIGIN_TRUSTED_PROXIES=10.0.0.7/8": `origin.trusted_proxies: "10.0.0.7/8": want the address 10.0.0.7 or the network 10.0.0.0/8`,
		"STREAMGATE_EDGE_PROXY_PROTOCOL=true":          "edge.trusted_proxies: missing",
	} {
		if _, faults := load(variable); !strings.Contains(faults, want) {
			t.Errorf("%s: %s", variable, faults)
		}
	}
}
