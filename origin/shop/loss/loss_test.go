package loss_test

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/gate"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/shop/customers"
	"github.com/streamgate/streamgate/origin/shop/loss"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

var course, club = model.Address{1}, model.Address{2}

func rule(kind string, pass model.Address, more ...string) string {
	return fmt.Sprintf(`{%q:{"chain":1,"contract":%q%s}}`, kind, pass, strings.Join(more, ""))
}

func holding(pass model.Address, source passes.Source, state string, wallet byte) *customers.Holding {
	return &customers.Holding{Pass: customers.NewPass(model.TokenRef{Chain: 1, Contract: pass}, ""),
		Token: "1", Source: source, State: state, Wallet: model.Wallet{wallet}, Permanent: pass == course}
}

// school has five customers who have paid for the course, of whom two are in the club.
func school(complete bool) *loss.Counter {
	list := customers.List{Complete: complete}
	for _, held := range [][]*customers.Holding{
		{holding(course, passes.FromLink, passes.Unclaimed, 0)},
		{holding(course, passes.FromSale, passes.Held, 1), holding(course, passes.FromSale, passes.Held, 1)},
		{holding(course, passes.FromCard, passes.Arriving, 2), holding(club, passes.FromCard, customers.Expired, 2)},
		{holding(course, passes.FromCard, passes.Held, 3), holding(club, passes.FromGift, passes.Held, 3)},
		{holding(course, passes.FromCard, passes.Held, 4), holding(club, passes.FromCard, passes.Held, 5)},
		{holding(course, passes.FromGift, passes.Held, 6)},
		{holding(course, passes.FromCard, passes.Ended, 7)},
	} {
		list.Customers = append(list.Customers, &customers.Customer{Passes: held})
	}

	ofCourse := json.RawMessage(rule("erc721", course))
	videos := []catalog.Promised{
		{ID: "lesson", Gate: ofCourse, Available: true, Series: "course"},
		{ID: "taster", Gate: []byte(model.PublicGate), Available: true, Series: "course", Free: true},
		{ID: "scheduled", Gate: ofCourse},
		{ID: "talk", Gate: []byte(rule("erc5643", club)), Available: true},
		{ID: "advert", Gate: []byte(model.PublicGate), Available: true},
	}
	return &loss.Counter{
		Videos:     func() []catalog.Promised { return videos },
		SeriesGate: func(context.Context, model.SeriesID) (json.RawMessage, error) { return ofCourse, nil },
		Customers:  func(context.Context, time.Duration) (customers.List, error) { return list, nil },
		ParseGate: func(raw json.RawMessage) (model.Gate, error) {
			return gate.Parse(raw, gate.Known{Chains: map[model.ChainID]uint64{1: 1}})
		},
	}
}

func deletion(ids ...model.VideoID) loss.Change { return loss.Change{Action: loss.Delete, Videos: ids} }

func newGate(text string) loss.Change {
	return loss.Change{Action: loss.SetGate, Series: "course", Gate: []byte(text)}
}

func TestOnlyThoseWhoPaidAndReallyLoseAVideoAreCounted(t *testing.T) {
	both := rule("erc721", course) + "," + rule("erc5643", club)
	for name, c := range map[string]struct {
		change loss.Change
		want   int
	}{
		"a lesson":                       {deletion("lesson"), 5},
		"several videos count her once":  {deletion("lesson", "talk"), 5},
		"no expired or given pass":       {deletion("talk"), 1},
		"a free episode":                 {deletion("taster"), 5},
		"nothing that was sold":          {deletion("scheduled", "advert", "unknown"), 0},
		"another pass still opens it":    {newGate(rule("erc5643", club)), 3},
		"a rule that wants an expiry":    {newGate(rule("erc5643", course)), 5},
		"a rule that ignores expiry":     {newGate(rule("erc721", club, `,"admit_expired":true`)), 2},
		"erc721 refuses an expired pass": {newGate(rule("erc721", club)), 3},
		"both passes in one wallet":      {newGate(`{"all":[` + both + `]}`), 4},
		"two passes":                     {newGate(rule("erc721", course, `,"min":2`)), 4},
		"a list":                         {newGate(fmt.Sprintf(`{"allow":[%q]}`, model.Wallet{1})), 4},
		"a wider gate":                   {newGate(`{"any":[` + both + `]}`), 0},
		"everybody":                      {newGate(model.PublicGate), 0},
	} {
		got, err := school(true).Of(t.Context(), c.change)
		if err != nil || got.Customers != c.want || !got.Exact {
			t.Errorf("%s: %+v, %v, want %d", name, got, err, c.want)
		}
	}
}

func TestANumberThatMayBeWrongSaysSo(t *testing.T) {
	for name, c := range map[string]struct {
		change          loss.Change
		complete, exact bool
	}{
		"the chain is not read":        {change: deletion("lesson")},
		"the chain does not matter":    {change: deletion("advert"), exact: true},
		"balances are not on the list": {change: newGate(rule("erc20", club, `,"min":"1"`)), complete: true},
	} {
		if got, err := school(c.complete).Of(t.Context(), c.change); err != nil || got.Exact != c.exact {
			t.Errorf("%s: %+v, %v", name, got, err)
		}
	}
}
