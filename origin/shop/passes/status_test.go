package passes

import (
	"cmp"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

func TestEachListTranslatesTheSameStatus(t *testing.T) {
	ada, bob := model.Wallet{1}, model.Wallet{2}
	passIn := func(state State, changes ...change) *pass {
		return &pass{Gift: Gift{Wallet: ada, State: state}, history: history{Changes: changes}}
	}
	burnt := passIn(Done, change{Kind: takeBack, State: Done})
	burnt.TakenBack = true
	kept := change{Kind: takeBack, State: Failed, Kept: true}
	cancelled := order{Cancelled: true}

	covered := map[Phase]bool{}
	for name, c := range map[string]struct {
		order order
		pass  *pass
		phase Phase
		names string // under orders, holders and customers
	}{
		"a new link":        {order{}, nil, PhaseUnclaimed, "open - unclaimed"},
		"a revoked link":    {order{Ended: true}, nil, PhaseLinkEnded, "ended - ended link_ended"},
		"a lapsed link":     {order{PaidUntil: time.Unix(1, 0)}, nil, PhaseLinkEnded, "ended - ended link_ended"},
		"claimed in time":   {order{PaidUntil: time.Unix(1, 0)}, passIn(Done), PhaseHeld, "claimed held held"},
		"sent to the chain": {order{}, passIn(Sent), PhaseMinting, "claiming arriving arriving"},
		"a refused minting": {order{}, passIn(Failed), PhaseNotMinted, "failed failed failed"},
		"a renewal":         {order{}, passIn(Done, change{Kind: renewal, State: Sent}), PhaseHeld, "claimed renewing held"},
		"a replaced link":   {order{Replacing: true}, passIn(Done), PhaseReplacing, "open held unclaimed"},
		"a move":            {order{}, passIn(Done, change{Kind: move, State: Waiting, To: bob}), PhaseMoving, "claiming arriving arriving"},
		"a failed move":     {order{}, passIn(Done, change{Kind: move, State: Failed, To: bob}), PhaseHeld, "claimed held held"},

		"cancelled unclaimed": {cancelled, &pass{Gift: Gift{State: Waiting}}, PhaseCancelled, "cancelled - ended cancelled"},
		"cancelled early":     {cancelled, passIn(Sent, change{Kind: takeBack, State: Waiting}), PhaseBurning, "cancelling taking_back taking_back"},
		"a refused burn":      {cancelled, passIn(Done, change{Kind: takeBack, State: Failed}), PhaseNotBurnt, "failed held held"},
		"resold":              {cancelled, passIn(Done, kept), PhaseKept, "kept held ended cancelled"},
		"resold and renewed":  {cancelled, passIn(Done, kept, change{Kind: renewal, State: Done}), PhaseKept, "kept held ended cancelled"},
		"cancelled":           {cancelled, burnt, PhaseCancelled, "cancelled - ended cancelled"},
		"taken back":          {order{}, burnt, PhaseTakenBack, "cancelled - ended taken_back"},
	} {
		o, h, r := viewsOf(&c.order, c.pass)
		names := strings.TrimSpace(fmt.Sprintln(o.State, cmp.Or(h.State, "-"), r.State, r.Reason))
		if o.Phase != c.phase || names != c.names {
			t.Errorf("%s: phase %d, called %q; want %d, %q", name, o.Phase, names, c.phase, c.names)
		}
		covered[c.phase] = true
	}

	if len(covered) != len(phaseNames) {
		t.Errorf("the cases cover %d of %d phases", len(covered), len(phaseNames))
	}
}

func viewsOf(o *order, p *pass) (_ Order, h Holder, _ Promise) {
	if p != nil {
		p.order = o
		h = holderOf(p, time.Now())
	}

	c := &collection{passes: map[int64]*pass{o.Number: p}}
	return c.view(o), h, promiseOf(o, p, time.Now())
}

func TestHoldersAndCustomersNameTheSameSource(t *testing.T) {
	for want, all := range map[Source][]pass{
		FromGift: {{}},
		FromLink: {{order: &order{}}},
		FromCard: {{order: &order{byCard: true}}},
		FromSale: {{order: &order{Sale: model.Address{1}}}, {Foreign: true, Gift: Gift{Number: saleRange + 1}}},
		"":       {{Foreign: true, Gift: Gift{Number: 7}}},
	} {
		for _, p := range all {
			p.Wallet = model.Wallet{1}
			h := holderOf(&p, time.Now())
			r := promiseOf(p.order, &p, time.Now())
			if h.Source != want || r.Source != want {
				t.Errorf("%q under holders and %q under customers, want %q", h.Source, r.Source, want)
			}
		}
	}
}

func TestExpiryFollowsOnlyFinishedRenewals(t *testing.T) {
	p := &pass{Gift: Gift{Wallet: model.Wallet{1}, State: Done}}
	if s := statusOf(nil, p, time.Now()); !s.Permanent || !s.Expires.IsZero() {
		t.Errorf("a permanent gift: %+v", s)
	}

	p.Lasts = 100
	p.Changes = []change{
		{Kind: renewal, State: Done, Expires: time.Unix(200, 0)},
		{Kind: renewal, State: Failed, Expires: time.Unix(300, 0), Detail: "no role"},
	}
	if s := statusOf(nil, p, time.Now()); s.Permanent || s.Expires.Unix() != 200 || !s.NotRenewed || s.Detail != "no role" {
		t.Errorf("after a failed renewal: %+v", s)
	}
}
