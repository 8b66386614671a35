package passes

import (
	"cmp"
	"slices"

	"github.com/streamgate/streamgate/internal/model"
)

// tally has the sums and indexes of a collection's records, so that selling, minting and renewing never scan them. It is
// built at the start. From then on, whatever it counts changes only through retally.
type tally struct {
	given     Given
	used      int // of the supply, besides what links, checkouts and sales reserve
	strangers int // gifts whose numbers were minted to other wallets
	openLinks int
	notMinted int // paid orders that still want a pass which the contract has refused

	unfinished map[int64]*pass // those in a lane
	byWallet   map[model.Wallet][]*pass
	freeClaims map[freeClaimant]int // except failed ones
}

// freeClaimant is a wallet that has ordered from a free sale.
type freeClaimant struct {
	sale   model.Address
	wallet model.Wallet
}

func newTally() tally {
	return tally{unfinished: map[int64]*pass{}, byWallet: map[model.Wallet][]*pass{}, freeClaims: map[freeClaimant]int{}}
}

// passesIn returns the passes that the origin has put into a wallet, or is about to, by number. That includes gifts, and
// passes that have failed or were taken back. The zero wallet has none. Needs s.mu.
func (c *collection) passesIn(w model.Wallet) []*pass {
	return slices.SortedFunc(slices.Values(c.tally.byWallet[w]), func(a, b *pass) int { return cmp.Compare(a.Number, b.Number) })
}

// tallyAll counts the records that were loaded.
func (c *collection) tallyAll() {
	for number := range c.passes {
		c.count(number, +1)
	}
	for number := range c.reserved {
		if c.passes[number] == nil {
			c.count(number, +1)
		}
	}
}

// retally calls a function that changes the order or the pass with a token id. Needs s.mu.
func (c *collection) retally(number int64, change func()) {
	c.count(number, -1)
	change()
	c.count(number, +1)
}

// count adds the records of a token id to the tally if sign is +1, and removes them if it is -1.
func (c *collection) count(number int64, sign int) {
	t := &c.tally
	o, p := c.reserved[number], c.passes[number]
	if p == nil {
		if o != nil && !o.Ended {
			t.openLinks += sign
		}
		return
	}

	if o != nil && o.byCard && c.statusOf(o).Phase == PhaseNotMinted {
		t.notMinted += sign
	}
	if p.free && p.State != Failed {
		t.freeClaims[freeClaimant{p.order.Sale, p.Wallet}] += sign
	}
	t.countGiven(p, sign)
	t.countSupply(p, sign)

	if sign > 0 {
		t.index(p)
	} else {
		t.unindex(p)
	}
}

func (t *tally) countGiven(p *pass, sign int) {
	switch {
	case p.Foreign || p.Wallet.IsZero() || p.TakenBack || p.Replaced:
	case p.State == Done:
		t.given.Done += sign
	case p.State == Failed:
		t.given.Failed += sign
	default:
		t.given.Waiting += sign
	}
}

func (t *tally) countSupply(p *pass, sign int) {
	switch {
	case p.free && !p.Counted:
		return
	case p.free: // its sale has reserved it
	case p.taken:
		t.strangers += sign
	case !p.Foreign:
		t.used += sign
	}

	if p.TakenBack {
		t.used -= sign
	}
}

func (t *tally) index(p *pass) {
	if p.lane() != lanes {
		t.unfinished[p.Number] = p
	}
	if w := cmp.Or(p.moving(), p.owner()); !w.IsZero() {
		t.byWallet[w] = append(t.byWallet[w], p)
	}
}

func (t *tally) unindex(p *pass) {
	delete(t.unfinished, p.Number)
	if len(t.unfinished) == 0 { // a map never shrinks, so it would stay slow to iterate after a long list of gifts
		t.unfinished = map[int64]*pass{}
	}

	w := cmp.Or(p.moving(), p.owner())
	t.byWallet[w] = slices.DeleteFunc(t.byWallet[w], func(other *pass) bool { return other == p })
	if len(t.byWallet[w]) == 0 {
		delete(t.byWallet, w)
	}
}
