package mail_test

import (
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/conf/brand"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/mail"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

var renewal = time.Date(2027, 2, 1, 9, 30, 0, 0, time.UTC)

// withMember returns an origin whose orders all have one membership, which the test can change.
func withMember(t *testing.T, dailyLimit int) (*origin, *model.Membership) {
	o := open(t, dailyLimit)
	m := &model.Membership{State: model.MembershipActive, Price: "9 EUR", Every: "month", PaidUntil: renewal}
	o.cfg.Membership = func(passes.Order) *model.Membership { return m }
	o.cfg.TokenOf = func(order string) string { return order + ".token" }
	o.restart()
	return o, m
}

func TestConfirmationHasPriceRenewalTermsAndTheWaysOut(t *testing.T) {
	o := open(t, 100)
	footer := model.Footer{Terms: "https://yard.example/terms", Cancel: "https://yard.example/cancel", Withdraw: "https://yard.example/withdraw"}
	o.cfg.Brand = func() brand.Brand { return brand.Brand{Name: "Yard", Footer: footer} }
	o.cfg.TermsText = func() string { return "§ 1 Boats may leak." }
	o.restart()

	must(t, o.ConfirmPayment(o.orderIn("", "1", ""), mail.Payment{At: o.now, Order: "card-1", Amount: "0 EUR", IsTrial: true,
		Every: "month", Price: "9 EUR", TaxOnTop: true, NextAt: renewal, Consent: "I accept the [terms](" + footer.Terms + ")."}))
	o.wantNext("en", "Nothing was charged", "9 EUR a month", "Tax is added", "before 1 February 2027 at 09:30 UTC",
		"cancel it here:\n"+footer.Cancel, footer.Withdraw, "Order number: card-1", "I accept the terms <"+footer.Terms+">.", "§ 1 Boats may leak.")
}

func TestNoLimitAndNoSecondRequestHidesACancellation(t *testing.T) {
	o, _ := withMember(t, 1)
	order := o.orderIn("de", "1", "")
	o.mail(order)
	o.wantNext("de") // that uses up the day

	cancelled := mail.News{Kind: mail.Cancelled, At: o.now, Order: "card-1", Until: renewal}
	must(t, o.SendNews(order, cancelled))
	must(t, o.SendNews(order, mail.News{Kind: mail.NothingToEnd, At: o.now, Order: "card-1"}))
	o.restart()
	o.wantNext("de", "ist gekündigt: Course", "1. Januar 2027 um 13:00", "bis zum 1. Februar 2027", "\nhttps://yard.example/cancel#card-1.token\n")

	must(t, o.SendNews(order, cancelled))
	if n := o.sendFor(time.Hour); n != 2 {
		t.Errorf("%d emails after a repetition", n)
	}
}

func TestNoticeSaysWhatHoldsWhenItIsSent(t *testing.T) {
	o, m := withMember(t, 100)
	order := o.orderIn("", "1", "")
	must(t, o.SendNews(order, mail.News{Kind: mail.YearlyNotice, At: o.now, Order: "card-1"}))
	m.Price = "12 EUR"
	o.wantNext("en", "yearly reminder", "12 EUR a month", "1 February 2027", "/cancel#card-1.token")

	must(t, o.SendNews(order, mail.News{Kind: mail.TrialEnds, At: o.now, Order: "card-1"})) // it has converted
	o.sendFor(time.Hour)
	m.State = model.MembershipEnding
	must(t, o.SendNews(order, mail.News{Kind: mail.YearlyNotice, At: o.now, Order: "card-1"}))
	if n := o.sendFor(time.Hour); n != 1 {
		t.Errorf("%d emails, although the membership has changed", n)
	}
}

func TestTeamIsToldAtItsContactAddressWithoutAddressesForAlerts(t *testing.T) {
	o := open(t, 100)
	var team []string
	o.cfg.Brand = func() brand.Brand { return brand.Brand{Contact: "hello@yard.example"} }
	o.cfg.Team = func() []string { return team }
	o.restart()

	for _, want := range []string{"hello@yard.example", "owner@yard.example"} {
		must(t, o.TellTeam("1", "Withdrawn", "Text"))
		if to := strings.Join(o.wantNext("en", "Withdrawn").To, " "); to != want {
			t.Errorf("it went to %s, want %s", to, want)
		}
		team = []string{"owner@yard.example"}
	}
}
