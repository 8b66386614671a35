package trust

import (
	"cmp"
	"crypto/x509"
	"maps"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

// Limits of a record, which must fit into one message between nodes.
const (
	maxRemoved   = 4096
	maxNameBytes = 64
)

// Removal says which certificates of a node are no longer accepted.
type Removal struct {
	// At is when the node was removed, in Unix milliseconds. Certificates of its name that were issued
	// later are valid.
	At int64 `json:"at_unix_millis"`
	// Origin says that the node was an origin, which knows more secrets than others.
	Origin bool `json:"origin,omitempty"`
	// NameServer says that the node was a DNS server, which the parent zone names.
	NameServer bool `json:"name_server,omitempty"`
	// Worker says that the node only transcoded, so it knew no secret of the cluster.
	Worker bool `json:"worker,omitempty"`
}

// merge returns the union of two removals of the same name. The later one says what the node was.
func (a Removal) merge(b Removal) Removal {
	out := a
	if b.At > a.At {
		out = b
	} else if b.At == a.At {
		out.Origin, out.NameServer, out.Worker = a.Origin || b.Origin, a.NameServer || b.NameServer, a.Worker || b.Worker
	}
	return out
}

// Record is the trust state that all nodes share. It is immutable: Merge makes a new one.
type Record struct {
	Removed map[model.NodeName]Removal `json:"removed,omitempty"`
	// Drains and Weights are what operators have ordered.
	Drains  Orders `json:"drains,omitempty"`
	Weights Orders `json:"weights,omitempty"`
	// Promotions fence the origins that still use a replaced database.
	Promotions model.ReplicaPromotions `json:"promotions,omitempty"`
}

// Merge returns the union of both records. It is commutative, associative and idempotent.
func (r Record) Merge(o Record) Record {
	out := Record{Removed: maps.Clone(r.Removed)}
	if out.Removed == nil && len(o.Removed) > 0 {
		out.Removed = make(map[model.NodeName]Removal, len(o.Removed))
	}
	for name, b := range o.Removed {
		out.Removed[name] = out.Removed[name].merge(b)
	}
	out.Drains, out.Weights = r.Drains.merge(o.Drains, out.Removed), r.Weights.merge(o.Weights, out.Removed)
	out.Promotions = mergePromotions(r.Promotions, o.Promotions)
	return out
}

// Equal reports whether both records are the same.
func (r Record) Equal(o Record) bool {
	return r.sameTrust(o) && maps.Equal(r.Drains, o.Drains) && maps.Equal(r.Weights, o.Weights)
}

// sameTrust is Equal apart from the orders.
func (r Record) sameTrust(o Record) bool {
	return maps.Equal(r.Removed, o.Removed) && maps.Equal(r.Promotions, o.Promotions)
}

// Trusted reports whether a node certificate is valid: the node was not removed, or was admitted again
// after the removal.
func (r Record) Trusted(leaf *x509.Certificate) bool {
	removal, removed := r.Removed[model.NodeName(leaf.Subject.CommonName)]
	return !removed || tlsutil.Admitted(leaf).After(time.UnixMilli(removal.At))
}

// Excludes reports whether a node was removed, according to the time of its admission in the metadata that it sends.
func (r Record) Excludes(n model.Node) bool {
	removal, removed := r.Removed[n.Name]
	return removed && !time.Unix(n.CertifiedAt, 0).After(time.UnixMilli(removal.At))
}

func (r Record) check() error {
	const op = "actors/admin/trust.check"
	if len(r.Removed) > maxRemoved {
		return fault.New(op, fault.TooLarge, "trust record has %d removed nodes, limit %d", len(r.Removed), maxRemoved)
	}
	for name := range r.Removed {
		if name == "" || len(name) > maxNameBytes {
			return fault.New(op, fault.Invalid, "name of a removed node has %d bytes, want 1 to %d", len(name), maxNameBytes)
		}
	}
	return cmp.Or(r.Drains.check(), r.Weights.check(), checkPromotions(r.Promotions))
}

func toWire(r Record) *v1.TrustRecord {
	m := &v1.TrustRecord{LegacyEnded: true, Drains: r.Drains.toWire(), Weights: r.Weights.toWire()}
	for _, name := range slices.Sorted(maps.Keys(r.Removed)) {
		removal := r.Removed[name]
		m.Removed = append(m.Removed, &v1.RemovedNode{Name: string(name), AtUnixMillis: removal.At, Origin: removal.Origin,
			NameServer: removal.NameServer, Worker: removal.Worker})
	}
	for _, id := range slices.Sorted(maps.Keys(r.Promotions)) {
		m.Promotions = append(m.Promotions, promotionToWire(id, r.Promotions[id]))
	}
	return m
}

func fromWire(m *v1.TrustRecord) (Record, error) {
	r := Record{Drains: ordersFromWire(m.GetDrains()), Weights: ordersFromWire(m.GetWeights())}
	r.Promotions = promotionsFromWire(m.GetPromotions()...)
	if n := len(m.GetRemoved()); n > 0 {
		r.Removed = make(map[model.NodeName]Removal, min(n, maxRemoved))
	}
	if len(m.GetRemoved()) > maxRemoved {
		return Record{}, fault.New("actors/admin/trust.fromWire", fault.TooLarge, "trust record has %d removed nodes, limit %d", len(m.GetRemoved()), maxRemoved)
	}
	for _, n := range m.GetRemoved() {
		r.Removed[model.NodeName(n.GetName())] = Removal{At: n.GetAtUnixMillis(), Origin: n.GetOrigin(),
			NameServer: n.GetNameServer(), Worker: n.GetWorker()}
	}
	return r, r.check()
}
