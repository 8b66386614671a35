package dns

import (
	"encoding/hex"
	"math/rand/v2"
	"net/netip"
	"slices"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/geoip"
	"github.com/streamgate/streamgate/test/harness/tier"
)

// BenchmarkUpdate makes the answers for 10,000 places and 300,000 networks.
func BenchmarkUpdate(b *testing.B) {
	s := start(b, nil)
	r := rand.New(rand.NewPCG(1, 2))
	var list networkList
	for range 300_000 {
		p, _ := netip.AddrFrom4([4]byte{byte(r.IntN(223)), byte(r.IntN(256)), byte(r.IntN(256))}).Prefix(16 + r.IntN(9))
		list = append(list, geoip.Network{Prefix: p, Place: geoip.Place{Location: model.Location{Latitude: float64(r.IntN(70)), Longitude: float64(r.IntN(140))}}})
	}
	slices.SortStableFunc(list, func(a, b geoip.Network) int { return a.Prefix.Bits() - b.Prefix.Bits() })
	places := newPlaces(list.All())
	b.Logf("%d places, %d nodes of the tree", len(places.all), len(places.v4.nodes))
	s.cluster.change(func(nodes []model.Node) []model.Node {
		nodes[1].Public = nodes[0].Public // all edges have both families
		return nodes
	})
	for b.Loop() {
		locate(places, newChooser(s.origin(), s.Ranker.Snapshot()))
	}
}

func hexOf(b []byte) string { return hex.EncodeToString(b) }

// TestScopeIsTheWidestNetworkWithTheAnswer compares the tree with a search through the list of
// networks, for random networks and random answers.
func TestScopeIsTheWidestNetworkWithTheAnswer(t *testing.T) {
	tier.Slow(t)
	r := rand.New(rand.NewPCG(1, 2))
	for range 200 {
		var list networkList
		for range r.IntN(12) {
			a := netip.AddrFrom4([4]byte{byte(r.IntN(4)) << 6, byte(r.IntN(4)) << 6})
			p, _ := a.Prefix(r.IntN(12))
			list = append(list, geoip.Network{Prefix: p, Place: geoip.Place{Location: model.Location{Latitude: float64(1 + r.IntN(5))}}})
		}
		slices.SortStableFunc(list, func(a, b geoip.Network) int { return a.Prefix.Bits() - b.Prefix.Bits() })
		places := newPlaces(list.All())
		of := make([]group, len(places.all))
		for i := range of {
			of[i] = group(r.IntN(3))
		}
		// want is the answer for an address by the smallest network around it.
		want := func(a netip.Addr) group {
			place := geoip.Place{}
			for _, n := range list {
				if n.Prefix.Contains(a) {
					place = n.Place
				}
			}
			return of[slices.Index(places.all, place)]
		}
		same := func(p netip.Prefix) bool { // no network is smaller than a /12
			first := p.Masked().Addr().As4()
			for i := 0; i < 1<<max(0, 12-p.Bits()); i++ {
				n := uint32(first[0])<<8 | uint32(first[1]) + uint32(i)<<4
				if want(netip.AddrFrom4([4]byte{byte(n >> 8), byte(n)})) != want(p.Addr()) {
					return false
				}
			}
			return true
		}
		m := places.v4.merge(of)
		for range 50 {
			a := netip.AddrFrom4([4]byte{byte(r.IntN(256)), byte(r.IntN(256))})
			b := a.As4()
			g, bits := m.find(b[:])
			p := netip.PrefixFrom(a, bits)
			if g != want(a) || !same(p) || bits > 0 && same(netip.PrefixFrom(a, bits-1)) {
				t.Fatalf("%v in %v with %v: group %d for /%d", a, list, of, g, bits)
			}
		}
	}
}
