package api_test

import (
	"fmt"
	"strings"
	"testing"
)

func TestEarningsAreTheSameInJSONAndCSV(t *testing.T) {
	w := open(t, cluster{})
	w.wantProblem(200, `"months":[]`, "GET", "/v1/earnings", "")
	w.connect(liveKey)
	order := w.buy(`{"price":"79.50 EUR"}`)
	w.want(200, nil, "POST", "/v1/card_orders/"+order+":refund", "")
	w.buy(`{"price":"980 JPY","every":"month"}`)

	var got struct {
		Month  string
		Months []struct{ Paid, Refunded, Earned string }
		Latest []struct{ Customer, Email string }
	}
	w.want(200, &got, "GET", "/v1/earnings", "")
	if want := "[{79.50 EUR 79.50 EUR 0 EUR} {980 JPY 0 JPY 980 JPY}]"; fmt.Sprint(got.Months) != want || len(got.Latest) != 3 {
		t.Fatalf("got %+v, want %s", got, want)
	}
	w.wantProblem(200, got.Latest[0].Email, "GET", "/v1/customers/"+got.Latest[0].Customer, "")

	want := got.Month + ",EUR,1,79.50,1,79.50,0,0.00,0.00,1,0.00,0.00\r\n" + got.Month + ",JPY,1,980,0,0,0,0,980,0,0,980\r\n"
	for _, path := range []string{"/v1/earnings?format=csv", "/v1/earnings:export"} {
		if _, lines, _ := strings.Cut(string(w.want(200, nil, "GET", path, "").Bytes), "\r\n"); lines != want {
			t.Errorf("%s: %q, want %q", path, lines, want)
		}
	}
	w.wantProblem(200, ",refund,-79.50,EUR,", "GET", "/v1/earnings?format=csv&by=payment", "")
}

func TestEarningsRefuseWhatTheyWouldIgnore(t *testing.T) {
	w := open(t, cluster{})
	for query, text := range map[string]string{
		"?year=2026": "unknown parameter", "?from=2026": "such as 2026-12", "?format=xlsx": "json or csv", ":export?by=day": "month or payment",
	} {
		w.wantProblem(400, text, "GET", "/v1/earnings"+query, "")
	}
}
