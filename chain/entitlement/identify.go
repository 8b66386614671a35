package entitlement

import (
	"context"
	"math/big"
	"time"

	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// supplyCall is totalSupply().
const supplyCall = "\x18\x16\x0d\xdd"

// Identify returns what is at addresses of a chain, in their order: the kind of contract, and what it
// says about itself. id may be the id of a token that they have. It does not add the contracts to those
// that are watched. It fails with Stale if the chain cannot be read.
func (d *Decider) Identify(ctx context.Context, chain model.ChainID, all []model.Address, id string) ([]model.ContractFacts, error) {
	const op = "chain/entitlement.Identify"
	w, err := d.watcher(chain)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	if err := w.AwaitHead(ctx, time.Now()); err != nil { // the contract may be new
		return nil, fault.Wrap(op, err)
	}
	v := w.View()
	var ids []string
	if id != "" {
		ids = []string{id}
	}
	var calls []rpc.Call
	for _, a := range all {
		calls = append(calls, inspectCall(a, ids, v.Head.Hash), rpc.Call{Block: v.Head.Hash, Data: balanceCode(a)})
		for _, data := range []string{nameCall, symbolCall, supplyCall, decimalsCall} {
			calls = append(calls, rpc.Call{Block: v.Head.Hash, To: a, Data: []byte(data), Bulk: true})
		}
	}
	results, err := w.ReadApart(ctx, calls)
	if err != nil {
		return nil, fault.As(op, fault.Stale, err)
	}
	each := len(calls) / max(len(all), 1)
	out := make([]model.ContractFacts, len(all))
	for i := range all {
		r := results[i*each : (i+1)*each]
		t, ok := traitsOf(r[0])
		if !ok {
			return nil, fault.New(op, fault.Stale, "%v: cannot identify the contract at %v: %v", w.Chain(), all[i], r[0].Err)
		}
		out[i] = model.ContractFacts{Kind: t.kind(), Rentable: t.any(saysERC4907 | userAnswers), Expiring: t.any(saysERC5643 | expiresAnswers)}
		if out[i].Kind == model.KindNothing && hasAmount(r[1]) {
			out[i].Kind = model.KindWallet
		}
		if out[i].IsToken() {
			describeContract(&out[i], r[2:])
		}
	}
	return out, nil
}

// KindOf returns the kind of an address without a watcher. simulate must run creation code in an eth_call.
func KindOf(a model.Address, simulate func(code []byte) ([]byte, error)) (string, error) {
	result, err := simulate(inspectCall(a, nil, model.Hash{}).Data)
	if err != nil {
		return "", err
	}

	t, ok := traitsOf(rpc.Result{Data: result})
	if !ok {
		return "", fault.New("chain/entitlement.KindOf", fault.Unavailable, "cannot identify the contract at %v", a)
	}
	return t.kind(), nil
}

// describeContract adds what the contract says about itself: name, symbol, supply and decimals.
func describeContract(f *model.ContractFacts, r []rpc.Result) {
	text := func(r rpc.Result) string {
		if r.Err != nil || r.Reverted || len(r.Data) == 0 {
			return ""
		}
		return shownText(r.Data)
	}
	f.Name, f.Symbol = text(r[0]), text(r[1])
	if r[2].Err == nil && !r[2].Reverted {
		f.Supply = decimal(r[2].Data)
	}
	if d := r[3]; (f.Kind == model.KindERC20 || f.Kind == model.KindERC721) && isWord(d) && isUint8(d.Data, int(d.Data[word-1])) {
		f.Decimals = int(d.Data[word-1])
	}
}

// hasAmount reports whether a call returned a number above 0.
func hasAmount(r rpc.Result) bool { return isWord(r) && new(big.Int).SetBytes(r.Data).Sign() > 0 }

// kind returns what the address is, in the words of model.ContractFacts. A contract of two kinds counts
// as the first one.
func (t traits) kind() string {
	switch {
	case t.any(delegatedEOA):
		return model.KindWallet
	case !t.any(hasCode):
		return model.KindNothing
	case t.any(saysERC721 | ownerAnswers):
		return model.KindERC721
	case t.any(saysERC1155):
		return model.KindERC1155
	case t.any(balanceAnswers) && t.any(allowanceAnswers|hasDecimals):
		return model.KindERC20
	case t.any(unitsAnswer):
		return model.KindERC1155
	case t.any(balanceAnswers):
		return model.KindERC721
	}
	return model.KindOther
}
