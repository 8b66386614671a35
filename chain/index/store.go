package index

import (
	"encoding/binary"
	"encoding/json"
	"fmt"

	"github.com/streamgate/streamgate/chain/events"
	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// CommitBytes is the transaction size that the database must accept: a block with some ten
// thousand transfers.
const CommitBytes = 6 << 20

// slotBytes is the length of the slot that starts the key of every row of a contract. A restarted
// contract gets a new slot; the rows of the old one are deleted in the background.
const slotBytes = 4

// contract is the state of a contract's index, as stored on disk.
type contract struct {
	Address model.Address `json:"-"`
	Slot    uint32        `json:"slot"`
	Kind    events.Kind   `json:"kind"`
	// Next is the first block that is not indexed, unless Live is set: a live contract is indexed
	// up to the index's tip.
	Next uint64 `json:"next"`
	Live bool   `json:"live"`
	// Sought is set once the contract's first block was searched for.
	Sought bool   `json:"sought,omitempty"`
	Moved  uint64 `json:"moved"` // indexed transfers
	Bytes  uint64 `json:"bytes"` // approximate size of its rows
	// Doubt says why the index may be incomplete; empty if nothing suggests it. Rebuilds counts
	// how often the index was rebuilt for such a reason.
	Doubt    string `json:"doubt,omitempty"`
	Rebuilds int    `json:"rebuilds,omitempty"`
	// Stopped says why the contract is no longer indexed; empty if it is.
	Stopped string `json:"stopped,omitempty"`
	// Until is when the index of a contract that no gate names ends, in Unix seconds; 0 for never.
	Until int64 `json:"until,omitempty"`

	ranges []entry // token ranges (ERC-2309), oldest first
}

// indexedThrough returns the last indexed block, given the index's tip; -1 for none.
func (c *contract) indexedThrough(tip uint64) int64 {
	if c.Live {
		return int64(tip)
	}
	return int64(c.Next) - 1
}

// store is the index of one chain on disk. Only one goroutine writes.
type store struct {
	db        *kv.DB
	wallets   *kv.Bucket // slot, wallet, row → received and sent, with the balance
	tokens    *kv.Bucket // slot, id, row → owners (ERC-721)
	amounts   *kv.Bucket // slot, id, wallet, row → amounts (ERC-1155)
	transfers *kv.Bucket // slot, row → all transfers
	ranges    *kv.Bucket // slot, row → owners of token ranges (ERC-2309)
	contracts *kv.Bucket // address → contract
	blocks    *kv.Bucket // number → header of the window
	meta      *kv.Bucket
	deadSlots *kv.Bucket // slot → nothing: rows to delete
}

func openStore(db *kv.DB, chain model.ChainID) *store {
	b := func(name string) *kv.Bucket { return db.Bucket(fmt.Sprintf("i%d%s", chain, name)) }
	return &store{db: db, wallets: b("w"), tokens: b("t"), amounts: b("a"), transfers: b("m"), ranges: b("r"),
		contracts: b("contract"), blocks: b("block"), meta: b("meta"), deadSlots: b("sweep")}
}

// series lists the buckets whose keys start with a slot.
func (s *store) series() []*kv.Bucket {
	return []*kv.Bucket{s.wallets, s.tokens, s.amounts, s.transfers, s.ranges}
}

// load reads the state from disk.
func (s *store) load() (map[model.Address]*contract, []rpc.Header, error) {
	const op = "chain/index.load"
	all, tree := map[model.Address]*contract{}, []rpc.Header(nil)
	var broken error
	err := s.contracts.Scan(nil, nil, func(key, value []byte) (bool, error) {
		c := &contract{}
		if broken = json.Unmarshal(value, c); broken == nil && len(key) != len(c.Address) {
			broken = errMalformedRow
		}
		if broken == nil {
			c.Address = model.Address(key)
			all[c.Address] = c
		}
		return broken == nil, nil
	})
	if err == nil && broken == nil {
		err = s.blocks.Scan(nil, nil, func(key, value []byte) (bool, error) {
			var h rpc.Header
			h, broken = decodeHeader(key, value)
			tree = append(tree, h)
			return broken == nil, nil
		})
	}
	for _, c := range all {
		if err == nil && broken == nil {
			c.ranges, broken = s.loadRanges(c.Slot)
		}
	}
	if err == nil && broken != nil {
		err = fault.As(op, fault.Corrupt, broken)
	}
	return all, tree, fault.Wrap(op, err)
}

// loadRanges reads a contract's token ranges.
func (s *store) loadRanges(slot uint32) ([]entry, error) {
	var out []entry
	prefix := slotKey(slot)
	var broken error
	err := s.ranges.Scan(prefix, nil, func(key, value []byte) (bool, error) {
		first, ok := blockOfKey(key, slotBytes)
		entries, err := decodeRow(value, first)
		if broken = err; !ok {
			broken = errMalformedRow
		}
		out = append(append([]entry(nil), entries...), out...) // newest rows come first
		return broken == nil, nil
	})
	if err == nil {
		err = broken
	}
	return out, err
}

// update is everything that one commit changes.
type update struct {
	put, drop   []row // drop has no values
	contracts   []*contract
	deadSlots   []uint32 // whose rows are no longer used
	remove, add []rpc.Header
}

// commit writes an update in one transaction.
func (s *store) commit(w update) error {
	err := s.db.Update(func(t *kv.Txn) error {
		for _, r := range w.drop {
			if err := t.Delete(r.bucket, r.key); err != nil {
				return err
			}
		}
		for _, r := range w.put {
			if err := t.Put(r.bucket, r.key, r.value); err != nil {
				return err
			}
		}
		for _, c := range w.contracts {
			raw, err := json.Marshal(c)
			if err == nil {
				err = t.Put(s.contracts, append([]byte(nil), c.Address[:]...), raw)
			}
			if err != nil {
				return err
			}
		}
		for _, slot := range w.deadSlots {
			if err := t.Put(s.deadSlots, slotKey(slot), nil); err != nil {
				return err
			}
		}
		return s.putBlocks(t, w.remove, w.add)
	})
	return fault.Wrap("chain/index.commit", err)
}

func (s *store) putBlocks(t *kv.Txn, gone, add []rpc.Header) error {
	for _, h := range gone {
		if err := t.Delete(s.blocks, encodeNumber(h.Number)); err != nil {
			return err
		}
	}
	for _, h := range add {
		if err := t.Put(s.blocks, encodeNumber(h.Number), encodeHeader(h)); err != nil {
			return err
		}
	}
	return nil
}

// row is a row of a bucket.
type row struct {
	bucket     *kv.Bucket
	key, value []byte
}

// rows encodes a batch as rows.
func (s *store) rows(b *batch) (out []row) {
	to := func(bucket *kv.Bucket) func(key, value []byte) {
		return func(key, value []byte) { out = append(out, row{bucket, key, value}) }
	}
	wallets, tokens, amounts := to(s.wallets), to(s.tokens), to(s.amounts)
	for w, series := range b.wallets {
		packRows(walletKey(b.slot, w), series.add, wallets)
	}
	for id, series := range b.tokens {
		packRows(tokenKey(b.slot, &id), series.add, tokens)
	}
	for k, series := range b.amounts {
		packRows(amountKey(b.slot, &k.id, k.wallet), series.add, amounts)
	}
	packRows(slotKey(b.slot), b.ranges, to(s.ranges))
	packRows(slotKey(b.slot), b.moves, to(s.transfers))
	return out
}

// newSlot returns a slot that was never used.
func (s *store) newSlot() (uint32, error) {
	var slot uint32
	err := s.db.Update(func(t *kv.Txn) error {
		raw, err := t.Get(s.meta, []byte("slot"))
		switch {
		case err == nil && len(raw) == slotBytes:
			slot = binary.BigEndian.Uint32(raw) + 1
		case fault.KindOf(err) != fault.NotFound:
			return err
		default:
			slot = 1
		}
		return t.Put(s.meta, []byte("slot"), slotKey(slot))
	})
	return slot, fault.Wrap("chain/index.newSlot", err)
}

func slotKey(slot uint32) []byte   { return binary.BigEndian.AppendUint32(nil, slot) }
func encodeNumber(n uint64) []byte { return binary.BigEndian.AppendUint64(nil, n) }

func encodeHeader(h rpc.Header) []byte {
	out := append(append([]byte(nil), h.Hash[:]...), h.Parent[:]...)
	return binary.BigEndian.AppendUint64(out, uint64(h.Time.Unix()))
}
