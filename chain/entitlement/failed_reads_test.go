package entitlement

import (
	"context"
	"errors"
	"testing"

	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// partialSource is a chain whose provider fails at some contracts. Every wallet holds 1 token of
// each other contract.
type partialSource struct {
	fails map[model.Address]bool
	rung  int
}

func (p *partialSource) CheckHead() { p.rung++ }
func (p *partialSource) ReceivedTokens(context.Context, model.Address, model.Wallet, model.Tenure) ([]string, error) {
	return nil, nil
}
func (p *partialSource) Read(_ context.Context, calls []rpc.Call) (out []rpc.Result, _ error) {
	for _, c := range calls {
		if p.fails[c.To] {
			out = append(out, rpc.Result{Err: errors.New("execution timeout")})
		} else {
			out = append(out, number(1))
		}
	}
	return out, nil
}

// A contract that a provider cannot call must not keep the rights of other gates from being
// rechecked.
func TestFailedReadAffectsOnlyItsOwnRights(t *testing.T) {
	bad := model.Address{0xbb}
	rights := []Right{{Gate: model.Gate{Rule: tokens(1)}, Wallet: alice}, {Gate: model.Gate{Rule: model.Rule{ERC721: &model.ERC721Rule{Chain: 1, Contract: bad, Min: 1}}}, Wallet: alice}}
	from := &partialSource{fails: map[model.Address]bool{bad: true}}
	points := []readPoint{{source: from, head: model.BlockRef{Chain: 1, Number: 7}, allowFailures: true}}
	all, err := evaluateAll(t.Context(), rights, points)
	if err != nil {
		t.Fatal(err)
	}
	d, err := New()
	if err != nil {
		t.Fatal(err)
	}
	if got := d.verdicts(t.Context(), rights, all); got[0] == nil || !got[0].Allowed || got[1] != nil {
		t.Errorf("%+v", got)
	}
	// If every read fails, the block is the cause: most likely it was replaced by a reorg.
	from.fails[pass] = true
	if _, err := evaluateAll(t.Context(), rights, points); fault.KindOf(err) != fault.Stale || from.rung == 0 {
		t.Errorf("%v, rung %d times", err, from.rung)
	}
}

func (*partialSource) SeenTokens(model.Address, model.Wallet) []string { return nil }
