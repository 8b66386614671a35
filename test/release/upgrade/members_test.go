package upgrade

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/node/demo/fakestripe"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// club is a site that sells a monthly membership.
type club struct {
	*site
	t          *testing.T
	stripe     *fakestripe.Server
	pass, sale string
}

type checkout struct{ URL, Secret string }

func (c checkout) id() string {
	id, _, _ := strings.Cut(c.Secret, ".")
	return id
}

func (c *club) must(err error) {
	c.t.Helper()
	if err != nil {
		c.t.Fatal(err)
	}
}

// insist repeats a request until it succeeds.
func (c *club) insist(method, path string, in map[string]string, out any) {
	c.t.Helper()
	wait.Eventually(c.t, path, func(ctx context.Context) error { return c.Creator(c.t).Call(ctx, method, path, in, out) })
}

func (c *club) checkout(wallet int) (out checkout) {
	c.t.Helper()
	c.insist(http.MethodPost, "/v1/checkouts", map[string]string{"sale": c.sale, "wallet": fmt.Sprintf("0x%040d", 1000+wallet)}, &out)
	return out
}

func (c *club) join(wallet int) checkout {
	c.t.Helper()
	out := c.checkout(wallet)
	c.must(c.stripe.Pay(out.URL, fakestripe.Buyer{}))
	return out
}

// await waits until orders have a state and a membership, such as "fulfilled active", and the period that Stripe has billed.
func (c *club) await(want string, all ...checkout) {
	c.t.Helper()
	wait.Eventually(c.t, want, func(ctx context.Context) error {
		var list struct {
			Orders []struct {
				ID, State  string
				Membership model.Membership
			} `json:"card_orders"`
		}
		if err := c.Creator(c.t).Call(ctx, http.MethodGet, "/v1/card_orders", nil, &list); err != nil {
			return err
		}

		got := map[string]string{}
		for _, o := range list.Orders {
			got[o.ID] = fmt.Sprintf("%s %s until %v", o.State, o.Membership.State, o.Membership.PaidUntil)
		}
		for _, one := range all {
			if _, until := c.stripe.Billed(one.URL); got[one.id()] != fmt.Sprintf("%s until %v", want, until) {
				return fmt.Errorf("%s is %s, and paid until %v", one.id(), got[one.id()], until)
			}
		}
		return nil
	})
}

// awaitPass waits until the chain has the pass of an order for two days beyond a time.
func (c *club) awaitPass(of checkout, paidUntil time.Time) {
	c.t.Helper()
	wait.Eventually(c.t, "the pass of "+of.id(), func(ctx context.Context) error {
		var list struct {
			Holders []struct {
				State   string
				Expires time.Time `json:"expires_at"`
			}
		}
		err := c.Creator(c.t).Call(ctx, http.MethodGet, "/v1/passes/"+c.pass+"/holders?q="+of.id(), nil, &list)
		if h := list.Holders; len(h) != 1 || h[0].State != "held" || h[0].Expires.Sub(paidUntil.Add(48*time.Hour)).Abs() > time.Minute {
			return fmt.Errorf("%+v (%v), but it is paid until %v", h, err, paidUntil)
		}
		return nil
	})
}

// renew lets a month pass, and checks each member's order and pass. members has the first order of each.
func (c *club) renew(members map[checkout]checkout) {
	c.t.Helper()
	c.must(c.stripe.Advance(aMonth))
	for paying, first := range members {
		c.await("fulfilled active", paying)
		_, paidUntil := c.stripe.Billed(paying.URL)
		c.awaitPass(first, paidUntil)
	}
}

const aMonth = 32 * 24 * time.Hour

func openClub(t *testing.T, was, now build) *club {
	stripe, err := fakestripe.New(fakestripe.Config{URL: "https://stripe.example"})
	c := &club{site: start(t, was, now), t: t, stripe: stripe}
	c.must(err)
	server := httptest.NewServer(stripe.Handler())
	t.Cleanup(server.Close)

	c.Configure(t, "origin-1", func(s harness.Settings) {
		s.Section("origin")["cards"] = map[string]string{"api_url": server.URL, "poll_interval": "1s"}
	})
	c.run(t, "origin-1", was)

	var sale struct{ ID string }
	c.pass = c.Passes(t, "create", "Yoga", "--lasts", "720h")
	c.insist(http.MethodPut, "/v1/cards", map[string]string{"key": fakestripe.Key}, nil)
	c.insist(http.MethodPost, "/v1/passes/"+c.pass+"/card_sales", map[string]string{"price": "9 EUR", "every": "month"}, &sale)
	c.sale = sale.ID
	return c
}

func TestMembersAndOpenCheckoutsGoOnAfterAnUpgradeAndARollback(t *testing.T) {
	was, now := builds(t)
	if fromBefore(t, "0.5") {
		t.Skip("memberships came with release 0.5")
	}
	c := openClub(t, was, now)

	steady, paused := c.join(1), c.join(2)
	left, lapsed := c.join(3), c.join(4)
	c.await("fulfilled active", steady, paused, left, lapsed)
	c.must(c.stripe.PauseCollection(paused.URL, "void"))
	c.must(c.stripe.SetEnding(left.URL, true))
	c.must(c.stripe.SetEnding(lapsed.URL, true))
	c.renew(map[checkout]checkout{steady: steady})
	c.await("fulfilled ended", left, lapsed)

	// One pass has a refunded order and a paid one.
	returned := c.join(3)
	c.await("fulfilled active", returned)
	c.must(c.stripe.Refund(c.stripe.PaymentsOf(left.URL)[0], 0))
	c.await("refunded ended", left)

	// Another refunded order has been given a new link, which has the same id.
	forgiven := c.join(6)
	c.await("fulfilled active", forgiven)
	c.insist(http.MethodPost, "/v1/card_orders/"+forgiven.id()+":refund", nil, nil)
	c.AwaitPasses(t, forgiven.id()+`.* cancelled`, "orders", c.pass)
	c.Passes(t, "link", c.pass, forgiven.id(), "--again")

	forLapsed, fresh := c.checkout(4), c.checkout(5)
	c.run(t, "origin-1", now)
	c.must(c.stripe.Pay(forLapsed.URL, fakestripe.Buyer{}))
	c.must(c.stripe.Pay(fresh.URL, fakestripe.Buyer{}))
	_, periodEnd := c.stripe.Billed(steady.URL)
	c.awaitPass(paused, periodEnd)

	members := map[checkout]checkout{steady: steady, returned: left, forLapsed: lapsed, fresh: fresh}
	c.renew(members)
	c.AwaitPasses(t, forgiven.id()+`.* open`, "orders", c.pass)

	var receipt map[string]any
	c.insist(http.MethodPost, "/v1/checkouts:read", map[string]string{"secret": forLapsed.Secret}, &receipt)
	if receipt["link_secret"] != nil {
		t.Error("a checkout without proof reveals the former member's link")
	}

	c.run(t, "origin-1", was)
	c.renew(members)
}
