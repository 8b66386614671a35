package decide

import (
	"bytes"
	"encoding/json"
	"slices"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// maxKnownGateBytes limits the gates whose chains a Client keeps: 64 of the longest.
const maxKnownGateBytes = 4 << 20

// chainsOf is findChains, done once for each gate.
func (c *Client) chainsOf(gate json.RawMessage) ([]model.ChainID, error) {
	shared, err := c.chains.Get(gate, func() ([]model.ChainID, error) { return findChains(gate) })
	return slices.Clone(shared), err
}

// findChains lists the chains that a gate reads: the values of all members called "chain", at any depth.
// It only serves to choose watchers. They check the gate, and may know rules that this release does
// not.
func findChains(gate json.RawMessage) ([]model.ChainID, error) {
	const op = "actors/query/decide.findChains"
	if len(gate) > maxGateBytes {
		return nil, fault.New(op, fault.TooLarge, "gate has %d bytes, limit %d", len(gate), maxGateBytes)
	}
	d := json.NewDecoder(bytes.NewReader(gate))
	d.UseNumber()
	var tree any
	if err := d.Decode(&tree); err != nil {
		return nil, fault.As(op, fault.Invalid, err)
	}
	var out []model.ChainID
	var walk func(any) error
	walk = func(v any) error {
		switch v := v.(type) {
		case []any:
			for _, x := range v {
				if err := walk(x); err != nil {
					return err
				}
			}
		case map[string]any:
			for k, x := range v {
				if k == "chain" {
					var id model.ChainID
					n, ok := x.(json.Number)
					if !ok || json.Unmarshal([]byte(n), &id) != nil {
						return fault.At(op, fault.Invalid, "chain", "chain %v is not a chain id", x)
					}
					out = append(out, id)
					continue
				}
				if err := walk(x); err != nil {
					return err
				}
			}
		}
		return nil
	}
	if err := walk(tree); err != nil {
		return nil, err
	}
	slices.Sort(out)
	return slices.Compact(out), nil
}
