package server_test

import (
	"context"
	"encoding/json"
	"html"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
)

// hostile is a creator's text that tries to leave an attribute, an element and a script.
const hostile = "\"'></title></noscript></script><!--<script>alert(1)</script>$1{price}&amp;"

func cardOffer() model.Offer {
	plan := model.OfferPlan{Kind: model.CardPlan, PassName: hostile + "\u2028", Sufficient: true}
	once, monthly := plan, plan
	once.Price, once.URL = "79.50 EUR", `https://origin.example/buy#"once`
	monthly.Price, monthly.URL, monthly.Every = "9 EUR", "https://origin.example/buy#monthly", "month"
	return model.Offer{Plans: []model.OfferPlan{monthly, once}}
}

// promotions sells the series "course" by card.
type promotions struct{}

func (promotions) On(_ context.Context, page model.PromotedOn) []model.Promotion {
	if page.Series != "course" {
		return nil
	}
	return []model.Promotion{{Video: "course2", Title: hostile, Description: hostile, Total: 3, Offer: cardOffer(),
		Gate: []byte(`{"allow":["` + viewer.String() + `"]}`), Cover: model.Cover{Video: "course2", Blurred: true},
		Upcoming: &model.Upcoming{Live: true}}}
}

func wantParts(t *testing.T, page string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(page, part) {
			t.Errorf("no %s in %s", part, page)
		}
	}
	if strings.Contains(page, "<!--") || strings.Contains(page, "<script>") || strings.Count(page, "</title>") != 1 {
		t.Errorf("a creator's text became markup: %s", page)
	}
}

func TestPageOfACourseSellsItWithoutScripts(t *testing.T) {
	h := start(t)
	c := h.client("h2")
	escaped := html.EscapeString(hostile)

	got := h.do(c, "GET", "/series/course", "", "Accept-Language", "de-AT,en;q=0.5")
	wantParts(t, got.body, `<html lang="de">`, `og:title" content="`+escaped+`"`,
		`og:description" content="3 Lektionen · 79,50 EUR · `+escaped+`"`,
		`og:image" content="https://edge.example/v1/series/course/cover.jpg"`,
		`product:price:amount" content="79.50"`, `product:price:currency" content="EUR"`,
		`<link rel="canonical" href="https://edge.example/series/course">`,
		`<noscript><p><img src="/v1/series/course/cover.jpg"`, `<p dir="auto">Tools</p>`, ": 9 EUR im Monat</a>")
	if !slices.Contains(got.header.Values("Vary"), "Accept-Language") || got.header.Get("X-Robots-Tag") != "" {
		t.Errorf("header: %v", got.header)
	}

	var course struct {
		Type   []string `json:"@type"`
		Name   string
		Offers []struct{ Name, Price, PriceCurrency string }
	}
	data := regexp.MustCompile(`<script type="application/ld\+json">(.*?)</script>`).FindStringSubmatch(got.body)[1]
	if err := json.Unmarshal([]byte(data), &course); err != nil || strings.ContainsAny(data, "<\u2028") {
		t.Fatalf("%s: %v", data, err)
	}
	if course.Name != hostile || course.Type[0] != "Course" {
		t.Errorf("%+v", course)
	}
	if len(course.Offers) != 2 || course.Offers[0].Price != "79.50" {
		t.Errorf("offers: %+v", course.Offers)
	}

	wantParts(t, h.do(c, "GET", "/series/course", "").body, `<html lang="en">`, "3 lessons · 79.50 EUR")
	offers := h.do(c, "GET", "/v1/offers?series=course", "").body
	if !strings.Contains(offers, `course2/poster.jpg","cover_blurred":true,"total":3,"upcoming":true,"live":true`) {
		t.Errorf("offers: %s", offers)
	}
}

func TestUnlistedSeriesWithoutAPriceIsNoCourseAndIsNotIndexed(t *testing.T) {
	h := start(t)

	got := h.do(h.client("h2"), "GET", "/series/link", "")
	wantParts(t, got.body, `og:description" content="3 episodes"`, `"@type":"CreativeWorkSeries"`)
	if strings.Contains(got.body, "price") || !strings.Contains(got.header.Get("X-Robots-Tag"), "noindex") {
		t.Errorf("%v: %s", got.header, got.body)
	}
}

func TestPreviewOfAVideoThatIsSoldByCardHasItsPrice(t *testing.T) {
	h := start(t)
	c := h.client("h2")
	h.changeVideo(func(v *model.PublicVideo) { v.Description, v.Offer = hostile, new(cardOffer()) })
	wantParts(t, h.do(c, "GET", "/watch/v1", "").body, `product:price:amount" content="79.50"`,
		`og:description" content="79.50 EUR · `+html.EscapeString(hostile)+`"`)

	h.changeVideo(func(v *model.PublicVideo) { v.Upcoming = premiere() })
	wantParts(t, h.do(c, "GET", "/watch/v1", "").body, "18:00 UTC. 79.50 EUR · ")
}

func TestHomePageHasLinksWithoutScripts(t *testing.T) {
	h := start(t)

	page := h.do(h.client("h2"), "GET", "/", "").body
	wantParts(t, page, `<noscript><ul><li><a href="/watch/v0">&lt;b&gt;&#34;0</a>`)
	if n := strings.Count(page, "<li>"); n != 30 {
		t.Errorf("%d links", n)
	}
}
