package payments

import (
	"context"
	"errors"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/node/demo/fakestripe"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// moveOrigin gives the origin another public URL, and waits until that has Stripe's only webhook.
func (w *cardWorld) moveOrigin() {
	w.t.Helper()
	before := slices.Collect(maps.Keys(w.stripe.WebhookSecrets()))[0]
	after := strings.NewReplacer("localhost", "127.0.0.1", "127.0.0.1", "localhost").Replace(before)
	w.origin.Config.Origin.PublicURL = strings.TrimSuffix(after, "/v1/cards/webhook")
	w.restart()

	wait.Until(w.t, "the webhook has moved", func() bool {
		all := w.stripe.WebhookSecrets()
		return len(all) == 1 && all[after] != "" && after != before
	})
}

// awaitOutput repeats a command until it prints a text.
func (w *cardWorld) awaitOutput(text string, args ...string) {
	w.t.Helper()
	wait.Eventually(w.t, text, func(ctx context.Context) error {
		out, says, err := w.cluster.CLI().Run(ctx, args...)
		if err == nil && !strings.Contains(out+says, text) {
			return errors.New(out + says)
		}
		return err
	})
}

func TestCardsTheWebhookFollowsTheOriginsAddress(t *testing.T) {
	w := newCardWorld(t, noPoll)
	w.moveOrigin()
	w.bought(w.sell("--price", "9 EUR"))
}

func TestCardsAnOwnerRefundsADuplicateAndStopsTheOtherRenewal(t *testing.T) {
	w := newCardWorld(t, time.Second)
	sale, buyer := w.sell("--price", "9 EUR", "--every", "month"), w.newAccount()
	first, err := w.tryCheckout(sale, buyer, "")
	w.must(err)
	w.skip(time.Minute)
	second, err := w.buy(sale, buyer)
	w.must(err)
	w.must(w.stripe.Pay(first.URL, fakestripe.Buyer{}))

	pass := w.awaitCardOrder(first, "fulfilled").pass()
	w.awaitOutput("order "+first.id()+" pays for the same time", "cards", "orders", "--attention")
	w.wantAlertsOf("streamgate_cards_", "StreamGateCards", "StreamGateCardsAttention")
	w.run("cards", "refund", second.id())
	w.awaitMembership(second, model.MembershipEnded)
	w.awaitPasses(buyer.address, 1)
	w.wantAlertsOf("streamgate_cards_", "StreamGateCards")

	w.awaitOutput("still charged as usual", "passes", "renew", w.pass, pass.Token, "--by", "24h")
	w.awaitOutput("is still charged", "event", "erase", buyer.address.Hex())
	w.skip(32 * day)
	w.awaitPaidTime(first, pass)

	w.run("cards", "stop-renewing", first.id())
	w.skip(32 * day)
	w.awaitMembership(first, model.MembershipEnded)
	w.awaitPaidTime(first, pass)
	if n := len(w.stripe.PaymentsOf(first.URL)); n != 2 {
		t.Errorf("%d payments", n)
	}
}

func TestCardsAMemberChangesPlansWithOnlyHerLink(t *testing.T) {
	w := newCardWorld(t, time.Second)
	w.must(w.stripe.Configure(fakestripe.Settings{ManagedPayments: true, AutomaticTax: true}))
	monthly := w.bought(w.sell("--price", "9 EUR", "--every", "month"))
	r, err := w.receiptOf(monthly.Secret)
	w.must(err)

	var yearly purchase
	request := map[string]string{"sale": w.sell("--price", "90 EUR", "--every", "year"), "replaces": "mistyped"}
	w.wantRefusal(w.ask(t.Context(), http.MethodPost, "/v1/checkouts", request, nil), fault.NotFound, "this link has no pass")
	request["replaces"] = r.Link
	w.must(w.insist("/v1/checkouts", request, &yearly))
	w.must(w.stripe.Pay(yearly.URL, fakestripe.Buyer{}))
	w.awaitMembership(monthly, model.MembershipEnding)
	w.awaitPasses(monthly.address, 2)

	w.skip(day)
	w.must(w.stripe.CancelNow(yearly.URL, fakestripe.ProratedRefund))
	w.awaitPasses(monthly.address, 1)
	w.awaitPaidTime(monthly, w.awaitCardOrder(monthly, "fulfilled").pass())
}

func TestCardsTheOwnerSeesWhySalesHaveStopped(t *testing.T) {
	w := newCardWorld(t, time.Second)
	sale := w.sell("--price", "9 EUR")
	w.must(w.stripe.Configure(fakestripe.Settings{RefusesSessions: true}))
	_, err := w.tryCheckout(sale, w.newAccount(), "")
	w.wantRefusal(err, fault.Unavailable, "nothing was charged")

	w.restart()
	w.awaitOutput("last poll", "cards", "show")
	w.awaitOutput("Stripe answers", "cards", "show")
	w.awaitOutput("Stripe answers", "cards", "sales", w.pass)
	w.wantAlertsOf("streamgate_cards_", "StreamGateCards", "StreamGateCardsProblem")
}
