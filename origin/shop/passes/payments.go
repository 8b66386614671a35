package passes

import (
	"cmp"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/internal/model/paystatus"
	"github.com/streamgate/streamgate/origin/shop/paymonitor"
)

// Payments reports on the operator's account, its budget and the waiting transactions. It asks no provider.
type Payments struct{ *registry }

// Status returns the state of the payments on each chain, with their warnings.
func (s Payments) Status() (out paystatus.Report) {
	for _, chain := range s.cfg.Chains {
		status := s.onChain(chain)
		status.Warnings = paymonitor.Rules{Status: status}.Check(time.Now())
		out.Chains = append(out.Chains, status)
	}
	return out
}

func (s Payments) onChain(chain model.ChainID) paystatus.Status {
	payer := s.cfg.Payers[chain]
	budget := s.cfg.Ledger.Budget(chain)
	out := paystatus.Status{Chain: chain, Account: evm.Checksum(payer.Account()), StartedAt: s.startedAt, Funds: paystatus.FundsOf(payer.Funds())}
	out.DailyLimit.N = budget.DailyLimit
	out.Spent.N = budget.Spent
	out.ClaimsShare.N = budget.ClaimsShare
	out.ClaimsLeft.N = budget.ClaimsLeft

	for _, claim := range s.cfg.Ledger.PendingClaims(chain) {
		countWait(&out, paystatus.Wait{Since: claim.Since.UTC(), Step: "claim", Contract: evm.Checksum(claim.Pass)}, !claim.Free)
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	for _, c := range s.collections {
		if c.Chain != chain || c.State == Failed { // the steps of a failed one wait for its creator
			continue
		}

		out.OpenLinks += c.tally.openLinks
		contract := evm.Checksum(c.Contract)
		c.eachWait(func(w paystatus.Wait, hasBuyer bool) {
			w.Since = cmp.Or(w.Since, s.startedAt)
			w.Contract = contract
			countWait(&out, w, hasBuyer)
		})
	}
	return out
}

func countWait(out *paystatus.Status, w paystatus.Wait, hasBuyer bool) {
	out.Waiting++
	out.Oldest = older(out.Oldest, w)
	if w.Step == takeBack {
		out.Burns++
		out.OldestBurn = older(out.OldestBurn, w)
	} else if hasBuyer {
		out.OldestBuyer = older(out.OldestBuyer, w)
	}
}

// older returns the step that has waited longer. Of a list of gifts, it prefers one that says why.
func older(a, b paystatus.Wait) paystatus.Wait {
	if a.Since.IsZero() || b.Since.Before(a.Since) || (b.Since.Equal(a.Since) && a.Detail == "") {
		return b
	}
	return a
}

// eachWait reports the unfinished steps of a collection. Since is zero if it is not known. A free pass has no buyer, or
// strangers could raise an urgent alert.
func (c *collection) eachWait(fn func(w paystatus.Wait, hasBuyer bool)) {
	if c.State.open() {
		fn(paystatus.Wait{Since: c.CreatedAt, Step: "deploy", Detail: c.Detail}, false)
	}
	for _, one := range c.sales {
		if one.State.open() && !one.Closed && !one.ByCreator {
			fn(paystatus.Wait{Since: one.CreatedAt, Step: "sell", Detail: one.Detail}, false)
		}
	}

	for _, p := range c.tally.unfinished {
		mintingDetail := ""
		if p.State.open() {
			mintingDetail = p.Detail
		}
		switch {
		case !p.State.open() || p.leaving():
		case p.order != nil:
			fn(paystatus.Wait{Since: p.AskedAt, Step: "claim", Detail: p.Detail}, !p.free)
		default:
			fn(paystatus.Wait{Since: p.AskedAt, Step: "gift", Detail: p.Detail}, false)
		}

		for _, ch := range p.Changes {
			if ch.State.open() {
				fn(paystatus.Wait{Since: ch.AskedAt, Step: ch.Kind, Detail: cmp.Or(ch.Detail, mintingDetail)}, !p.free)
			}
		}
	}
}

// LinksWarning says so if the open links on a collection's chain cost more than the operator can pay in a day, and is
// empty otherwise. It also counts the links that Links would make for the planned orders.
func (s Payments) LinksWarning(contract model.Address, planned ...NewOrder) string {
	chain, more := s.countNewLinks(contract, planned)
	if s.cfg.Payers[chain] == nil {
		return ""
	}

	rules := paymonitor.Rules{Status: s.onChain(chain)}
	if found := rules.CheckLinks(more); len(found) > 0 {
		return found[0].Says + ". Ask the operator to " + found[0].Fix
	}
	return ""
}

// countNewLinks returns chain 0 for an unknown collection.
func (s Payments) countNewLinks(contract model.Address, planned []NewOrder) (model.ChainID, int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	c, err := s.find(contract)
	if err != nil {
		return 0, 0
	}
	fresh, used := map[model.Hash]bool{}, map[int64]bool{}
	for _, n := range planned {
		o, known, err := c.orderFor(n.ID, used)
		wasRevoked := o.Ended && c.passes[o.Number] == nil
		if err == nil && (!known || wasRevoked) {
			fresh[o.Key] = true
		}
	}
	return c.Chain, len(fresh)
}

// Roles returns what was last read about the roles in a chain's collections. It asks no provider.
func (s Payments) Roles(chain model.ChainID) (out paystatus.Roles) {
	if !s.cfg.Admin.IsZero() {
		out.Admin = evm.Checksum(s.cfg.Admin)
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	for _, c := range s.collections {
		if c.Chain != chain || c.State != Done {
			continue
		}
		if c.roles.readAt.IsZero() {
			out.Unread++
			continue
		}

		out.Read++
		if changes := c.profileChanges(); changes != "" {
			out.Profile.Add(evm.Checksum(c.Contract), changes)
		}
		if len(c.roles.KeyLacks) > 0 {
			out.Key.Add(evm.Checksum(c.Contract), strings.Join(c.roles.KeyLacks, ", "))
		}
		switch {
		case !c.roles.LacksAdmin:
		case !c.roles.canGrant():
			out.NoAdmin.Add(evm.Checksum(c.Contract), "the paying key is not an admin there")
		case c.roles.grantError != "":
			out.NoAdmin.Add(evm.Checksum(c.Contract), c.roles.grantError)
		}
	}
	return out
}
