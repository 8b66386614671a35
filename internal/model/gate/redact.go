package gate

import (
	"encoding/json"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Redact returns a gate's JSON for the public. It replaces each wallet of an allow list
// by the zero address, so that readers see how many wallets are listed, but not which.
func Redact(raw json.RawMessage) (json.RawMessage, error) {
	out, err := hideWallets(raw, 1)
	return out, fault.As("internal/model/gate.Redact", fault.Corrupt, err)
}

func hideWallets(raw json.RawMessage, depth int) (json.RawMessage, error) {
	if depth > maxDepth {
		return nil, fault.New("internal/model/gate.hideWallets", fault.Invalid, "rules are nested more than %d levels deep", maxDepth)
	}
	var rule map[string]json.RawMessage
	if err := json.Unmarshal(raw, &rule); err != nil {
		return nil, err
	}
	changed := false
	for _, kind := range []string{"any", "all", "allow"} {
		if _, ok := rule[kind]; !ok {
			continue
		}
		var list []json.RawMessage
		if err := json.Unmarshal(rule[kind], &list); err != nil {
			return nil, err
		}
		for i := range list {
			var err error
			if kind == "allow" {
				list[i], err = json.Marshal(model.Wallet{})
			} else {
				list[i], err = hideWallets(list[i], depth+1)
			}
			if err != nil {
				return nil, err
			}
		}
		var err error
		if rule[kind], err = json.Marshal(list); err != nil {
			return nil, err
		}
		changed = true
	}
	if !changed {
		return raw, nil
	}
	return json.Marshal(rule)
}

// IsPublic reports whether a valid gate opens a video to everybody.
func IsPublic(raw json.RawMessage) bool {
	var g struct {
		Public bool `json:"public"`
	}
	return json.Unmarshal(raw, &g) == nil && g.Public
}
