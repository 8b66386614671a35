package index

import (
	"encoding/binary"
	"slices"

	"github.com/holiman/uint256"

	"github.com/streamgate/streamgate/chain/events"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

const (
	// MaxPage bounds the entries of a page.
	MaxPage = 1_000
	// maxScanned bounds the entries that are read for a page. So a page may be short or empty
	// although more follow.
	maxScanned = 20_000
	// maxPageToken bounds a page token: a key of a series plus a few bytes.
	maxPageToken = 128
)

// List answers a query from another node.
func (x *Index) List(q model.IndexQuery) (out model.IndexPage, err error) {
	const op = "chain/index.List"
	in := Query{Contract: q.Contract, Block: q.Block, Limit: q.Limit, After: q.After}
	var id *uint256.Int
	if q.Token != "" {
		if id, err = uint256.FromDecimal(q.Token); err != nil {
			return out, fault.At(op, fault.Invalid, "token_id", "%q is not a token id", q.Token)
		}
	}
	var p Page
	switch {
	case q.List == model.ListHolders && id == nil:
		out.Holdings, p, err = x.Holders(in)
	case q.List == model.ListHolders:
		out.Holdings, p, err = x.HoldersOf(in, id)
	case q.List == model.ListTokens && q.Wallet.IsZero():
		out.Holdings, p, err = x.Tokens(in)
	case q.List == model.ListTokens:
		out.Holdings, p, err = x.Held(in, q.Wallet)
	case q.List == model.ListHistory && id != nil:
		out.Movements, p, err = x.TokenHistory(in, id)
	case q.List == model.ListHistory:
		out.Movements, p, err = x.History(in, q.Wallet)
	case q.List == model.ListTransfers:
		out.Movements, p, err = x.Transfers(in)
	default:
		return out, fault.At(op, fault.Unsupported, "list", "unknown list %.20q", q.List)
	}
	out.State, out.At, out.Next = p.State, p.At, p.Next
	return out, fault.Wrap(op, err)
}

// Query selects a page of a list.
type Query struct {
	Contract model.Address
	// Block is the block whose state is listed; nil for the newest indexed one.
	Block *uint64
	Limit int
	After []byte // Next of the previous page; empty for the first
}

// Page is the block that a page is from, and the start of the next page (nil on the last).
type Page struct {
	At    model.BlockRef // without a hash if the block is too old
	State model.IndexState
	Next  []byte
}

// page resolves a query and calls fn. The error is Unavailable if a reorg changed the rows
// meanwhile.
func (x *Index) page(q Query, fn func(*contract, uint64, *reader) ([]byte, error)) (Page, error) {
	const op = "chain/index.page"
	if len(q.After) > maxPageToken {
		return Page{}, fault.At(op, fault.Invalid, "page_token", "not a page token of this list")
	}
	x.mu.RLock()
	c, undone, state := x.contracts[q.Contract], x.undone, x.state(q.Contract)
	tree := x.window
	x.mu.RUnlock()
	if state.State == model.IndexMissing || state.State == model.IndexStopped || len(tree) == 0 {
		return Page{State: state}, notIndexed(x.cfg.Chain.String(), 0, state)
	}
	block := uint64(state.Through)
	if q.Block != nil {
		block = *q.Block
	}
	if c.indexedThrough(state.Head) < int64(block) {
		return Page{State: state}, notIndexed(x.cfg.Chain.String(), block, state)
	}
	out := Page{State: state, At: model.BlockRef{Chain: x.cfg.Chain.ID, Number: block}}
	for _, h := range tree {
		if h.Number == block {
			out.At = h.Ref(x.cfg.Chain.ID)
		}
	}
	err := x.store.read(func(e *reader) error {
		next, err := fn(c, block, e)
		out.Next = next
		return err
	})
	x.mu.RLock()
	defer x.mu.RUnlock()
	if err == nil && x.undone != undone {
		err = fault.New(op, fault.Unavailable, "a reorg interfered: try again")
	}
	return out, fault.Wrap(op, err)
}

// Holders lists the wallets that hold anything of a contract, ordered by wallet. Amounts count
// tokens, or the units of all ids.
func (x *Index) Holders(q Query) ([]model.Holding, Page, error) {
	var out []model.Holding
	p, err := x.page(q, func(c *contract, block uint64, e *reader) (next []byte, err error) {
		out, next, err = holders(e.wallets(), slotKey(c.Slot), block, q)
		return next, err
	})
	return out, p, err
}

// HoldersOf lists the wallets that hold a token: its owner, or all wallets with units of it.
func (x *Index) HoldersOf(q Query, id *uint256.Int) ([]model.Holding, Page, error) {
	var out []model.Holding
	p, err := x.page(q, func(c *contract, block uint64, e *reader) (next []byte, err error) {
		switch c.Kind {
		case events.ERC1155:
			out, next, err = holders(e.amounts(), tokenKey(c.Slot, id), block, q)
		case events.ERC721:
			var h ownership
			if h, err = e.ownerAt(c.Slot, id, c.ranges, endOfBlock(block)); !h.by.IsZero() && len(q.After) == 0 {
				out = []model.Holding{{Wallet: h.by, Amount: "1"}}
			}
		}
		for i := range out {
			out[i].Token = id.Dec()
		}
		return next, err
	})
	return out, p, err
}

// holders lists the wallets with keys under a prefix.
func holders(c *kv.Cursor, prefix []byte, block uint64, q Query) (out []model.Holding, next []byte, err error) {
	from := prefix
	if len(q.After) > 0 {
		if from = prefixEnd(append(slices.Clone(prefix), q.After...)); from == nil {
			return nil, nil, nil
		}
	}
	for range maxScanned {
		key, _, err := c.Seek(prefix, from)
		if err != nil || key == nil {
			return out, nil, err
		}
		if len(key) != len(prefix)+20+rowKeyBytes {
			return nil, nil, fault.As("chain/index.holders", fault.Corrupt, errMalformedRow)
		}
		subject := slices.Clone(key[:len(prefix)+20])
		e, _, err := latest(c, subject, endOfBlock(block))
		if err != nil {
			return nil, nil, err
		}
		if !e.total.IsZero() {
			out = append(out, model.Holding{Wallet: model.Wallet(subject[len(prefix):]), Amount: e.total.Dec()})
		}
		if next = subject[len(prefix):]; len(out) >= limit(q) {
			return out, next, nil
		}
		if from = prefixEnd(subject); from == nil {
			return out, nil, nil
		}
	}
	return out, next, nil
}

func limit(q Query) int {
	if q.Limit <= 0 {
		return MaxPage
	}
	return min(q.Limit, MaxPage)
}

// Tokens lists the tokens of an ERC-721 contract with their owners, by id.
func (x *Index) Tokens(q Query) ([]model.Holding, Page, error) {
	var out []model.Holding
	p, err := x.page(q, func(c *contract, block uint64, e *reader) ([]byte, error) {
		id := new(uint256.Int).SetBytes(q.After)
		for range maxScanned {
			there, err := c.nextToken(e, id)
			if err != nil || !there {
				return nil, err
			}
			h, err := e.ownerAt(c.Slot, id, c.ranges, endOfBlock(block))
			if err != nil {
				return nil, err
			}
			if !h.by.IsZero() {
				out = append(out, model.Holding{Wallet: h.by, Token: id.Dec(), Amount: "1"})
			}
			if _, over := id.AddOverflow(id, uint256.NewInt(1)); over {
				return nil, nil
			}
			if len(out) >= limit(q) {
				break
			}
		}
		return append([]byte{0}, id.Bytes()...), nil // never empty, which would mean the first page
	})
	return out, p, err
}

// nextToken raises id to the next possible token; false if there is none.
func (c *contract) nextToken(e *reader, id *uint256.Int) (bool, error) {
	key, _, err := e.tokens().Seek(slotKey(c.Slot), tokenKey(c.Slot, id))
	if err != nil {
		return false, err
	}
	best, there := uint256.Int{}, false
	if key != nil && len(key) == tokenBytes+rowKeyBytes {
		best.SetBytes32(key[slotBytes:tokenBytes])
		there = true
	}
	for i := range c.ranges {
		r := &c.ranges[i]
		first := &r.id
		if first.Lt(id) {
			first = id
		}
		if !first.Gt(&r.last) && (!there || first.Lt(&best)) {
			best, there = *first, true
		}
	}
	*id = best
	return there, nil
}

// History lists what a wallet received and sent, newest first, with its balance after each.
func (x *Index) History(q Query, w model.Wallet) ([]model.Movement, Page, error) {
	return x.listTransfers(q, (*reader).wallets, func(c *contract) []byte { return walletKey(c.Slot, w) }, func(c *contract, l *entry) (model.Movement, bool) {
		m := movementOf(c, l)
		if m.From, m.To = l.from, w; l.out {
			m.From, m.To = w, l.to
		}
		m.What = transferType(l.use, m)
		m.Balance = l.total.Dec()
		return m, true
	})
}

// Transfers lists a contract's transfers, newest first.
func (x *Index) Transfers(q Query) ([]model.Movement, Page, error) {
	return x.listTransfers(q, (*reader).moves, func(c *contract) []byte { return slotKey(c.Slot) }, func(c *contract, l *entry) (model.Movement, bool) {
		m := movementOf(c, l)
		m.From, m.To = l.from, l.to
		m.What = transferType(l.use, m)
		return m, !l.use
	})
}

// TokenHistory lists a token's transfers and uses, newest first. It searches all transfers of the
// contract.
func (x *Index) TokenHistory(q Query, id *uint256.Int) ([]model.Movement, Page, error) {
	return x.listTransfers(q, (*reader).moves, func(c *contract) []byte { return slotKey(c.Slot) }, func(c *contract, l *entry) (model.Movement, bool) {
		m := movementOf(c, l)
		m.From, m.To = l.from, l.to
		m.What = transferType(l.use, m)
		return m, !id.Lt(&l.id) && !id.Gt(&l.last)
	})
}

func transferType(use bool, m model.Movement) string {
	switch {
	case use:
		return "use"
	case m.From.IsZero():
		return "mint"
	case m.To.IsZero():
		return "burn"
	}
	return "transfer"
}

func movementOf(c *contract, l *entry) model.Movement {
	m := model.Movement{Block: l.at.block, Log: l.at.log, Sub: l.at.sub, Value: l.value.Dec()}
	if c.Kind != events.ERC20 {
		m.Token = l.id.Dec()
	}
	if !l.last.Eq(&l.id) {
		m.Last = l.last.Dec()
	}
	return m
}

// listTransfers pages through a series, newest first.
func (x *Index) listTransfers(q Query, in func(*reader) *kv.Cursor, of func(*contract) []byte, show func(*contract, *entry) (model.Movement, bool)) ([]model.Movement, Page, error) {
	var out []model.Movement
	p, err := x.page(q, func(c *contract, block uint64, e *reader) (next []byte, err error) {
		from, skip := endOfBlock(block), position{}
		if len(q.After) > 0 {
			if skip, err = parsePageToken(q.After); err != nil {
				return nil, err
			}
			if !skip.isAfter(from) {
				from = skip
			}
		}
		looked := 0
		err = walk(in(e), of(c), from, func(l *entry) bool {
			if len(q.After) > 0 && !skip.isAfter(l.at) {
				return true // on the previous page
			}
			if len(out) >= limit(q) || looked >= maxScanned {
				return false
			}
			looked++
			if m, ok := show(c, l); ok {
				out = append(out, m)
			}
			next = pageToken(l.at)
			return true
		})
		if err == nil && len(out) < limit(q) && looked < maxScanned {
			next = nil
		}
		return next, err
	})
	return out, p, err
}

// pageToken encodes a position for the next page.
func pageToken(p position) []byte {
	b := binary.BigEndian.AppendUint64(nil, p.block)
	return binary.BigEndian.AppendUint32(binary.BigEndian.AppendUint32(b, p.log), p.sub)
}

func parsePageToken(b []byte) (position, error) {
	if len(b) != 16 {
		return position{}, fault.At("chain/index.parsePageToken", fault.Invalid, "page_token", "not a page token of this list")
	}
	return position{binary.BigEndian.Uint64(b), binary.BigEndian.Uint32(b[8:]), binary.BigEndian.Uint32(b[12:])}, nil
}
