package payments

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/ethereum/go-ethereum/common"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/node/demo/fakestripe"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// fate is what becomes of a payment, and what must then become of its order and its pass.
type fate struct {
	name, state string
	passes      int64
	happens     func(w *cardWorld, p purchase) error
}

func disputed(statuses ...string) func(*cardWorld, purchase) error {
	return func(w *cardWorld, p purchase) (err error) {
		for _, status := range statuses {
			err = errors.Join(err, w.stripe.Dispute(w.lastPayment(p), status))
		}
		return err
	}
}

func refunded(amounts ...int64) func(*cardWorld, purchase) error {
	return func(w *cardWorld, p purchase) (err error) {
		for _, amount := range amounts {
			err = errors.Join(err, w.stripe.Refund(w.lastPayment(p), amount))
		}
		return err
	}
}

func refundedInStudio(w *cardWorld, p purchase) error {
	return w.insist("/v1/card_orders/"+p.id()+":refund", nil, nil)
}

func fates() []fate {
	return []fate{
		{"paid", "fulfilled", 1, refunded()},
		{"refunded in part", "fulfilled", 1, refunded(300)},
		{"inquiry", "fulfilled", 1, disputed("warning_needs_response", "warning_closed")},
		{"refunded at Stripe", "refunded", 0, refunded(0)},
		{"refunded in two parts", "refunded", 0, refunded(400, 500)},
		{"refunded in the studio", "refunded", 0, refundedInStudio},
		{"disputed", "disputed", 0, disputed("warning_needs_response", "needs_response", "lost")},
	}
}

// fated is a purchase with its fate.
type fated struct {
	purchase
	fate
}

// wantFates waits until each order is as its fate says, and then checks the chain and the events.
func (w *cardWorld) wantFates(all []fated, otherOrders int) {
	w.t.Helper()
	for _, f := range all {
		w.awaitCardOrder(f.purchase, f.state)
		w.awaitOrder(f.id(), []string{"cancelled", "claimed"}[f.passes])
	}
	events := w.eventsOf()
	for _, f := range all {
		if got := w.passesOf(f.address); got != f.passes {
			w.t.Errorf("%s: %d passes, want %d", f.name, got, f.passes)
		}
		if e := events[f.id()]; e["order.paid"] != 1 || int64(e["order."+f.state]) != 1-f.passes {
			w.t.Errorf("%s: the events are %v", f.name, e)
		}
	}
	if orders, err := w.cardOrders(w.t.Context()); err != nil || len(orders) != len(all)+otherOrders {
		w.t.Errorf("%d orders for %d payments, %v", len(orders), len(all)+otherOrders, err)
	}
}

// troubleStripe has a third of the requests fail: refused, failed, or carried out without an answer.
func (w *cardWorld) troubleStripe(seed uint64) {
	var mu sync.Mutex
	random := rand.New(rand.NewPCG(seed, 1))
	w.setInterceptor(func(_ *http.Request, carryOut func()) int {
		mu.Lock()
		n := random.IntN(9)
		mu.Unlock()
		if n == 2 {
			carryOut()
		}
		return []int{http.StatusTooManyRequests, http.StatusInternalServerError, http.StatusInternalServerError, 8: 0}[n]
	})
}

// deliverBadly shuffles the waiting events, drops a third, repeats a third, and sends forgeries of each.
func (w *cardWorld) deliverBadly(random *rand.Rand) {
	all := w.queued()
	random.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
	for _, e := range all {
		for range random.IntN(3) {
			_ = w.stripe.Deliver(w.t.Context(), e) // if the origin is down, the event is lost
		}
		for url, secret := range w.stripe.WebhookSecrets() {
			w.wantForgeryRefused(url, "", e.Body)
			w.wantForgeryRefused(url, fakestripe.Signature("whsec_guessed", time.Now(), e.Body), e.Body)
			w.wantForgeryRefused(url, fakestripe.Signature(secret, time.Now().Add(-time.Hour), e.Body), e.Body)
			w.wantForgeryRefused(url, fakestripe.Signature(secret, time.Now(), e.Body), append(e.Body[:len(e.Body):len(e.Body)], ' '))
		}
	}
}

func (w *cardWorld) wantForgeryRefused(url, signature string, body []byte) {
	req, err := http.NewRequestWithContext(w.t.Context(), http.MethodPost, url, bytes.NewReader(body))
	w.must(err)
	req.Header.Set("Content-Type", "application/json")
	req.Header.Set("Stripe-Signature", signature)
	resp, err := w.cluster.HTTP().Do(req)
	if err != nil {
		return // the origin is down
	}
	_ = resp.Body.Close()
	if resp.StatusCode != http.StatusForbidden {
		w.t.Errorf("a forged event got %s", resp.Status)
	}
}

func TestCardsEachPaymentGivesOnePassAmidFaults(t *testing.T) {
	for seed := *firstSeed; seed < *firstSeed+*runs; seed++ {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) { paymentsAmidFaults(t, seed) })
	}
}

func paymentsAmidFaults(t *testing.T, seed uint64) {
	w, random := newCardWorld(t, 3*time.Second), rand.New(rand.NewPCG(seed, 0))
	sale, kinds := w.sell("--price", "9 EUR"), fates()
	w.troubleStripe(seed)
	all := make([]fated, max(*requests/3, len(kinds)))
	var buyers sync.WaitGroup
	for i := range all {
		f := &all[i]
		f.account, f.fate = w.newAccount(), kinds[i%len(kinds)]
		arrives, lingers := random.IntN(len(all)), random.IntN(12)
		buyers.Go(func() {
			time.Sleep(time.Duration(arrives) * blockTime)
			var err error
			if f.purchase, err = w.buy(sale, f.account); err == nil {
				time.Sleep(time.Duration(lingers) * blockTime) // so that some are refunded before they are minted
				err = f.happens(w, f.purchase)
			}
			if err != nil {
				t.Error(err)
			}
		})
	}
	done := make(chan struct{})
	go func() { buyers.Wait(); close(done) }()
	kills := 0
	for round, isDone := 1, false; !isDone; round++ {
		select {
		case <-done:
			isDone = true
		case <-time.After(time.Duration(random.IntN(4)) * blockTime):
		}
		w.deliverBadly(random)
		if round%7 == 0 && kills < len(all)/6 {
			kills++
			w.restart()
		}
	}
	w.wantFates(all, 0)
	t.Logf("%d payments, %d kills", len(all), kills)
}

// killAt has the origin killed at its next request to Stripe that begins with a text, before or after Stripe carries it out.
func (w *cardWorld) killAt(request string, after bool) (killed <-chan struct{}) {
	done := make(chan struct{})
	var once sync.Once
	w.setInterceptor(func(r *http.Request, carryOut func()) (status int) {
		if strings.HasPrefix(r.Method+" "+r.URL.Path, request) {
			once.Do(func() {
				if after {
					carryOut()
				}
				w.origin.Kill()
				status = http.StatusBadGateway
				close(done)
			})
		}
		return status
	})
	return done
}

func TestCardsSurviveAKillAtEachStep(t *testing.T) {
	w := newCardWorld(t, time.Second)
	once, monthly := w.sell("--price", "9 EUR"), w.sell("--price", "9 EUR", "--every", "month")
	paid, inStudio, chargedBack := fates()[0], fates()[5], fates()[6]
	var all []fated
	for _, step := range []struct {
		request, sale string
		fate
	}{
		{"POST /v1/checkout/sessions", once, paid},
		{"GET /v1/checkout/sessions/", once, paid},
		{"GET /v1/invoices", monthly, paid},
		{"POST /v1/refunds", once, inStudio},
		{"GET /v1/disputes", once, chargedBack},
		{"DELETE /v1/subscriptions/", monthly, inStudio},
	} {
		for _, after := range []bool{false, true} {
			f, killed, result := fated{purchase{account: w.newAccount()}, step.fate}, w.killAt(step.request, after), make(chan error, 1)
			go func() {
				var err error
				if f.purchase, err = w.buy(step.sale, f.account); err == nil {
					err = f.happens(w, f.purchase)
				}
				result <- err
			}()
			select {
			case <-killed:
			case <-time.After(wait.HangBound):
				t.Fatalf("the origin never sent %s", step.request)
			}
			w.restart()
			w.must(<-result)
			w.awaitCardOrder(f.purchase, f.state)
			if step.sale == monthly && f.passes == 0 {
				w.awaitMembership(f.purchase, model.MembershipEnded)
			}
			all = append(all, f)
		}
	}
	w.wantFates(all, 0)

	// Right after it has acknowledged a webhook, while the minting waits for a block, and while the burn does.
	w.origin.Config.Origin.Cards.PollInterval = noPoll
	w.restart()
	w.queued()
	f := fated{fate: fates()[3]}
	var err error
	f.purchase, err = w.buy(once, w.newAccount())
	w.must(err)
	killTwice := func(thenPasses int64) {
		w.chain.Pause()
		w.deliverAll()
		w.restart()
		w.awaitPending(1)
		w.restart()
		w.chain.Resume()
		w.awaitPasses(f.address, thenPasses)
	}
	killTwice(1)
	w.must(f.happens(w, f.purchase))
	killTwice(0)
	w.wantFates(append(all, f), 0)
}

func TestCardsAfterABackupFromBeforeTheSale(t *testing.T) {
	for name, downtime := range map[string]time.Duration{"at once": 0, "when Stripe has forgotten its events": 31 * 24 * time.Hour} {
		t.Run(name, func(t *testing.T) { afterRestore(t, downtime) })
	}
}

func afterRestore(t *testing.T, downtime time.Duration) {
	w := newCardWorld(t, noPoll)
	restore := w.backUp()
	sale := w.sell("--price", "9 EUR")

	// Each fate three times: seen through by the origin, happening while it is down, and with the payment then too.
	var all []fated
	for _, f := range fates() {
		all = append(all, fated{w.bought(sale), f})
		w.must(f.happens(w, all[len(all)-1].purchase))
	}
	w.deliverAll()
	w.wantFates(all, 0)
	var later []fated
	for _, f := range fates() {
		if f.name == "refunded in the studio" {
			continue
		}
		open, err := w.tryCheckout(sale, w.newAccount(), "")
		w.must(err)
		later = append(later, fated{w.bought(sale), f}, fated{open, f})
	}
	resold := w.bought(sale)
	newOwner := w.transfer(resold, w.awaitCardOrder(resold, "fulfilled"))
	takenBack := w.bought(sale)
	w.awaitCardOrder(takenBack, "fulfilled")
	w.must(w.post("/v1/passes/"+w.pass+"/claim_links:cancel", map[string]any{"order_id": takenBack.id(), "keep_money": true}, nil))
	w.awaitOrder(takenBack.id(), "cancelled")
	w.origin.Kill()
	for i, f := range later {
		if i%2 == 1 {
			w.must(w.stripe.Pay(f.URL, fakestripe.Buyer{}))
		}
		w.must(f.happens(w, f.purchase))
	}
	w.must(w.stripe.Refund(w.lastPayment(resold), 0))

	// Another shop on the same account copies our metadata, or changes its recipient.
	thief := w.newAccount().address
	copied, err := w.stripe.Copy(later[0].URL, func(m map[string]string) {
		m["streamgate_order"], m["streamgate_pass_order"], m["streamgate_wallet"] = "card-1", "card-1", strings.ToLower(thief.Hex())
	})
	w.must(errors.Join(err, w.stripe.Pay(copied, fakestripe.Buyer{}), w.stripe.Advance(downtime)))

	restore()
	w.awaitCardOrder(takenBack, "fulfilled")
	w.awaitOrder(resold.id(), "cancelled")
	w.wantFates(append(all, later...), 2)
	for wallet, want := range map[common.Address]int64{newOwner: 0, resold.address: 0, takenBack.address: 0, thief: 0} {
		if got := w.passesOf(wallet); got != want {
			t.Errorf("%s has %d passes, want %d", wallet, got, want)
		}
	}
	wait.Eventually(t, "a buyer's secret still leads to the link", func(context.Context) error {
		r, err := w.receiptOf(all[0].Secret)
		if err == nil && r.Link == "" {
			err = fmt.Errorf("%+v", r)
		}
		return err
	})
}
