package keyring

import (
	"maps"
	"slices"

	"github.com/streamgate/streamgate/internal/model"
)

// Key is a gossip key without the secret.
type Key struct {
	ID      string `json:"id"`
	Created int64  `json:"made_unix_millis"` // 0 for the cluster's first key
}

func (k Key) later(o Key) bool { return k.Created > o.Created || k.Created == o.Created && k.ID > o.ID }

// rings are the keys of every node. The first one of each encrypts.
type rings map[model.NodeName][]Key

// action is what a rotation does next.
type action int

const (
	done      action = iota // all nodes have one key, the same
	bothKeys                // all encrypt with the newest key and still have older ones
	makeKey                 // a new key is needed
	addKey                  // some nodes lack the newest key
	useKey                  // all have it, some encrypt with another
	removeKey               // all encrypt with it, some have others too
)

// step is an action for all of Nodes at once. The next one is planned when they have acknowledged and
// reported their keys.
type step struct {
	Action action
	Key    Key
	Nodes  []model.NodeName
}

// nextStep decides what to do next. It depends only on the nodes' keys, so any origin can continue an
// interrupted rotation. No node encrypts with a key before all nodes have it, and none removes a key
// before all have stopped encrypting with it.
func nextStep(r rings, finish bool) step {
	newest, one := newestOf(r)
	if newest.Created == 0 { // no key was made by a rotation, so they have no order
		switch {
		case !finish:
			return step{Action: makeKey}
		case !one:
			return step{Action: bothKeys}
		}
		newest = anyFirst(r)
	}
	lacking := r.where(func(keys []Key) bool { return !holds(keys, newest.ID) })
	if len(lacking) > 0 {
		return step{addKey, newest, lacking}
	}
	others := r.where(func(keys []Key) bool { return keys[0].ID != newest.ID })
	if len(others) > 0 {
		return step{useKey, newest, others}
	}
	old := r.where(func(keys []Key) bool { return len(keys) > 1 })
	switch {
	case len(old) == 0:
		return step{Action: done, Key: newest}
	case finish:
		return step{removeKey, newest, old}
	}
	return step{Action: bothKeys, Key: newest}
}

// newestOf returns the newest key of all nodes, and whether all encrypt with the same one.
func newestOf(r rings) (newest Key, one bool) {
	first := anyFirst(r)
	one = true
	for _, keys := range r {
		one = one && keys[0].ID == first.ID
		for _, k := range keys {
			if newest.ID == "" || k.later(newest) {
				newest = k
			}
		}
	}
	return newest, one
}

func anyFirst(r rings) Key {
	for _, keys := range r {
		return keys[0]
	}
	return Key{}
}

func (r rings) where(f func([]Key) bool) []model.NodeName {
	var out []model.NodeName
	for _, name := range slices.Sorted(maps.Keys(r)) {
		if f(r[name]) {
			out = append(out, name)
		}
	}
	return out
}

func holds(keys []Key, id string) bool {
	return slices.ContainsFunc(keys, func(k Key) bool { return k.ID == id })
}

// isLagging reports whether a node encrypts with an older key than this one, as after a rotation that it
// missed. Keys that were not made by a rotation have no order.
func isLagging(ours, theirs []Key) bool {
	return ours[0].Created > 0 && ours[0].Created > theirs[0].Created
}
