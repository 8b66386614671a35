package e2e

import (
	"context"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/ethereum/go-ethereum/common"

	"github.com/streamgate/streamgate/chain/login/sig"
	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// The owners of an account approve its login on chain, one after another. The browser then has the
// message and its claim, but no signature.
func TestOnChainApprovalByAllOwnersSignsIn(t *testing.T) {
	demo := shared(t)
	alice, bob := demo.alice, demo.bob
	chain := demo.onChain(t)
	owners := []common.Address{common.HexToAddress(alice.Address), common.HexToAddress(bob.Address)}
	account := chain.deploy(alice, bindings.MultisigMetaData.Bin, bindings.NewMultisig().PackConstructor(owners, common.Big2, false))
	demo.let(t, account)
	var ch struct {
		Message, Claim string
		ExpiresAt      time.Time `json:"expires_at"`
	}
	if err := demo.API(t, demo.Edges[0], "").Call(t.Context(), "POST", "/v1/auth/nonce",
		map[string]any{"address": account.Hex(), "chain_id": demo.ChainID, "contract_account": true}, &ch); err != nil {
		t.Fatal(err)
	}
	if left := time.Until(ch.ExpiresAt); left < 20*time.Hour {
		t.Errorf("the owners get %v", left)
	}
	verify := func(edge, claim string) (token string, err error) {
		var out struct{ Token string }
		err = demo.API(t, edge, "").Call(t.Context(), "POST", "/v1/auth/verify", map[string]string{"message": ch.Message, "signature": "0x", "claim": claim}, &out)
		return out.Token, err
	}
	hash := sig.Hash(ch.Message)
	chain.send(alice, &account, bindings.NewMultisig().PackApprove(hash[:]))
	if _, err := verify(demo.Edges[0], ch.Claim); fault.KindOf(err) != fault.Unauthorized || !strings.Contains(err.Error(), "has not signed this message") {
		t.Errorf("one of two owners: %v", err)
	}
	chain.send(bob, &account, bindings.NewMultisig().PackApprove(hash[:]))
	if _, err := verify(demo.Edges[0], ""); fault.KindOf(err) != fault.Unauthorized {
		t.Errorf("another browser with the same message: %v", err)
	}
	var token string
	wait.Eventually(t, "login once both have signed", func(context.Context) (err error) {
		token, err = verify(demo.Edges[1], ch.Claim)
		return err
	})
	if _, err := verify(demo.Edges[0], ch.Claim); fault.KindOf(err) != fault.Unauthorized {
		t.Errorf("the same login a second time: %v", err)
	}
	var s harness.Session
	wait.Eventually(t, "session under the new gate", func(context.Context) (err error) {
		s, err = demo.Open(t, demo.Edges[0], token, demo.Video)
		return err
	})
	for _, url := range []string{keyOf(s.HLS), keyOf(demo.elsewhere(s.HLS))} {
		if err := demo.Served(t.Context(), url); err != nil {
			t.Error(err)
		}
	}
}

func TestGateWithAWalletAddressAsContractIsRejected(t *testing.T) {
	demo := shared(t)
	alice := demo.alice
	gate := map[string]any{"any": []any{map[string]any{"erc721": map[string]any{"chain": demo.ChainID, "contract": alice.Address}}}}
	err := demo.Creator(t).Call(t.Context(), http.MethodPut, "/v1/videos/"+demo.Video+"/gate", gate, nil)
	if fault.KindOf(err) != fault.Invalid || fault.FieldOf(err) != "/any/0/erc721/contract" || !strings.Contains(err.Error(), "there is no contract at this address") {
		t.Errorf("field %q: %v", fault.FieldOf(err), err)
	}
}
