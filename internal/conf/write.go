package conf

import (
	"bytes"

	"go.yaml.in/yaml/v4"

	"github.com/streamgate/streamgate/internal/fault"
)

// Write encodes c as YAML.
func Write(c Config) ([]byte, error) {
	b, err := yaml.Marshal(c)
	return b, fault.As("internal/conf.Write", fault.Invalid, err)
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
