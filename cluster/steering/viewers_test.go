package steering

import (
	"fmt"
	"net/netip"
	"slices"
	"testing"

	"github.com/streamgate/streamgate/cluster/membership"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/geoip"
)

// inSydney knows one place for all addresses.
type inSydney struct{}

func (inSydney) Lookup(netip.Addr) (geoip.Place, netip.Prefix) {
	return geoip.Place{Location: sydney.Location}, netip.Prefix{}
}

// fromLondon has the other edges as London sees them.
func fromLondon(nodes ...model.Node) Others {
	m := &fakeMembers{view: &membership.View{Epoch: 1, Nodes: append(nodes, london)}}
	return Around(london, NewRanker(m), inSydney{})
}

func TestViewersMoveOnlyToEdgesThatTheyCanReach(t *testing.T) {
	for _, c := range []struct{ address, client, better string }{
		{"192.0.2.1", "198.51.100.7:1234", "[https://sydney]"},
		{"192.0.2.1", "[::ffff:198.51.100.7]:1234", "[https://sydney]"},
		{"192.0.2.1", "[2001:db8::7]:1234", "[]"},
		{"2001:db8::1", "198.51.100.7:1234", "[]"},
		{"2001:db8::1", "[2001:db8::7]:1234", "[https://sydney]"},
		{"", "198.51.100.7:1234", "[https://sydney]"},
	} {
		far := sydney
		if c.address != "" {
			far.Public = []netip.Addr{netip.MustParseAddr(c.address)}
		}
		o := fromLondon(far, amsterdam)
		if got := fmt.Sprint(o.Better(c.client)); got != c.better {
			t.Errorf("%s from %s: better is %s, want %s", c.address, c.client, got, c.better)
		}
		want := []string{"https://sydney", "https://amsterdam"}
		if c.better == "[]" {
			slices.Reverse(want)
		}
		if got := o.ForSession(c.client, "ticket"); !slices.Equal(got, want) {
			t.Errorf("%s from %s: others are %v, want %v", c.address, c.client, got, want)
		}
	}
}

// A network that DNS servers send to another edge, because of the weights, is not sent back by that one.
func TestViewersMoveAsDNSServersSendThem(t *testing.T) {
	few := sydney
	few.Weight = 10
	o := fromLondon(few)
	s, moved := o.ranker.Snapshot(), 0
	for i := range 256 {
		a := netip.AddrFrom4([4]byte{10, byte(i), 0, 7})
		v, _ := s.ViewerAt(a, inSydney{})
		first := s.Rank(v)[0].Node.Name == sydney.Name
		if better := len(o.Better(netip.AddrPortFrom(a, 1234).String())) > 0; better != first {
			t.Fatalf("%s: DNS servers send it to Sydney: %v, London does: %v", a, first, better)
		} else if better {
			moved++
		}
	}
	if moved == 0 || moved > 64 {
		t.Errorf("%d of 256 networks move to an edge with the weight 10", moved)
	}
}
