package gate

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/compat"
)

// released are the keys that the previous release knows. Add a new key here one release after Parse accepts it.
var released = strings.Fields(`public any all allow erc721 erc1155 erc20 erc4907_user erc5643 chain contract token_id token_ids min
	confirmations max_staleness recheck seats_per_token delegates rights token_bound implementation salt`)

// Storable checks a gate that has passed Parse before it is stored. While a rollout can be undone, it fails with
// Conflict for a key that the previous release would reject.
func Storable(b []byte) error {
	if !compat.Held() {
		return nil
	}
	var v any
	if err := json.Unmarshal(b, &v); err != nil {
		return fault.As("internal/model/gate.Storable", fault.Invalid, err)
	}
	return onlyReleased(v)
}

func onlyReleased(v any) error {
	switch v := v.(type) {
	case []any:
		for _, item := range v {
			if err := onlyReleased(item); err != nil {
				return err
			}
		}
	case map[string]any:
		for key, value := range v {
			isChain := strings.Trim(key, "0123456789") == ""
			if !isChain && !slices.Contains(released, key) {
				return compat.ErrHeld(fmt.Sprintf("%q in a gate", key))
			}
			if err := onlyReleased(value); err != nil {
				return err
			}
		}
	}
	return nil
}
