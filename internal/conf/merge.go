package conf

import (
	"fmt"
	"reflect"
	"slices"

	"go.yaml.in/yaml/v4"
)

// merge joins the sections that a mapping repeats. YAML forbids them, but people append snippets to their files.
func (w *walker) merge(n *yaml.Node, parent string) {
	var kept []*yaml.Node
	places := map[string]int{} // of the keys in kept
	for pair := range slices.Chunk(n.Content, 2) {
		name := unaliased(pair[0]).Value
		f, known := findField(func(f field) bool { return f.parent == parent && f.name == name })
		at, repeated := places[name]
		if !known || !repeated {
			places[name] = len(kept)
			kept = append(kept, pair...)
			continue
		}

		if both := w.join(f, unaliased(kept[at+1]), unaliased(pair[1])); both != nil {
			kept[at+1] = both
		} else {
			w.faults = append(w.faults, fmt.Sprintf("line %d: %s has a different value in line %d: remove one of them", pair[0].Line, f.path, kept[at].Line))
		}
	}
	n.Content = kept
}

// join returns the value of a setting or section that appears twice, or nil if the two conflict.
func (w *walker) join(f field, a, b *yaml.Node) *yaml.Node {
	switch {
	case a.ShortTag() == "!!null":
		return b
	case b.ShortTag() == "!!null":
		return a
	case a.Kind != b.Kind:
		return nil
	case f.isGroup() && a.Kind == yaml.MappingNode:
		return w.joinGroups(a, b, f.path+".")
	case f.path == "chains" && a.Kind == yaml.SequenceNode:
		return w.joinChains(a, b)
	case sameValue(a, b):
		return a
	}
	return nil
}

// joinGroups returns a new node, because an alias elsewhere may refer to a or b.
func (w *walker) joinGroups(a, b *yaml.Node, parent string) *yaml.Node {
	both := &yaml.Node{Kind: yaml.MappingNode, Line: a.Line, Content: slices.Concat(a.Content, b.Content)}
	w.merge(both, parent)
	return both
}

// joinChains adds the chains of b to those of a. A chain that is in both gets the settings of both.
func (w *walker) joinChains(a, b *yaml.Node) *yaml.Node {
	all := slices.Clone(a.Content)
	for _, chain := range b.Content {
		id := chainID(chain)
		i := slices.IndexFunc(a.Content, func(other *yaml.Node) bool { return chainID(other) == id })
		if id == "" || i < 0 {
			all = append(all, chain)
		} else {
			all[i] = w.joinGroups(unaliased(all[i]), unaliased(chain), "chains[].")
		}
	}
	return &yaml.Node{Kind: yaml.SequenceNode, Line: a.Line, Content: all}
}

// chainID returns the id of an entry of chains, empty if it has none.
func chainID(chain *yaml.Node) string {
	chain = unaliased(chain)
	if id := lookup(chain, "id"); id != nil && chain.Kind == yaml.MappingNode {
		return unaliased(id).Value
	}
	return ""
}

func sameValue(a, b *yaml.Node) bool {
	var x, y any
	return a.Decode(&x) == nil && b.Decode(&y) == nil && reflect.DeepEqual(x, y)
}
