package shop_test

import (
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/node/demo/fakestripe"
	"github.com/streamgate/streamgate/origin/shop/cards"
)

func (w *world) setOptions(edit func(*cards.Options)) error {
	return w.cards.SetOptions(w.t.Context(), edit)
}

func (w *world) setTerms(url string) { w.terms.Store(&url) }

func (w *world) termsURL() string {
	if url := w.terms.Load(); url != nil {
		return *url
	}
	return ""
}

func TestAccountOfRelease05HasNoOptionsAndAsksNothingMore(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		sale := w.sell("month")
		if forms := w.cards.Forms(); forms != (cards.Forms{Cancel: true}) {
			w.t.Errorf("a new account has %+v", forms)
		}

		w.stop()
		w.must(w.cardRows.Delete([]byte("options")))
		w.must(w.stripe.Configure(fakestripe.Settings{NoTermsURL: true, NoRead: []string{"products"}}))
		w.start()
		w.must(w.cards.Connect(w.t.Context(), "rk_test_rolled", "admin", false))
		w.wait(time.Minute)

		p := w.bought(sale)
		if got := w.stripe.OptionsOf(p.URL); got != (fakestripe.Options{Notice: got.Notice}) || *w.cards.Status().Options != (cards.Options{}) {
			w.t.Errorf("its checkouts ask for %+v, with %+v", got, w.cards.Status().Options)
		}
	})
}

func TestOptionsAreTestedWhenTheyAreTurnedOn(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		both := func(o *cards.Options) { o.Consent, o.Invoices = true, true }
		w.wantRefusal(w.setOptions(both), fault.Conflict, "terms that the site lacks")

		w.setTerms("https://yard.example/terms")
		w.must(w.stripe.Configure(fakestripe.Settings{NoTermsURL: true, NoWrite: []string{"subscriptions"}}))
		w.wantRefusal(w.setOptions(both), fault.Conflict, "enter https://yard.example/terms there")

		withdrawals := func(o *cards.Options) { o.WithdrawalPage = true }
		w.wantRefusal(w.setOptions(withdrawals), fault.Conflict, "write Subscriptions")
		w.outbox.with(func() { w.outbox.isOff = true })
		w.wantRefusal(w.setOptions(withdrawals), fault.Conflict, "needs email")
		w.wantRefusal(w.setOptions(func(o *cards.Options) { o.ConsentText = strings.Repeat("ä", 601) }), fault.Invalid, "600")

		if got := *w.cards.Status().Options; got != (cards.Options{CancelPage: true, YearlyNotice: true}) {
			w.t.Errorf("a refusal has left %+v", got)
		}
	})
}

func TestConsentIsRecordedInTheBuyersWords(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		w.setTerms("https://yard.example/terms_(2027)")
		sale := w.sell("")
		w.must(w.setOptions(func(o *cards.Options) { o.Consent = true }))
		restore := w.backUp()

		p, err := w.try(cards.NewCheckout{Sale: sale, Language: "de"})
		w.must(err)
		if w.stripe.Pay(p.URL, fakestripe.Buyer{DoesNotConsent: true}) == nil {
			w.t.Fatal("she can pay without it")
		}
		w.must(w.setOptions(func(o *cards.Options) { o.ConsentText = "I agree.\n" })) // while she is on Stripe's page
		w.pay(p)
		own := w.bought(sale)

		restore()
		w.wait(time.Minute)
		const link = "(https://yard.example/terms_%282027%29)"
		if got := w.orderOf(p).Consent; !strings.HasPrefix(got, "Ich akzeptiere die [AGB]"+link) || got != w.confirmationOf(p).Consent {
			w.t.Errorf("she has accepted %q, and is sent %q", got, w.confirmationOf(p).Consent)
		}
		if got := w.orderOf(own).Consent; got != "I agree. [yard.example]"+link {
			w.t.Errorf("he has accepted %q", got)
		}
	})
}

func TestAccountThatLosesItsTermsIsReportedUntilConsentIsOff(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		w.setTerms("https://yard.example/terms")
		sale := w.sell("")
		w.must(w.setOptions(func(o *cards.Options) { o.Consent = true }))

		w.must(w.stripe.Configure(fakestripe.Settings{NoTermsURL: true})) // as the live account, after tests
		w.must(w.cards.Connect(w.t.Context(), "rk_test_another", "admin", false))
		w.wantProblem("terms of service")

		w.do(w.setOptions(func(o *cards.Options) { o.Consent = false }))
		w.wantProblem("")
		w.bought(sale)
	})
}

func TestSiteThatLosesItsTermsIsReportedAndSellsOn(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		w.setTerms("https://yard.example/terms")
		w.must(w.setOptions(func(o *cards.Options) { o.Consent = true }))

		w.setTerms("")
		w.wantProblem("the site has no terms")
		w.bought(w.sell(""))
	})
}

func TestInvoicesAndTaxOnTop(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		monthly, once := w.sellOn(cards.Terms{Every: "month", TaxOnTop: true}), w.sellOn(cards.Terms{Tax: true})
		w.must(w.setOptions(func(o *cards.Options) { o.Invoices = true }))

		member := w.bought(monthly)
		w.skip(month)
		if o := w.orderOf(member); o.Amount.String() != "10.80 EUR" || o.Membership.Price != "9 EUR" || !o.Membership.TaxOnTop {
			w.t.Errorf("%+v, with %+v", o, o.Membership)
		}
		if c := w.confirmationOf(member); c.Amount != "10.80 EUR" || !c.TaxOnTop || !w.stripe.OptionsOf(member.URL).AsksForTaxID {
			w.t.Errorf("the confirmation says %+v", c)
		}

		her := w.signIn(ida)
		w.boughtAs(ida, cards.NewCheckout{Sale: once, To: her})
		paid := w.cards.Payments(w.t.Context(), her.Wallet, ida)
		if len(paid) != 1 || paid[0].Amount != nineEuros || !strings.HasSuffix(paid[0].ReceiptURL, "?invoice") {
			w.t.Errorf("her account lists %+v", paid)
		}
	})
}

func TestCodeCanBeLimitedToOnePass(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		w.must(w.stripe.Configure(fakestripe.Settings{NoRead: []string{"products"}}))
		anyCode := w.sellOn(cards.Terms{PromotionCodes: true})
		_, err := w.cards.Sell(w.t.Context(), course, cards.Terms{Price: nineEuros, PassCodes: true})
		w.wantRefusal(err, fault.Conflict, "write Products")

		w.must(w.stripe.Configure(fakestripe.Settings{}))
		sales := []string{w.sellOn(cards.Terms{PassCodes: true}), w.sellOn(cards.Terms{PassCodes: true, Every: "year"})}
		withCode := fakestripe.Buyer{CodeFor: "streamgate_" + course.String()}
		if w.stripe.Pay(w.checkout(anyCode).URL, withCode) == nil {
			w.t.Error("the code fits a sale that is not its product")
		}

		for _, sale := range sales {
			p := w.checkout(sale)
			w.do(w.stripe.Pay(p.URL, withCode))
			w.wantAccess(p, true)
			w.must(w.stripe.DeleteProduct(withCode.CodeFor)) // the next checkout makes it again
		}
	})
}
