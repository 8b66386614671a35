package payments

import (
	"context"
	"fmt"
	"math/rand/v2"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// member is a person in the simulated year.
type member struct {
	purchase // the last
	sale     string
	pass     order
	joinsOn  int // the day
	expires  time.Time
	isGone   bool // refunded
}

// year is the state of the simulation.
type year struct {
	*cardWorld
	random  *rand.Rand
	members []*member
	counts  map[string]int
}

func TestCardsAYearOfAHundredMembers(t *testing.T) {
	y := &year{cardWorld: newCardWorld(t, time.Second), random: rand.New(rand.NewPCG(*firstSeed, 0)), counts: map[string]int{}}
	monthly, yearly := y.sell("--price", "9 EUR", "--every", "month"), y.sell("--price", "90 EUR", "--every", "year")
	for i := range 100 {
		m := &member{purchase: purchase{account: y.newAccount()}, sale: monthly, joinsOn: []int{0, 11, 30}[i%3]}
		if i%10 == 0 {
			m.sale = yearly
		}
		y.members = append(y.members, m)
	}
	downUntil := -1
	for half := range 2 * 400 { // half days, until the yearly members have renewed too
		today, isDown := half/2, half < downUntil
		if half == downUntil {
			y.restart()
		}
		if half%2 == 0 && !isDown {
			y.live(today)
		}
		events := y.queued()
		if downUntil < 0 && today > 150 && len(events) > 20 { // on a day with many renewals
			y.origin.Kill()
			downUntil, isDown = half+2, true
			y.counts["renewal events while the origin was down"] = len(events)
		}
		if !isDown && (len(events) > 0 || half == downUntil) {
			for _, e := range events {
				y.counts[e.Type]++
				if y.random.IntN(3) == 0 {
					y.counts["lost events"]++
				} else {
					y.must(y.stripe.Deliver(t.Context(), e))
				}
			}
			y.awaitAll()
		}
		y.skip(day / 2)
		y.wantNoGaps()
	}
	y.awaitAll()
	y.wantFigures()
	t.Log(y.counts)
	for _, what := range []string{"cancelled", "came back", "refunded", "new card", "invoice.payment_failed", "renewal events while the origin was down"} {
		if y.counts[what] == 0 {
			t.Errorf("the year has had no %q", what)
		}
	}
}

// live lets the members join and decide. They do so on few days, because each such day takes some blocks.
func (y *year) live(today int) {
	for _, m := range y.members {
		if m.joinsOn == today {
			y.join(m)
		}
		if today <= m.joinsOn || today%20 != 15 || m.isGone {
			continue
		}
		status, paidUntil := y.stripe.Billed(m.URL)
		switch luck := y.random.IntN(100); {
		case status == "past_due":
			_, err := y.tryCheckout(m.sale, m.account, "")
			y.wantRefusal(err, fault.Conflict, "is a member already")
			y.does("new card", y.stripe.SetDeclines(m.URL, false))
		case status == "canceled" && luck < 40 && paidUntil.Before(y.stripe.Now()):
			m.purchase = y.buyAgain(m.sale, m.purchase)
			y.does("came back", nil)
		case status == "canceled":
		case luck < 5:
			y.does("cancelled", y.stripe.SetEnding(m.URL, true))
		case luck < 10:
			y.does("card fails", y.stripe.SetDeclines(m.URL, true))
		case luck == 10:
			m.isGone = true
			y.does("refunded", y.stripe.Refund(y.lastPayment(m.purchase), 0))
		}
	}
}

func (y *year) does(what string, err error) {
	y.must(err)
	y.counts[what]++
}

func (y *year) join(m *member) {
	var err error
	m.purchase, err = y.buy(m.sale, m.account)
	y.must(err)
}

// awaitAll waits until the origin has caught up with Stripe, and each member has their first pass for exactly the paid time.
func (y *year) awaitAll() {
	y.t.Helper()
	var orders map[string]cardOrder
	wait.Eventually(y.t, "the origin agrees with Stripe", func(ctx context.Context) (err error) {
		if orders, err = y.cardOrders(ctx); err != nil {
			return err
		}
		for _, m := range y.members {
			if err := y.compare(m, orders[m.id()]); err != nil {
				return err
			}
		}
		return nil
	})
	for _, m := range y.members {
		if m.URL == "" {
			continue
		}
		if m.pass.Token == "" {
			m.pass = orders[m.id()].pass()
		}
		_, paidUntil := y.stripe.Billed(m.URL)
		switch {
		case m.isGone:
			y.awaitPasses(m.address, 0)
		case m.expires.Sub(paidUntil.Add(grace)).Abs() > slack:
			m.expires = y.awaitPaidTime(m.purchase, m.pass)
			y.counts["periods checked"]++
		}
	}
}

func (y *year) compare(m *member, o cardOrder) error {
	if m.URL == "" {
		return nil
	}
	status, paidUntil := y.stripe.Billed(m.URL)
	want := map[bool]string{false: "fulfilled", true: "refunded"}[m.isGone]
	agrees := o.State == want && o.Membership.PaidUntil.Equal(paidUntil) && (!m.isGone || status == "canceled") &&
		(status == "canceled") == (o.Membership.State == model.MembershipEnded) && (status != "past_due" || o.Membership.State != model.MembershipActive)
	if !agrees {
		return fmt.Errorf("%+v with %+v, but Stripe has %s until %v", o, o.Membership, status, paidUntil)
	}
	return nil
}

// wantNoGaps checks the passes before the origin has heard of the last half day: whoever has paid on time can still watch.
func (y *year) wantNoGaps() {
	now := y.stripe.Now()
	for _, m := range y.members {
		if m.pass.Token == "" || m.isGone {
			continue
		}
		if _, paidUntil := y.stripe.Billed(m.URL); paidUntil.After(now) && m.expires.Before(now) {
			y.t.Fatalf("%s has paid until %v, but the pass expired at %v", m.id(), paidUntil, m.expires)
		}
	}
}

// wantFigures compares what the creator sees with Stripe's records, and counts the passes.
func (y *year) wantFigures() {
	orders, err := y.cardOrders(y.t.Context())
	y.must(err)
	members, cents := 0, 0
	for _, m := range y.members {
		// For an hour after its period, a membership is active and not charged yet.
		if status, paidUntil := y.stripe.Billed(m.URL); (paidUntil.After(y.stripe.Now()) || status == "active") && !m.isGone {
			members++
		}
		if o := orders[m.id()].Membership; o.State == model.MembershipActive {
			cents += map[string]int{"month": 900, "year": 750}[o.Every]
		}
		if !m.isGone && y.passesOf(m.address) != 1 {
			y.t.Errorf("%s has %d passes", m.id(), y.passesOf(m.address))
		}
	}
	var got struct {
		Members struct {
			Count  int
			Income []string `json:"monthly_income"`
		}
	}
	y.must(y.ask(y.t.Context(), http.MethodGet, "/v1/passes/"+y.pass+"/card_sales", nil, &got))
	income := strings.Replace(fmt.Sprintf("[%d.%02d EUR]", cents/100, cents%100), ".00", "", 1)
	if got.Members.Count != members || fmt.Sprint(got.Members.Income) != income {
		y.t.Errorf("the creator sees %+v, want %d and %s", got.Members, members, income)
	}
}
