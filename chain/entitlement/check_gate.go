package entitlement

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/chain/watch"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
)

const (
	// deploymentWait is how long to wait for a contract that does not exist yet.
	deploymentWait = 2 * time.Second
	// headWait is how long to wait for a fresh confirmation of a chain's head.
	headWait = time.Second
)

// gateContract is a contract that a gate names.
type gateContract struct {
	pointer  string // JSON pointer of the address
	rule     string // kind of the rule
	chain    model.ChainID
	contract model.Address
	ids      []string
}

// Check finds reasons why nobody, or none of the intended viewers, could pass a gate: a contract
// is of another kind than its rule reads, or the providers do not keep the state that its
// confirmations need. It fails with Stale if a chain does not answer before ctx ends.
func (d *Decider) Check(ctx context.Context, g model.Gate) ([]model.GateFault, error) {
	const op = "chain/entitlement.Check"
	all := gateContracts(g.Rule, "")
	if g.Bound != nil {
		for i, a := range g.Bound.Accounts { // the collections whose tokens own accounts
			all = append(all, gateContract{fmt.Sprintf("/token_bound/%d/contract", i), "erc721", a.Chain, a.Contract, a.TokenIDs})
		}
	}

	faults := make([][]model.GateFault, len(g.Chains()))
	chains, ctx := errgroup.WithContext(ctx)
	for i, c := range g.Chains() {
		here := slices.DeleteFunc(slices.Clone(all), func(n gateContract) bool { return n.chain != c })
		chains.Go(func() (err error) {
			faults[i], err = d.checkChain(ctx, g, c, here)
			return err
		})
	}
	if err := chains.Wait(); err != nil {
		return nil, fault.Wrap(op, err)
	}
	return slices.Concat(faults...), nil
}

// checkChain is Check for the contracts and the confirmations of one chain.
func (d *Decider) checkChain(ctx context.Context, g model.Gate, c model.ChainID, contracts []gateContract) ([]model.GateFault, error) {
	w, err := d.watcher(c)
	if err != nil {
		return nil, err
	}

	faults, empty, err := checkContracts(ctx, w, g, contracts)
	if empty && err == nil {
		// The creator may have deployed the contract a moment ago through another provider.
		wait := deploymentWait
		if by, ok := ctx.Deadline(); ok {
			wait = min(wait, time.Until(by)/2)
		}
		time.Sleep(wait)
		faults, _, err = checkContracts(ctx, w, g, contracts)
	}
	if err != nil {
		return nil, err
	}

	deep, err := checkConfirmations(ctx, w, g)
	if deep != nil {
		faults = append(faults, *deep)
	}
	return faults, err
}

// gateContracts lists the contracts of a rule; at is the rule's JSON pointer.
func gateContracts(r model.Rule, at string) (out []gateContract) {
	for kind, rules := range map[string][]model.Rule{"any": r.Any, "all": r.All} {
		for i, sub := range rules {
			out = append(out, gateContracts(sub, fmt.Sprintf("%s/%s/%d", at, kind, i))...)
		}
	}
	add := func(rule string, chain model.ChainID, contract model.Address, ids ...string) {
		out = append(out, gateContract{at + "/" + rule + "/contract", rule, chain, contract, ids})
	}
	switch {
	case r.ERC721 != nil:
		add("erc721", r.ERC721.Chain, r.ERC721.Contract, r.ERC721.TokenIDs...)
	case r.ERC1155 != nil:
		add("erc1155", r.ERC1155.Chain, r.ERC1155.Contract, r.ERC1155.TokenID)
	case r.ERC20 != nil:
		add("erc20", r.ERC20.Chain, r.ERC20.Contract)
	case r.User != nil:
		add("erc4907_user", r.User.Chain, r.User.Contract, r.User.TokenIDs...)
	case r.Subscription != nil:
		add("erc5643", r.Subscription.Chain, r.Subscription.Contract, r.Subscription.TokenIDs...)
	}
	return out
}

// checkContracts checks the contracts of one chain, and reports whether an address had no code.
func checkContracts(ctx context.Context, w *watch.Watcher, g model.Gate, all []gateContract) (out []model.GateFault, empty bool, err error) {
	const op = "chain/entitlement.checkContracts"
	at, err := freshHead(ctx, w, g.MaxStaleness)
	if err != nil {
		return nil, false, err
	}
	calls := make([]rpc.Call, 2*len(all))
	for i, n := range all {
		calls[i] = inspectCall(n.contract, n.ids, at.head.Hash)
		calls[len(all)+i] = rpc.Call{Block: at.head.Hash, To: n.contract, Data: []byte(punkOwner("0")), Bulk: true}
	}
	results, err := w.ReadApart(ctx, calls)
	if err != nil {
		return nil, false, err
	}
	for i, n := range all {
		t, ok := traitsOf(results[i])
		if !ok {
			return nil, false, fault.New(op, fault.Stale, "contract %s on %v could not be read: %v", evm.Checksum(n.contract), w.Chain(), results[i].Err)
		}
		empty = empty || !t.any(hasCode)
		if why := cmp.Or(t.mismatch(n.rule), t.whyUnreadable(n, isWord(results[len(all)+i]))); why != "" {
			out = append(out, model.GateFault{At: n.pointer, Detail: fmt.Sprintf("%s on %v: %s", evm.Checksum(n.contract), w.Chain(), why)})
		}
	}
	return out, empty, nil
}

// freshHead waits for a head that was requested after the call began. After headWait, one that is
// recent enough for the gate will do.
func freshHead(ctx context.Context, w *watch.Watcher, staleness time.Duration) (readPoint, error) {
	waiting, cancel := context.WithTimeout(ctx, headWait)
	defer cancel()
	_ = w.Refresh(waiting)

	return awaitHead(ctx, w, model.BlockRef{}, staleness)
}
