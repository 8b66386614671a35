package rpc

import (
	"slices"
	"testing"

	gethrpc "github.com/ethereum/go-ethereum/rpc"
)

func TestLogsAreRepeatedTogetherWithTheirHeader(t *testing.T) {
	type calls = []*gethrpc.BatchElem
	all := calls{{Method: "eth_getLogs"}, {Method: "eth_getLogs"}, {Method: "eth_getBlockByNumber"}, {Method: "eth_getBlockByNumber"}}

	for name, tc := range map[string]struct{ sent, refused, want calls }{
		"their header":        {all, all[2:], all},
		"some logs":           {all, all[1:2], all},
		"another header":      {all, all[3:], all[3:]},
		"logs without header": {all[:2], all[1:2], all[1:2]},
		"only headers":        {all[2:], all[2:3], all[2:3]},
	} {
		if got := toRepeat(tc.sent, tc.refused); !slices.Equal(got, tc.want) {
			t.Errorf("%s: %d calls are repeated, want %d", name, len(got), len(tc.want))
		}
	}
}
