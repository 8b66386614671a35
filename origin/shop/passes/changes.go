package passes

import (
	"context"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/passkey"
)

const (
	// keepChanges is how long finished changes are kept. The Ledger can undo one for an hour.
	keepChanges = 24 * time.Hour
	// maxChanges limits the changes of one pass in that time. Taking back has as many again.
	maxChanges = 16
)

// The kinds of changes.
const (
	renewal  = "renew"
	takeBack = "take_back"
	move     = "move"
)

// history is what happens to a pass after its minting.
type history struct {
	Changes   []change       `json:"changes,omitempty"` // carried out in order
	Block     uint64         `json:"block,omitempty"`   // of its last transaction; older reads are not trusted
	TakenBack bool           `json:"taken_back,omitempty"`
	Replaced  bool           `json:"replaced,omitempty"` // its number was taken, so the wallet got another
	MovedTo   model.Wallet   `json:"moved_to,omitzero"`
	Former    []model.Wallet `json:"former,omitempty"` // the last maxChanges values of MovedTo, for erasures
	Passkey   passkey.Key    `json:"passkey,omitzero"` // of its owner
	// GivenUntil is the latest expiry that the team has asked for. A refund by card does not take that time.
	GivenUntil time.Time `json:"given_until,omitzero"`
	// ReclaimedAt is when its owner claimed it with a replacement link. It is zero if it came there in another way.
	ReclaimedAt time.Time `json:"reclaimed_at,omitzero"`
}

// change is a renewal, or a burn that a second minting may follow. It is stored as a storedChange.
type change struct {
	Seq         int // from 1; part of its keys in the Ledger
	Kind        string
	State       State
	Detail      string
	Transaction string
	AskedAt     time.Time // zero if release 0.4 has stored it
	FinishedAt  time.Time

	Expires time.Time    // what a renewal aims at, or the expiry that a burn deletes
	From    model.Wallet // whose pass may be burnt; zero for pass.owner
	To      model.Wallet // where a move leads
	Passkey passkey.Key  // of To
	ByList  bool         // an imported list has asked for the renewal
	ByTeam  bool         // the move is because of a replacement link

	// See change_state.go for the rest.
	Phase  changePhase
	Round  int          // how often the pass has had to be burnt again
	Holder model.Wallet // whose pass is burnt, if that may not be From
	Owed   model.Wallet // a stranger whose pass a burn took, and who gets it back
	Kept   bool         // it has ended with the pass in a stranger's wallet
}

// next returns the index of the first unfinished change, or -1.
func (h *history) next() int {
	return slices.IndexFunc(h.Changes, func(ch change) bool { return ch.State.open() })
}

// last returns the newest change, which is zero if there is none.
func (h *history) last() change {
	if len(h.Changes) == 0 {
		return change{}
	}
	return h.Changes[len(h.Changes)-1]
}

// leaving reports whether the pass is taken back, or about to be.
func (h *history) leaving() bool {
	return h.TakenBack || h.last().Kind == takeBack && h.last().State.open()
}

// with returns a copy of the pass that has one more change.
func (p pass) with(ch change) (*pass, error) {
	ch.Seq, ch.State, ch.AskedAt = p.last().Seq+1, Waiting, time.Now().UTC()
	p.Changes = slices.DeleteFunc(slices.Clone(p.Changes), func(old change) bool {
		return !old.State.open() && time.Since(old.FinishedAt) > keepChanges
	})
	if n := len(p.Changes); n >= 2*maxChanges || n >= maxChanges && ch.Kind != takeBack {
		return nil, fault.New("origin/shop/passes", fault.TooMany,
			"pass %d was changed %d times in a day: try again tomorrow", p.Number, n)
	}
	p.Changes = append(p.Changes, ch)
	return &p, nil
}

// nextBlockTime returns the earliest time of the block after this one.
func nextBlockTime(at model.BlockRef) time.Time {
	return later(at.Time, time.Now().UTC().Truncate(time.Second))
}

// readFrom is Payer.States, but fails if the provider has not reached a block.
func (c *collection) readFrom(ctx context.Context, block uint64, ids ...string) ([]model.PassState, model.BlockRef, error) {
	states, at, err := c.payer.States(ctx, c.Contract, ids...)
	if err == nil && at.Number < block {
		err = fault.New("origin/shop/passes", fault.Unavailable, "the provider has not reached block %d", block)
	}
	return states, at, err
}

func later(a, b time.Time) time.Time {
	if b.After(a) {
		return b
	}
	return a
}
