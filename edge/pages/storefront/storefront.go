// Package storefront keeps an edge's pages in the brand that creators set in the studio. It follows the origins in the
// background, so no page waits for one.
package storefront

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/conf/brand"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// pause is the least time between two rounds, and the time until a failed one is repeated.
	pause = time.Second
	// lookEvery limits how long an edge that missed a change shows an old brand.
	lookEvery = time.Minute
	// maxRetryPause limits the pause, which doubles while an origin does not respond.
	maxRetryPause = 16 * time.Second
)

// Origins lists the cluster's origins.
type Origins interface {
	Origins() []model.Node
}

// Source talks to origins. An *edge/content/upstream.Client implements it.
type Source interface {
	// Storefront has only its time and its footer if that is the known one.
	Storefront(ctx context.Context, origin model.Node, known time.Time) (*model.Storefront, error)
	TellBrand(ctx context.Context, origin model.Node, b brand.Brand, logo []byte) error
}

// Pages are what a Follower keeps up to date.
type Pages struct {
	// Brand and Logo are the edge's own settings. Origins are told of them once, for their claim pages.
	Brand brand.Brand
	Logo  []byte
	// Show puts a storefront on the pages.
	Show func(model.Storefront) error
}

// Follower follows the storefronts of the origins. Only Changed may be called while Run is running.
type Follower struct {
	origins Origins
	source  Source
	log     *zap.Logger
	changed chan struct{} // capacity 1

	latest  model.Storefront
	from    model.NodeName // the origin at which that was set
	isShown bool
	footers map[model.NodeName]model.Footer // as each origin has last sent it
	footer  model.Footer                    // on the pages
	told    map[model.NodeName]bool
}

// New returns a Follower that knows no storefront.
func New(o Origins, s Source, log *zap.Logger) *Follower {
	return &Follower{origins: o, source: s, log: log, changed: make(chan struct{}, 1), isShown: true,
		footers: map[model.NodeName]model.Footer{}, told: map[model.NodeName]bool{}}
}

// Changed reports that the catalog of an origin has changed.
func (f *Follower) Changed() {
	select {
	case f.changed <- struct{}{}:
	default:
	}
}

// Run follows the origins until ctx ends. While none responds, the pages keep their look.
func (f *Follower) Run(ctx context.Context, pages Pages) error {
	for retry := pause; ctx.Err() == nil; {
		wait := lookEvery
		if f.round(ctx, pages) {
			retry = pause
		} else {
			wait, retry = retry, min(2*retry, maxRetryPause)
		}
		sleep(ctx, pause, nil)
		sleep(ctx, wait-pause, f.changed)
	}
	return nil
}

func sleep(ctx context.Context, d time.Duration, wake <-chan struct{}) {
	select {
	case <-ctx.Done():
	case <-wake:
	case <-time.After(d):
	}
}

// round asks each origin, and reports whether all have answered.
func (f *Follower) round(ctx context.Context, pages Pages) bool {
	origins := f.origins.Origins()
	complete := len(origins) > 0
	for _, o := range origins {
		if err := f.ask(ctx, o, pages); err != nil {
			complete = false
		}
		f.show(origins, pages)
	}
	return complete
}

// show updates the pages, if anything has changed.
func (f *Follower) show(origins []model.Node, pages Pages) {
	// An origin may sell although another has the brand, or nobody has set one.
	footer := f.footers[f.from]
	for _, o := range origins {
		footer = cmp.Or(footer, f.footers[o.Name])
	}
	if len(f.footers) > len(origins) {
		maps.DeleteFunc(f.footers, func(name model.NodeName, _ model.Footer) bool {
			return !slices.ContainsFunc(origins, func(o model.Node) bool { return o.Name == name })
		})
	}
	if f.isShown && footer == f.footer {
		return
	}

	f.isShown, f.footer = true, footer
	front := f.latest
	front.Footer = footer
	if err := pages.Show(front); err != nil {
		f.log.Warn("storefront not shown", zap.String("origin", string(f.from)), zap.Error(err))
	}
}

func (f *Follower) ask(ctx context.Context, origin model.Node, pages Pages) error {
	front, err := f.source.Storefront(ctx, origin, f.latest.UpdatedAt)
	if err != nil {
		return err
	}
	// The same origin has an older one after a backup was restored.
	isRestored := origin.Name == f.from && front.UpdatedAt.Before(f.latest.UpdatedAt)
	if isRestored || front.UpdatedAt.After(f.latest.UpdatedAt) {
		f.latest, f.from = *front, origin.Name
		f.isShown = false
	}
	f.footers[origin.Name] = front.Footer

	if !f.told[origin.Name] {
		err = f.source.TellBrand(ctx, origin, pages.Brand, pages.Logo)
		f.told[origin.Name] = err == nil
	}
	return err
}
