// Package pitch words a course and its prices for readers that run no script: search engines and link previews. All
// its texts are plain, and pages escape them.
//
// Pages wait up to 2 s for prices if a program asks, and 20 ms if a browser does. An on-chain price is used only if there
// is no price by card and the edge has already read it.
//
// The price shown is the lowest for a permanent pass, or else for an expiring pass, or else for a membership. Only
// plans that grant access by themselves count, and plans for the whole series take precedence. In schema.org's terms, a
// series that is sold by card is a Course and a Product, and any other a CreativeWorkSeries.
package pitch

import (
	"cmp"
	_ "embed"
	"encoding/json"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/media/title"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/locale"
)

// excerptLength is in characters. Messengers and search results show less.
const excerptLength = 200

// forEver is the longest validity. A pass that can expire is sold with it instead of none.
const forEver = 100 * 365 * 24 * time.Hour

// Price is a plan that opens a course or a video by itself.
type Price struct {
	Name     string // of the pass
	Amount   string // decimal, such as 9.50
	Currency string // an ISO 4217 code if ByCard, otherwise a token's symbol
	ByCard   bool
	Every    string        // month or year for a membership
	Lasts    time.Duration // of a pass that is bought once; 0 for ever
	URL      string        // of its checkout; empty for a sale on the chain
}

// Prices returns the prices among some plans, the most telling first: by card before those on the chain, and a
// purchase for ever before one that ends, and that before a membership. Among equals, the lowest amount is first.
// If a price by card opens the whole series, those that open only a part are left out.
func Prices(plans []model.OfferPlan) (out []Price) {
	for _, p := range plans {
		amount, currency, hasCurrency := strings.Cut(p.Price, " ")
		price := Price{Name: p.PassName, Amount: amount, Currency: currency, ByCard: p.Kind == model.CardPlan,
			Every: p.Every, Lasts: time.Duration(p.Lasts) * time.Second, URL: p.URL}
		if price.Lasts >= forEver {
			price.Lasts = 0
		}

		isOnlyAPart := !p.OpensSeries && slices.ContainsFunc(plans, opensCourse)
		if p.Sufficient && !isOnlyAPart && hasCurrency && price.value() > 0 {
			out = append(out, price)
		}
	}

	slices.SortStableFunc(out, func(a, b Price) int {
		return cmp.Or(cmp.Compare(a.rank(), b.rank()), cmp.Compare(a.value(), b.value()))
	})
	return out
}

func opensCourse(p model.OfferPlan) bool { return p.OpensSeries && p.Kind == model.CardPlan }

// ByCard returns the first price by card, or false if there is none.
func ByCard(prices []Price) (Price, bool) {
	if len(prices) == 0 || !prices[0].ByCard {
		return Price{}, false
	}
	return prices[0], true
}

func (p Price) rank() (rank int) {
	if p.Every != "" {
		rank = 2
	} else if p.Lasts > 0 {
		rank = 1
	}
	if !p.ByCard {
		rank += 3
	}
	return rank
}

// value is only for ordering. It is 0 if the amount is no number.
func (p Price) value() float64 {
	value, _ := strconv.ParseFloat(p.Amount, 64)
	return value
}

// Text writes a price, such as "9.50 EUR a month".
func (p Price) Text(l locale.Language) string {
	const day = 24 * time.Hour
	amount := l.Number(p.Amount) + " " + p.Currency

	switch {
	case p.Every == "month":
		return say(l, "{price} a month", amount, 0)
	case p.Every == "year":
		return say(l, "{price} a year", amount, 0)
	case p.Lasts >= 2*day:
		return say(l, "{price} for {n} days", amount, int(p.Lasts/day))
	case p.Lasts >= time.Hour:
		return say(l, "{price} for {n} h", amount, int(p.Lasts/time.Hour))
	case p.Lasts > 0:
		return say(l, "{price} for {n} min", amount, int(p.Lasts/time.Minute))
	}
	return amount
}

// Summary is the description of a link preview, such as "6 lessons · 79 EUR · Build a wooden boat". The price comes
// early, because messengers cut the end. Count is the number of videos.
func Summary(l locale.Language, count int, prices []Price, description string) string {
	var parts []string
	if _, isCourse := ByCard(prices); isCourse && count > 1 {
		parts = append(parts, say(l, "{n} lessons", "", count))
	} else if count > 1 {
		parts = append(parts, say(l, "{n} episodes", "", count))
	}

	if len(prices) > 0 {
		parts = append(parts, prices[0].Text(l))
	}
	if excerpt := title.Excerpt(description, excerptLength); excerpt != "" {
		parts = append(parts, excerpt)
	}
	return strings.Join(parts, " · ")
}

//go:embed phrases.json
var phrasesJSON []byte

var phrases = sync.OnceValue(func() (all map[locale.Language]map[string]string) {
	if err := json.Unmarshal(phrasesJSON, &all); err != nil {
		panic(err)
	}
	return all
})

// say translates a phrase, and fills in {price} and {n}.
func say(l locale.Language, english, price string, n int) string {
	text := cmp.Or(phrases()[l][english], english)
	return strings.NewReplacer("{price}", price, "{n}", l.Number(strconv.Itoa(n))).Replace(text)
}
