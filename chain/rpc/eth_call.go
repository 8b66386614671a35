package rpc

import (
	"context"
	"slices"

	"github.com/ethereum/go-ethereum/common/hexutil"
	gethrpc "github.com/ethereum/go-ethereum/rpc"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// callsPerMulticall bounds one aggregate3.
	callsPerMulticall = 250
	// splitInto is the number of groups into which the calls of a group are split if some have to
	// be repeated: after three rounds, each of 250 calls is alone.
	splitInto = 8
	// maxReadRounds bounds how often calls are repeated.
	maxReadRounds = 10
)

// Call is a read of a contract at a block. Without To, Data runs as the code of a contract
// creation, and its return value is the result.
type Call struct {
	Block model.Hash
	To    model.Address
	Data  []byte
	// Gas is the call's gas limit if it needs more than usual. The call then gets an eth_call of
	// its own, so that it cannot leave others without gas.
	Gas uint64
	// Bulk lets the call share a request with calls of other contracts, by code that gives each
	// its own gas. So a call that reverts need not be repeated. Use it for reads that admit no viewer.
	Bulk bool
}

func (c Call) needsOwnRequest() bool { return c.Gas != 0 || c.To.IsZero() }

// Result is the outcome of a Call. With Err, the provider could not answer (Stale if it does not
// consider the block canonical). Without Err, Reverted means that the contract reverted. An
// address without code returns empty Data.
type Result struct {
	Data     []byte
	Reverted bool
	Err      error
}

// Read makes the calls, each at its own block hash, in as few requests as the provider allows: a
// multicall per contract and block if possible, otherwise a batch of single calls. Contracts do
// not share a multicall, because one that burns all gas would make the others' calls fail, and a
// viewer would lose a right. Calls of one contract do share it; those that may have been left
// without gas are repeated separately. Calls with Bulk share requests whatever they call. An error
// of Read itself means that the provider failed as a whole.
func (c *Client) Read(ctx context.Context, calls []Call) ([]Result, error) {
	const op = "chain/rpc.Read"
	out := make([]Result, len(calls))
	calls = c.allowBulk(calls)
	todo := groups(calls, c.readMode != SingleCalls)
	for round := 0; len(todo) > 0; round++ {
		under := make([]pendingCall, len(todo))
		elems := make([]gethrpc.BatchElem, len(todo))
		for n, g := range todo {
			under[n] = c.pack(calls, g)
			elems[n] = under[n].elem
		}
		err := c.batch(ctx, elems)
		if err != nil && round == 0 {
			return nil, fault.Wrap(op, err)
		}
		todo = nil
		for n, s := range under {
			if s.elem = elems[n]; err != nil { // earlier results stay
				s.elem.Error = err
			}
			if s.bulk {
				todo = append(todo, c.unpackBulk(calls, s, out)...)
			} else {
				todo = append(todo, c.unpack(ctx, s, out)...)
			}
		}
		if round == maxReadRounds {
			for _, g := range todo {
				setErrors(out, g, fault.New(op, fault.Unavailable, "provider %s: a call ran out of gas %d times", c.Host(), round+1))
			}
			break
		}
	}
	return out, nil
}

// setErrors records an error as the result of some calls.
func setErrors(out []Result, which []int, err error) {
	for _, i := range which {
		out[i] = Result{Err: fault.As("chain/rpc.Read", fault.Stale, err)}
	}
}

// groups forms the calls that can share an eth_call: those of one contract at one block, bulk
// calls at one block, or each call alone.
func groups(calls []Call, multi bool) [][]int {
	type place struct {
		block model.Hash
		to    model.Address
	}
	var out [][]int
	open := map[place]int{}
	for i, c := range calls {
		if c.needsOwnRequest() {
			out = append(out, []int{i})
			continue
		}
		if c.Bulk {
			c.To = model.Address{}
		}
		g, ok := open[place{c.Block, c.To}]
		if !ok || !multi || len(out[g]) >= callsPerMulticall {
			g = len(out)
			open[place{c.Block, c.To}] = g
			out = append(out, nil)
		}
		out[g] = append(out[g], i)
	}
	return out
}

// pendingCall is an eth_call for one or several calls.
type pendingCall struct {
	calls     []int // their indexes
	call      Call  // the eth_call itself
	multi     bool
	bulk      bool
	wantedGas uint64 // what the code of all calls may use
	gas       uint64 // the gas limit that was sent
	elem      gethrpc.BatchElem
}

// pack makes one eth_call of a group.
func (c *Client) pack(calls []Call, group []int) pendingCall {
	s := pendingCall{calls: group, call: calls[group[0]], wantedGas: uint64(len(group)+1) * callGas}
	if s.call.Gas != 0 {
		s.wantedGas = s.call.Gas
	}
	s.bulk = s.call.Bulk
	if s.multi = c.readMode != SingleCalls && !s.call.needsOwnRequest(); s.bulk {
		s.wantedGas += bulkOverheadGas
		s.call = Call{Block: s.call.Block, Data: packBulk(pick(calls, group))}
	} else if s.multi {
		s.call = Call{Block: s.call.Block, To: chains.Multicall(), Data: packAggregate3(pick(calls, group))}
	}
	s.gas = c.limits.gasFor(s.wantedGas, len(s.call.Data))
	s.elem = ethCall(s.call, s.gas)
	if s.multi && !s.bulk && c.readMode == InjectedMulticall {
		s.elem.Args = append(s.elem.Args, injectMulticall())
	}
	return s
}

func pick(calls []Call, which []int) []Call {
	out := make([]Call, len(which))
	for k, i := range which {
		out[k] = calls[i]
	}
	return out
}

// unpack stores the results of a group in out, and returns groups of calls to repeat.
func (c *Client) unpack(ctx context.Context, s pendingCall, out []Result) (again [][]int) {
	if s.elem.Error == nil {
		return c.results(ctx, s, out)
	}
	m := classifyError("eth_call", s.elem.Error)
	if m == classUnknown && c.isUnknownRevert(ctx, s) {
		m = classReverted
	}
	switch {
	case m == classGasAboveCap && s.gas > minGas:
		c.limits.gasRejected(s.gas)
		return [][]int{s.calls}
	case m != classReverted && m != classOutOfGas && m != classDataUnaffordable:
		setErrors(out, s.calls, s.elem.Error)
		return nil
	}
	for _, i := range s.calls {
		out[i] = Result{Reverted: true}
	}
	if m == classReverted && !s.multi && revertData(s.elem.Error) {
		return nil // the contract returned a reason
	}
	return c.retryFailed(ctx, s, s.calls, out)
}

// results decodes a successful eth_call.
func (c *Client) results(ctx context.Context, s pendingCall, out []Result) (again [][]int) {
	data := *s.elem.Result.(*hexutil.Bytes)
	if !s.multi {
		out[s.calls[0]] = Result{Data: data}
		return nil
	}
	results, err := unpackAggregate3(data, len(s.calls))
	if err != nil {
		setErrors(out, s.calls, err)
		return nil
	}
	// A call that runs out of gas returns nothing. Calls that failed after it may have had too
	// little gas, even if they returned a reason.
	var doubtful []int
	for k, i := range s.calls {
		out[i] = results[k]
		if results[k].Reverted && (len(results[k].Data) == 0 || len(doubtful) > 0) {
			doubtful = append(doubtful, i)
		}
	}
	if len(doubtful) == 0 {
		return nil
	}
	return c.retryFailed(ctx, s, doubtful, out)
}

// retryFailed handles calls that failed and may not have had enough gas. It returns them in
// smaller groups, or to be repeated with more gas; if neither helps, the contract itself failed.
func (c *Client) retryFailed(ctx context.Context, s pendingCall, doubtful []int, out []Result) [][]int {
	unpaid := classifyError("eth_call", s.elem.Error) == classDataUnaffordable
	if len(s.calls) > 1 && !unpaid {
		return split(doubtful)
	}
	if unpaid || c.chain.GasPaysData() && c.limits.isFeeUnknown(s.call.Block) {
		if err := c.measureGas(ctx, s); err != nil {
			setErrors(out, doubtful, err)
			return nil
		}
	}
	switch {
	case c.limits.gasFor(s.wantedGas, len(s.call.Data)) > s.gas:
		return [][]int{doubtful}
	case unpaid && len(s.calls) > 1:
		return split(doubtful) // less data costs less
	case unpaid:
		setErrors(out, doubtful, fault.New("chain/rpc.again", fault.Unavailable, "provider %s: %d gas is not enough for the data of a call: %w", c.Host(), s.gas, s.elem.Error))
	}
	return nil // the calls had all the gas that they may use
}

// split divides a group into smaller ones.
func split(group []int) [][]int {
	return slices.Collect(slices.Chunk(group, (len(group)+splitInto-1)/splitInto))
}

// ethCall encodes a call at a block that must be canonical (EIP-1898).
func ethCall(c Call, gas uint64) gethrpc.BatchElem {
	msg := map[string]any{"data": hexutil.Bytes(c.Data), "gas": hexutil.Uint64(gas)}
	if !c.To.IsZero() {
		msg["to"] = c.To
	}
	at := map[string]any{"blockHash": c.Block, "requireCanonical": true}
	return gethrpc.BatchElem{Method: "eth_call", Args: []any{msg, at}, Result: new(hexutil.Bytes)}
}
