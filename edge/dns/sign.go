package dns

import (
	"encoding/binary"
	"time"

	"github.com/hashicorp/golang-lru/v2"
	"github.com/miekg/dns"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/security/zonekey"
)

const (
	// maxSignatures is enough for every answer of a cluster with a hundred edges.
	maxSignatures = 1 << 14
	// Signatures begin a day early and end a week late, by whole days, so that clocks may differ and
	// all servers make the same ones.
	day        = 24 * time.Hour
	validAfter = 8 * day
	maxName    = 255 // bytes in wire format
)

// signer signs sets of records and remembers the signatures, because one takes 30 µs. Safe for
// concurrent use.
type signer struct {
	key    *zonekey.Key
	origin string
	made   *lru.Cache[string, *dns.RRSIG] // by the day and the records in wire format
}

func newSigner(k *zonekey.Key, origin string) (*signer, error) {
	made, err := lru.New[string, *dns.RRSIG](maxSignatures)
	return &signer{k, origin, made}, err
}

// sign returns the signature of records that have the same name and type.
func (s *signer) sign(set []dns.RR, now time.Time) (dns.RR, error) {
	const op = "edge/dns.sign"
	from := now.Truncate(day)
	key := make([]byte, 0, 512)
	key = binary.BigEndian.AppendUint32(key, uint32(from.Unix()/86400)) // the day
	for _, r := range set {
		one := make([]byte, dns.Len(r)+1)
		n, err := dns.PackRR(dns.Copy(r), one, 0, nil, false) // it sets a field of the record, which others read
		if err != nil {
			return nil, fault.As(op, fault.Internal, err)
		}
		key = append(key, one[:n]...)
	}
	if r, ok := s.made.Get(string(key)); ok {
		return r, nil
	}
	r := &dns.RRSIG{Hdr: dns.RR_Header{Ttl: set[0].Header().Ttl}, Algorithm: zonekey.Algorithm, KeyTag: s.key.Tag(), SignerName: s.origin,
		Inception: uint32(from.Add(-day).Unix()), Expiration: uint32(from.Add(validAfter).Unix())}
	if err := r.Sign(s.key, set); err != nil {
		return nil, fault.As(op, fault.Internal, err)
	}
	s.made.Add(string(key), r)
	return r, nil
}

// provable reports whether deny works for a name: the next one must not be too long.
func provable(name string) bool {
	n, err := dns.PackDomainName(`\000.`+name, make([]byte, 2*maxName), 0, nil, false)
	return err == nil && n <= maxName
}

// deny returns the record that proves which types a name has, none but NXNAME if it does not exist.
// It says nothing about other names (RFC 9824).
func deny(name string, ttl uint32, types []uint16) dns.RR {
	return &dns.NSEC{Hdr: header(name, dns.TypeNSEC, ttl), NextDomain: `\000.` + name, TypeBitMap: types}
}
