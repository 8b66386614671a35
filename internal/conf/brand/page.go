package brand

import (
	"cmp"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"html"
	"net/url"
	"regexp"
	"strings"
)

// What Dress replaces. The build must leave these parts of the pages as they are.
const (
	titleTag = "<title>StreamGate</title>"
	nameTag  = `<a class="name" href="/">StreamGate</a>`
	plainTag = `<span class="name">StreamGate</span>` // on pages that have no way home
	markTag  = `<span class="mark" aria-hidden="true"></span>`
	iconTag  = `<link rel="icon" href="data:," />`
	footTag  = `<footer class="foot" hidden>`
	headEnd  = "</head>"
)

// Dressing is what a page needs besides the brand.
type Dressing struct {
	LogoPath string // empty for the mark of StreamGate
	NoHome   bool   // the name is no link
	Head     string // more HTML for the head
}

// Dress puts the brand into a page. Check must have accepted it.
func (b Brand) Dress(page []byte, d Dressing) []byte {
	head := d.Head
	if css := b.CSS(); css != "" {
		head = "<style>" + css + "</style>" + head
	}
	plain, name := `<span class="name">`+b.HTML()+"</span>", `<a class="name" href="/">`+b.HTML()+"</a>"
	if d.NoHome {
		name = plain
	}
	pairs := []string{headEnd, head + headEnd, titleTag, "<title>" + b.HTML() + "</title>", plainTag, plain, nameTag, name}
	if d.LogoPath != "" {
		pairs = append(pairs, markTag, `<img class="logo" src="`+d.LogoPath+`" alt="">`,
			iconTag, `<link rel="icon" href="`+d.LogoPath+`" />`)
	}
	for id, address := range b.footerLinks() {
		if address != "" {
			pairs = append(pairs, footTag, `<footer class="foot">`,
				`href="#`+id+`" hidden`, `href="`+html.EscapeString(address)+`" target="_blank" rel="noopener noreferrer"`)
		}
	}
	return []byte(strings.NewReplacer(pairs...).Replace(string(page)))
}

// footerLinks has the addresses by the fragments that stand for them in the built pages.
func (b Brand) footerLinks() map[string]string {
	return map[string]string{
		"contact":      b.contactURL(),
		"terms":        b.Terms(),
		"privacy":      cmp.Or(b.PrivacyURL, b.Footer.Privacy),
		"legal-notice": cmp.Or(b.LegalNoticeURL, b.Footer.LegalNotice),
		"cancel":       b.Footer.Cancel,
		"withdraw":     b.Footer.Withdraw,
	}
}

// Terms returns the URL of the site's terms; empty if it has none.
func (b Brand) Terms() string { return cmp.Or(b.TermsURL, b.Footer.Terms) }

// ContactEmail is empty unless the contact is an email address.
func (b Brand) ContactEmail() string {
	if isEmail(b.Contact) {
		return b.Contact
	}
	return ""
}

func (b Brand) contactURL() string {
	if isEmail(b.Contact) {
		return "mailto:" + strings.ReplaceAll(url.PathEscape(b.Contact), "&", "%26")
	}
	return b.Contact
}

// Preview returns the tags for link previews of a page that is about the site itself. Picture is a URL, or empty.
func (b Brand) Preview(description, picture string) string {
	name := cmp.Or(b.Name, DefaultName)
	var out strings.Builder
	for _, tag := range [][2]string{
		{`property="og:type"`, "website"}, {`property="og:site_name"`, name}, {`property="og:title"`, name},
		{`property="og:description"`, description}, {`property="og:image"`, picture}, {`name="twitter:card"`, "summary"},
		{`name="description"`, description},
		{`name="application-name"`, b.Name}, // tells the page's script that the site has a name of its own
	} {
		if tag[1] != "" {
			fmt.Fprintf(&out, `<meta %s content="%s">`, tag[0], html.EscapeString(tag[1]))
		}
	}
	return out.String()
}

var (
	// InlineScript and InlineStyle find the scripts and style sheets inside a page.
	InlineScript = regexp.MustCompile(`(?s)<script>(.*?)</script>`)
	InlineStyle  = regexp.MustCompile(`(?s)<style>(.*?)</style>`)
)

// Sources returns the sources of a Content-Security-Policy that allow exactly the page's own scripts or styles
// (CSP3, 2.3.1). Each begins with a space.
func Sources(inline *regexp.Regexp, page []byte) string {
	var b strings.Builder
	for _, m := range inline.FindAllSubmatch(page, -1) {
		sum := sha256.Sum256(m[1])
		fmt.Fprintf(&b, " 'sha256-%s'", base64.StdEncoding.EncodeToString(sum[:]))
	}
	return b.String()
}
