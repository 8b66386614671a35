package origin

import (
	"os"
	"strings"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/conf/brand"
	"github.com/streamgate/streamgate/origin/api/studio"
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
		if look.Brand == (brand.Brand{}) {
			look.Brand = edge.Brand
		}
		look.Brand, look.PublicURL = look.With(front), r.Conf.Origin.PublicURL
		look.SendsMail = r.sendsMail()
		if len(front.Logo) > 0 {
			look.Logo = front.Logo
		} else if len(look.Logo) == 0 {
			look.Logo = edge.Logo
		}
		return look
	}
}

// claimPageLook adds today's address of the viewers' pages, which follows the edges.
func (r *role) claimPageLook() func() studio.Look {
	siteLook := r.siteLook()
	return func() studio.Look {
		look := siteLook()
		look.SiteURL = strings.TrimSuffix(r.watchURL(""), "/watch/")
		return look
	}
}
