package money_test

import (
	"strings"
	"testing"

	"github.com/streamgate/streamgate/origin/shop/cards/money"
)

var prices = map[string]money.Value{
	"9 EUR":          {Amount: 900, Currency: "EUR"},
	"9.5 usd":        {Amount: 950, Currency: "USD"},
	" €9,50 ":        {Amount: 950, Currency: "EUR"},
	"9,05€":          {Amount: 905, Currency: "EUR"},
	"£12":            {Amount: 1200, Currency: "GBP"},
	"CHF\u00a019.90": {Amount: 1990, Currency: "CHF"},
	"9EUR":           {Amount: 900, Currency: "EUR"},
	"999999.99 USD":  {Amount: 99_999_999, Currency: "USD"},
	// Stripe counts these in whole units, and those in hundredths although they have none.
	"980 JPY":      {Amount: 980, Currency: "JPY"},
	"12000.00 KRW": {Amount: 12000, Currency: "KRW"},
	"1500 ISK":     {Amount: 150_000, Currency: "ISK"},
	"2990 HUF":     {Amount: 299_000, Currency: "HUF"},
}

func TestPricesAreReadAsPeopleTypeThem(t *testing.T) {
	for text, want := range prices {
		if got, err := money.ParsePrice(text); got != want || err != nil {
			t.Errorf("%q: %+v, %v", text, got, err)
		}
	}
	for text, reason := range map[string]string{
		"": "an amount and a currency", "9": "an amount and a currency", "EUR": "an amount and a currency", "EUR 9 USD": "an amount and a currency",
		"$9": "three letters", "9 ETH": "three letters", "-9 EUR": "an amount and a currency", "9 USDC": "three letters",
		"1,000 JPY": "thousands", "1.000 EUR": "thousands", "1 000 EUR": "thousands", "1,000.50 USD": "thousands", "9.999 EUR": "two decimals",
		"9.50 JPY": "no decimals", "9.50 ISK": "no decimals", "9 KWD": "not supported", "0 EUR": "free", "1000000 EUR": "at most 999999.99 EUR",
	} {
		if got, err := money.ParsePrice(text); err == nil || !strings.Contains(err.Error(), reason) {
			t.Errorf("%q: %+v, %v; want %q", text, got, err, reason)
		}
	}
}

func TestNegativeAmountsRoundTrip(t *testing.T) {
	for text, want := range map[string]money.Value{"-0.05 EUR": money.Of(-5, "EUR"), "-9 EUR": money.Of(-900, "EUR"), "-980 JPY": money.Of(-980, "JPY")} {
		var got money.Value
		if err := got.UnmarshalText([]byte(text)); got != want || got.String() != text || err != nil {
			t.Errorf("%q: %+v, %v", text, got, err)
		}
	}
}

func FuzzPriceRoundTrips(f *testing.F) {
	for text := range prices {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		price, err := money.ParsePrice(text)
		if err != nil {
			return
		}
		if again, err := money.ParsePrice(price.String()); again != price || err != nil {
			t.Errorf("%q is %+v, and then %+v, %v", text, price, again, err)
		}
	})
}
