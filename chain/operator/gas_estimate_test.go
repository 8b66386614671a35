package operator_test

import (
	"fmt"
	"math/big"
	"strings"
	"testing"

	"github.com/ethereum/go-ethereum/common/hexutil"

	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/test/harness/hardfork"
	"github.com/streamgate/streamgate/test/harness/wait"
)

func TestTipFollowsLineaEstimateGas(t *testing.T) {
	const tip = 40_000_000
	gas := hardfork.Gas(hardfork.Amsterdam(), 2_000_000)
	for name, answer := range map[string]string{
		"Linea":          fmt.Sprintf(`"result":{"baseFeePerGas":"0x7","gasLimit":"%#x","priorityFeePerGas":"%#x"}`, gas, tip),
		"no such method": `"error":{"code":-32601,"message":"the method linea_estimateGas does not exist"}`,
		"no estimate":    `"error":{"code":-32000,"message":"not now"}`,
	} {
		t.Run(name, func(t *testing.T) {
			k := key(t)
			c := startChain(t, k, 59141, true)
			asked := 0
			url := overriding(t, c.URL(), func(method, params string) string {
				if method != "linea_estimateGas" {
					return ""
				}
				if asked++; !strings.Contains(params, hexutil.Encode(operator.RegistryCode())) {
					t.Errorf("asked about %.80s", params)
				}
				return answer
			})
			op, err := operator.NewWith(t.Context(), url, k, operator.Options{})
			if err != nil {
				t.Fatal(err)
			}
			defer op.Close()
			done := make(chan error, 1)
			go func() { _, err := op.Create(t.Context(), operator.RegistryCode()); done <- err }()
			var pays *big.Int
			wait.Until(t, "it is in the pool", func() bool { pays = pendingTip(t, c); return pays != nil })
			if (pays.Int64() == tip) != (name == "Linea") || asked != 1 {
				t.Errorf("tip %v after %d estimates", pays, asked)
			}
			if _, err := c.Commit(); err != nil {
				t.Fatal(err)
			}
			if err := <-done; err != nil {
				t.Error(err)
			}
		})
	}
}
