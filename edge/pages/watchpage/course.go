package watchpage

import (
	"cmp"
	"encoding/json"
	"fmt"
	"html"
	"strings"

	"github.com/streamgate/streamgate/edge/pages/pitch"
	"github.com/streamgate/streamgate/internal/media/title"
	"github.com/streamgate/streamgate/internal/model/locale"
)

// structuredLength limits the description in structured data, in characters. The page has all of it.
const structuredLength = 500

// SeriesPage is what the page of a series shows before its script runs, and in link previews. All texts are plain.
type SeriesPage struct {
	Title, Description string
	Language           locale.Language // of the reader; empty if the page has no words of ours
	Base, Path         string          // the edge's URL, and the page's path there
	Cover              string          // path, empty if there is none
	Logo               string          // URL, in place of a cover
	OEmbed             string          // URL, empty if there is none
	Episodes           []Link
	Prices             []pitch.Price
}

// Link leads to a series or a video.
type Link struct{ Title, Path string }

// listOf returns links as HTML, or "" if there are none. Tag is ol or ul.
func listOf(tag string, links []Link) string {
	if len(links) == 0 {
		return ""
	}

	var items strings.Builder
	for _, l := range links {
		items.WriteString("<li>" + l.anchor() + "</li>")
	}
	return fmt.Sprintf("<%s>%s</%[1]s>", tag, items.String())
}

func (l Link) anchor() string {
	if l.Path == "" {
		return html.EscapeString(l.Title)
	}
	return fmt.Sprintf(`<a href="%s">%s</a>`, html.EscapeString(l.Path), html.EscapeString(l.Title))
}

// body returns the cover, the description, the prices and the episodes as HTML.
func (p SeriesPage) body() string {
	var b strings.Builder
	if p.Cover != "" {
		fmt.Fprintf(&b, `<p><img src="%s" alt="" width="320"></p>`, html.EscapeString(p.Cover))
	}
	for line := range strings.Lines(p.Description) {
		if line = strings.TrimSpace(line); line != "" {
			fmt.Fprintf(&b, `<p dir="auto">%s</p>`, html.EscapeString(line))
		}
	}

	var prices []Link
	for _, price := range p.Prices {
		text := price.Text(p.Language)
		if price.Name != "" {
			text = price.Name + ": " + text
		}
		prices = append(prices, Link{Title: text, Path: price.URL})
	}
	return b.String() + listOf("ul", prices) + listOf("ol", p.Episodes)
}

// head returns the title and what link previews and search engines read. service is the name in the page's title, as
// HTML.
func (p SeriesPage) head(service string) string {
	var b strings.Builder
	fmt.Fprintf(&b, `<title>%s · %s</title>`, html.EscapeString(p.Title), service)
	if p.Path == "" { // no origin answers
		return b.String()
	}
	meta := func(attribute, value string) {
		if value != "" {
			fmt.Fprintf(&b, `<meta %s content="%s">`, attribute, html.EscapeString(value))
		}
	}

	kind, card, picture := "video.tv_show", "summary", p.Logo
	if p.Cover != "" {
		card, picture = "summary_large_image", p.Base+p.Cover
	}
	price, isCourse := pitch.ByCard(p.Prices)
	if isCourse {
		kind = "product"
	}
	summary := pitch.Summary(p.Language, len(p.Episodes), p.Prices, p.Description)

	fmt.Fprintf(&b, `<meta property="og:site_name" content="%s">`, service)
	meta(`property="og:type"`, kind)
	meta(`property="og:title"`, p.Title)
	meta(`property="og:description"`, summary)
	meta(`property="og:url"`, p.Base+p.Path)
	meta(`property="og:image"`, picture)
	meta(`property="product:price:amount"`, price.Amount)
	meta(`property="product:price:currency"`, price.Currency)
	meta(`name="twitter:card"`, card) // X takes the rest from the tags above
	meta(`name="description"`, summary)

	fmt.Fprintf(&b, `<link rel="canonical" href="%s">`, html.EscapeString(p.Base+p.Path))
	fmt.Fprintf(&b, `<link rel="alternate" type="application/json+oembed" href="%s">`, html.EscapeString(p.OEmbed))

	// Marshal escapes <, >, &, U+2028 and U+2029, so no text ends the element. Browsers do not run it, so the
	// Content-Security-Policy needs no hash.
	data, _ := json.Marshal(p.structured(html.UnescapeString(service), summary)) // has only texts and numbers
	fmt.Fprintf(&b, `<script type="application/ld+json">%s</script>`, data)
	return b.String()
}

// thing is an object of schema.org.
type thing map[string]any

// structured describes the series for search engines. Only prices by card are offers, because those need a currency
// of ISO 4217.
func (p SeriesPage) structured(seller, summary string) thing {
	out := thing{"@context": "https://schema.org", "@type": "CreativeWorkSeries", "name": p.Title,
		"url": p.Base + p.Path, "provider": thing{"@type": "Organization", "name": seller, "url": p.Base}}
	out["description"] = cmp.Or(title.Excerpt(p.Description, structuredLength), summary, p.Title)
	if p.Cover != "" {
		out["image"] = p.Base + p.Cover
	}

	var offers []thing
	for _, price := range p.Prices {
		if price.ByCard {
			offers = append(offers, offerOf(price))
		}
	}
	if len(offers) > 0 {
		out["@type"] = []string{"Course", "Product"}
		out["offers"] = offers
	}
	return out
}

func offerOf(p pitch.Price) thing {
	out := thing{"@type": "Offer", "name": p.Name, "price": p.Amount, "priceCurrency": p.Currency, "url": p.URL,
		"availability": "https://schema.org/InStock", "category": "Paid"}

	units := map[string]string{"month": "MON", "year": "ANN"} // UN/CEFACT
	if unit, isMembership := units[p.Every]; isMembership {
		out["category"] = "Subscription"
		period := thing{"@type": "QuantitativeValue", "value": 1, "unitCode": unit}
		out["priceSpecification"] = thing{"@type": "UnitPriceSpecification", "price": p.Amount,
			"priceCurrency": p.Currency, "referenceQuantity": period}
	}
	return out
}
