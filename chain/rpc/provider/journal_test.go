package provider_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/chain/rpc/rpctest"
	"github.com/streamgate/streamgate/internal/model"
)

func TestTransferIsFoundThoughTheNodeReturnsNoLogs(t *testing.T) {
	h := newHarness(t, 1, 1)
	h.expectAllowed(h.alice.Address(), true)
	j := h.watcher.Journal()
	from, changed := j.Last(), j.Changed()
	h.proxies[0].Set(rpctest.Fault{NoLogs: true})
	h.sellPass()
	select {
	case <-changed:
	case <-time.After(patience):
		t.Fatalf("transfer is not in the journal; %+v", h.pool.Status())
	}
	entries, err := j.Read(from, 10)
	if err != nil || len(entries) != 1 || entries[0].Change.From != h.alice.Address() || entries[0].Change.To != h.bob {
		t.Errorf("%+v, %v", entries, err)
	}
}

func TestNewContractNeedsFewCallsWithAnyWindow(t *testing.T) {
	t.Parallel()
	const fewCalls = 3
	for _, window := range []int{32, 512} {
		t.Run(fmt.Sprint(window), func(t *testing.T) {
			t.Parallel() // it mostly waits for the budget
			h := newHarness(t, 1, 1, func(c *chains.Config) {
				c.Window, c.Budgets = window, []model.CallBudget{{PerSecond: 25}}
			})
			for range window + 20 {
				if _, err := h.chain.Commit(); err != nil {
					t.Fatal(err)
				}
			}
			for end := time.Now().Add(patience); ; {
				moved := h.watcher.HeadChanged()
				if v := h.watcher.View(); v != nil && v.Head.Number == h.chain.Head().Number {
					break
				}
				select {
				case <-moved:
				case <-time.After(time.Until(end)):
					t.Fatalf("view %+v", h.watcher.View())
				}
			}
			before := h.proxies[0].Saw("eth_getLogs")
			h.expectAllowed(h.alice.Address(), true)
			if n := h.proxies[0].Saw("eth_getLogs") - before; n > fewCalls {
				t.Errorf("%d eth_getLogs before the owner was let in, limit %d", n, fewCalls)
			}
		})
	}
}
