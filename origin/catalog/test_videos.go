package catalog

import (
	"slices"

	"github.com/streamgate/streamgate/internal/model"
)

// TestCreator is the creator of the videos that were made with test keys.
const TestCreator = "test"

// offerOf returns the offer that viewers get, and whose claims the origin pays for. That of a test video has only the
// sales on test networks, whatever is stored.
func (c *Catalog) offerOf(v model.Video) *model.Offer {
	if v.Offer == nil || v.Creator != TestCreator {
		return v.Offer
	}
	offer := *v.Offer
	offer.Sales = slices.DeleteFunc(slices.Clone(offer.Sales), func(s model.SaleRef) bool {
		return c.cfg.IsTestChain == nil || !c.cfg.IsTestChain(s.Chain)
	})
	if offer.URL == "" && len(offer.Sales) == 0 {
		return nil
	}
	return &offer
}
