package dns

import (
	"encoding/binary"
	"net/netip"
	"sync/atomic"
	"time"

	"github.com/miekg/dns"
)

// Most queries ask for the addresses of a name that exists, and carry at most a client's network and
// a cookie. They are parsed here without allocations, and their answers are kept in wire format.
// Everything else takes the way through the library, which FuzzQuick compares with this one.

// keptTypes are the types whose answers are kept.
var keptTypes = [...]uint16{dns.TypeA, dns.TypeAAAA, dns.TypeHTTPS, dns.TypeNS, dns.TypeSOA, dns.TypeDNSKEY, dns.TypeDS, dns.TypeCAA}

// answerCache has the answers for one name: for each choice of edges, type, and with or without signatures.
// They are made when the first client asks. A name that is the same for all viewers has one choice.
type answerCache struct {
	watch  bool
	bodies []atomic.Pointer[body]
}

// keep prepares the answers for all names of the zone. The keys are names in wire format.
func (s *state) keep() {
	s.kept = make(map[string]*answerCache, len(s.records))
	wire := make([]byte, 256)
	for name := range s.exists {
		n, err := dns.PackDomainName(name, wire, 0, nil, false)
		if err != nil {
			continue // a name from the configuration that no query can have
		}
		k := &answerCache{watch: s.isWatch(name)}
		choices := 1
		if k.watch {
			choices = len(s.choices)
		}
		k.bodies = make([]atomic.Pointer[body], choices*len(keptTypes)*2)
		s.kept[string(wire[:n])] = k
	}
}

// quick returns the kept answer to a request, nil if there is none.
func (s *state) quick(r *request, from netip.Addr, now time.Time) (answer *body, scope int) {
	k := s.kept[string(r.lower[:len(r.question)-4])]
	if k == nil {
		return nil, 0
	}
	at := 0
	for at < len(keptTypes) && keptTypes[at] != r.qtype {
		at++
	}
	if at == len(keptTypes) {
		return nil, 0
	}
	choice := int32(0)
	if k.watch {
		choice, scope = s.edgesFor(r, from)
	}
	at = (int(choice)*len(keptTypes) + at) * 2
	if r.do {
		at++
	}
	if answer = k.bodies[at].Load(); answer != nil {
		return answer, scope
	}
	name, _, err := dns.UnpackDomainName(r.lower[:], 0)
	if err != nil {
		return nil, 0
	}
	answer, err = s.answer(ask{name: name, qtype: r.qtype, do: r.do, choice: choice}, nil, now)
	if err != nil {
		return nil, 0 // the slow way reports it
	}
	k.bodies[at].Store(answer)
	return answer, scope
}

// parseQuick reads a query that has nothing unusual. Otherwise it returns false, and r is undefined.
func (r *request) parseQuick(p []byte) bool {
	const oneQuestion = 1 << 48
	if len(p) < headerBytes+5 || p[2]&0xf8 != 0 || binary.BigEndian.Uint64(p[4:])&^1 != oneQuestion {
		return false
	}
	copy(r.header[:], p)
	end := headerBytes
	for p[end] != 0 {
		next := end + 1 + int(p[end])
		if p[end] > 63 || next >= len(p) || next-headerBytes > 254 {
			return false
		}
		end = next
	}
	name := p[headerBytes : end+1]
	end += 5
	if end > len(p) || binary.BigEndian.Uint16(p[end-2:]) != dns.ClassINET {
		return false
	}
	for i, c := range name {
		if c >= 'A' && c <= 'Z' {
			c += 'a' - 'A' // lengths of labels are below A
		}
		r.lower[i] = c
	}
	r.question, r.qtype, r.size = p[headerBytes:end], binary.BigEndian.Uint16(p[end-4:]), minUDP
	if p[11] == 0 {
		return end == len(p)
	}
	return r.parseQuickOPT(p[end:])
}

// parseQuickOPT reads the OPT record at the end of a query.
func (r *request) parseQuickOPT(p []byte) bool {
	if len(p) < optBytes || p[0] != 0 || binary.BigEndian.Uint16(p[1:]) != dns.TypeOPT || p[6] != 0 || int(binary.BigEndian.Uint16(p[9:])) != len(p)-optBytes {
		return false
	}
	r.edns, r.size = true, max(minUDP, min(maxUDP, int(binary.BigEndian.Uint16(p[3:]))))
	r.do, r.co = p[7]&0x80 != 0, p[7]&0x40 != 0
	for p = p[optBytes:]; len(p) > 0; {
		if len(p) < 4 {
			return false
		}
		code, length := binary.BigEndian.Uint16(p), int(binary.BigEndian.Uint16(p[2:]))
		if length > len(p)-4 {
			return false
		}
		data := p[4 : 4+length]
		p = p[4+length:]
		switch {
		case code == dns.EDNS0SUBNET && !r.subnet.given && r.subnet.parseQuick(data):
		case code == dns.EDNS0COOKIE && r.cookie == nil && (length == clientCookie || length >= minCookie && length <= maxCookie):
			r.cookie = data
		default:
			return false
		}
	}
	return true
}

// parseQuick reads a client's network of a usual family.
func (s *subnet) parseQuick(p []byte) bool {
	if len(p) < 4 || p[0] != 0 || p[3] != 0 {
		return false
	}
	s.given, s.family, s.bits = true, uint16(p[1]), int(p[2])
	address := p[4:]
	if len(address) != (s.bits+7)/8 || s.bits%8 != 0 && address[len(address)-1]<<(s.bits%8) != 0 {
		return false
	}
	var all [16]byte
	copy(all[:], address)
	switch {
	case s.family == 1 && s.bits <= 32:
		s.addr = netip.AddrFrom4([4]byte(all[:4]))
	case s.family == 2 && s.bits <= 128:
		s.addr = netip.AddrFrom16(all)
	default:
		return false
	}
	if s.bits == 0 {
		s.addr = netip.Addr{}
	}
	return true
}
