package index

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/holiman/uint256"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/chain/events"
	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// verifySamples is the number of holders of a contract that are compared with the chain at a
	// time. Each comparison continues with the next holders, so in the end all are compared. The
	// first one takes firstVerifySamples.
	verifySamples, firstVerifySamples = 16, 128
	// maxRebuilds is the number of rebuilds in a row that prove that the contract moves tokens
	// without events. It is rebuilt again after retryMismatch.
	maxRebuilds   = 1
	retryMismatch = 6 * time.Hour
)

// verifications records when each contract was last compared, and the wallet at which the next
// comparison starts. Kept in memory only.
type verifications struct {
	last   map[model.Address]time.Time
	from   map[model.Address]model.Wallet
	newest time.Time // of any contract
}

func newChecks() verifications {
	return verifications{last: map[model.Address]time.Time{}, from: map[model.Address]model.Wallet{}}
}

// expectation is a value in the index, and the call that reads it from the chain.
type expectation struct {
	call rpc.Call
	want uint256.Int
	what string
}

// verify compares some holders of a contract with the chain at the index's tip. On a mismatch, the
// contract's index is rebuilt once; if that does not help, it is marked as doubted. verify reports
// whether there is more to do.
func (x *Index) verify(ctx context.Context) (bool, error) {
	c := x.nextToVerify()
	if c == nil {
		return false, nil
	}
	first := x.verifications.last[c.Address].IsZero()
	x.verifications.last[c.Address] = time.Now()
	x.verifications.newest = time.Now()
	if c.Doubt != "" {
		return true, x.handleMismatch(c, c.Doubt)
	}
	tip := x.window[len(x.window)-1]
	some := verifySamples
	if first {
		some = firstVerifySamples
	}
	all, err := x.expectations(c, some, tip)
	if err != nil || len(all) == 0 {
		return false, err
	}
	calls := make([]rpc.Call, len(all))
	for i, s := range all {
		calls[i] = s.call
	}
	results, err := x.source.Read(ctx, calls)
	if err != nil {
		return false, err
	}
	for i, r := range results {
		if r.Err != nil {
			return false, nil // most likely a reorg: try again later
		}
		if why := mismatch(all[i], r); why != "" {
			x.metrics.mismatches.WithLabelValues(chainLabel(x.cfg.Chain.ID)).Inc()
			return true, x.handleMismatch(c, fmt.Sprintf("at block %d %s", tip.Number, why))
		}
	}
	x.metrics.compared.WithLabelValues(chainLabel(x.cfg.Chain.ID)).Add(float64(len(all)))
	return false, nil
}

// nextToVerify returns the contract that was compared the longest ago, nil if none is due.
func (x *Index) nextToVerify() *contract {
	skipsRoutine := x.source.Resting() && time.Since(x.verifications.newest) < chains.RoutineAtRest
	live := x.contractsWhere(func(c *contract) bool {
		if skipsRoutine && c.Doubt == "" && !x.verifications.last[c.Address].IsZero() {
			return false
		}

		every := x.cfg.Check
		if c.Doubt != "" && c.Rebuilds > maxRebuilds {
			every = retryMismatch
		}
		return c.Live && c.Stopped == "" && time.Since(x.verifications.last[c.Address]) >= every
	})
	if len(live) == 0 {
		return nil
	}
	return slices.MinFunc(live, func(a, b *contract) int {
		return x.verifications.last[a.Address].Compare(x.verifications.last[b.Address])
	})
}

// handleMismatch rebuilds a contract's index, or marks it as doubted if it was rebuilt already.
func (x *Index) handleMismatch(c *contract, why string) error {
	x.log.Error("index differs from the chain", zap.Stringer("contract", c.Address), zap.String("reason", why), zap.Int("rebuilds", c.Rebuilds))
	next := *c
	if c.Rebuilds < maxRebuilds || c.Doubt != "" && c.Rebuilds > maxRebuilds {
		next.Rebuilds = maxRebuilds // after retryMismatch there is one more attempt
		delete(x.verifications.last, c.Address)
		return x.restart([]*contract{&next}, "mismatch", func(*update) {})
	}
	next.Doubt, next.Rebuilds = why, maxRebuilds+1
	if err := x.store.commit(update{contracts: []*contract{&next}}); err != nil {
		return err
	}
	x.publishContracts([]*contract{&next}, func() {})
	return nil
}

// expectations returns the next wallets of a contract to compare, with their values.
func (x *Index) expectations(c *contract, some int, tip rpc.Header) (out []expectation, err error) {
	upTo := endOfBlock(tip.Number)
	err = x.store.read(func(e *reader) error {
		prefix, from := slotKey(c.Slot), x.verifications.from[c.Address]
		for range some {
			key, _, err := e.wallets().Seek(prefix, walletKey(c.Slot, from))
			if err != nil {
				return err
			}
			if key == nil || len(key) != walletBytes+rowKeyBytes {
				x.verifications.from[c.Address] = model.Wallet{} // start over with the first wallet
				return nil
			}
			w := model.Wallet(key[slotBytes:walletBytes])
			newest, ok, err := latest(e.wallets(), walletKey(c.Slot, w), upTo)
			if err != nil {
				return err
			}
			if ok {
				more, err := x.expectationsFor(e, c, w, &newest, tip)
				if err != nil {
					return err
				}
				out = append(out, more...)
			}
			from = nextWallet(w)
			x.verifications.from[c.Address] = from
			if from.IsZero() {
				return nil
			}
		}
		return nil
	})
	return out, err
}

// expectationsFor returns a wallet's balance, and the owner of the token that it moved last.
func (x *Index) expectationsFor(e *reader, c *contract, w model.Wallet, newest *entry, tip rpc.Header) ([]expectation, error) {
	call := func(data string) rpc.Call { return rpc.Call{Block: tip.Hash, To: c.Address, Data: []byte(data)} }
	switch {
	case c.Kind == events.ERC20 || c.Kind == events.ERC721 && newest.use:
		return []expectation{{call(balanceOf(w)), newest.total, "balance of " + w.Short()}}, nil
	case c.Kind == events.ERC721:
		h, err := e.ownerAt(c.Slot, &newest.id, c.ranges, endOfBlock(tip.Number))
		var owner uint256.Int
		owner.SetBytes20(h.by[:])
		return []expectation{{call(balanceOf(w)), newest.total, "balance of " + w.Short()},
			{call(ofToken(ownerOf, &newest.id)), owner, "owner of token " + newest.id.Dec()}}, err
	case c.Kind == events.ERC1155 && !newest.use:
		amount, _, err := latest(e.amounts(), amountKey(c.Slot, &newest.id, w), endOfBlock(tip.Number))
		return []expectation{{call(balanceOfID(w, &newest.id)), amount.total, fmt.Sprintf("balance of %s of token %s", w.Short(), newest.id.Dec())}}, err
	}
	return nil, nil
}

// mismatch explains how the chain differs from the index; empty if it does not. ownerOf reverts
// for a token without an owner.
func mismatch(s expectation, r rpc.Result) string {
	switch {
	case r.Reverted && s.want.IsZero():
		return ""
	case r.Reverted || len(r.Data) != 32:
		return "the contract does not return the " + s.what
	}
	got := new(uint256.Int).SetBytes32(r.Data)
	if got.Eq(&s.want) {
		return ""
	}
	return fmt.Sprintf("the %s is %s, but %s according to the events", s.what, got.Hex(), s.want.Hex())
}

// nextWallet returns the address after w, zero after the last one.
func nextWallet(w model.Wallet) model.Wallet {
	next := prefixEnd(w[:])
	if next == nil {
		return model.Wallet{}
	}
	return model.Wallet(next)
}

// Function selectors.
const (
	ownerOf   = "\x63\x52\x21\x1e" // ERC-721 ownerOf(uint256)
	ofWallet  = "\x70\xa0\x82\x31" // ERC-721 and ERC-20 balanceOf(address)
	ofHolding = "\x00\xfd\xd5\x8e" // ERC-1155 balanceOf(address,uint256)
)

func balanceOf(w model.Wallet) string {
	return ofWallet + string(make([]byte, 32-len(w))) + string(w[:])
}

func ofToken(selector string, id *uint256.Int) string {
	word := id.Bytes32()
	return selector + string(word[:])
}

func balanceOfID(w model.Wallet, id *uint256.Int) string {
	return ofToken(ofHolding+string(make([]byte, 32-len(w)))+string(w[:]), id)
}
