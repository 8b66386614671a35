package brand

import (
	"cmp"
	"maps"
	"net/mail"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/title"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/weburl"
)

const (
	maxAbout   = 300 // characters
	maxAddress = 500 // bytes; every page carries them
)

// With returns the brand with what creators have set in its place.
func (b Brand) With(s model.Storefront) Brand {
	b.Name, b.Accent = cmp.Or(s.Name, b.Name), cmp.Or(s.Accent, b.Accent)
	b.About, b.Contact = s.About, s.Contact
	b.LegalLinks, b.Footer = s.LegalLinks, s.Footer
	return b
}

// Validate returns the first error of a brand and its logo, which may be empty. The error points to the field.
func (b Brand) Validate(logo []byte) error {
	problems := b.Check()
	if _, err := NewLogo(logo); len(logo) > 0 && err != nil {
		problems["logo"] = err
	}
	if len(problems) == 0 {
		return nil
	}
	field := slices.Min(slices.Collect(maps.Keys(problems)))
	return fault.At("internal/conf/brand.Validate", fault.Invalid, "/"+field, "%s", fault.Detail(problems[field]))
}

var bareColour = regexp.MustCompile(`^(?:[0-9a-fA-F]{3}){1,2}$`)

// Tidy returns a storefront as it is stored, from what people type: a colour without #, or an address without https://.
func Tidy(s model.Storefront) model.Storefront {
	s.Name, s.About = strings.TrimSpace(s.Name), strings.Join(strings.Fields(s.About), " ")
	s.Accent = strings.TrimSpace(s.Accent)
	if bareColour.MatchString(s.Accent) {
		s.Accent = "#" + s.Accent
	}
	if c, err := parseColour(s.Accent); err == nil {
		s.Accent = c.String()
	}
	for _, page := range []*string{&s.TermsURL, &s.PrivacyURL, &s.LegalNoticeURL} {
		*page = weburl.Complete(*page)
	}
	for _, text := range []*string{&s.TermsText, &s.PrivacyText, &s.LegalNoticeText, &s.PurchaseEmailText, &s.LinkEmailText} {
		*text = tidyText(*text)
	}

	s.Contact = strings.TrimPrefix(strings.TrimSpace(s.Contact), "mailto:")
	if !isEmail(s.Contact) {
		s.Contact = weburl.Complete(s.Contact)
	}
	return s
}

func checkAbout(text string) error {
	const op = "internal/conf/brand.checkAbout"
	if n := utf8.RuneCountInString(text); n > maxAbout {
		return fault.New(op, fault.Invalid, "the text has %d characters, limit %d", n, maxAbout)
	}
	if !title.Printable(text) {
		return fault.New(op, fault.Invalid, "the text has invisible characters")
	}
	return nil
}

// isEmail takes no address with a slash, because that is a page such as social.example/@yard.
func isEmail(text string) bool {
	a, err := mail.ParseAddress(text)
	return err == nil && a.Address == text && len(text) <= maxAddress && !strings.Contains(text, "/") && title.Printable(text)
}

func checkContact(text string) error {
	if isEmail(text) || checkPage(text) == nil {
		return nil
	}
	return fault.New("internal/conf/brand.checkContact", fault.Invalid,
		"%.100q: want an email address, or a URL that starts with https://", text)
}

// checkPage accepts an empty text too.
func checkPage(text string) error {
	u, err := url.Parse(text)
	if text == "" || (err == nil && u.Scheme == "https" && u.Host != "" && u.User == nil && len(text) <= maxAddress) {
		return nil
	}
	return fault.New("internal/conf/brand.checkPage", fault.Invalid,
		"%.100q: want a URL that starts with https://, without a password, of at most %d bytes", text, maxAddress)
}
