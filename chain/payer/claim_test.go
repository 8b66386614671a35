package payer_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/ethereum/go-ethereum/common"

	"github.com/streamgate/streamgate/chain/devchain"
	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/chain/operator/sale"
	"github.com/streamgate/streamgate/chain/rpc/rpctest"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/hardfork"
	"github.com/streamgate/streamgate/test/harness/tier"
)

// costlyWallet returns the creation code of a contract account that accepts every signature (ERC-1271), after a loop
// that uses about so much gas.
func costlyWallet(gas int) []byte {
	const gasPerTurn = 26
	runtime := fmt.Sprintf("62%06x", gas/gasPerTurn) + "5b600190038060045750" + "631626ba7e60e01b60005260206000f3"
	size := len(runtime) / 2
	return common.FromHex(fmt.Sprintf("%02x%s600052"+"60%02x60%02xf3", 0x5f+size, runtime, size, 32-size))
}

func TestClaimKeepsItsGasCapWhateverTheChainChargesOnTop(t *testing.T) {
	hardfork.Each(t, func(t *testing.T, amsterdam bool) {
		tier.Slow(t)
		ctx, key := t.Context(), newKey(t)
		geth, err := devchain.Start(context.Background(), devchain.Config{Addr: "127.0.0.1:0", ChainID: chainID, MaxAhead: time.Hour,
			Amsterdam: amsterdam, Fund: []model.Address{key.Address()}})
		must(t, err)
		t.Cleanup(func() { _ = geth.Close() })
		direct, err := operator.New(ctx, geth.URL(), key)
		must(t, err)
		defer direct.Close()
		pass, err := direct.DeployAccessPass(ctx, "Free", "F")
		must(t, err)
		code, err := sale.Terms{Pass: pass, Creator: key.Address(), Supply: 9, PerWallet: 1, FirstID: 1, Lasts: time.Hour}.Code(time.Now())
		must(t, err)
		made, err := direct.DeploySale(ctx, code)
		must(t, err)
		_, err = direct.GrantRole(ctx, pass, "minter", made.Contract)
		must(t, err)

		w := &world{t: t, proxy: rpctest.New(t, geth.URL())}
		w.Payer, _ = runPayer(t, w.proxy.URL(), key, 50*time.Millisecond)
		for _, dataGas := range []uint64{0, 900_000} {
			w.proxy.Set(rpctest.Fault{ExtraGas: dataGas})
			for walletGas, allowed := range map[int]bool{500_000: true, 1_000_000: false} {
				wallet, err := direct.Create(ctx, costlyWallet(walletGas))
				must(t, err)
				log := &memoryLog{}
				err = w.Claim(ctx, model.SignedClaim{SaleRef: model.SaleRef{Chain: chainID, Contract: made.Contract},
					Wallet: wallet.Contract, Deadline: time.Now().Add(24 * time.Hour), Signature: []byte{1}}, log)
				if allowed {
					must(t, err)
					w.await(log, model.PaymentMined)
				} else if fault.KindOf(err) != fault.Conflict || !strings.Contains(err.Error(), "gas, limit") {
					t.Errorf("a wallet that uses %d gas, with %d for data: %v", walletGas, dataGas, err)
				}
			}
		}
	})
}
