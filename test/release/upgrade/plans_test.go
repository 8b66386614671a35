package upgrade

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/node/demo/fakestripe"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// seller is a site that sells its gated video.
type seller struct {
	*harness.Cluster
	t     *testing.T
	video string
}

func (s seller) call(method, path string, in, out any) {
	s.t.Helper()
	wait.Eventually(s.t, method+" "+path, func(ctx context.Context) error { return s.Creator(s.t).Call(ctx, method, path, in, out) })
}

func (s seller) gateWith(passes ...string) {
	var rules []any
	for _, pass := range passes {
		rules = append(rules, map[string]any{"erc721": map[string]any{"chain": s.ChainID, "contract": pass}})
	}
	s.call("PUT", "/v1/videos/"+s.video+"/gate", map[string]any{"any": rules}, nil)
}

func (s seller) price(pass, price string) (id string) {
	var sale struct{ ID string }
	s.call("POST", "/v1/passes/"+pass+"/card_sales", map[string]string{"price": price}, &sale)
	return sale.ID
}

// awaitOffer waits for the link, the number of sales and the plans that an edge shows.
func (s seller) awaitOffer(edge, want string) {
	s.t.Helper()
	wait.Eventually(s.t, "the offer "+want, func(ctx context.Context) error {
		var facts struct {
			Offer struct {
				Link  struct{ Words string }
				Sales []json.RawMessage
				Plans []model.OfferPlan
			}
		}
		if err := s.Viewer().Call(ctx, "GET", edge+"/v1/videos/"+s.video+"?wait=names", "", nil, 200, &facts); err != nil {
			return err
		}

		got := fmt.Sprintf("%s, %d sales", facts.Offer.Link.Words, len(facts.Offer.Sales))
		for _, p := range facts.Offer.Plans {
			got += ", " + cmp.Or(p.Price, p.Words)
		}
		if got != want {
			return fmt.Errorf("it is %s", got)
		}
		return nil
	})
}

// confirmGrants expects one sale and the Stripe account. A link to the origin's own price is no grant.
func (s seller) confirmGrants(payee string) {
	s.t.Helper()
	var list struct {
		Grants []struct{ Kind, ID, Payee string }
	}
	s.call("GET", "/v1/grants?kind=sale,offer_link,stripe_account", nil, &list)
	if len(list.Grants) != 2 || !strings.EqualFold(list.Grants[0].Payee, payee) || list.Grants[1].Kind != "stripe_account" {
		s.t.Fatalf("%+v", list)
	}

	for _, g := range list.Grants {
		s.call("POST", "/v1/grants/"+g.Kind+"/"+g.ID+":confirm", nil, nil)
	}
}

func TestStoredOffersSellAsPlans(t *testing.T) {
	was, now := builds(t)
	if fromBefore(t, "0.5") {
		t.Skip("prices by card came with release 0.5")
	}
	site := start(t, was, now)
	stripe, err := fakestripe.New(fakestripe.Config{URL: "https://stripe.example"})
	if err != nil {
		t.Fatal(err)
	}
	server := httptest.NewServer(stripe.Handler())
	defer server.Close()

	site.Configure(t, "origin-1", func(c harness.Settings) { c.Section("origin")["cards"] = map[string]string{"api_url": server.URL} })
	site.run(t, "origin-1", was)
	s := seller{site.Cluster, t, site.gated}
	s.call("PUT", "/v1/cards", map[string]string{"key": fakestripe.Key}, nil)
	course, bundle := s.Passes(t, "create", "Course"), s.Passes(t, "create", "Bundle")
	s.gateWith(course, bundle)
	s.price(course, "79 EUR")
	hidden := s.price(bundle, "129 EUR")
	s.Passes(t, "sell", course, "--number", "3", "--price", "0.02", "--creator", site.guest.Address)

	older, newer := site.url("edge-1"), site.url("edge-2")
	site.run(t, "edge-2", now)
	s.awaitOffer(newer, "Buy for 79 EUR, 1 sales, 0.02 ETH, Buy for 79 EUR")

	site.run(t, "origin-1", now)
	s.awaitOffer(older, "Buy for 79 EUR, 1 sales")
	s.awaitOffer(newer, "Buy for 79 EUR, 1 sales, 0.02 ETH, 79 EUR, 129 EUR")
	s.confirmGrants(site.guest.Address)

	var checkout struct{ URL, Secret string }
	s.call("POST", "/v1/checkouts", map[string]string{"sale": hidden, "wallet": site.guest.Address}, &checkout)
	if err := stripe.Pay(checkout.URL, fakestripe.Buyer{}); err != nil {
		t.Fatal(err)
	}
	s.call("POST", "/v1/checkouts:read", map[string]string{"secret": checkout.Secret}, nil)
	s.AwaitPasses(t, "claimed", "orders", bundle)

	// The video still stores its copy of the course's sale.
	s.gateWith(bundle)
	s.price(bundle, "99 EUR")
	s.awaitOffer(older, "Buy for 99 EUR, 0 sales")
	s.awaitOffer(newer, "Buy for 99 EUR, 0 sales, 99 EUR, 129 EUR")

	// The manual's steps for going back.
	s.call("DELETE", "/v1/videos/"+s.video+"/offer", nil, nil)
	site.run(t, "origin-1", was)
	s.price(bundle, "99 EUR")
	s.awaitOffer(newer, "Buy for 99 EUR, 0 sales, Buy for 99 EUR")
}
