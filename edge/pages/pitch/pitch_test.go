package pitch_test

import (
	"testing"

	"github.com/streamgate/streamgate/edge/pages/pitch"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/locale"
)

func card(price, every string, lasts int64) model.OfferPlan {
	return model.OfferPlan{Kind: model.CardPlan, Price: price, Every: every, Lasts: lasts, Sufficient: true}
}

func TestSummaryNamesTheMostTellingPrice(t *testing.T) {
	token := model.OfferPlan{Kind: model.TokenPlan, Price: "5 USDC", Sufficient: true}
	monthly, rental := card("9.50 EUR", "month", 0), card("20 EUR", "", 30*86400)
	notEnough := model.OfferPlan{Kind: model.CardPlan, Price: "1 EUR"}

	whole := card("120 EUR", "", 0)
	whole.OpensSeries = true
	for want, plans := range map[string][]model.OfferPlan{
		"6 lessons · 79 EUR · Boats":             {token, monthly, card("100 EUR", "", 0), card("79 EUR", "", 0), rental},
		"6 lessons · 20 EUR for 30 days · Boats": {monthly, rental},
		"6 lessons · 9.50 EUR a month · Boats":   {token, notEnough, card("90 EUR", "year", 0), monthly},
		"6 lessons · 70 EUR · Boats":             {card("109 EUR", "", 0), card("70 EUR", "", 100*365*86400)},
		"6 lessons · 120 EUR · Boats":            {card("79 EUR", "", 0), whole},
		"6 episodes · 5 USDC · Boats":            {token},
		"6 episodes · Boats":                     {notEnough, {Kind: model.LinkPlan, Sufficient: true}},
	} {
		if got := pitch.Summary(locale.English, 6, pitch.Prices(plans), "Boats\n"); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}

func TestEveryLanguageHasEveryPhrase(t *testing.T) {
	texts := func(l locale.Language) (out []string) {
		prices := pitch.Prices([]model.OfferPlan{card("1 EUR", "month", 0), card("1 EUR", "year", 0),
			card("1 EUR", "", 600), card("1 EUR", "", 7200), card("1 EUR", "", 7*86400)})
		for _, p := range prices {
			out = append(out, p.Text(l))
		}
		forEver := pitch.Prices([]model.OfferPlan{card("1 EUR", "", 0)})
		return append(out, pitch.Summary(l, 2, nil, ""), pitch.Summary(l, 2, forEver, ""))
	}

	english := texts(locale.English)
	for _, l := range locale.All() {
		for i, text := range texts(l) {
			if l != locale.English && text == english[i] {
				t.Errorf("%s lacks %q", l, text)
			}
		}
	}
}
