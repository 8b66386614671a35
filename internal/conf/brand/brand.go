// Package brand puts a site's name, logo and colours into the pages that customers see. It rejects
// backgrounds with too little contrast to the text, and derives the other colours so that they have
// enough.
//
// Operators set an accent and a background. Button text is black or white; links and outlines use the nearest shade
// with a contrast of 4.5:1. The colours are inlined in a <style> element, allowed by its hash.
//
// Text must meet WCAG 2.2 AA in light and dark mode, which few operators check. Another file would delay the first
// frame.
//
// Custom style sheets are not offered: they would depend on our changing markup, with unchecked contrast.
// So fonts and layout are fixed.
package brand

import (
	"fmt"
	"html"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/title"
	"github.com/streamgate/streamgate/internal/model"
)

// DefaultName is the name on the pages of an operator who sets none.
const DefaultName = "StreamGate"

// minButtonContrast is the contrast to the page below which a button gets an outline.
const minButtonContrast = 1.5

// Brand is what operators and creators can change. Empty fields keep the default.
type Brand struct {
	Name string `json:"name,omitempty"`
	// Accent is the colour of buttons. Background and BackgroundDark are those of the page, for
	// browsers in light and dark mode. All are written as #rrggbb.
	Accent         string `json:"accent,omitempty"`
	Background     string `json:"background,omitempty"`
	BackgroundDark string `json:"background_dark,omitempty"`
	// The rest comes from a model.Storefront, and is not among an edge's settings.
	About, Contact   string `json:"-"`
	model.LegalLinks `json:"-"`
	Footer           model.Footer `json:"-"`
}

// scheme has the colours of the pages' style sheets for light or dark mode.
type scheme struct {
	ground, panel colour
	text          []colour // all colours of text on ground
	end           colour   // for shades that must be readable
}

func light() scheme {
	return scheme{ground: colour{0xf5, 0xf2, 0xea}, panel: colour{0xff, 0xfd, 0xf8}, end: colour{},
		text: []colour{{0x1d, 0x1b, 0x16}, {0x5f, 0x5a, 0x4e}, {0xb3, 0x26, 0x1e}, {0x17, 0x6b, 0x43}}}
}

func dark() scheme {
	return scheme{ground: colour{0x0f, 0x11, 0x15}, panel: colour{0x18, 0x1b, 0x22}, end: colour{0xff, 0xff, 0xff},
		text: []colour{{0xec, 0xea, 0xe4}, {0xa4, 0xa9, 0xb5}, {0xff, 0x7a, 0x66}, {0x6f, 0xd6, 0xa0}}}
}

// with returns the scheme with the operator's background.
func (s scheme) with(background string) (scheme, error) {
	if background == "" {
		return s, nil
	}
	c, err := parseColour(background)
	if err != nil {
		return s, err
	}
	for _, t := range s.text {
		if got := contrast(c, t); got < minContrast {
			near := c.readableOn(textOn(s.end), s.text...)
			return s, fault.New("internal/conf/brand.with", fault.Invalid, "%s: text in %s on it has a contrast of %.1f:1, want at least %.1f:1, as with %s", c, t, got, minContrast, near)
		}
	}
	s.ground = c
	return s, nil
}

// Check returns the errors of a brand by the names of its fields in the API.
func (b Brand) Check() map[string]error {
	out := map[string]error{}
	note := func(field string, err error) {
		if err != nil {
			out[field] = err
		}
	}
	if b.Name != "" {
		note("name", title.Check("name", b.Name))
	}
	if b.Accent != "" {
		_, err := parseColour(b.Accent)
		note("accent", err)
	}
	_, err := light().with(b.Background)
	note("background", err)
	_, err = dark().with(b.BackgroundDark)
	note("background_dark", err)
	note("about", checkAbout(b.About))
	note("contact", checkContact(b.Contact))
	note("terms_url", checkPage(b.TermsURL))
	note("privacy_url", checkPage(b.PrivacyURL))
	note("legal_notice_url", checkPage(b.LegalNoticeURL))
	return out
}

// HTML returns the name as text of a page.
func (b Brand) HTML() string {
	if b.Name == "" {
		return DefaultName
	}
	return html.EscapeString(b.Name)
}

// CSS returns the style sheet with the operator's colours, empty without any. Check must have
// accepted the brand.
func (b Brand) CSS() string {
	if b.Accent == "" && b.Background == "" && b.BackgroundDark == "" {
		return ""
	}
	day, _ := light().with(b.Background)
	night, _ := dark().with(b.BackgroundDark)
	return ":root{" + b.rules(day) + "}\n@media (prefers-color-scheme:dark){:root{" + b.rules(night) + "}}\n"
}

// rules are the properties that the pages' style sheets use. The player has a dark background in
// both modes.
func (b Brand) rules(s scheme) string {
	var out strings.Builder
	set := func(name string, c colour) { fmt.Fprintf(&out, "--%s:%s;", name, c) }
	set("ground", s.ground)
	if b.Accent != "" {
		c, _ := parseColour(b.Accent)
		words := c.readableOn(s.end, s.ground, s.panel)
		inPlayer := c.readableOn(dark().end, colour{0x22, 0x26, 0x2f})
		set("fill", c)
		set("on-fill", textOn(c))
		if contrast(c, s.ground) < minButtonContrast {
			set("fill-edge", words)
		} else {
			set("fill-edge", c)
		}
		set("signal", words)
		set("on-signal", textOn(words))
		set("streamgate-accent", inPlayer)
		set("streamgate-on-accent", textOn(inPlayer))
	}
	return out.String()
}
