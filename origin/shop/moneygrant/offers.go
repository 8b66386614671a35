package moneygrant

import (
	"context"
	"slices"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/catalog"
)

// NoteOffer must succeed before the offer of a video, a series or a pass changes. read has what is known about its sales.
// The caller becomes the maker of the link and the sales that no offer has yet.
func (r *Registry) NoteOffer(who account.Caller, was, next model.Offer, read []model.Sale) error {
	if next.URL != was.URL && r.leadsOutside(next.URL) {
		if err := r.noteLink(who, next.URL); err != nil {
			return err
		}
	}

	for _, ref := range next.Sales {
		if slices.Contains(was.Sales, ref) {
			continue
		}
		if err := r.noteOfferedSale(who, ref, read); err != nil {
			return err
		}
	}
	return nil
}

// leadsOutside is false for a link to one of the origin's own prices, which viewers never get as it is stored.
func (r *Registry) leadsOutside(link string) bool {
	if link == "" || r.cfg.Cards == nil {
		return link != ""
	}
	_, _, isByCard := r.cfg.Cards.SaleAt(link)
	return !isByCard
}

func (r *Registry) noteLink(who account.Caller, link string) error {
	if err := r.Allow(who); err != nil {
		return err
	}

	isOffered, err := r.cfg.Catalog.HasOffer(func(o model.Offer) bool { return o.URL == link })
	if err != nil || isOffered {
		return err
	}
	return r.record(who, OfferLink, hashID(link), maker{})
}

func (r *Registry) links() (map[string]Grant, error) {
	offers, err := r.cfg.Catalog.StoredOffers()
	out := map[string]Grant{}
	for _, o := range offers {
		if r.leadsOutside(o.URL) {
			id := hashID(o.URL)
			out[id] = Grant{Name: max(o.Words, out[id].Name), Payee: o.URL} // the same name in any order
		}
	}
	return out, err
}

func (r *Registry) endLinks(ctx context.Context, ids map[string]bool) error {
	return r.removeFromOffers(ctx, func(o *model.Offer) {
		if ids[hashID(o.URL)] {
			o.URL, o.Words = "", ""
		}
	})
}

// removeFromOffers rewrites each offer from which remove takes something. remove must not change Sales in place.
func (r *Registry) removeFromOffers(ctx context.Context, remove func(*model.Offer)) error {
	offers, err := r.cfg.Catalog.StoredOffers()
	if err != nil {
		return err
	}

	for _, stored := range offers {
		rest := stored.Offer
		remove(&rest)
		if rest.URL == stored.URL && len(rest.Sales) == len(stored.Sales) {
			continue
		}

		err := r.edit(ctx, stored, remove)
		if err != nil && fault.KindOf(err) != fault.NotFound {
			return err
		}
	}
	return nil
}

// edit reads an offer again, because it may have changed while others were rewritten.
func (r *Registry) edit(ctx context.Context, stored catalog.StoredOffer, edit func(*model.Offer)) error {
	if stored.Video == "" {
		_, err := r.cfg.Catalog.EditOffer(ctx, stored.Owner, edit)
		return err
	}

	if stored.IsDeleted {
		return r.cfg.Catalog.SetDeletedOffer(stored.Video, edited(stored.Offer, edit))
	}

	v, err := r.cfg.Videos.Get(ctx, stored.Video)
	if err != nil || v.Offer == nil {
		return err
	}
	_, err = r.cfg.Videos.SetOffer(ctx, v.ID, edited(*v.Offer, edit))
	return err
}

// edited returns nil if nothing is left of a video's offer.
func edited(o model.Offer, edit func(*model.Offer)) *model.Offer {
	next := &model.Offer{URL: o.URL, Words: o.Words, Sales: o.Sales}
	edit(next)
	if next.IsZero() {
		return nil
	}
	return next
}
