package gate_test

import (
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model/gate"
	"github.com/streamgate/streamgate/internal/storage/compat"
)

func TestNewRulesAreNotStoredBeforeTheCommit(t *testing.T) {
	defer compat.Hold(0)
	const released = `{"any":[{"erc721":{"chain":1,"contract":"0x","token_ids":["1"],"min":1}},{"erc4907_user":{}},{"erc5643":{}},
		{"all":[{"erc1155":{"token_id":"5"}},{"erc20":{}},{"allow":["0x"]}]}],"confirmations":{"137":2},"max_staleness":"30s","recheck":"1s",
		"seats_per_token":1,"delegates":{"rights":"0x"},"token_bound":[{"implementation":"0x","salt":"0x"}],"public":true}`
	for _, newer := range []string{`{"erc9999":{}}`, `{"any":[{"all":[{"erc721":{"trait":"gold"}}]}]}`, `{"allow":[],"regions":["eu"]}`} {
		compat.Hold(compat.Writes)
		if err := gate.Storable([]byte(released)); err != nil {
			t.Fatal(err)
		}
		if err := gate.Storable([]byte(newer)); fault.KindOf(err) != fault.Conflict || !strings.Contains(err.Error(), "rollout commit") {
			t.Errorf("%s before the commit: %v", newer, err)
		}
		compat.Hold(0)
		if err := gate.Storable([]byte(newer)); err != nil {
			t.Errorf("%s after the commit: %v", newer, err)
		}
	}
}
