package shop

import (
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/plans"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// overlap is another pass of a buyer that opens videos of the one that is on sale.
type overlap struct {
	Pass string `json:"pass_name"`
	// Renews is true for a membership that goes on being charged, and OpensAll if the purchase adds no video today.
	Renews   bool `json:"renews,omitempty"`
	OpensAll bool `json:"opens_all,omitempty"`
	// IsCovered is true if the pass on sale opens all videos of that membership.
	IsCovered bool `json:"covered,omitempty"`
}

// overlapsOf finds what a buyer may be paying for twice. It is advice, from the origin's records alone.
func (s *Handlers) overlapsOf(pass model.TokenRef, w model.Wallet, now time.Time) (out []overlap) {
	gates, areAll := s.Offers.GatesOf(pass)
	for _, other := range s.othersThatOpen(gates, pass) {
		opensAll := func(h passes.Holding) bool {
			isValid := h.Expires.IsZero() || h.Expires.After(now)
			return isValid && plans.Goods{Pass: other, Expires: !h.Permanent}.OpensAll(gates)
		}

		one := overlap{OpensAll: areAll && slices.ContainsFunc(s.Passes.Holders.In(other.Contract, w), opensAll)}
		if m := s.Cards.MembershipIn(other.Contract, w); m != nil {
			one.Renews = m.State != model.MembershipEnding && m.State != model.MembershipEnded
			one.IsCovered = one.Renews && s.Offers.Includes(pass, other)
			one.OpensAll = one.OpensAll && m.State != model.MembershipEnded
		}
		if one.Renews || one.OpensAll {
			c, _ := s.Passes.Collections.Get(other.Contract) // it is managed
			one.Pass = c.Name
			out = append(out, one)
		}
	}
	return out
}

// othersThatOpen lists the managed passes, except one, that are enough for any of some gates.
func (s *Handlers) othersThatOpen(gates []model.Gate, except model.TokenRef) (out []model.TokenRef) {
	for _, g := range gates {
		for _, ref := range g.Rule.Contracts() {
			if ref != except && s.isOwn(ref) && g.Rule.IsMetBy(ref, model.TokenRuns) && !slices.Contains(out, ref) {
				out = append(out, ref)
			}
		}
	}
	return out
}
