package watch

import (
	"context"
	"slices"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/chain/events"
	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// maxReceived bounds the tokens of one wallet, newest first.
	maxReceived = 256
	// maxRangeReads bounds the requests for one wallet's history. With a provider that needs more,
	// a viewer would wait too long.
	maxRangeReads = 64
	// maxShortReads replaces it on short ranges, whose plans have few calls.
	maxShortReads = 4
	// maxReceivedWallets is the number of results that are cached, one for each wallet and
	// contract.
	maxReceivedWallets = 16_384
	// seedOverlap is how many blocks of a seed are read again, in case a lagging node had left out their logs.
	seedOverlap = 4
)

// receivedKey is a wallet and a contract.
type receivedKey struct {
	contract model.Address
	wallet   model.Wallet
	as       model.Tenure
}

// receivedTokens is what a wallet is known to have received.
type receivedTokens struct {
	ids []string
	// listedAt is the head up to which ids were complete, in that generation of the journal; zero if only logs have named some.
	listedAt   model.BlockRef
	generation uint64
}

// Seed lists the tokens that a wallet received up to a block, oldest first; ok is false if it does
// not know all of them.
type Seed func(contract model.Address, wallet model.Wallet) (ids []string, upTo uint64, ok bool)

// SeedReceivedTokens lets ReceivedTokens start where the seed ends, so that no viewer waits for a scan of the whole
// chain. Call it before the watcher is used.
func (w *Watcher) SeedReceivedTokens(s Seed) { w.seed = s }

// Search finds a wallet's tokens in the chain's state. It returns the candidates and more, and whether that is all.
type Search func(ctx context.Context, contract model.Address, wallet model.Wallet, as model.Tenure, candidates []string) ([]string, bool, error)

// SetSearch names what ReceivedTokens does while there is no seed, and the logs would take too long. Call it before the
// watcher is used.
func (w *Watcher) SetSearch(s Search) { w.search = s }

// ReceivedTokens lists up to 256 tokens of a contract, among which are those that a wallet owns or rents. The caller
// must read whether it still has them. The error is Unsupported if neither logs nor a search can find them.
func (w *Watcher) ReceivedTokens(ctx context.Context, contract model.Address, wallet model.Wallet, as model.Tenure) ([]string, error) {
	const op = "chain/watch.ReceivedTokens"
	logRange, err := w.LogRange(ctx)
	if err != nil {
		return nil, fault.As(op, fault.Stale, err)
	}
	key, view := receivedKey{contract, wallet, as}, w.View()
	known, _ := w.received.Get(key)
	if known.listedAt.Hash == view.Head.Hash {
		return known.ids, nil
	}

	ids, from := w.startOfList(key, known, view, logRange)
	received, err := w.receivedSince(ctx, key, from, view.Head.Number, logRange)
	ids = withIDs(ids, received)

	isAll := true
	if err != nil && fault.KindOf(err) == fault.Unsupported && w.search != nil {
		ids, isAll, err = w.search(ctx, contract, wallet, as, ids)
	}
	if err != nil {
		return nil, fault.Wrap(op, err)
	}

	return w.updateReceived(key, func(r *receivedTokens) {
		r.ids = withIDs(r.ids, ids)
		if isAll {
			r.listedAt, r.generation = view.Head, view.Generation
		}
	}), nil
}

// KnownTokens is ReceivedTokens without a call, if the wallet's tokens have been listed before. It lacks those that the
// wallet has received since in logs that were skipped or lost.
func (w *Watcher) KnownTokens(ctx context.Context, contract model.Address, wallet model.Wallet, as model.Tenure) ([]string, error) {
	if known, _ := w.received.Get(receivedKey{contract, wallet, as}); !known.listedAt.Hash.IsZero() {
		return known.ids, nil
	}
	return w.ReceivedTokens(ctx, contract, wallet, as)
}

// SeenTokens lists the tokens that a wallet is known to have received, without a call. Some may be missing.
func (w *Watcher) SeenTokens(contract model.Address, wallet model.Wallet) []string {
	known, _ := w.received.Get(receivedKey{contract, wallet, model.Owned})
	if w.seed == nil {
		return known.ids
	}
	seeded, _, _ := w.seed(contract, wallet)
	return withIDs(seeded, known.ids)
}

// startOfList returns the tokens that are known without a call, and the first block whose logs must be read. A reorg may
// have replaced the newest blocks of what is known. On short ranges they are too many to read again, but the seed follows reorgs.
func (w *Watcher) startOfList(key receivedKey, known receivedTokens, view *model.ChainView, logRange uint64) (ids []string, from uint64) {
	ids = known.ids
	listed, overlap := uint64(0), uint64(seedOverlap)
	if logRange == chains.LongRange {
		overlap = uint64(w.chain.UndoBlocks())
		if known.generation == view.Generation {
			listed = known.listedAt.Number
		}
	}

	if w.seed != nil {
		if seeded, upTo, ok := w.seed(key.contract, key.wallet); ok {
			ids = withIDs(ids, seeded)
			listed = max(listed, upTo)
		}
	}
	return ids, min(listed-min(listed, overlap), view.Head.Number)
}

// noteReceived adds a change's token to the lists of its recipient.
func (w *Watcher) noteReceived(c model.OwnershipChange) {
	if c.To.IsZero() || c.Token.ID == "" {
		return
	}

	for _, as := range []model.Tenure{model.Owned, model.Rented} {
		key := receivedKey{c.Token.Contract, c.To, as}
		if c.Token.ID != "0" || w.received.Contains(key) { // all transfers of a coin have that id, and would fill the cache
			w.updateReceived(key, func(r *receivedTokens) { r.ids = withIDs(r.ids, []string{c.Token.ID}) })
		}
	}
}

func (w *Watcher) updateReceived(key receivedKey, change func(*receivedTokens)) (ids []string) {
	w.receivedMu.Lock()
	defer w.receivedMu.Unlock()

	known, _ := w.received.Get(key)
	change(&known)
	w.received.Add(key, known)
	return known.ids
}

// withIDs moves or adds ids to the end of a list, and keeps its newest. The result is never nil, which would mean unknown.
func withIDs(known, newer []string) []string {
	ids := append([]string{}, known...)
	for _, id := range newer {
		ids = append(slices.DeleteFunc(ids, func(o string) bool { return o == id }), id)
		ids = ids[max(0, len(ids)-maxReceived):]
	}
	return ids
}

// receivedSince returns the tokens that a wallet received in a range of blocks, oldest first.
func (w *Watcher) receivedSince(ctx context.Context, key receivedKey, from, last, logRange uint64) (ids []string, _ error) {
	n, err := w.provider()
	if err != nil {
		return nil, err
	}

	logs, err := w.receivedLogs(ctx, n, key, from, last, logRange)
	for _, l := range logs {
		if id, ok := events.ReceivedToken(l); ok {
			ids = append(ids, id)
		}
	}
	return ids, err
}

// receivedLogs returns the logs of a range by which a wallet received tokens.
func (w *Watcher) receivedLogs(ctx context.Context, n Node, key receivedKey, from, last, logRange uint64) (all []rpc.Log, err error) {
	const op = "chain/watch.receivedLogs"
	recipient := model.Hash{} // as a log topic
	copy(recipient[len(recipient)-len(key.wallet):], key.wallet[:])
	f := rpc.Filter{Contracts: []model.Address{key.contract}, Topics: events.ReceivedTopics(), Third: &recipient}

	tooShort := func(blocks uint64) error {
		return fault.New(op, fault.Unsupported, "%s: provider %s returns logs of only %d blocks at a time, too few to find a wallet's tokens",
			w.chain, n.Host(), blocks)
	}
	if logRange < chains.LongRange && last-from > maxShortReads*logRange {
		return nil, tooShort(logRange)
	}

	if last-from <= 2*uint64(w.chain.UndoBlocks()) {
		got, err := n.ReadSpan(ctx, rpc.Span{From: from, To: last, Filter: f})
		return got.Logs, fault.As(op, fault.Stale, err)
	}

	step := last - from + 1
	for reads := uint64(0); from <= last; {
		to := min(from+step-1, last)
		logs, err := n.LogsIn(ctx, from, to, f)
		if err != nil {
			if ctx.Err() != nil || step == 1 || rpc.IsBlockUnavailable(err) || rpc.IsBlockMissing(err) || rpc.IsRefused(err) { // a smaller range does not help
				return nil, fault.As(op, fault.Stale, err)
			}
			step = (step + 1) / 2
			continue
		}
		// Refuse as soon as the accepted range shows that it takes too many requests: repeated
		// attempts must not use up the provider's budget.
		if reads++; reads+(last-to+step-1)/step > maxRangeReads {
			return nil, tooShort(step)
		}
		all = append(all, logs...)
		from = to + 1
	}
	return all, nil
}
