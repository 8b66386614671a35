package passes

import (
	"cmp"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/compat"
	"github.com/streamgate/streamgate/origin/shop/sponsor"
)

// minRound is about the least time from one round of batches to the next, at 25 provider calls a second.
const minRound = 4 * time.Second

// Payments is the state of the operator's payments on a chain. Its amounts must not be changed.
type Payments struct {
	Chain   model.ChainID
	Account model.Address
	model.Funds
	sponsor.Budget
	OpenLinks int // claim links that nobody has used
	Waiting   int // unfinished steps
	Burns     int // those of them that take a pass back
	// The oldest of all steps, of the burns, and of those that a buyer is waiting for; zero if there is none.
	Oldest, OldestBurn, OldestBuyer Wait
}

// Wait is an unfinished step.
type Wait struct {
	Since    time.Time
	Step     string // deploy, sell, gift, claim, renew, move or take_back
	Contract model.Address
	Detail   string // why it waits; empty if nothing has gone wrong
	free     bool   // nobody has paid for its pass
}

// Payments returns the state of the payments on each chain, in the order of Chains. It asks no provider.
func (s *Service) Payments() []Payments {
	out := make([]Payments, len(s.cfg.Chains))
	for i, chain := range s.cfg.Chains {
		payer := s.cfg.Payers[chain]
		out[i] = Payments{Chain: chain, Account: payer.Account(), Funds: payer.Funds(), Budget: s.cfg.Ledger.Budget(chain)}
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	for i := range out {
		for _, c := range s.collections {
			if c.Chain == out[i].Chain && c.State != Failed { // the steps of a failed one wait for its creator
				out[i].OpenLinks += c.openLinks()
				c.eachWait(func(w Wait) {
					w.Since, w.Contract = cmp.Or(w.Since, s.startedAt), c.Contract
					out[i].add(w)
				})
			}
		}
	}
	return out
}

func (p *Payments) add(w Wait) {
	p.Waiting++
	p.Oldest = older(p.Oldest, w)
	isAwaited := w.Step == "claim" || w.Step == move || w.Step == renewal
	switch {
	case w.Step == takeBack:
		p.Burns++
		p.OldestBurn = older(p.OldestBurn, w)
	case isAwaited && !w.free: // or strangers could raise an urgent alert
		p.OldestBuyer = older(p.OldestBuyer, w)
	}
}

// older returns the step that has waited longer. Of a list of gifts, it prefers one that says why.
func older(a, b Wait) Wait {
	if a.Since.IsZero() || b.Since.Before(a.Since) || (b.Since.Equal(a.Since) && a.Detail == "") {
		return b
	}
	return a
}

func (c *collection) openLinks() (n int) {
	for _, o := range c.orders {
		if !o.Ended && c.passes[o.Number] == nil {
			n++
		}
	}
	return n
}

// eachWait reports the unfinished steps of a collection. Since is zero if it is not known.
func (c *collection) eachWait(fn func(Wait)) {
	if c.State.open() {
		fn(Wait{Since: c.CreatedAt, Step: "deploy", Detail: c.Detail})
	}
	for _, one := range c.sales {
		if one.State.open() && !one.Closed && !one.ByCreator {
			fn(Wait{Since: one.CreatedAt, Step: "sell", Detail: one.Detail})
		}
	}
	for _, p := range c.passes {
		mintingDetail := ""
		if p.State.open() {
			mintingDetail = p.Detail
		}
		switch {
		case !p.State.open() || p.leaving():
		case p.order != nil:
			fn(Wait{Since: p.AskedAt, Step: "claim", Detail: p.Detail, free: p.free})
		default:
			fn(Wait{Since: p.AskedAt, Step: "gift", Detail: p.Detail})
		}
		for _, ch := range p.Changes {
			if ch.State.open() {
				fn(Wait{Since: ch.AskedAt, Step: ch.Kind, Detail: cmp.Or(ch.Detail, mintingDetail), free: p.free})
			}
		}
	}
}

// expectedWait returns about how long the pass of a link that is being claimed will take; 0 if nobody knows.
func (s *Service) expectedWait(l link) time.Duration {
	s.mu.Lock()
	defer s.mu.Unlock()
	c, p := l.collection, l.collection.passes[l.order.Number]
	payer := s.cfg.Payers[c.Chain]
	switch detail := cmp.Or(c.Detail, p.last().Detail, p.Detail); {
	case detail == untilTomorrow && s.cfg.Ledger.HasPending(c.Chain): // reservations may be all that is in the way
	case detail == untilTomorrow:
		return time.Until(time.Now().Truncate(24 * time.Hour).Add(24 * time.Hour))
	case detail != "" || payer == nil:
		return 0
	}
	// A round of transactions waits for the next block, and on fast chains for the provider's budget.
	round, rounds := max(payer.BlockTime(), minRound), 1
	if p.free { // each takes two transactions
		return time.Duration(2+2*s.freeWaiting[c.Chain]/freeLane.width()) * round
	}
	if !c.busy[p.Number] {
		ahead, _ := slices.BinarySearchFunc(s.queues[c.Chain], p.AskedAt, time.Time.Compare)
		perRound := claimsLane.batches() * s.batchSize(c.Chain)
		if c.batches == batchesOff || compat.Held() {
			perRound = crowd
		}
		rounds += 1 + ahead/perRound
	}
	if !p.moving().IsZero() || (c.batches == batchesUntried && !c.busy[p.Number]) { // a burn, or the setup, comes first
		rounds++
	}
	return time.Duration(rounds) * round
}
