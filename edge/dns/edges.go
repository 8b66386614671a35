package dns

import (
	"net/netip"
	"slices"

	"github.com/miekg/dns"

	"github.com/streamgate/streamgate/cluster/steering"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// bestEdges is how many edges an answer has: the best one, and another for viewers whose
	// resolver still has the answer when the first one fails.
	bestEdges = 2
	// maxAddresses bounds the addresses of one answer, for edges with many.
	maxAddresses = 8
)

// site is an edge as an answer names it.
type site struct {
	name   string // of the node, in the zone
	port   uint16
	http3  bool
	v4, v6 []netip.Addr
}

// chosen are the edges that viewers of one place get, the best first. Those for IPv6 are others if the
// best edges have no IPv6 address, so that no viewer gets an empty answer.
type chosen struct{ v4, v6 []*site }

// pick is a chosen in short: places in chooser.sites, none where there are too few edges.
type pick struct{ v4, v6 [bestEdges]int16 }

const none = -1

// chooser ranks the edges for each place and gives equal choices the same number.
type chooser struct {
	*steering.Snapshot
	sites   []site                   // in the order of Snapshot.Edges
	places  map[model.NodeName]int16 // in sites
	plain   bool                     // all edges have IPv4 addresses, and either all or none IPv6 ones
	numbers map[pick]int32
	all     []chosen
}

func newChooser(origin string, s *steering.Snapshot) *chooser {
	c := &chooser{Snapshot: s, places: map[model.NodeName]int16{}, numbers: map[pick]int32{}}
	v4, v6 := 0, 0
	for i, n := range s.Edges() {
		c.places[n.Name] = int16(i)
		e := site{name: string(n.Name) + "." + origin, port: port(n), http3: !n.NoHTTP3}
		for _, a := range addresses(n) {
			if a.Is4() {
				e.v4 = append(e.v4, a)
			} else {
				e.v6 = append(e.v6, a)
			}
		}
		v4, v6 = v4+min(1, len(e.v4)), v6+min(1, len(e.v6))
		c.sites = append(c.sites, e)
	}
	c.plain = v4 == len(c.sites) && (v6 == 0 || v6 == v4)
	return c
}

// rank appends the best edges for the viewers at a place to out: bestEdges for each bucket and family, or
// for each bucket if the families have the same.
func (c *chooser) rank(v steering.Viewer, out []int16) []int16 {
	if c.plain {
		return c.BestInBuckets(v, bestEdges, out)
	}
	for v.Bucket = range c.BucketsAt(v) {
		ranked := c.Rank(v)
		usable := ranked
		if i := slices.IndexFunc(ranked, func(r steering.Choice) bool { return !r.Usable }); i > 0 {
			usable = ranked[:i]
		}
		for _, has := range []func(*site) bool{func(s *site) bool { return len(s.v4) > 0 }, func(s *site) bool { return len(s.v6) > 0 }} {
			best := c.first(usable, has)
			if best[0] == none {
				best = c.first(ranked, has)
			}
			out = append(out, best[:]...)
		}
	}
	return out
}

// first returns the first edges with an address.
func (c *chooser) first(ranked []steering.Choice, has func(*site) bool) [bestEdges]int16 {
	out, n := [bestEdges]int16{none, none}, 0
	for _, r := range ranked {
		if i := c.places[r.Node.Name]; n < bestEdges && has(&c.sites[i]) {
			out[n] = i
			n++
		}
	}
	return out
}

// choices returns the numbers of the edges that rank has found, one if all buckets have the same.
func (c *chooser) choices(ranked []int16) []int32 {
	var out []int32
	for len(ranked) > 0 {
		p := pick{v4: [bestEdges]int16(ranked), v6: [bestEdges]int16{none, none}}
		ranked = ranked[bestEdges:]
		switch {
		case !c.plain:
			p.v6 = [bestEdges]int16(ranked)
			ranked = ranked[bestEdges:]
		case len(c.sites) > 0 && len(c.sites[0].v6) > 0:
			p.v6 = p.v4
		}
		n, ok := c.numbers[p]
		if !ok {
			n = int32(len(c.all))
			c.numbers[p] = n
			c.all = append(c.all, chosen{c.named(p.v4), c.named(p.v6)})
		}
		out = append(out, n)
	}
	if len(slices.Compact(slices.Clone(out))) == 1 {
		return out[:1]
	}
	return out
}

func (c *chooser) named(picked [bestEdges]int16) []*site {
	var out []*site
	for _, i := range picked {
		if i != none {
			out = append(out, &c.sites[i])
		}
	}
	return out
}

// records are the answers that depend on the viewer's place. The types are A, AAAA and HTTPS.
func (c *chosen) records(name string, rrtype uint16, ttl uint32) []dns.RR {
	var out []dns.RR
	switch rrtype {
	case dns.TypeA:
		for _, s := range c.v4 {
			out = addAddresses(out, name, ttl, s.v4)
		}
	case dns.TypeAAAA:
		for _, s := range c.v6 {
			out = addAddresses(out, name, ttl, s.v6)
		}
	case dns.TypeHTTPS:
		return c.https(name, ttl)
	}
	return out
}

// addAddresses appends the addresses of an edge, up to maxAddresses in total. Edges on one machine
// can have the same address, and an answer may not have a record twice.
func addAddresses(to []dns.RR, name string, ttl uint32, all []netip.Addr) []dns.RR {
	for _, a := range all {
		r := address(name, ttl, a)
		if len(to) < maxAddresses && !slices.ContainsFunc(to, func(o dns.RR) bool { return dns.IsDuplicate(o, r) }) {
			to = append(to, r)
		}
	}
	return to
}

// https names each edge with its own port, in the order in which browsers should try them. That
// order is lost in A and AAAA records, which resolvers rotate. Chromium ignores records with another
// name than the one it asked for, so the last record is for that name.
func (c *chosen) https(name string, ttl uint32) []dns.RR {
	var out []dns.RR
	edges := slices.Clone(c.v4)
	for _, s := range c.v6 {
		if !slices.Contains(edges, s) {
			edges = append(edges, s)
		}
	}
	for i, s := range edges {
		out = append(out, https(name, ttl, uint16(i+1), s.name, s.port, s.http3, slices.Concat(s.v4, s.v6)))
	}
	if len(edges) > 0 && !slices.ContainsFunc(edges, func(s *site) bool { return s.port != edges[0].port }) {
		http3 := !slices.ContainsFunc(edges, func(s *site) bool { return !s.http3 })
		out = append(out, https(name, ttl, uint16(len(edges)+1), ".", edges[0].port, http3, nil))
	}
	return out
}

// located maps networks to choices. Viewers at one place can get different edges, each by the bucket
// that its network is in.
type located struct {
	buckets int
	groups  [][]int32 // by group, the choice of each bucket; one choice if all are equal
	v4, v6  merged
}

// locate ranks the edges for all places.
func locate(p *places, c *chooser) *located {
	l := &located{buckets: max(1, c.Buckets())}
	numbers := map[string]group{}
	of := make([]group, len(p.all))
	var ranked []int16
	var key []byte
	for i, place := range p.all {
		ranked, key = c.rank(steering.Viewer{Location: place.Location, Region: place.Region}, ranked[:0]), key[:0]
		for _, edge := range ranked {
			key = append(key, byte(edge), byte(edge>>8))
		}
		n, ok := numbers[string(key)]
		if !ok && len(l.groups) < mixed { // more groups than there can be would share the first one
			n = group(len(l.groups))
			numbers[string(key)] = n
			l.groups = append(l.groups, c.choices(ranked))
		}
		of[i] = n
	}
	l.v4, l.v6 = p.v4.merge(of), p.v6.merge(of)
	return l
}

// find returns the choice for an address, and the length of the widest prefix that shares it.
func (l *located) find(a netip.Addr) (choice int32, bits int) {
	var g group
	if a.Is4() {
		b := a.As4()
		g, bits = l.v4.find(b[:])
	} else {
		b := a.As16()
		g, bits = l.v6.find(b[:])
	}
	all := l.groups[g]
	if len(all) == 1 {
		return all[0], bits
	}
	return all[steering.Bucket(a, l.buckets)], max(bits, steering.Network(a).Bits())
}

// edgesFor returns the choice of edges for the client of a request, and the scope of the answer: 0 if
// it is the same for all clients, or if the resolver did not send the client's network.
func (s *state) edgesFor(r *request, resolver netip.Addr) (choice int32, scope int) {
	if !r.subnet.addr.IsValid() {
		choice, _ = s.find(resolver)
		return choice, 0
	}
	choice, scope = s.find(r.subnet.addr)
	if r.qtype != dns.TypeA && r.qtype != dns.TypeAAAA && r.qtype != dns.TypeHTTPS {
		scope = 0
	}
	return choice, scope
}
