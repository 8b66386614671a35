package authority

import (
	"cmp"
	"crypto/sha256"
	"crypto/x509"
	"encoding/hex"
	"slices"

	"github.com/streamgate/streamgate/internal/model"
)

// idBytes of a CA certificate's hash are its id in answers and logs.
const idBytes = 6

// ca is a CA that certifies nodes.
type ca struct {
	cert *x509.Certificate
	key  []byte // PEM; only origins have it
}

func (c ca) id() string {
	sum := sha256.Sum256(c.cert.Raw)
	return hex.EncodeToString(sum[:idBytes])
}

func (c ca) newerThan(o ca) bool {
	return cmp.Or(c.cert.NotBefore.Compare(o.cert.NotBefore), cmp.Compare(c.id(), o.id())) > 0
}

func has(all []ca, c ca) bool {
	return slices.ContainsFunc(all, func(o ca) bool { return o.cert.Equal(c.cert) })
}

// merge returns the CAs that a node accepts after an origin has sent it those of the cluster. The first
// one signs. The side with the newer signing CA wins, and a CA that one side has dropped stays dropped.
// merge is idempotent.
func merge(own, told []ca) []ca {
	switch {
	case len(told) == 0:
		return own
	case len(own) == 0:
		return told
	}
	current, other, same := told, own, own[0].cert.Equal(told[0].cert)
	if own[0].newerThan(told[0]) {
		current, other = own, told
	}
	var out []ca
	for _, c := range current {
		if !same || has(other, c) || !current[0].newerThan(c) {
			out = append(out, c)
		}
	}
	for _, c := range other {
		if c.newerThan(current[0]) && !has(out, c) {
			out = append(out, c) // the next one
		}
	}
	for i := range out { // either side may know the key
		for _, c := range slices.Concat(own, told) {
			if len(out[i].key) == 0 && c.cert.Equal(out[i].cert) {
				out[i].key = c.key
			}
		}
	}
	return out
}

// report is what a node answered.
type report struct {
	origin  bool
	ids     []string
	issuer  string // of its certificate
	trouble string
	err     error
}

// dropped returns the CAs without those that another origin has dropped, while this one was offline.
func dropped(own []ca, nodes map[model.NodeName]report) []ca {
	return slices.DeleteFunc(slices.Clone(own), func(c ca) bool {
		if !own[0].newerThan(c) {
			return false
		}
		for _, n := range nodes {
			if n.origin && len(n.ids) > 0 && n.ids[0] == own[0].id() && !slices.Contains(n.ids, c.id()) {
				return true
			}
		}
		return false
	})
}

func idsOf(all []ca) []string {
	var out []string
	for _, c := range all {
		out = append(out, c.id())
	}
	return out
}

// next returns the CAs of the cluster's next step, or the same ones if there is none yet. All nodes must
// have the current ones.
func next(own []ca, nodes map[model.NodeName]report) []ca {
	newest := slices.MaxFunc(own, func(a, b ca) int {
		if a.newerThan(b) {
			return 1
		}
		return -1
	})
	if !newest.cert.Equal(own[0].cert) {
		return append([]ca{newest}, slices.DeleteFunc(slices.Clone(own), func(c ca) bool { return c.cert.Equal(newest.cert) })...)
	}
	if left := dropped(own, nodes); len(left) < len(own) {
		return left
	}
	for _, n := range nodes {
		if n.issuer != newest.id() {
			return own // it renews its certificate
		}
	}
	return own[:1]
}
