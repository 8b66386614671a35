package dns

import (
	"net/netip"
	"testing"
	"time"

	"github.com/miekg/dns"

	"github.com/streamgate/streamgate/internal/model"
)

func TestSharedNameOfOriginsHasTheirAddresses(t *testing.T) {
	node := func(name model.NodeName, role model.Role, url, address string) model.Node {
		return model.Node{Name: name, Roles: []model.Role{role}, PublicURL: url, Public: []netip.Addr{netip.MustParseAddr(address)}}
	}
	z := newZone(&Config{Zone: "video.test", TTL: 20 * time.Second}, []model.Node{
		node("a", model.OriginRole, "https://origin.video.test:7443", "192.0.2.1"),
		node("b", model.OriginRole, "https://b.video.test:7443", "192.0.2.2"),
		node("c", model.EdgeRole, "https://origin.video.test", "192.0.2.3"),
	}, 1)
	got := z.records["origin.video.test."][dns.TypeA]
	if len(got) != 1 || got[0].String() != "origin.video.test.\t20\tIN\tA\t192.0.2.1" {
		t.Errorf("got %v", got)
	}
}
