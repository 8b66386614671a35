package index

import (
	"fmt"

	"github.com/holiman/uint256"

	"github.com/streamgate/streamgate/chain/events"
	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// maxTransfers bounds the transfers of one commit. The index gives up a contract that has more
	// in one block.
	maxTransfers = 10_000
	// maxRanges bounds a contract's token ranges (ERC-2309), which are searched one by one.
	maxRanges = 10_000
)

// history is the state before a batch.
type history interface {
	total(slot uint32, w model.Wallet) (uint256.Int, error)
	amount(slot uint32, id *uint256.Int, w model.Wallet) (uint256.Int, error)
	owner(slot uint32, id *uint256.Int, ranges []entry) (model.Address, error)
}

// holding identifies a wallet's amount of a token.
type holding struct {
	id     uint256.Int
	wallet model.Wallet
}

// series holds the rows that a batch adds for one subject.
type series struct {
	total uint256.Int
	owner model.Address
	add   []entry
}

// batch applies the transfers of one contract in some blocks to all subjects that they concern.
type batch struct {
	slot          uint32
	history       history
	oldRanges     []entry // the contract's ranges before the batch
	kind          events.Kind
	contradiction string // between the events themselves; empty if there is none
	moved         int
	wallets       map[model.Wallet]*series
	tokens        map[uint256.Int]*series
	amounts       map[holding]*series
	moves         []entry
	ranges        []entry
}

func newBatch(c *contract, p history) *batch {
	return &batch{slot: c.Slot, history: p, oldRanges: c.ranges, kind: c.Kind, wallets: map[model.Wallet]*series{}, tokens: map[uint256.Int]*series{}, amounts: map[holding]*series{}}
}

// applyLog applies one log.
func (b *batch) applyLog(l *rpc.Log) error {
	moves, ok := events.Transfers(*l)
	if !ok {
		return nil
	}
	for i := range moves {
		if err := b.apply(position{l.BlockNumber, l.Index, uint32(i)}, &moves[i]); err != nil {
			return fault.Wrap("chain/index.applyLog", err)
		}
	}
	return nil
}

func (b *batch) apply(at position, t *events.Transfer) error {
	if t.Kind == events.Used && t.To.IsZero() {
		return nil // the use ended: nobody received anything
	}
	if b.moved++; b.moved > maxTransfers {
		return fault.New("chain/index.apply", fault.TooLarge, "block %d has more than %d transfers", at.block, maxTransfers)
	}
	b.moves = append(b.moves, entry{at: at, use: t.Kind == events.Used, id: t.ID, last: t.Last, from: t.From, to: t.To, value: t.Value})
	if t.Kind == events.Used {
		_, err := b.applyToWallet(at, t, t.To, t.From, false)
		return err
	}
	if b.kind == events.Unknown {
		b.kind = t.Kind
	}
	if b.kind != t.Kind {
		b.noteContradiction("the contract emits events of both %v and %v", b.kind, t.Kind)
		return nil // their balances cannot be combined
	}
	if t.Kind == events.ERC721 {
		if err := b.applyToOwner(at, t); err != nil {
			return err
		}
	}
	for _, side := range []struct {
		who, other model.Wallet
		out        bool
	}{{t.From, t.To, true}, {t.To, t.From, false}} {
		if side.who.IsZero() || side.out && t.From == t.To {
			continue // the zero address mints and burns; a transfer to oneself is one entry
		}
		enough, err := b.applyToWallet(at, t, side.who, side.other, side.out)
		if err == nil && t.Kind == events.ERC1155 {
			var enoughOfIt bool
			enoughOfIt, err = b.applyToAmount(at, t, side.who, side.out)
			enough = enough && enoughOfIt
		}
		if err != nil {
			return err
		}
		if !enough {
			b.noteContradiction("%s sent more in block %d than it had received", side.who.Short(), at.block)
		}
	}
	return nil
}

// noteContradiction keeps the first contradiction.
func (b *batch) noteContradiction(format string, args ...any) {
	if b.contradiction == "" {
		b.contradiction = fmt.Sprintf(format, args...)
	}
}

// applyToWallet adds an entry to a wallet's series; enough is false if the wallet sends more than
// it has.
func (b *batch) applyToWallet(at position, t *events.Transfer, who, other model.Wallet, out bool) (enough bool, err error) {
	s := b.wallets[who]
	if s == nil {
		s = &series{}
		if s.total, err = b.history.total(b.slot, who); err != nil {
			return false, err
		}
		b.wallets[who] = s
	}
	e := entry{at: at, use: t.Kind == events.Used, out: out, id: t.ID, last: t.Last, value: t.Value}
	if enough = true; !e.use {
		enough = s.move(t, out)
	}
	if e.total = s.total; out {
		e.to = other
	} else {
		e.from = other
	}
	s.add = append(s.add, e)
	return enough, nil
}

// move changes a total; false if the total would become negative, or overflow.
func (s *series) move(t *events.Transfer, out bool) bool {
	value := &t.Value
	if t.From == t.To {
		return !s.total.Lt(value)
	}
	if out {
		_, less := s.total.SubOverflow(&s.total, value)
		if less {
			s.total.Clear()
		}
		return !less
	}
	_, more := s.total.AddOverflow(&s.total, value)
	if more {
		s.total.SetAllOne()
	}
	return !more
}

// applyToAmount adds an entry to a wallet's amount of a token id.
func (b *batch) applyToAmount(at position, t *events.Transfer, who model.Wallet, out bool) (enough bool, err error) {
	k := holding{t.ID, who}
	s := b.amounts[k]
	if s == nil {
		s = &series{}
		if s.total, err = b.history.amount(b.slot, &t.ID, who); err != nil {
			return false, err
		}
		b.amounts[k] = s
	}
	enough = s.move(t, out)
	e := entry{at: at, total: s.total}
	e.value.SetOne()
	s.add = append(s.add, e)
	return enough, nil
}

// applyToOwner changes the owner of a token. If by earlier events the sender is not its owner,
// some events are missing.
func (b *batch) applyToOwner(at position, t *events.Transfer) (err error) {
	if !t.Last.Eq(&t.ID) {
		if len(b.oldRanges)+len(b.ranges) >= maxRanges {
			return fault.New("chain/index.applyToOwner", fault.TooLarge, "more than %d token ranges", maxRanges)
		}
		b.ranges = append(b.ranges, entry{at: at, id: t.ID, last: t.Last, from: t.From, to: t.To, value: t.Value})
		return nil
	}
	s := b.tokens[t.ID]
	if s == nil {
		s = &series{}
		if s.owner, err = b.history.owner(b.slot, &t.ID, b.oldRanges); err != nil {
			return err
		}
		b.tokens[t.ID] = s
	}
	if r := latestRange(b.ranges, &t.ID, at); r != nil && (len(s.add) == 0 || r.at.isAfter(s.add[len(s.add)-1].at)) {
		s.owner = r.to
	}
	if s.owner != t.From {
		b.noteContradiction("token %s was sent by %s in block %d, but earlier events name another owner", t.ID.Dec(), t.From.Short(), at.block)
	}
	s.owner = t.To
	e := entry{at: at, to: t.To}
	e.value.SetOne()
	s.add = append(s.add, e)
	return nil
}

// latestRange returns the last range up to a position that contains a token, nil if there is none.
func latestRange(ranges []entry, id *uint256.Int, upTo position) *entry {
	for i := len(ranges) - 1; i >= 0; i-- {
		r := &ranges[i]
		if !r.at.isAfter(upTo) && !id.Lt(&r.id) && !id.Gt(&r.last) {
			return r
		}
	}
	return nil
}
