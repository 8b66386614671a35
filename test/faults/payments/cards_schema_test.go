package payments

import (
	"bytes"
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/cards/stripe"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/wait"
)

var (
	stripeMock = flag.String("stripe-mock", "", "Stripe's program stripe-mock; make test-cards installs it")
	stripeSpec = flag.String("stripe-spec", "", "its file spec3.json")
)

// callsOfStripe is how many different calls origin/shop/cards/stripe makes. The stand-in answers no others.
const callsOfStripe = 27

// useEveryCall has the origin make each kind of request.
func (w *cardWorld) useEveryCall() {
	once := w.bought(w.sell("--price", "9 EUR", "--tax", "--promotion-codes"))
	member := w.bought(w.sell("--price", "90 EUR", "--every", "year", "--tax"))
	w.run("cards", "refund", once.id())
	monthly := w.sell("--price", "9 EUR", "--every", "month")
	stopped := w.bought(monthly)
	w.must(w.stripe.AttachSchedule(stopped.URL))
	w.run("cards", "stop-renewing", stopped.id())

	w.useEveryOption(monthly)
	w.useEveryRemedy(monthly)

	overdue := w.bought(monthly)
	w.must(w.stripe.SetDeclines(overdue.URL, true))
	w.skip(32 * day)
	w.run("cards", "settle", overdue.id()) // only an open invoice has its payment read
	w.awaitMembership(overdue, model.MembershipPastDue)

	w.must(w.stripe.AddItems(member.URL, 12, 100))
	w.skip(335 * day)
	w.run("cards", "settle", overdue.id())
	w.awaitMembership(overdue, model.MembershipEnded)
	back := w.buyAgain(monthly, overdue)
	w.deliverAll()
	w.awaitCardOrder(back, "fulfilled")

	w.must(w.stripe.Dispute(w.stripe.PaymentsOf(member.URL)[0], "needs_response"))
	w.origin.Config.Origin.Cards.PollInterval = time.Second
	w.moveOrigin()
	w.awaitCardOrder(member, "disputed")
	w.awaitMembership(member, model.MembershipEnded)
	w.run("cards", "disconnect")
}

// useEveryRemedy has a member suspended, resumed with a new period, and refunded in part for a change of plan.
func (w *cardWorld) useEveryRemedy(monthly string) {
	w.publishLesson()
	member := w.bought(monthly)
	w.setVideos(false, member)
	w.skip(32 * day)
	w.setVideos(true, member)

	w.skip(14 * day)
	w.run("cards", "settle", member.id())
	w.awaitCardOrder(member, "fulfilled")
	yearly := w.sell("--price", "80 EUR", "--every", "year")
	w.buyAgain(yearly, member)
	w.deliverAll()
	w.awaitMembership(member, model.MembershipEnded)
	w.run("cards", "end-sale", w.pass, yearly)
	if last := w.stripe.Statement(member.URL).Payments[1]; last.Refunded == 0 || last.Refunded == last.Amount {
		w.t.Errorf("%d of %d are refunded", last.Refunded, last.Amount)
	}
}

// useEveryOption leaves consent and invoices on.
func (w *cardWorld) useEveryOption(monthly string) {
	box := w.addMail()
	w.run("passes", "email-login", w.pass, "on")
	w.run("site", "set", "--terms-url", "https://yard.example/terms")
	w.run("cards", "set", "--consent", "--invoices", "--withdrawal-page")
	w.run("cards", "end-sale", w.pass, w.sell("--price", "8 EUR", "--every", "month", "--trial-days", "7", "--tax-on-top", "--pass-codes"))

	once := w.sell("--price", "7 EUR", "--tax-on-top", "--pass-codes")
	paid := w.stripe.PaymentsOf(w.bought(once).URL)[0]
	w.run("cards", "end-sale", w.pass, once)
	_, err := stripe.New(w.origin.Config.Origin.Cards.APIURL, stripeKey, nil).Invoice(w.t.Context(), "in"+paid[2:]) // as an account does
	w.must(err)

	member := w.bought(monthly)
	token := w.cancelFromForm(box, member)
	w.must(w.insist("/v1/cancellations:undo", map[string]string{"token": token}, nil))
	w.must(w.stripe.SetEnding(member.URL, true)) // the portal's cancellation is undone with another field
	w.run("cards", "settle", member.id())
	w.must(w.insist("/v1/cancellations:undo", map[string]string{"token": token}, nil))
	w.run("cards", "refund", member.id())
}

func (w *cardWorld) startStripeMock() (base string) {
	plain, err := w.cluster.Addr(netlab.Loopback)
	w.must(err)
	secure, err := w.cluster.Addr(netlab.Loopback) // without it, stripe-mock listens on all interfaces
	w.must(err)
	mock, err := harness.Program{Path: *stripeMock}.Start(filepath.Join(w.t.TempDir(), "mock.log"),
		"-http-addr", plain, "-https-addr", secure, "-strict-version-check")
	w.must(err)
	w.t.Cleanup(mock.Kill)
	wait.Eventually(w.t, "stripe-mock answers", func(ctx context.Context) error {
		return stripe.New("http://"+plain, "sk_test_123", nil).CheckPermissions(ctx)
	})
	return "http://" + plain
}

func TestCardsRequestsFitStripesSchema(t *testing.T) {
	if *stripeMock == "" {
		t.Skip("run make test-cards, which installs stripe-mock")
	}
	w := newCardWorld(t, noPoll)
	w.useEveryCall()
	mock, calls, shapes := w.startStripeMock(), map[string]bool{}, map[string]bool{}
	raw, err := os.ReadFile(*stripeSpec)
	w.must(err)
	var spec schemas
	w.must(json.Unmarshal(raw, &spec))
	w.origin.Kill() // so that it adds no exchange
	for _, e := range w.exchanges {
		call := e.request.Method + " " + regexp.MustCompile(`/(cs|pi|sub|we|in|bpc)_\w+`).ReplaceAllString(e.request.URL.Path, "/ID")
		form, _ := url.ParseQuery(e.request.URL.RawQuery + "&" + string(e.body))
		calls[call], shapes[fmt.Sprint(call, slices.Sorted(maps.Keys(form)))] = true, true
		if status, says := w.replay(mock, e, ""); status != http.StatusOK {
			t.Errorf("%s with %v: %d %s", call, form, status, says)
		}
		var answer any
		w.must(json.Unmarshal(e.answer, &answer))
		spec.checkFields(t, answer)
	}
	t.Logf("%d requests: %d calls, with %d sets of parameters", len(w.exchanges), len(calls), len(shapes))
	if len(calls) != callsOfStripe {
		t.Errorf("%d of %d calls were checked: %v", len(calls), callsOfStripe, slices.Sorted(maps.Keys(calls)))
	}
	write := w.exchanges[slices.IndexFunc(w.exchanges, func(e exchange) bool { return len(e.body) > 0 })]
	if status, _ := w.replay(mock, write, "&misspelt=1"); status != http.StatusBadRequest {
		t.Errorf("stripe-mock accepts an unknown parameter: %d", status)
	}
}

func (w *cardWorld) replay(base string, e exchange, more string) (status int, says []byte) {
	req, err := http.NewRequestWithContext(w.t.Context(), e.request.Method, base+e.request.URL.RequestURI(), bytes.NewReader(fmt.Append(e.body, more)))
	w.must(err)
	req.Header = e.request.Header.Clone()
	req.Header.Set("Authorization", "Bearer sk_test_123")
	resp, err := http.DefaultClient.Do(req)
	w.must(err)
	defer resp.Body.Close()
	says, err = io.ReadAll(resp.Body)
	w.must(err)
	return resp.StatusCode, says
}

// schemas are the objects in Stripe's OpenAPI document.
type schemas struct {
	Components struct {
		Schemas map[string]struct{ Properties map[string]json.RawMessage }
	}
}

// checkFields fails if one of the stand-in's objects has a field that Stripe's lacks. The origin would not find it there.
func (s schemas) checkFields(t *testing.T, value any) {
	switch value := value.(type) {
	case []any:
		for _, one := range value {
			s.checkFields(t, one)
		}
	case map[string]any:
		kind, _ := value["object"].(string)
		for field, inner := range value {
			if _, known := s.Components.Schemas[kind].Properties[field]; !known && kind != "" && kind != "list" && field != "deleted" {
				t.Errorf("Stripe's %s has no field %s", kind, field)
			}
			s.checkFields(t, inner)
		}
	}
}
