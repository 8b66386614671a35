package home

import (
	"context"
	"fmt"
	"slices"
	"sync"

	"github.com/streamgate/streamgate/internal/model"
)

// maxPromoted limits the cache of promotions, in pages times origins.
const maxPromoted = 2048

// PromotionSource reads promotions. An *edge/content/upstream.Client implements it.
type PromotionSource interface {
	Promotions(ctx context.Context, origin model.Node, on model.PromotedOn) (*model.Promotions, error)
}

// Promotions caches what pages sell, so that the origins' work does not grow with viewers. Safe for concurrent use.
type Promotions struct {
	origins Origins
	source  PromotionSource
	known   *lookup[string, model.Promotions]
}

// NewPromotions returns an empty cache.
func NewPromotions(o Origins, s PromotionSource) *Promotions {
	return &Promotions{o, s, newLookup[string, model.Promotions]("promotions of", maxPromoted, nil)}
}

// Changed reports that the catalog of an origin has changed.
func (p *Promotions) Changed() { p.known.clear() }

// On returns the promotions of a page. It leaves out those of origins that do not respond, because the page works
// without them.
func (p *Promotions) On(ctx context.Context, page model.PromotedOn) (out []model.Promotion) {
	origins := p.origins.Origins()
	lists := make([]*model.Promotions, len(origins))
	var loads sync.WaitGroup
	for i, o := range origins {
		load := func(ctx context.Context, _ string, _ bool) (*model.Promotions, error) {
			return p.source.Promotions(ctx, o, page)
		}
		loads.Go(func() {
			lists[i], _ = p.known.getWith(ctx, fmt.Sprint(o.Name, "/", page.Series, "/", page.Video), load)
		})
	}
	loads.Wait()
	for _, list := range lists {
		if list == nil {
			continue
		}
		for _, one := range list.Promotions {
			isSame := func(other model.Promotion) bool { return other.Video == one.Video && other.Offer.URL == one.Offer.URL }
			if len(out) < model.MaxPromotions && !slices.ContainsFunc(out, isSame) {
				out = append(out, one)
			}
		}
	}
	return out
}
