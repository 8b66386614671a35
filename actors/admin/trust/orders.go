package trust

import (
	"cmp"
	"maps"
	"slices"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

const (
	// maxOrders is for how many nodes the record keeps a drain, and a weight; the oldest are dropped. With it the
	// largest record still fits into one message and into maxFileBytes.
	maxOrders  = 800
	fullWeight = 100
)

// Order is an operator's latest drain or weight for a node. The zero value is no order.
type Order struct {
	// At is when it was given, in Unix milliseconds, and later than the order that it replaces.
	At      int64 `json:"at_unix_millis"`
	Percent int   `json:"percent,omitempty"` // of a weight
	// Incarnation is the process whose orderly stop ends a drain; 0 if the node was away.
	Incarnation uint64 `json:"incarnation,omitempty"`
	// Done says that a drain has ended, or that the node has stored a weight.
	Done bool `json:"done,omitempty"`
}

// Active reports whether a drain holds, or a weight still has to reach its node.
func (o Order) Active() bool { return o.At != 0 && !o.Done }

// merge returns the later of two orders. Ties are broken alike on all nodes.
func (o Order) merge(other Order) Order {
	switch cmp.Or(cmp.Compare(o.At, other.At), cmp.Compare(o.Percent, other.Percent), cmp.Compare(o.Incarnation, other.Incarnation)) {
	case -1:
		return other
	case 0:
		o.Done = o.Done || other.Done
	}
	return o
}

func (o Order) finished() Order {
	o.Done = true
	return o
}

// Orders holds one kind of order, by node.
type Orders map[model.NodeName]Order

// merge returns the union of both, without the orders given to a node before its removal.
func (a Orders) merge(b Orders, removed map[model.NodeName]Removal) Orders {
	out := Orders{}
	for _, from := range []Orders{a, b} {
		for name, o := range from {
			if o.At > removed[name].At {
				out[name] = out[name].merge(o)
			}
		}
	}
	if extra := len(out) - maxOrders; extra > 0 {
		oldest := slices.SortedFunc(maps.Keys(out), func(x, y model.NodeName) int { return cmp.Or(cmp.Compare(out[x].At, out[y].At), cmp.Compare(x, y)) })
		for _, name := range oldest[:extra] {
			delete(out, name)
		}
	}
	if len(out) == 0 {
		return nil
	}
	return out
}

func (a Orders) check() error {
	const op = "actors/admin/trust.check"
	if len(a) > maxOrders {
		return fault.New(op, fault.TooLarge, "trust record has orders for %d nodes, limit %d", len(a), maxOrders)
	}
	for name, o := range a {
		if name == "" || len(name) > maxNameBytes {
			return fault.New(op, fault.Invalid, "name of a node with an order has %d bytes, want 1 to %d", len(name), maxNameBytes)
		}
		if o.Percent < 0 || o.Percent > fullWeight {
			return fault.New(op, fault.Invalid, "weight %d of node %q: want 0 to %d", o.Percent, name, fullWeight)
		}
	}
	return nil
}

func (a Orders) toWire() (out []*v1.Order) {
	for _, name := range slices.Sorted(maps.Keys(a)) {
		o := a[name]
		out = append(out, &v1.Order{Node: string(name), AtUnixMillis: o.At, Percent: uint32(o.Percent), Incarnation: o.Incarnation, Done: o.Done})
	}
	return out
}

func ordersFromWire(in []*v1.Order) Orders {
	if len(in) == 0 {
		return nil
	}
	out := Orders{}
	for _, o := range in {
		out[model.NodeName(o.GetNode())] = Order{At: o.GetAtUnixMillis(), Percent: int(o.GetPercent()), Incarnation: o.GetIncarnation(), Done: o.GetDone()}
	}
	return out
}

// finishedBy returns the orders of r that a node has finished according to its own record. That is all that a node
// other than an origin can change.
func (r Record) finishedBy(name model.NodeName, own Record) Record {
	var out Record
	if o := r.Drains[name]; o.Active() && own.Drains[name] == o.finished() {
		out.Drains = Orders{name: o.finished()}
	}
	if o := r.Weights[name]; o.Active() && own.Weights[name] == o.finished() {
		out.Weights = Orders{name: o.finished()}
	}
	return out
}
