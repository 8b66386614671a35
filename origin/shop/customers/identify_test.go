package customers_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// adasOrder adds Ada's order 1, whose pass has been in some wallets. Each has her name, as after a claim.
func (s *shop) adasOrder(stays ...passes.Stay) {
	s.order(club, "1", "Ada", "ada@yard.example", stays[len(stays)-1].Wallet, 0)
	r := &s.promises[club][0]
	r.Stays = stays
	r.RelinkedAt, r.RecoveredAt = time.Now(), time.Now()
	for _, stay := range stays {
		s.labels[stay.Wallet] = "Ada"
	}
}

func TestAWalletIsOnlyNamedIfNothingSuggestsAnotherOwner(t *testing.T) {
	claimed := passes.Stay{Wallet: ada}
	stolen := []passes.Stay{{Wallet: bob, Relinked: true, Displaced: true}, {Wallet: ada, Arrival: passes.ByNewLink}}
	recovered := []passes.Stay{{Wallet: ada, Recovered: true, Displaced: true}, {Wallet: bob, Arrival: passes.ByRecovery}}
	moved := []passes.Stay{claimed, {Wallet: bob, Arrival: passes.BySigning}}
	readdressed := passes.Stay{Wallet: bob, AddressChangedAt: time.Date(2000, 1, 2, 0, 0, 0, 0, time.UTC)}
	after := func(stays ...passes.Stay) func(*shop) { return func(s *shop) { s.adasOrder(stays...) } }
	sold := func(s *shop) {
		s.adasOrder(claimed)
		s.mint(club, "1", bob, 0)
	}

	for name, c := range map[string]struct {
		setUp       func(*shop)
		wallet      model.Wallet
		name, doubt string
		canTakeBack bool
		says        string
	}{
		"a buyer":             {after(claimed), ada, "Ada", "", true, "claimed order order-1. It still has the pass."},
		"a thief":             {after(stolen...), bob, "", "link_replaced", false, "link on 1 January 2000. The wallet may not be"},
		"the thief's victim":  {after(stolen...), ada, "Ada", "", true, "with a link that replaced an earlier one"},
		"recovered from":      {after(recovered...), ada, "", "recovered", false, "recovered by email on 1 January 2000"},
		"recovered into":      {after(recovered...), bob, "", "recovered", false, "Ask the buyer"},
		"a corrected address": {after(readdressed), bob, "", "address_changed", false, "another email address on 2 January 2000"},
		"moved from":          {after(moved...), ada, "Ada", "", true, "since moved the pass to " + bob.String()},
		"moved into":          {after(moved...), bob, "", "moved_here", true, "the previous holder signed"},
		"sold from":           {sold, ada, "Ada", "", false, "is now in " + bob.String()},
		"sold to":             {sold, bob, "", "", true, "by a transfer or a resale"},
		"two people's links": {func(s *shop) {
			s.adasOrder(claimed)
			s.order(club, "2", "Bob", "", ada, 0)
		}, ada, "", "several_buyers", false, "several buyers"},
		"a typed label": {func(s *shop) {
			sold(s)
			s.labels[bob] = "Bob"
		}, bob, "Bob", "", true, "your team's label"},
		"a typed label on a thief": {func(s *shop) {
			s.adasOrder(stolen...)
			s.labels[bob] = "Ada L."
		}, bob, "", "link_replaced", false, `labelled "Ada L."`},
		"the label of a move that failed": {func(s *shop) {
			s.adasOrder(claimed)
			s.labels[bob] = "Ada"
		}, bob, "", "", false, "knows of no pass"},
	} {
		t.Run(name, func(t *testing.T) {
			inShop(t, func(s *shop) {
				c.setUp(s)
				got, err := s.Identify(s.later(), c.wallet)
				must(t, err)

				text, canTakeBack := got.Detail, false
				for _, pass := range got.History {
					text += pass.Detail
					canTakeBack = canTakeBack || pass.CanTakeBack
				}
				if got.Name != c.name || got.Doubt != c.doubt || canTakeBack != c.canTakeBack || !strings.Contains(text, c.says) {
					t.Errorf("%+v", got)
				}

				isAdas := got.Email != "" || got.Order != "" || got.Customer == fmt.Sprint(club, "-1")
				if isAdas != (c.name == "Ada") {
					t.Errorf("email %q, order %q, customer %q", got.Email, got.Order, got.Customer)
				}
			})
		})
	}
}

func TestAThiefsOwnPassIsNotListedUnderTheBuyersName(t *testing.T) {
	inShop(t, func(s *shop) {
		s.adasOrder(passes.Stay{Wallet: bob, Relinked: true, Displaced: true}, passes.Stay{Wallet: ada, Arrival: passes.ByNewLink})
		s.mint(outside, "2", bob, 0)
		all := s.later()

		thief, err := all.Find(bob.String())
		must(t, err)
		buyer, err := all.Find(ada.String())
		must(t, err)
		if thief.Name != "" || len(buyer.Displaced) != 1 || buyer.Displaced[0] != bob {
			t.Errorf("the thief is %+v, and the buyer %+v", thief, buyer)
		}
	})
}
