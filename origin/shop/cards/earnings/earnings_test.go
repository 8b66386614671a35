package earnings_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/cards/earnings"
	"github.com/streamgate/streamgate/origin/shop/cards/money"
	"github.com/streamgate/streamgate/origin/shop/cards/stripe"
)

var course, club = model.Address{1}, model.Address{2}

func entry(at string, kind earnings.Kind, amount int64, currency string) earnings.Entry {
	when, _ := time.Parse(time.DateTime, at)
	return earnings.Entry{Time: when, Kind: kind, Amount: money.Of(amount, currency)}
}

var orders = []earnings.Order{
	{ID: "a", Pass: course, Entries: []earnings.Entry{
		entry("2026-11-30 23:59:59", earnings.Purchase, 7900, "EUR"), entry("2026-12-01 00:00:00", earnings.Refund, -7900, "EUR")}},
	{ID: "b", Pass: club, Every: "month", Entries: []earnings.Entry{
		entry("2026-11-02 10:00:00", earnings.Membership, 950, "EUR"), entry("2026-12-02 10:00:00", earnings.Membership, 950, "EUR"),
		entry("2027-01-02 10:00:00", earnings.Dispute, -950, "EUR")}},
	{ID: "c", Pass: course, Entries: []earnings.Entry{entry("2026-12-24 18:00:00", earnings.Purchase, 9800, "JPY")}},
	{ID: "free", Pass: course},
}

func period(t *testing.T, from, to string) earnings.Period {
	t.Helper()
	p, err := earnings.ParsePeriod(from, to, time.Date(2027, 1, 4, 0, 0, 0, 0, time.UTC))
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func wantLines(t *testing.T, csv []byte, want ...string) {
	t.Helper()
	if _, got, _ := strings.Cut(string(csv), "\r\n"); got != strings.Join(want, "\r\n")+"\r\n" {
		t.Errorf("got\n%swant\n%s", got, strings.Join(want, "\n"))
	}
}

func TestMonthsKeepCurrenciesApartAndCanBeNegative(t *testing.T) {
	wantLines(t, earnings.MonthsCSV(earnings.ByMonth(orders, period(t, "", ""))),
		"2026-11,EUR,2,88.50,0,0.00,0,0.00,88.50,1,79.00,9.50",
		"2026-12,EUR,1,9.50,1,79.00,0,0.00,-69.50,0,-79.00,9.50",
		"2026-12,JPY,1,9800,0,0,0,0,9800,1,9800,0",
		"2027-01,EUR,0,0.00,0,0.00,1,9.50,-9.50,0,0.00,-9.50")
}

func TestPeriodLimitsEveryList(t *testing.T) {
	december := period(t, "2026-12", "2026-12")
	wantLines(t, earnings.ItemsCSV(earnings.All(orders, december), map[model.Address]string{course: `=Boats, "new"`}),
		`2026-12-01 00:00:00,refund,-79.00,EUR,"'=Boats, ""new""",,a,`+course.String(),
		"2026-12-02 10:00:00,membership,9.50,EUR,,month,b,"+club.String(),
		`2026-12-24 18:00:00,purchase,9800,JPY,"'=Boats, ""new""",,c,`+course.String())

	var got []string
	for _, item := range earnings.Latest(orders, period(t, "", "2026-12"), 4) {
		got = append(got, fmt.Sprint(item.Order, " ", item.Amount))
	}
	for _, plan := range earnings.ByPlan(orders, period(t, "", "2026-11")) {
		got = append(got, fmt.Sprint(plan.Payments, " for ", plan.Paid))
	}
	if want := "[c 9800 JPY b 9.50 EUR a -79 EUR a 79 EUR 1 for 79 EUR 1 for 9.50 EUR]"; fmt.Sprint(got) != want {
		t.Errorf("got %v, want %s", got, want)
	}
}

func TestPeriodNamesWhatIsWrong(t *testing.T) {
	for months, want := range map[[2]string]string{
		{"December", ""}: "such as 2026-12", {"", "2026-13"}: "such as 2026-12", {"2026-12-01", ""}: "such as 2026-12",
		{"2026-12", "2026-1"}: "2026-12 is after 2026-01",
	} {
		if _, err := earnings.ParsePeriod(months[0], months[1], time.Now()); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v, want %q", months, err, want)
		}
	}
}

func TestRefundsThatAChargeDoesNotListStillCount(t *testing.T) {
	charge := stripe.Charge{Object: stripe.Object{Created: 1}, Amount: 7900, AmountRefunded: 1500, Currency: "eur"}
	charge.Refunds.HasMore = true
	charge.Refunds.Data = []stripe.Refund{
		{Object: stripe.Object{Created: 30}, Amount: 100, Status: "pending"},
		{Object: stripe.Object{Created: 20}, Amount: 200, Status: "failed"},
	}

	var got []string
	for _, e := range earnings.OfCharge(earnings.Purchase, charge) {
		got = append(got, fmt.Sprint(e.Time.Unix(), " ", e.Amount))
	}
	if want := "[1 79 EUR 20 -14 EUR 30 -1 EUR]"; fmt.Sprint(got) != want {
		t.Errorf("got %v, want %s", got, want)
	}
}
