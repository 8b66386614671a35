package passes

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Token ids. The first permanent gifts count from 1, as every release expects in the bucket "passes". Each sale has a range
// above them. All other ids have twelve digits and are derived from what they are for, so that even an origin with
// a restored database cannot mint two passes for one order.
const (
	maxNumbered  = 10_000 // every release picks the bucket of a pass by this, so it cannot change
	saleRange    = 100_000
	firstDerived = 100_000_000_000
)

// maxLasts is the longest validity: a century, in seconds.
const maxLasts = 100 * 365 * 24 * 60 * 60

// pass is a token that the origin mints or changes.
type pass struct {
	Gift
	Lasts   int64 `json:"lasts_seconds,omitempty"` // from its minting; 0 for ever
	Foreign bool  `json:"foreign,omitempty"`       // minted by somebody else, such as a sale
	Counted bool  `json:"counted,omitempty"`       // by the free sale that it was ordered from
	// Until replaces Lasts, however late the pass is minted.
	Until time.Time `json:"until,omitzero"`
	// AskedAt is when its minting was last asked for; zero if release 0.4 has stored it.
	AskedAt time.Time `json:"asked_at,omitzero"`
	history

	taken bool // it failed because its number was minted to another wallet
	alone bool // it is not minted in a batch
	free  bool // its order is from a free sale
	seen  sighting
	order *order // nil unless it is for a claim link
}

func (p *pass) id() string { return strconv.FormatInt(p.Number, 10) }

// given reports whether the origin minted the pass for somebody, or means to.
func (p *pass) given() bool { return !p.Foreign && !p.taken && !p.Wallet.IsZero() }

func checkLasts(seconds int64) error {
	if seconds < 0 || seconds > maxLasts {
		return fault.At("origin/shop/passes", fault.Invalid, "/lasts_seconds",
			"%d seconds: want a validity of up to 100 years", seconds)
	}
	return nil
}

// Give begins to give a pass to each wallet, valid for so many seconds, or for the collection's time if that is 0.
// It skips wallets that were given one, unless that was taken back, and returns how many will get one. A failed
// gift is retried under its number.
func (s Holders) Give(contract model.Address, wallets []model.Wallet, lasts int64) (int, error) {
	const op = "origin/shop/passes.Give"
	s.mu.Lock()
	defer s.mu.Unlock()
	c, err := s.usable(contract)
	if err = cmp.Or(err, checkLasts(lasts)); err != nil {
		return 0, fault.Wrap(op, err)
	}
	lasts = cmp.Or(lasts, c.Lasts)
	has := map[model.Wallet]bool{{}: true} // nobody has the key of the zero address
	failed := map[model.Wallet]*pass{}
	for _, p := range c.passes {
		switch {
		case !p.given() || p.order != nil || p.leaving():
		case p.State == Failed:
			failed[p.Wallet] = p
		default:
			has[p.Wallet] = true
		}
	}
	var giving []*pass
	now := time.Now().UTC()
	added, last, used := 0, c.numbered, map[int64]bool{}
	for _, w := range wallets {
		if has[w] {
			continue
		}
		has[w] = true
		p := &pass{Gift: Gift{Wallet: w, State: Waiting}, Lasts: lasts, AskedAt: now}
		switch was := failed[w]; {
		case was != nil:
			p.Number, p.Lasts, p.history = was.Number, was.Lasts, was.history
		case lasts == 0 && last < maxNumbered && c.passes[last+1] == nil:
			last++
			p.Number, added = last, added+1
		default:
			p.Number, added = c.deriveNumber(w, used), added+1
		}
		giving = append(giving, p)
	}
	if err := c.room("/wallets", added); err != nil {
		return 0, fault.Wrap(op, err)
	}
	if err := s.addGifts(c, giving); err != nil {
		return 0, fault.Wrap(op, err)
	}
	return len(giving), nil
}

// Gifts returns the passes that were given or claimed, by number, and what became of each.
func (s Holders) Gifts(contract model.Address) (Collection, []Gift, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	c, err := s.find(contract)
	if err != nil {
		return Collection{}, nil, err
	}
	var out []Gift
	for _, p := range c.passes {
		if !p.Foreign && !p.Wallet.IsZero() {
			out = append(out, p.Gift)
		}
	}
	slices.SortFunc(out, func(a, b Gift) int { return cmp.Compare(a.Number, b.Number) })
	return c.summary(), out, nil
}
