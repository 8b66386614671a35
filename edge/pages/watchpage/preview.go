package watchpage

import (
	"bytes"
	"cmp"
	"fmt"
	"html"
	"strings"

	lru "github.com/hashicorp/golang-lru/v2"

	"github.com/streamgate/streamgate/edge/reply"
)

// maxPreviews limits the pages in memory, of some 10 KB each.
const maxPreviews = 512

// Preview is what a link to a video shows in messengers and on other sites. All texts are plain; the
// page escapes them.
type Preview struct {
	Title  string
	Rule   string // who may watch, or the price by card and the description; empty for a public video
	URL    string // of the watch page
	Poster string // URL, empty if there is none
	Logo   string // URL, in place of a poster
	OEmbed string // URL of the player for other sites, as oEmbed describes it
	// Amount and Currency are empty unless it is sold by card.
	Amount, Currency string
}

// previews makes the watch pages of videos. Safe for concurrent use.
type previews struct {
	before, name, after []byte // the page around the text of its title, and that text
	made                *lru.Cache[Preview, *reply.File]
}

// newPreviews splits a page at its title. It returns nil if there is none.
func newPreviews(page []byte) *previews {
	before, rest, found := bytes.Cut(page, []byte("<title>"))
	name, after, closed := bytes.Cut(rest, []byte("</title>"))
	if !found || !closed {
		return nil
	}
	made, _ := lru.New[Preview, *reply.File](maxPreviews) // fails only for a size below 1
	return &previews{before: before, name: name, after: after, made: made}
}

// page returns the watch page with the preview in its head.
func (p *previews) page(v Preview) *reply.File {
	if f, ok := p.made.Get(v); ok {
		return f
	}
	b := bytes.Join([][]byte{p.before, []byte(v.head(string(p.name))), p.after}, nil)
	f := reply.NewFile("text/html; charset=utf-8", reply.Hash(b), b)
	p.made.Add(v, f)
	return f
}

// head returns the title and the tags of the Open Graph protocol, which link previews read, and of
// oEmbed discovery. service is the name in the page's title, as HTML.
func (v Preview) head(service string) string {
	title := html.EscapeString(v.Title)
	var b strings.Builder
	fmt.Fprintf(&b, "<title>%s · %s</title>", title, service)
	meta := func(name, value string) {
		if value != "" {
			fmt.Fprintf(&b, `<meta property="%s" content="%s">`, name, html.EscapeString(value))
		}
	}
	meta("og:type", "video.other")
	fmt.Fprintf(&b, `<meta property="og:site_name" content="%s">`, service)
	meta("og:title", v.Title)
	meta("og:description", v.Rule)
	meta("og:url", v.URL)
	meta("og:image", cmp.Or(v.Poster, v.Logo))
	meta("product:price:amount", v.Amount)
	meta("product:price:currency", v.Currency)
	card := "summary"
	if v.Poster != "" {
		card = "summary_large_image"
	}
	fmt.Fprintf(&b, `<meta name="twitter:card" content="%s">`, card)
	if v.Rule != "" {
		fmt.Fprintf(&b, `<meta name="description" content="%s">`, html.EscapeString(v.Rule))
	}
	fmt.Fprintf(&b, `<link rel="alternate" type="application/json+oembed" href="%s" title="%s">`, html.EscapeString(v.OEmbed), title)
	return b.String()
}
