package passes

import (
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/internal/model/paystatus"
)

// Status returns Payments as people see them, with their warnings. It asks no provider.
func (s *Service) Status() paystatus.Report {
	var out paystatus.Report
	for _, p := range s.Payments() {
		status := s.statusOf(p)
		status.Warnings = status.Check(time.Now())
		out.Chains = append(out.Chains, status)
	}
	return out
}

func (s *Service) statusOf(p Payments) paystatus.Status {
	return paystatus.Status{
		Chain: p.Chain, Account: evm.Checksum(p.Account), StartedAt: s.startedAt,
		Funds: paystatus.FundsOf(p.Funds),
		Budget: paystatus.Budget{
			DailyLimit:  paystatus.Wei{N: p.DailyLimit},
			Spent:       paystatus.Wei{N: p.Spent},
			ClaimsShare: paystatus.Wei{N: p.ClaimsShare},
			ClaimsLeft:  paystatus.Wei{N: p.ClaimsLeft},
		},
		OpenLinks: p.OpenLinks, Waiting: p.Waiting, Burns: p.Burns,
		Oldest: p.Oldest.status(), OldestBurn: p.OldestBurn.status(), OldestBuyer: p.OldestBuyer.status(),
	}
}

func (w Wait) status() paystatus.Wait {
	if w.Since.IsZero() {
		return paystatus.Wait{}
	}
	return paystatus.Wait{Since: w.Since, Step: w.Step, Contract: evm.Checksum(w.Contract), Detail: w.Detail}
}

// LinksWarning says so if the open links on a collection's chain cost more than the operator can pay in a day, and is
// empty otherwise. It also counts the links that Links would make for the planned orders.
func (s *Service) LinksWarning(contract model.Address, planned ...NewOrder) string {
	chain, more := s.countNewLinks(contract, planned)
	for _, p := range s.Payments() {
		if p.Chain != chain {
			continue
		}
		if found := s.statusOf(p).CheckLinks(more); len(found) > 0 {
			return found[0].Says + ". Ask the operator to " + found[0].Fix
		}
	}
	return ""
}

// countNewLinks returns chain 0 for an unknown collection.
func (s *Service) countNewLinks(contract model.Address, planned []NewOrder) (model.ChainID, int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	c, err := s.find(contract)
	if err != nil {
		return 0, 0
	}
	fresh, used := map[model.Hash]bool{}, map[int64]bool{}
	for _, n := range planned {
		o, known, err := s.orderFor(c, n.ID, used)
		wasRevoked := o.Ended && c.passes[o.Number] == nil
		if err == nil && (!known || wasRevoked) {
			fresh[o.Key] = true
		}
	}
	return c.Chain, len(fresh)
}
