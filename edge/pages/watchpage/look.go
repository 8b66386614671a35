package watchpage

import (
	"maps"

	"github.com/streamgate/streamgate/edge/reply"
	"github.com/streamgate/streamgate/internal/conf/brand"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/memo"
)

// Look is what the operator has set for the pages. The zero Look is the pages as they were built.
type Look struct {
	brand.Brand
	Logo []byte // PNG, JPEG, WebP or SVG; nil for the mark of StreamGate
	// NoHome says that the edge has no home page, so that no page links to it.
	NoHome bool
	// WalletConnect is a further way to sign in.
	WalletConnect WalletConnect
}

// With returns the pages with a storefront in place of the one that they have. It fails with Invalid if this release
// cannot show it.
func (s *Site) With(front model.Storefront) (*Site, error) {
	look := s.configured
	look.Brand = look.With(front)
	if len(front.Logo) > 0 {
		look.Logo = front.Logo
	}
	if err := look.Validate(look.Logo); err != nil {
		return nil, fault.Wrap("edge/pages/watchpage.With", err)
	}
	next := &Site{from: s.from, configured: s.configured, embed: s.embed, assets: maps.Clone(s.assets)}
	delete(next.assets, s.logoPath())
	return next, next.dress(look)
}

// dress makes the pages in a look.
func (s *Site) dress(look Look) (err error) {
	s.brand, s.variants = look.Brand, memo.New[*reply.File](maxVariantBytes)
	if look.Logo != nil {
		if s.logo, err = brand.NewLogo(look.Logo); err != nil {
			return fault.Wrap("edge/pages/watchpage.dress", err)
		}
		s.assets[s.logoPath()] = reply.NewFile(s.logo.ContentType, reply.Hash(s.logo.File), s.logo.File)
	}
	s.readPages(look)
	if s.watch.File != nil {
		s.previews = newPreviews(s.watch.Plain)
	}
	return nil
}

// logoPath is empty if there is no logo.
func (s *Site) logoPath() string {
	if s.logo.Name == "" {
		return ""
	}
	return "/assets/" + s.logo.Name
}

// Picture returns the URL of the logo for link previews, empty if they cannot show it. Base is the URL of the edge.
func (s *Site) Picture(base string) string {
	if !s.logo.FitsPreviews() {
		return ""
	}
	return base + s.logoPath()
}

// Name returns the name of the site, empty if it has none of its own.
func (s *Site) Name() string { return s.brand.Name }
