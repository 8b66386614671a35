package studio

import (
	"bytes"
	"net/http"
	"strings"

	"github.com/streamgate/streamgate/internal/conf/brand"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/webfile"
)

// Look is the brand of the claim page.
type Look struct {
	brand.Brand
	Logo      []byte
	Texts     model.LegalTexts
	PublicURL string // of the origin, for link previews
	SiteURL   string // of the viewers' pages, which have the covers and posters; may be empty
	SendsMail bool   // buyers can ask for their links again
}

func (l Look) equals(other Look) bool {
	return l.Brand == other.Brand && bytes.Equal(l.Logo, other.Logo) &&
		l.Texts == other.Texts && l.SiteURL == other.SiteURL && l.SendsMail == other.SendsMail
}

// claimPage is the page in one look.
type claimPage struct {
	look     Look
	page     *webfile.File        // nil if it was not built
	legal    map[string]legalPage // by path
	policy   string
	logo     *webfile.File
	logoPath string // empty if there is no logo
}

// DressIn makes the claim page follow a look, which is read at each request. Call it before the pages are served.
func (p *Pages) DressIn(look func() Look) { p.look = look }

// LogoPath returns the path at which the origin serves a logo.
func LogoPath(logo brand.Logo) string { return Base + "assets/" + logo.Name }

// ClaimPage sends the page on which viewers claim a pass. The link's secret is in the fragment, so it is the same
// for all links. At the path of a legal page, it has that page's text.
func (p *Pages) ClaimPage(w http.ResponseWriter, r *http.Request) error {
	claim := p.claimPage()
	if claim.page == nil {
		return fault.New("origin/api/studio.ClaimPage", fault.NotFound, "this binary was built without the page")
	}
	w.Header().Set("Content-Security-Policy", claim.policy)
	if legal, isLegal := claim.legal[r.URL.Path]; isLegal {
		return legal.send(w, r)
	}
	if r.URL.Path != "/account" { // the sign-in window of an embedded player passes through it, and must keep its opener
		w.Header().Set("Cross-Origin-Opener-Policy", "same-origin-allow-popups")
	}
	send(w, r, claim.page, "no-cache")
	return nil
}

// claimPage returns the page in the present look.
func (p *Pages) claimPage() *claimPage {
	look := p.look()
	if c := p.dressed.Load(); c != nil && c.look.equals(look) {
		return c
	}
	c, picture := &claimPage{look: look}, ""
	if logo, err := brand.NewLogo(look.Logo); err == nil {
		c.logo, c.logoPath = webfile.New(logo.ContentType, webfile.Hash(logo.File), logo.File), LogoPath(logo)
		if logo.FitsPreviews() && look.PublicURL != "" {
			picture = strings.TrimSuffix(look.PublicURL, "/") + c.logoPath
		}
	}
	if built := p.assets["claim.html"]; built != nil {
		preview := look.Preview("Open this link to get your pass.", picture)
		if look.SendsMail {
			preview += `<meta name="streamgate-mail" content="on">`
		}
		page := look.Dress(built.Plain, brand.Dressing{LogoPath: c.logoPath, Head: preview})
		c.page = webfile.New(built.ContentType, webfile.Hash(page), page)
		c.legal = legalPages(look, look.Dress(built.Plain, brand.Dressing{LogoPath: c.logoPath}), built.ContentType)
		c.policy = strings.Replace(policy, "style-src 'self'", "style-src 'self'"+brand.Sources(brand.InlineStyle, page), 1)
		c.policy = strings.Replace(c.policy, "img-src 'self'", strings.TrimSpace("img-src 'self' "+look.SiteURL), 1)
	}
	p.dressed.Store(c)
	return c
}
