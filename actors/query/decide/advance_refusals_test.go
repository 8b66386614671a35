package decide

import (
	"context"
	"encoding/json"
	"slices"
	"testing"
	"testing/synctest"

	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"
	"google.golang.org/protobuf/proto"

	"github.com/streamgate/streamgate/actors/kit"
	"github.com/streamgate/streamgate/cluster/membership"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/proto/codec"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

// watcherAndEdge connects a watcher's Service and an edge's Client without a network. Its chain has one
// block, and the wallets in holders may watch.
type watcherAndEdge struct {
	service *Service
	client  *Client
	head    model.BlockRef
	holders map[model.Wallet]bool
	pending bool
	slow    bool
	asked   int // questions that the edge had to ask
}

var gateJSON = json.RawMessage(`{"erc721":{"chain":1,"contract":"0x00"}}`)

func newWatcherAndEdge() *watcherAndEdge {
	h := &watcherAndEdge{holders: map[model.Wallet]bool{}}
	h.service = NewService(kit.Kit{}, h, zap.NewNop(), NewMetrics(prometheus.NewRegistry()))
	h.client = NewClient(ClientConfig{}, h, h)
	return h
}

// Recheck is not used here.
func (h *watcherAndEdge) Recheck(context.Context, []model.Right, []model.BlockRef) ([]*model.Verdict, error) {
	return nil, nil
}

// Regate decides for each wallet.
func (h *watcherAndEdge) Regate(ctx context.Context, gate json.RawMessage, wallets []model.Wallet, atLeast []model.BlockRef) (out []*model.Verdict, err error) {
	for _, w := range wallets {
		v, err := h.Decide(ctx, gate, w, atLeast)
		if err != nil {
			return nil, err
		}
		out = append(out, &v)
	}
	return out, nil
}

// DecideMany is not used here.
func (h *watcherAndEdge) DecideMany(context.Context, json.RawMessage, []model.Wallet, []model.BlockRef) ([]model.Verdict, error) {
	return nil, nil
}

// DecideGates is not used here.
func (h *watcherAndEdge) DecideGates(context.Context, []json.RawMessage, model.Wallet) []model.GateAnswer {
	return nil
}

// CheckGate is not used here.
func (h *watcherAndEdge) CheckGate(context.Context, json.RawMessage) ([]model.GateFault, error) {
	return nil, nil
}

// Identify is not used here.
func (h *watcherAndEdge) Identify(context.Context, model.ChainID, []model.Address, string) ([]model.ContractFacts, error) {
	return nil, nil
}

// Explain is not used here.
func (h *watcherAndEdge) Explain(context.Context, json.RawMessage, model.Wallet, []model.BlockRef) (model.Explanation, error) {
	return model.Explanation{}, nil
}

func (h *watcherAndEdge) Decide(ctx context.Context, _ json.RawMessage, w model.Wallet, atLeast []model.BlockRef) (model.Verdict, error) {
	if h.slow {
		<-ctx.Done()
		return model.Verdict{}, ctx.Err()
	}
	if atLeast[0].Number > h.head.Number {
		return model.Verdict{}, fault.New("fake", fault.Stale, "block not reached")
	}
	return model.Verdict{Allowed: h.holders[w], Pending: h.pending, Reason: "holds none", Blocks: []model.BlockRef{h.head}}, nil
}

func (h *watcherAndEdge) DecideVouched(context.Context, json.RawMessage, model.Voucher, model.NodeName, []model.BlockRef) (model.Verdict, error) {
	return model.Verdict{}, fault.New("fake", fault.Unsupported, "not used here")
}

func (h *watcherAndEdge) Self() model.Node { return model.Node{Name: "edge"} }
func (h *watcherAndEdge) View() *membership.View {
	return &membership.View{Nodes: []model.Node{{Name: "watcher", Roles: []model.Role{model.WatcherRole}, Chains: []model.ChainID{1}}}}
}
func (h *watcherAndEdge) Ask(ctx context.Context, _ model.Node, _ string, m proto.Message) (proto.Message, error) {
	h.asked++
	return h.service.answerDecide(ctx, m.(*v1.DecideRequest), "edge")
}

// mine makes a block in which the pass moves.
func (h *watcherAndEdge) mine(from, to model.Wallet) model.OwnershipChange {
	h.head = model.BlockRef{Chain: 1, Number: h.head.Number + 1, Hash: model.Hash{byte(h.head.Number + 1)}}
	delete(h.holders, from)
	h.holders[to] = true
	return model.OwnershipChange{Block: h.head, From: from, To: to}
}

func (h *watcherAndEdge) decide(t *testing.T, w model.Wallet) model.Verdict {
	t.Helper()
	if v, ok := h.client.AdvanceRefusal(gateJSON, w, []model.BlockRef{h.head}); ok {
		return v
	}
	v, err := h.client.Decide(t.Context(), gateJSON, w, []model.BlockRef{h.head})
	if err != nil {
		t.Fatal(err)
	}
	return v
}

func (h *watcherAndEdge) changeWithRefusals(t *testing.T, c ...model.OwnershipChange) []*v1.Foretold {
	t.Helper()
	refusals := h.service.RefuseInAdvance(t.Context(), c)
	if err := h.client.TakeRefusals(refusals); err != nil {
		t.Fatal(err)
	}
	return refusals
}

var alice, bob = model.Wallet{0xa1}, model.Wallet{0xb0}

func TestRefusalIsSentWithTheTransfer(t *testing.T) {
	h := newWatcherAndEdge()
	h.mine(model.Wallet{}, alice)
	if !h.decide(t, alice).Allowed {
		t.Fatal("a holder is refused")
	}
	h.changeWithRefusals(t, h.mine(alice, bob))
	if v := h.decide(t, alice); v.Allowed || v.Block() != h.head || h.asked != 1 {
		t.Errorf("after %d questions: %+v", h.asked, v)
	}
	h.mine(bob, alice) // the refusal in advance no longer applies
	if v := h.decide(t, alice); !v.Allowed || h.asked != 2 {
		t.Errorf("after %d questions: %+v", h.asked, v)
	}
}

func TestEdgesThatAskedAreNamedWithTheTransfer(t *testing.T) {
	h := newWatcherAndEdge()
	h.mine(model.Wallet{}, alice)
	for _, edge := range []model.NodeName{"north", "south", "north"} {
		if _, err := h.service.answerDecide(t.Context(), &v1.DecideRequest{GateJson: gateJSON, Wallet: alice[:], MinBlocks: []*v1.BlockRef{codec.BlockRef(h.head)}}, edge); err != nil {
			t.Fatal(err)
		}
	}
	edges := h.service.Affected([]model.OwnershipChange{h.mine(alice, bob)})
	if slices.Sort(edges); !slices.Equal(edges, []model.NodeName{"north", "south"}) {
		t.Errorf("edges %v", edges)
	}
	if edges := h.service.Affected([]model.OwnershipChange{h.mine(bob, alice)}); len(edges) != 0 {
		t.Errorf("edges %v, but none asked about bob", edges)
	}
}

func TestRefusalOfAnotherBranchIsNotUsed(t *testing.T) {
	h := newWatcherAndEdge()
	h.mine(model.Wallet{}, alice)
	h.decide(t, alice)
	h.changeWithRefusals(t, h.mine(alice, bob))
	h.head.Hash[31] = 1 // a reorg without a transfer
	h.holders[alice] = true
	if v := h.decide(t, alice); !v.Allowed || h.asked != 2 {
		t.Errorf("after %d questions: %+v", h.asked, v)
	}
}

func TestOnlyDefiniteRefusalsAreSentInAdvance(t *testing.T) {
	h := newWatcherAndEdge()
	minted := h.mine(model.Wallet{}, alice)
	h.decide(t, alice)
	if refusals := h.changeWithRefusals(t, model.OwnershipChange{Block: h.head, From: alice, To: bob}); len(refusals) != 0 {
		t.Errorf("alice still holds a token, but refusals were sent: %v", refusals)
	}
	if refusals := h.changeWithRefusals(t, h.mine(bob, model.Wallet{0xcc})); len(refusals) != 0 {
		t.Errorf("no edge asked about bob: %v", refusals)
	}
	delete(h.holders, alice)
	h.pending = true
	if refusals := h.changeWithRefusals(t, model.OwnershipChange{Block: h.head, From: alice}); len(refusals) != 0 {
		t.Errorf("refusals for a right that lacks only confirmations: %v", refusals)
	}
	h.pending, minted.Undone, minted.Block = false, true, h.head
	if refusals := h.changeWithRefusals(t, minted); len(refusals) != 1 {
		t.Errorf("a reorg that undid alice's token: %v, want one refusal", refusals)
	}
}

func TestSlowAdvanceDecisionsAreGivenUp(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := newWatcherAndEdge()
		h.mine(model.Wallet{}, alice)
		h.decide(t, alice)
		h.slow = true
		if refusals := h.changeWithRefusals(t, h.mine(alice, bob)); len(refusals) != 0 {
			t.Errorf("%v", refusals)
		}
	})
}

func TestLateRefusalAnswersTheQuestionUnderWay(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := newWatcherAndEdge()
		h.mine(model.Wallet{}, alice)
		h.decide(t, alice)
		sold := h.mine(alice, bob)
		outdated := h.service.RefuseInAdvance(t.Context(), []model.OwnershipChange{sold})
		h.mine(bob, alice)
		refusals := h.service.RefuseInAdvance(t.Context(), []model.OwnershipChange{h.mine(alice, bob)})
		h.slow = true
		answer := make(chan model.Verdict, 1)
		go func() {
			v, _ := h.client.Decide(t.Context(), gateJSON, alice, []model.BlockRef{h.head})
			answer <- v
		}()
		for i, list := range [][]*v1.Foretold{outdated, refusals} {
			synctest.Wait()
			if err := h.client.TakeRefusals(list); err != nil {
				t.Fatal(err)
			}
			if synctest.Wait(); len(answer) != i {
				t.Fatalf("push %d: %d answers", i, len(answer))
			}
		}
		if v := <-answer; v.Allowed || v.Block() != h.head || len(h.client.refusals.waiting) != 0 {
			t.Errorf("%+v, with %d questions still waiting", v, len(h.client.refusals.waiting))
		}
	})
}

func TestSaleByAVaultAffectsTheEdgesOfItsDelegate(t *testing.T) {
	h, vault := newWatcherAndEdge(), model.Wallet{0x7a}
	h.service.recent.remember(&v1.DecideRequest{GateJson: gateJSON, Wallet: alice[:]}, model.Verdict{Holder: vault}, "north")
	sold := h.mine(vault, bob)
	if edges := h.service.Affected([]model.OwnershipChange{sold}); !slices.Equal(edges, []model.NodeName{"north"}) {
		t.Errorf("edges %v", edges)
	}
	h.changeWithRefusals(t, sold)
	if _, ok := h.client.AdvanceRefusal(gateJSON, alice, []model.BlockRef{h.head}); !ok {
		t.Error("the delegate is not refused in advance")
	}
}

func TestChangesAffectTheEdgesWhoseRightsRestOnThem(t *testing.T) {
	token, account := model.TokenRef{Chain: 1, Contract: model.Address{0xc0}, ID: "7"}, model.Wallet{0x7a}
	var crowd []model.OwnershipChange
	for i := range 2 * maxLosers {
		crowd = append(crowd, model.OwnershipChange{From: model.Wallet{0xee, byte(i), byte(i >> 8)}})
	}
	for name, c := range map[string]struct {
		gate    []byte
		verdict model.Verdict
		changes []model.OwnershipChange
	}{
		"an event that names only the token": {gateJSON, model.Verdict{Allowed: true, Tokens: []model.TokenRef{token}, Watch: []model.TokenRef{token}}, []model.OwnershipChange{{Token: token}}},
		"a sale by a token-bound account":    {gateJSON, model.Verdict{Allowed: true, Holders: []model.Wallet{account}}, []model.OwnershipChange{{From: account}}},
		"a large gate":                       {make([]byte, maxRecentGateBytes+1), model.Verdict{}, []model.OwnershipChange{{From: alice}}},
		"a sale after those of strangers":    {gateJSON, model.Verdict{}, append(crowd, model.OwnershipChange{From: alice})},
	} {
		h := newWatcherAndEdge()
		h.service.recent.remember(&v1.DecideRequest{GateJson: c.gate, Wallet: alice[:]}, c.verdict, "north")
		if edges := h.service.Affected(c.changes); !slices.Equal(edges, []model.NodeName{"north"}) {
			t.Errorf("%s: edges %v", name, edges)
		}
	}
}

func TestInvalidRefusalsAreRejected(t *testing.T) {
	h := newWatcherAndEdge()
	no := codec.Verdict(model.Verdict{Blocks: []model.BlockRef{{Chain: 1, Number: 1}}})
	for name, refusals := range map[string][]*v1.Foretold{
		"too many":   make([]*v1.Foretold, maxRefusals+1),
		"no digest":  {{Reply: no}},
		"no verdict": {{Question: make([]byte, 32), Reply: &v1.DecideReply{Blocks: []*v1.BlockRef{{Hash: []byte{1}}}}}},
	} {
		if err := h.client.TakeRefusals(refusals); err == nil {
			t.Errorf("%s: accepted", name)
		}
	}
	yes := codec.Verdict(model.Verdict{Allowed: true, Blocks: []model.BlockRef{{Chain: 1, Number: 1}}})
	if err := h.client.TakeRefusals([]*v1.Foretold{{Question: make([]byte, 32), Reply: yes}}); err != nil || h.client.refusals.byQuestion.Len() != 0 {
		t.Errorf("a grant was kept: %v", err)
	}
}
