package operator_test

import (
	"fmt"
	"math/big"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/params"

	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/chain/rpc/rpctest"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/wait"
)

func TestPendingTransactionIsReplacedUpToTheCap(t *testing.T) {
	k := key(t)
	c := startChain(t, k, 31337, true)
	const limit = 40 // wei; an idle chain suggests 1
	var progress steps
	op := newOperator(t, c, k, operator.Options{BumpAfter: 50 * time.Millisecond, MaxTip: big.NewInt(limit), Tell: progress.hear})
	done := make(chan error, 1)
	go func() { _, err := op.Create(t.Context(), operator.RegistryCode()); done <- err }()
	wait.Until(t, "it is in the pool", func() bool { return pendingTip(t, c) != nil })
	var last *big.Int
	wait.Until(t, "replacements have raised its fees to the caps", func() bool {
		last = pendingTip(t, c)
		return last.Int64()*113/100+1 > limit
	})
	if last.Int64() > limit {
		t.Errorf("tip %v is above the cap", last)
	}
	if _, err := c.Commit(); err != nil {
		t.Fatal(err)
	}
	if err := <-done; err != nil {
		t.Fatal(err)
	}
	all := progress.list
	if first, last := all[0].String(), all[len(all)-1]; !strings.HasPrefix(first, "sent 0x") || last.Block != 1 || !strings.Contains(last.String(), "mined in block 1") {
		t.Errorf("reported %v", all)
	}
	if text := fmt.Sprint(all); strings.Count(text, "sent again as") < 2 || strings.Count(text, "raise --max-fee") > 1 {
		t.Errorf("reported %s", text)
	}
}

// steps records progress reports. Read it after the transaction.
type steps struct{ list []operator.Step }

func (s *steps) hear(step operator.Step) { s.list = append(s.list, step) }

func TestBaseFeeAboveTheCapIsRefused(t *testing.T) {
	k := key(t)
	op := newOperator(t, startChain(t, k, 31337, false), k, operator.Options{MaxFee: big.NewInt(1)})
	if _, err := op.Create(t.Context(), operator.RegistryCode()); fault.KindOf(err) != fault.Conflict || !strings.Contains(err.Error(), "--max-fee") {
		t.Fatal(err)
	}
}

func TestReplacementFollowsTheBaseFee(t *testing.T) {
	tier.Slow(t)
	k, chain := key(t), rpctest.NewChain(t, rpctest.ChainConfig{Node: rpctest.Anvil(t)})
	from := common.Address(k.Address())
	chain.Fund(from, big.NewInt(params.Ether))
	// The cap on the tip allows one replacement.
	opts := operator.Options{BumpAfter: 50 * time.Millisecond, MaxTip: big.NewInt(params.GWei / 100 * 12 / 10)}
	opts.Tell = func(s operator.Step) {
		if strings.HasPrefix(s.String(), "sent") {
			chain.SetBaseFee(big.NewInt(6 * params.GWei))
		}
		chain.Mine()
	}
	op, err := operator.NewWith(t.Context(), chain.URL(), k, opts)
	if err != nil {
		t.Fatal(err)
	}
	defer op.Close()
	if _, err := op.Create(t.Context(), operator.RegistryCode()); err != nil {
		t.Fatal(err)
	}
}

func TestErrorsHaveNoKeyOfTheProvider(t *testing.T) {
	const apiKey = "k3y0fThePr0vider"
	k := key(t)
	proxy := rpctest.New(t, startChain(t, k, 31337, false).URL())
	op, err := operator.New(t.Context(), proxy.URL()+"/v2/"+apiKey, k)
	if err != nil {
		t.Fatal(err)
	}
	defer op.Close()
	quote := func() { proxy.Set(rpctest.Fault{Status: http.StatusForbidden, Page: "unknown key " + apiKey}) }
	for _, breakIt := range []func(){quote, proxy.Stop} {
		breakIt()
		_, sending := op.DeployRegistry(t.Context())
		_, connecting := operator.New(t.Context(), proxy.URL()+"/v2/"+apiKey, k)
		if sending == nil || connecting == nil || strings.Contains(fmt.Sprint(sending, connecting), apiKey) {
			t.Errorf("%v; %v", sending, connecting)
		}
	}
}
