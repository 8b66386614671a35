package keyring

import (
	"fmt"
	"maps"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"github.com/streamgate/streamgate/internal/model"
)

// carry carries out a step on one node, like a Service.
func carry(keys []Key, m step) []Key {
	i := slices.Index(keys, m.Key)
	switch m.Action {
	case addKey:
		if i < 0 {
			return append(slices.Clone(keys), m.Key)
		}
	case useKey:
		return append([]Key{m.Key}, slices.Delete(slices.Clone(keys), i, i+1)...)
	case removeKey:
		return []Key{m.Key}
	}
	return keys
}

// However a rotation is interrupted and continued, all nodes can read each other at every moment.
// Without further interruptions it ends with one key that all encrypt with.
func TestInterruptedRotationNeverLocksOutANode(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		all := rings{}
		for i := range rapid.IntRange(1, 5).Draw(t, "nodes") {
			all[model.NodeName(fmt.Sprintf("n%d", i))] = []Key{{ID: "first"}}
		}
		made := int64(0)
		// The next step is carried out on some of its nodes, or on all.
		step := func(finish bool, some func(model.NodeName) bool) action {
			m := nextStep(maps.Clone(all), finish)
			if m.Action == makeKey || m.Action == done && !finish {
				made++
				k := Key{ID: fmt.Sprintf("k%d", made), Created: made}
				all["n0"] = append(slices.Clone(all["n0"]), k) // the origin adds it first
				return makeKey
			}
			for _, n := range m.Nodes {
				if some(n) {
					all[n] = carry(all[n], m)
				}
				readable(t, all)
			}
			return m.Action
		}
		for range rapid.IntRange(0, 40).Draw(t, "steps") {
			finish := rapid.Bool().Draw(t, "finish")
			m := nextStep(maps.Clone(all), finish)
			if m.Action == bothKeys && !finish {
				continue // refused until the rotation is finished
			}
			step(finish, func(n model.NodeName) bool { return rapid.Bool().Draw(t, "acknowledges "+string(n)) })
			readable(t, all)
		}
		for range 4 {
			if w := step(true, func(model.NodeName) bool { return true }); w == done {
				break
			}
		}
		if m := nextStep(all, true); m.Action != done {
			t.Fatalf("rotation does not end: step %+v, keys %v", m, all)
		}
	})
}

// readable fails if a node encrypts with a key that another one lacks.
func readable(t *rapid.T, all rings) {
	for from, keys := range all {
		for to, has := range all {
			if !slices.Contains(has, keys[0]) {
				t.Fatalf("%s encrypts with %s, %s has %v", from, keys[0].ID, to, has)
			}
		}
	}
}

func TestManuallyInstalledKeysHaveNoOrder(t *testing.T) {
	mixed := rings{"a": {{ID: "x"}, {ID: "y"}}, "b": {{ID: "y"}, {ID: "x"}}}
	if m := nextStep(mixed, false); m.Action != makeKey {
		t.Errorf("rotate: %+v", m)
	}
	if m := nextStep(mixed, true); m.Action != bothKeys {
		t.Errorf("finish while nodes encrypt with different keys: %+v", m)
	}
	same := rings{"a": {{ID: "x"}, {ID: "y"}}, "b": {{ID: "x"}}}
	if m := nextStep(same, true); m.Action != removeKey || m.Key.ID != "x" || !slices.Equal(m.Nodes, []model.NodeName{"a"}) {
		t.Errorf("finish: %+v", m)
	}
	if isLagging([]Key{{ID: "x"}}, []Key{{ID: "y"}}) {
		t.Error("a node with another manually installed key counts as lagging")
	}
}
