package node

import (
	"encoding/json"
	"sync"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// weightKey is where the weight that an operator has set is stored.
var weightKey = []byte("weight")

// storedWeight is a weight by `streamgate cluster weight`. It replaces edge.weight until that changes.
type storedWeight struct {
	Percent    int `json:"percent"`
	Configured int `json:"configured"` // edge.weight at that time
}

// weights are what decides an edge's weight besides its database and its configuration at the start.
type weights struct {
	mu       sync.Mutex // guards the rest, and changes of the weight
	reloaded *int       // edge.weight, if it has changed since
	assumed  *int       // an order that no origin has confirmed
}

// weight returns the weight with which this edge starts.
func (b *Base) weight() (int, error) {
	percent, _, err := b.weightWith(b.Conf.Edge.Weight)
	return percent, err
}

// weightWith returns the weight of this edge for a value of edge.weight, and whether an operator has ever set one.
func (b *Base) weightWith(configured int) (percent int, stored bool, err error) {
	raw, err := b.DB.Bucket("operator").Get(weightKey)
	if fault.KindOf(err) == fault.NotFound {
		return configured, false, nil
	}
	var w storedWeight
	if err == nil {
		err = json.Unmarshal(raw, &w)
	}
	if err != nil {
		return 0, false, fault.Wrap("node.weight", err)
	}
	if w.Configured != configured {
		return configured, true, nil
	}
	return w.Percent, true, nil
}

// changeWeight calls change with edge.weight, then tells the cluster the weight that results.
func (n *node) changeWeight(change func(configured int) error) error {
	w := &n.weights
	w.mu.Lock()
	defer w.mu.Unlock()
	configured := func() int {
		if w.reloaded != nil {
			return *w.reloaded
		}
		return n.Conf.Edge.Weight
	}
	failed := change(configured())
	percent, _, err := n.weightWith(configured())
	if err != nil {
		return err
	}
	if w.assumed != nil {
		percent = *w.assumed
	}
	if err := n.Members.SetWeight(percent); err != nil {
		n.Log.Warn("weight not announced", zap.Error(err)) // gossip repeats it
	}
	return failed
}

// storeWeight must be called from changeWeight. If the disk refuses the weight, it holds until the node stops.
func (n *node) storeWeight(percent, configured int) error {
	raw, err := json.Marshal(storedWeight{percent, configured})
	if err == nil {
		err = n.DB.Bucket("operator").Put(weightKey, raw)
	}
	if n.weights.assumed = nil; err != nil {
		n.weights.assumed = &percent
	}
	return fault.Wrap("node.storeWeight", err)
}

// configureWeight applies a new value of edge.weight while the edge runs.
func (n *node) configureWeight(percent int) error {
	if !n.Conf.Has(model.EdgeRole) {
		return nil
	}
	return n.changeWeight(func(int) error { n.weights.reloaded = &percent; return nil })
}

// KeepWeight stores an operator's weight and tells the cluster.
func (f follower) KeepWeight(percent int, known bool) error {
	return f.changeWeight(func(configured int) error {
		if _, stored, err := f.weightWith(configured); err != nil || known && stored {
			return err
		}
		f.Log.Info("weight changed by an operator", zap.Int("percent", percent))
		return f.storeWeight(percent, configured)
	})
}

// AssumeWeight tells the cluster a weight without storing it.
func (f follower) AssumeWeight(percent int) {
	err := f.changeWeight(func(int) error {
		if f.weights.assumed = nil; percent >= 0 {
			f.weights.assumed = &percent
		}
		return nil
	})
	if err != nil {
		f.Log.Warn("weight not changed", zap.Error(err))
	}
}
