package origin

import (
	"cmp"
	"os"
	"strings"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/conf/brand"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/api/studio"
	"github.com/streamgate/streamgate/origin/catalog"
)

// siteLook returns a function that tells how the claim page looks now. What creators have set comes first, then this
// origin's site.* settings, then those of the edges.
func (r *role) siteLook() func() studio.Look {
	configured := studio.Look{Brand: r.Conf.Site.Brand()}
	if file := r.Conf.Site.LogoFile; file != "" {
		var err error
		if configured.Logo, err = os.ReadFile(file); err != nil { // origins may share the edges' settings, but not the file
			r.Log.Info("claim page uses the logo of the edges", zap.Error(err))
		}
	}
	return func() studio.Look {
		look, front, edge := configured, r.catalog.Storefront(), r.catalog.EdgeBrand()
		front.Footer = r.footer()
		if look.Brand == (brand.Brand{}) {
			look.Brand = edge.Brand
		}
		look.Brand, look.PublicURL = look.With(front), r.Conf.Origin.PublicURL
		look.SendsMail, look.Texts = r.sendsMail(), front.LegalTexts
		if len(front.Logo) > 0 {
			look.Logo = front.Logo
		} else if len(look.Logo) == 0 {
			look.Logo = edge.Logo
		}
		return look
	}
}

// footer returns the origin's own pages that the footers of all pages link now.
func (r *role) footer() model.Footer {
	origin := strings.TrimSuffix(r.Conf.Origin.PublicURL, "/")
	out := brand.FooterOf(r.catalog.Storefront().LegalTexts, origin)

	forms := r.cards.Forms()
	if forms.Cancel {
		out.Cancel = origin + model.CancelPath
	}
	if forms.Withdraw {
		out.Withdraw = origin + model.WithdrawPath
	}
	return out
}

// termsURL is empty if the site has no terms.
func (r *role) termsURL() string {
	return cmp.Or(r.catalog.Storefront().TermsURL, r.footer().Terms)
}

// termsText is empty unless the origin shows the terms itself.
func (r *role) termsText() string {
	if front := r.catalog.Storefront(); front.TermsURL == "" {
		return front.TermsText
	}
	return ""
}

// edgeShop implements origin/api/edgeapi.Shop.
type edgeShop struct {
	*catalog.Catalog
	role *role
}

func (s edgeShop) Footer() model.Footer { return s.role.footer() }

// claimPageLook adds today's address of the viewers' pages, which follows the edges.
func (r *role) claimPageLook() func() studio.Look {
	siteLook := r.siteLook()
	return func() studio.Look {
		look := siteLook()
		look.SiteURL = strings.TrimSuffix(r.watchURL(""), "/watch/")
		return look
	}
}
