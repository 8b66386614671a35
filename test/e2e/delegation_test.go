package e2e

import (
	"context"
	"net/http"
	"strings"
	"testing"

	"github.com/ethereum/go-ethereum/common"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// The vault (alice) holds the pass and never signs in. The hot wallet (bob) may watch while she
// delegates to him and holds the pass.
func TestDelegateWatchesUntilTheVaultRevokesTheDelegation(t *testing.T) {
	demo := shared(t)
	vault, hot := demo.alice, demo.bob
	chain := demo.onChain(t)
	registry, delegate := common.Address(chains.DelegateRegistry(model.ChainID(demo.ChainID))), bindings.NewDelegateRegistry()
	let := func(allowed bool) {
		chain.send(vault, &registry, delegate.PackDelegateAll(common.HexToAddress(hot.Address), [32]byte{}, allowed))
	}
	demo.gated(t, map[string]any{"erc721": map[string]any{"chain": demo.ChainID, "contract": demo.Contract, "token_ids": []string{demo.TokenID}, "min": 1}, "delegates": true})
	token := demo.Login(t, demo.Edges[0], hot)
	if _, err := demo.Open(t, demo.Edges[0], token, demo.Video); fault.KindOf(err) != fault.Forbidden {
		t.Fatalf("before the delegation: %v", err)
	}
	let(true)
	var s harness.Session
	wait.Eventually(t, "session of the hot wallet", func(context.Context) (err error) {
		s, err = demo.Open(t, demo.Edges[0], token, demo.Video)
		return err
	})
	there := demo.elsewhere(s.HLS)
	// The other edge may not know the delegation yet, because each edge follows the chain by
	// itself.
	wait.Eventually(t, "another edge accepts the ticket", func(ctx context.Context) error { return demo.Served(ctx, there) })
	urls := []string{s.HLS, there}
	events := []<-chan model.SessionInfo{demo.Events(t, s), demo.Events(t, harness.Session{Events: demo.elsewhere(s.Events)})}
	ends := func(how string) {
		t.Helper()
		for i, url := range urls {
			info := awaitState(t, events[i], model.RevokedState)
			if info.Reason != "right-lost" || info.Receipt == nil || !strings.EqualFold(info.Receipt.Wallet.String(), hot.Address) {
				t.Errorf("%s, edge %d: %+v", how, i, info)
			}
			if err := demo.Refused(t.Context(), url, http.StatusForbidden, "right-lost"); err != nil {
				t.Errorf("%s, edge %d: %v", how, i, err)
			}
		}
	}
	returns := func(how string) {
		t.Helper()
		for i, url := range urls {
			awaitState(t, events[i], model.Active)
			if err := demo.Served(t.Context(), url); err != nil {
				t.Errorf("%s, edge %d: %v", how, i, err)
			}
		}
	}
	let(false)
	ends("the vault revokes the delegation")
	let(true)
	returns("the vault delegates again")
	carol := chain.newcomer(vault)
	demo.transfer(t, vault, carol)
	ends("the vault transfers the pass")
	demo.transfer(t, carol, vault)
	returns("the vault has the pass again")
	let(false)
	ends("the vault revokes the delegation")
}
