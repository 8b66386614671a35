package conf

import (
	"bytes"
	"slices"

	"go.yaml.in/yaml/v4"

	"github.com/streamgate/streamgate/internal/fault"
)

// Write encodes c as YAML. Release 0.2 rejects settings that it does not know, so those are left out while they
// have their defaults.
func Write(c Config) ([]byte, error) {
	const op = "internal/conf.Write"
	if c.Origin.Live == defaultLive {
		c.Origin.Live = Live{}
	}
	var all yaml.Node
	if err := all.Encode(c); err != nil {
		return nil, fault.As(op, fault.Invalid, err)
	}
	edge, usual := lookup(&all, "edge"), Default().Edge
	omit := map[string]bool{
		"http3":          c.Edge.HTTP3 == usual.HTTP3,
		"origin_grace":   c.Edge.OriginGrace == usual.OriginGrace,
		"fallback_bytes": c.Edge.FallbackBytes == usual.FallbackBytes,
	}
	for i := len(edge.Content) - 2; i >= 0; i -= 2 {
		if omit[edge.Content[i].Value] {
			edge.Content = slices.Delete(edge.Content, i, i+2)
		}
	}
	b, err := yaml.Marshal(&all)
	return b, fault.As(op, fault.Invalid, err)
}

// WriteChanged encodes the settings of c that differ from the defaults. People can read such a
// file, and a later release can change the defaults of the others.
func WriteChanged(c Config) ([]byte, error) {
	const op = "internal/conf.WriteChanged"
	var now, usual yaml.Node
	if err := now.Encode(c); err != nil {
		return nil, fault.As(op, fault.Invalid, err)
	}
	if err := usual.Encode(Default()); err != nil {
		return nil, fault.As(op, fault.Invalid, err)
	}
	prune(&now, &usual)

	var out bytes.Buffer
	enc := yaml.NewEncoder(&out)
	if c.SharesPort() { // like the manual. Other layouts keep four spaces, on which operators' scripts rely
		enc.SetIndent(2)
	}
	err := enc.Encode(&now)
	return out.Bytes(), fault.As(op, fault.Invalid, err)
}

// prune removes the settings of a mapping that are the same as usual, and returns whether any are
// left. Elements of lists have no defaults: they lose what is empty.
func prune(now, usual *yaml.Node) bool {
	var kept []*yaml.Node
	for i := 0; i+1 < len(now.Content); i += 2 {
		key, value := now.Content[i], now.Content[i+1]
		before := lookup(usual, key.Value)
		switch value.Kind {
		case yaml.MappingNode:
			if prune(value, before) {
				kept = append(kept, key, value)
			}
		case yaml.SequenceNode:
			for _, e := range value.Content {
				if e.Kind == yaml.MappingNode {
					prune(e, nil)
				}
			}
			if len(value.Content) > 0 {
				kept = append(kept, key, value)
			}
		default:
			// A chain's confirmations can be set to 0, and are left out if they are not set.
			if before == nil && (!empty(value) || key.Value == "confirmations") || before != nil && before.Value != value.Value {
				kept = append(kept, key, value)
			}
		}
	}
	now.Content = kept
	return len(kept) > 0
}

func empty(n *yaml.Node) bool {
	switch n.Value {
	case "", "0", "0s", "false", "null":
		return true
	}
	return false
}

func lookup(mapping *yaml.Node, key string) *yaml.Node {
	if mapping == nil {
		return nil
	}
	for i := 0; i+1 < len(mapping.Content); i += 2 {
		if mapping.Content[i].Value == key {
			return mapping.Content[i+1]
		}
	}
	return nil
}
