package e2e

import (
	"net/http"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// mute is the bytecode of a contract whose balanceOf returns a number, at first 1. Any word sent
// to the contract replaces the number. It emits no events.
const mute = "0x6001600055602f8060106000396000f3" + "36602014602757" + "60003560e01c6370a0823114601b57" + "60006000fd" +
	"5b60005460005260206000f3" + "5b60003560005500"

// TestRightLostWithoutAnEventEndsTheSession checks that this happens within the gate's recheck
// interval.
func TestRightLostWithoutAnEventEndsTheSession(t *testing.T) {
	demo := shared(t)
	alice, bob := demo.alice, demo.bob
	chain := demo.onChain(t)
	contract := chain.deploy(alice, mute, nil)
	const recheck = 4 * time.Second
	demo.gated(t, map[string]any{"recheck": recheck.String(),
		"erc721": map[string]any{"chain": demo.ChainID, "contract": contract.Hex()}})
	s := demo.Watch(t, demo.Edges[0], bob)
	events := demo.Events(t, s)
	awaitState(t, events, model.Active)
	if err := demo.Served(t.Context(), s.HLS); err != nil {
		t.Fatal(err)
	}
	chain.send(alice, &contract, make([]byte, 32))
	ended := time.Now()
	info := awaitState(t, events, model.RevokedState)
	t.Logf("detected after %v", time.Since(ended).Round(time.Millisecond))
	if late := time.Since(ended); tooLate(late - recheck) {
		t.Errorf("detected after %v, recheck is %v", late, recheck)
	}
	if info.Reason != "right-lost" || info.Receipt == nil || info.Receipt.Decision != model.Revoked {
		t.Errorf("told %+v", info)
	}
	if err := demo.Refused(t.Context(), s.HLS, http.StatusForbidden, "right-lost"); err != nil {
		t.Error(err)
	}
}
