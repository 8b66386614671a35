package watch

import (
	"slices"

	"github.com/streamgate/streamgate/chain/rpc"
)

// maxBloomContracts is the number of contracts up to which a block's bloom filter is tested, which
// takes a millisecond. With more contracts, most blocks have an event of at least one.
const maxBloomContracts = 2_000

// mayHaveLogs reports whether a block may have logs that match a filter. Blooms count only on
// chains where they are reliable.
func (w *Watcher) mayHaveLogs(h rpc.Header, f rpc.Filter) bool {
	if len(f.Contracts) == 0 {
		return false
	}
	return !w.chain.Bloom || h.Bloom == nil || len(f.Contracts) > maxBloomContracts || slices.ContainsFunc(f.Contracts, h.Bloom.MayContain)
}
