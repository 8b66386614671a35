package entitlement

import (
	"context"
	"slices"
	"sync"

	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/model"
)

// detailCall is a call without its block. Without to, data runs as code.
type detailCall struct {
	chain model.ChainID
	to    model.Address
	data  string
}

// detail is a call that describes something to people. take gets a result that did not fail.
type detail struct {
	call detailCall
	take func(data []byte)
}

// detailReader reads details at one block for each chain, and repeats no call that was answered.
type detailReader struct {
	points  []readPoint
	answers map[detailCall]rpc.Result
}

func newDetailReader(points []readPoint) detailReader {
	return detailReader{points, map[detailCall]rpc.Result{}}
}

// read gives the details their results, in one round trip for all chains.
func (r detailReader) read(ctx context.Context, wanted []detail) {
	missing := map[model.ChainID][]detailCall{}
	for _, d := range wanted {
		if r.lacks(d) {
			missing[d.call.chain] = append(missing[d.call.chain], d.call)
		}
	}

	results := make([][]rpc.Result, len(r.points))
	var chains sync.WaitGroup
	for i, p := range r.points {
		chains.Go(func() { results[i] = p.readDetails(ctx, missing[p.head.Chain]) })
	}
	chains.Wait()

	for i, p := range r.points {
		for k, result := range results[i] {
			if result.Err == nil {
				r.answers[missing[p.head.Chain][k]] = result
			}
		}
	}
	for _, d := range wanted {
		if answer := r.answers[d.call]; !answer.Reverted && len(answer.Data) > 0 {
			d.take(answer.Data)
		}
	}
}

// lacks reports whether the provider has not answered a call. A revert is an answer.
func (r detailReader) lacks(d detail) bool {
	_, isAnswered := r.answers[d.call]
	return !isAnswered
}

func (r detailReader) lacksAny(details []detail) bool { return slices.ContainsFunc(details, r.lacks) }

// readDetails returns nothing if the provider fails. Contracts lack many of the functions, so the calls are made in
// bulk, where a revert costs no further round trip.
func (p readPoint) readDetails(ctx context.Context, wanted []detailCall) []rpc.Result {
	calls := make([]rpc.Call, len(wanted))
	for i, c := range wanted {
		calls[i] = rpc.Call{Block: p.head.Hash, To: c.to, Data: []byte(c.data), Bulk: true}
	}
	results, err := p.source.Read(ctx, calls)
	if err != nil {
		return nil
	}
	return results
}
