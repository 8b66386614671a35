package entitlement_test

import (
	"context"
	"fmt"
	"math/big"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/ethereum/go-ethereum/common"

	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// check checks a gate at the chain's head or later.
func (w *world) check(t *testing.T, g model.Gate) []model.GateFault {
	t.Helper()
	w.decide(t, model.Gate{Rule: w.rule(0).Rule, MaxStaleness: time.Minute}, w.bob) // waits for the head
	ctx, cancel := context.WithTimeout(t.Context(), 20*time.Second)
	defer cancel()
	out, err := w.decider.Check(ctx, g)
	if err != nil {
		t.Fatal(err)
	}
	return out
}

// kinds are rules of every kind for a contract.
func kinds(at model.Address) map[string]model.Rule {
	return map[string]model.Rule{
		"erc721":       {ERC721: &model.ERC721Rule{Chain: chainID, Contract: at, Min: 1}},
		"erc1155":      {ERC1155: &model.ERC1155Rule{Chain: chainID, Contract: at, TokenID: "5", Min: 1}},
		"erc20":        {ERC20: &model.ERC20Rule{Chain: chainID, Contract: at, Min: "1"}},
		"erc4907_user": {User: &model.TimedRule{Chain: chainID, Contract: at}},
		"erc5643":      {Subscription: &model.TimedRule{Chain: chainID, Contract: at}},
	}
}

func TestCheckFindsContractsOfTheWrongKind(t *testing.T) {
	everywhere(t, func(t *testing.T, w *world) {
		deploy := func(code string, args ...byte) model.Address {
			return w.send(t, nil, append(common.FromHex(code), args...))
		}
		me := common.Address(w.me())
		runs := deploy(bindings.RunsMetaData.Bin, bindings.NewRuns().PackConstructor(me, big.NewInt(3), me, big.NewInt(1))...)
		kitties := deploy(bindings.KittiesMetaData.Bin)
		w.send(t, &kitties, bindings.NewKitties().PackMint(me, big.NewInt(1)))
		for name, tc := range map[string]struct {
			at  model.Address
			fit []string          // kinds of rules that accept the contract
			why map[string]string // part of the refusal by the other kinds
		}{
			"AccessPass":                      {w.pass, []string{"erc721", "erc4907_user", "erc5643"}, map[string]string{"erc20": "ERC-721 collection", "erc1155": "ERC-721 collection"}},
			"a plain collection":              {runs, []string{"erc721"}, map[string]string{"erc20": "ERC-721 collection", "erc4907_user": "does not support ERC-4907", "erc5643": "does not support subscriptions"}},
			"a collection older than ERC-165": {kitties, []string{"erc721"}, map[string]string{"erc20": "ERC-721 collection", "erc1155": "ERC-721 collection"}},
			"a collection without tokens":     {deploy(bindings.KittiesMetaData.Bin), []string{"erc721", "erc20"}, nil},
			"a coin":                          {deploy(bindings.CoinMetaData.Bin), []string{"erc20"}, map[string]string{"erc721": "ERC-20 token", "erc1155": "ERC-20 token", "erc4907_user": "ERC-20 token"}},
			"ERC-1155 contract":               {deploy(bindings.TicketsMetaData.Bin), []string{"erc1155"}, map[string]string{"erc721": "ERC-1155 contract", "erc20": "ERC-1155 contract"}},
			"a smart wallet":                  {deploy(bindings.WalletMetaData.Bin, bindings.NewWallet().PackConstructor(me)...), nil, map[string]string{"erc721": "may be a wallet", "erc20": "may be a wallet"}},
			"a contract that burns all gas":   {deploy(bindings.HostileMetaData.Bin, bindings.NewHostile().PackConstructor(0)...), nil, nil},
			"a wallet":                        {w.bob, nil, map[string]string{"erc721": "there is no contract", "erc20": "there is no contract"}},
		} {
			var all []model.Rule
			var pointers []string
			for kind, rule := range kinds(tc.at) {
				pointers = append(pointers, fmt.Sprintf("/any/%d/%s/contract", len(all), kind))
				all = append(all, rule)
			}
			found := map[string]string{}
			for _, f := range w.check(t, gateOf(model.Rule{Any: all})) {
				found[f.At] = f.Detail
			}
			for _, at := range pointers {
				kind := strings.Split(at, "/")[3]
				switch why, refused := found[at]; {
				case refused == slices.Contains(tc.fit, kind):
					t.Errorf("%s: %s refused: %t, %s", name, kind, refused, why)
				case !strings.Contains(why, tc.why[kind]):
					t.Errorf("%s: %s: %s, want %q", name, kind, why, tc.why[kind])
				}
			}
		}
	})
}

// A creator may set the gate right after deploying the contract.
func TestCheckSeesAContractOfTheNewestBlock(t *testing.T) {
	w := begin(t)
	w.decide(t, w.rule(0), w.bob)
	for range 5 {
		coin := w.send(t, nil, common.FromHex(bindings.CoinMetaData.Bin))
		if faults, err := w.decider.Check(t.Context(), gateOf(kinds(coin)["erc20"])); err != nil || len(faults) != 0 {
			t.Errorf("%+v, %v", faults, err)
		}
	}
}

func TestCheckReturnsJSONPointers(t *testing.T) {
	w := begin(t)
	good, bad := w.rule(0).Rule, kinds(w.bob)["erc20"]
	g := gateOf(model.Rule{Any: []model.Rule{good, {All: []model.Rule{good, bad}}, {Allow: []model.Wallet{w.bob}}}})
	g.Bound = &model.Bound{Accounts: []model.BoundAccounts{{Chain: chainID, Contract: w.pass}, {Chain: chainID, Contract: w.bob}}}
	faults := w.check(t, g)
	if len(faults) != 2 || faults[0].At != "/any/1/all/1/erc20/contract" || faults[1].At != "/token_bound/1/contract" {
		t.Errorf("%+v", faults)
	}
	elsewhere := w.rule(0)
	elsewhere.Rule.ERC721.Chain = 5
	if faults, err := w.decider.Check(t.Context(), elsewhere); fault.KindOf(err) != fault.Stale {
		t.Errorf("unwatched chain: %+v, %v", faults, err)
	}
}

// The dev chain keeps the state of its last 128 blocks, as most providers do.
func TestCheckFindsConfirmationsBeyondTheProvidersState(t *testing.T) {
	w := begin(t)
	w.mint(t, "1")
	for range 330 {
		if _, err := w.chain.Commit(); err != nil {
			t.Fatal(err)
		}
	}
	if faults := w.check(t, w.rule(100, "1")); len(faults) != 0 {
		t.Errorf("100 confirmations: %+v", faults)
	}
	deep := w.rule(300, "1")
	faults := w.check(t, deep)
	if len(faults) != 1 || faults[0].At != "/confirmations/31337" || !strings.Contains(faults[0].Detail, "lower the confirmations to 100, or put an archive node") {
		t.Errorf("300 confirmations: %+v", faults)
	}
	// The gate may have been set with another provider.
	v := w.decide(t, deep, w.alice.Address())
	if v.Allowed || !v.Pending || !strings.Contains(v.Reason, "holds token 1") || !strings.Contains(v.Reason, "does not keep the state of 300 blocks ago") || !strings.Contains(v.Satisfy, "archive node") {
		t.Errorf("owner: %+v", v)
	}
	if v := w.decide(t, deep, w.bob); v.Allowed || v.Pending || !strings.Contains(v.Satisfy, "hold token 1") {
		t.Errorf("another wallet: %+v", v)
	}
	e, err := w.explain(t, deep, w.alice.Address())
	if err != nil || e.Verdict.Allowed || len(e.Reads) != 5 || !strings.Contains(e.Reads[3].Answer, "does not keep the state") {
		t.Errorf("explanation: %+v, %v", e, err)
	}
}
