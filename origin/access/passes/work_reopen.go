package passes

import (
	"slices"
	"strconv"
	"strings"

	"github.com/streamgate/streamgate/internal/model"
)

// reopen makes a step wait again, because its transaction had no effect. It ignores the Ledger's other jobs.
func (s *Service) reopen(key string) error {
	parts := append(strings.Split(key, "/"), "", "", "")
	var contract, at model.Address
	s.mu.Lock()
	defer s.mu.Unlock()
	defer s.notify()
	if chain, err := strconv.ParseUint(parts[1], 10, 64); err == nil && parts[0] == factoryJob {
		s.factories[model.ChainID(chain)] = Waiting
	}
	if contract.UnmarshalText([]byte(parts[1])) != nil {
		return nil
	}
	c := s.collections[contract]
	number, err := strconv.ParseInt(parts[2], 10, 64)
	switch {
	case c == nil:
	case parts[0] == "sale" && at.UnmarshalText([]byte(parts[2])) == nil && c.sales[at] != nil:
		next := *c.sales[at]
		next.State, next.Closed, next.Block = Waiting, false, 0
		return s.commit(c, &next)
	case parts[0] != "pass" || err != nil:
	case number == 0 && parts[3] == "":
		c.State, c.Transaction = Waiting, ""
		return saveCollection(s.cfg.Store, c.Collection)
	case c.passes[number] != nil:
		seq, _ := strconv.Atoi(parts[3]) // 0 for the minting
		return s.reopenPass(c, *c.passes[number], seq, parts[4] == "mint")
	}
	return nil
}

// reopenPass reopens a step of a pass and all later ones. With burnt, the step keeps its burn. Needs s.mu.
func (s *Service) reopenPass(c *collection, p pass, seq int, burnt bool) error {
	if seq == 0 && p.State == Failed {
		return nil // the wallet may have been given another number since
	}
	p.Changes, p.Block = slices.Clone(p.Changes), 0
	for i := range p.Changes {
		if ch := &p.Changes[i]; ch.Seq >= seq {
			ch.State, ch.Burnt, p.TakenBack = Waiting, burnt && ch.Seq == seq, false
		}
	}
	if len(p.Changes) > 0 {
		if err := s.commit(c, &p); err != nil || seq > 0 {
			return err
		}
	}
	p.State, p.Transaction, p.doubtful = Waiting, "", true
	return s.addGifts(c, []*pass{&p})
}
