package payments

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/node/demo/fakestripe"
	"github.com/streamgate/streamgate/test/harness"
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

func TestCardsADuplicateIsRefundedAndAnOwnerStopsTheOtherRenewal(t *testing.T) {
	w := newCardWorld(t, time.Second)
	sale, buyer := w.sell("--price", "9 EUR", "--every", "month"), w.newAccount()
	first, err := w.tryCheckout(sale, buyer, "")
	w.must(err)
	w.skip(time.Minute)
	second, err := w.tryCheckout(sale, buyer, "")
	w.must(err)

	w.origin.Kill() // or it would close the other checkout
	w.must(w.stripe.Pay(second.URL, fakestripe.Buyer{}))
	w.must(w.stripe.Pay(first.URL, fakestripe.Buyer{}))
	w.restart()

	pass := w.awaitCardOrder(first, "fulfilled").pass()
	w.awaitCardOrder(second, "refunded")
	w.awaitMembership(second, model.MembershipEnded)
	w.awaitPasses(buyer.address, 1)
	w.wantAlertsOf("streamgate_cards_", "StreamGateCards")

	w.must(w.stripe.Refund(w.lastPayment(first), 100))
	w.must(w.stripe.FailRefund(w.lastPayment(first)))
	w.awaitOutput("a refund of 1 EUR", "cards", "orders", "--attention")
	w.wantAlertsOf("streamgate_cards_", "StreamGateCards", "StreamGateCardsAttention")
	w.run("cards", "dismiss", first.id())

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
	w.awaitMembership(monthly, model.MembershipEnded)
	w.awaitCardOrder(monthly, "refunded")
	w.awaitPaidTime(yearly, w.awaitCardOrder(yearly, "fulfilled").pass())
	w.awaitPasses(monthly.address, 1)
}

func TestCardsMoneyAndAccessMoveTogether(t *testing.T) {
	w := newCardWorld(t, time.Second)
	sale := w.sell("--price", "9 EUR")
	cancelled, takenBack := w.bought(sale), w.bought(sale)
	kept, disputed := w.bought(sale), w.bought(sale)

	w.run("passes", "cancel", w.pass, cancelled.id())
	w.run("passes", "take-back", w.pass, w.awaitCardOrder(takenBack, "fulfilled").Token)
	w.run("passes", "cancel", w.pass, kept.id(), "--keep-money")
	w.must(w.stripe.Dispute(w.lastPayment(disputed), "needs_response"))
	for p, want := range map[purchase]int64{cancelled: 900, takenBack: 900, kept: 0, disputed: 0} {
		w.awaitPasses(p.address, 0)
		if got := w.stripe.Statement(p.URL).Payments[0].Refunded; got != want {
			t.Errorf("%d of %s are refunded, want %d", got, p.id(), want)
		}
	}

	w.must(w.stripe.Dispute(w.lastPayment(disputed), "won"))
	w.awaitPasses(disputed.address, 1)
}

// publishLesson gives members something to watch. Those who pay for a video that never appears are refunded instead.
func (w *cardWorld) publishLesson() {
	w.t.Helper()
	gate := fmt.Appendf(nil, `{"erc5643":{"chain":%d,"contract":"%s"}}`, harness.ChainID, w.pass)
	_, err := w.cluster.Publish(w.t.Context(), harness.TinyFilm(w.t), "Lesson", gate)
	w.must(err)
}

// setVideos deletes all videos of the site, or schedules one, and waits until Stripe knows.
func (w *cardWorld) setVideos(hasAny bool, member purchase) {
	w.t.Helper()
	w.restart() // a payment since the origin last saw a video would count as one in the gap

	var list struct{ Videos []struct{ ID string } }
	w.must(w.ask(w.t.Context(), http.MethodGet, "/v1/videos", nil, &list))
	for _, v := range list.Videos {
		w.run("video", "delete", v.ID)
	}
	if hasAny {
		w.scheduleVideo()
	}
	wait.Until(w.t, "the collection follows the videos", func() bool { return (w.stripe.Statement(member.URL).Pause == "") == hasAny })
}

func TestCardsAMemberIsNotChargedForADeletedVideo(t *testing.T) {
	w := newCardWorld(t, time.Second)
	box := w.addMail()
	w.publishLesson()
	member := w.bought(w.sell("--price", "9 EUR", "--every", "month"))
	pass := w.awaitCardOrder(member, "fulfilled").pass()

	w.setVideos(false, member)
	w.skip(32 * day)
	w.awaitEmail(box, member, "Your payments are paused")
	if n := len(w.stripe.PaymentsOf(member.URL)); n != 1 {
		t.Errorf("%d payments", n)
	}

	w.setVideos(true, member)
	w.awaitEmail(box, member, "Your membership continues")
	w.skip(4 * day)
	w.awaitPaidTime(member, pass)
	if n := len(w.stripe.PaymentsOf(member.URL)); n != 2 {
		t.Errorf("%d payments", n)
	}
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
