package catalog_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/catalog"
)

var passA, passB, passOfBoth = model.Address{0xa}, model.Address{0xb}, model.Address{0xc}

// everyPrice sells each pass once.
type everyPrice struct{ coursePrice }

func (everyPrice) Plans(pass model.TokenRef) []model.OfferPlan {
	return []model.OfferPlan{priceOf(pass.Contract)}
}

func priceOf(pass model.Address) model.OfferPlan {
	return model.OfferPlan{Kind: model.CardPlan, Chain: 1, Pass: pass, URL: "https://a.example/" + pass.String()}
}

func anyOf(passes ...model.Address) json.RawMessage {
	var rules []string
	for _, pass := range passes {
		rules = append(rules, fmt.Sprintf(`{"erc721":{"chain":1,"contract":%q}}`, pass))
	}
	return json.RawMessage(`{"any":[` + strings.Join(rules, ",") + `]}`)
}

func addCourse(t *testing.T, c *catalog.Catalog, id model.SeriesID, passes ...model.Address) {
	t.Helper()
	_, err := c.PutSeries(t.Context(), model.Series{ID: id, Gate: anyOf(passes...)})
	must(t, err)
}

// sellTwoCourses sells the courses "a" and "b", and both together. Each has one lesson, with the course's id.
func sellTwoCourses(t *testing.T, c *catalog.Catalog) *catalog.Catalog {
	c.SellWith(catalog.Seller{Prices: everyPrice{}, IsManaged: func(model.TokenRef) bool { return true }})
	for id, own := range map[model.SeriesID]model.Address{"a": passA, "b": passB} {
		addCourse(t, c, id, own, passOfBoth)
		addPublished(t, c, model.Video{ID: model.VideoID(id), Series: id, Gate: anyOf(own, passOfBoth)})
	}
	return c
}

func wantStock(t *testing.T, c *catalog.Catalog, price model.OfferPlan, want catalog.Stock) {
	t.Helper()
	if got, err := c.StockOf(price); got != want || err != nil {
		t.Errorf("%s: %q, %v, want %q", price.Pass, got, err, want)
	}
}

func TestOnlyAPlayableOrScheduledPaidVideoKeepsACourseAndItsBundleOnSale(t *testing.T) {
	later, ended := time.Now().Add(time.Hour), &model.Show{State: model.ShowEnded}
	live := &model.Show{State: model.ShowLive, StartedAt: time.Now()}
	for name, c := range map[string]struct {
		left         model.Video
		course, both catalog.Stock
	}{
		"a draft":             {model.Video{State: model.Packaged}, catalog.Gone, catalog.Gone},
		"a free lesson":       {model.Video{State: model.Published, Free: true, Gate: publicGate}, catalog.Gone, catalog.Gone},
		"a failed upload":     {model.Video{State: model.Failed, Publish: true}, catalog.Gone, catalog.Gone},
		"an announced one":    {model.Video{State: model.Failed, PublishAt: later, Announce: true}, catalog.Gone, catalog.Gone},
		"an abandoned upload": {model.Video{State: model.Created, Publish: true}, catalog.Gone, catalog.Gone},
		"an empty show":       {model.Video{State: model.Created, PublishAt: later, Show: ended}, catalog.Gone, catalog.Gone},
		"an upload":           {model.Video{State: model.Uploading, Publish: true}, catalog.NoneYet, catalog.InStock},
		"a scheduled video":   {model.Video{State: model.Created, PublishAt: later}, catalog.NoneYet, catalog.InStock},
		"an announcement":     {model.Video{State: model.Created, PublishAt: later, Announce: true}, catalog.InStock, catalog.InStock},
		"a live show":         {model.Video{State: model.Created, Publish: true, Show: live}, catalog.InStock, catalog.InStock},
		"a recorded show":     {model.Video{State: model.Published, Show: ended, Manifest: &model.Manifest{}}, catalog.InStock, catalog.InStock},
	} {
		t.Run(name, func(t *testing.T) {
			shop, v := sellTwoCourses(t, sellingCatalog(t)), c.left
			v.ID, v.Title, v.Creator, v.Series = "left", "Left", "admin", "b"
			if v.Gate == nil {
				v.Gate = anyOf(passB, passOfBoth)
			}
			_, err := shop.Create(t.Context(), v)
			must(t, err)
			must(t, shop.Delete(t.Context(), "b", 0))

			wantStock(t, shop, priceOf(passA), catalog.InStock)
			wantStock(t, shop, priceOf(passB), c.course)
			wantStock(t, shop, priceOf(passOfBoth), c.both)
			if shop.OpensNothing(priceOf(passB).PassRef()) != (c.course == catalog.Gone) || shop.OpensNothing(priceOf(passOfBoth).PassRef()) {
				t.Error("OpensNothing disagrees")
			}
			plays, hasAny, err := shop.VideosOf(priceOf(passB).PassRef())
			if err != nil || plays != (name == "a recorded show" || name == "a live show") || hasAny != (c.course != catalog.Gone) {
				t.Errorf("plays: %t, has any: %t, %v", plays, hasAny, err)
			}
		})
	}
}

func TestAnAllAccessPassOutlivesNewAndDeletedCourses(t *testing.T) {
	c, forever := sellTwoCourses(t, sellingCatalog(t)), priceOf(passOfBoth)
	addCourse(t, c, "new", passOfBoth)
	wantStock(t, c, forever, catalog.InStock)

	must(t, c.Delete(t.Context(), "b", 0))
	wantStock(t, c, forever, catalog.Gone)
	monthly := forever
	monthly.Every = "month"
	wantStock(t, c, monthly, catalog.InStock)

	must(t, c.DeleteSeries(t.Context(), "b"))
	wantStock(t, c, forever, catalog.InStock)

	addPublished(t, c, model.Video{ID: "taster", Series: "new", Free: true, Gate: publicGate})
	wantStock(t, c, forever, catalog.Gone)
}

func TestEdgesHearThatABundleHasLeftTheOtherCoursesPage(t *testing.T) {
	c := sellTwoCourses(t, sellingCatalog(t))
	announce := c.StockAnnouncer()
	want := func(plans int, entries uint64) {
		t.Helper()
		before := c.Feed().Last()
		must(t, announce())
		offer, err := c.Offer(t.Context(), "a")
		must(t, err)
		if got := c.Feed().Last() - before; len(offer.Plans) != plans || got != entries {
			t.Errorf("%d entries in the feed, and %+v", got, offer.Plans)
		}
	}

	addPublished(t, c, model.Video{ID: "a2", Series: "a", Gate: anyOf(passA, passOfBoth)})
	want(2, 0)
	must(t, c.Delete(t.Context(), "b", 0))
	want(1, 1)
	want(1, 0)
	addPublished(t, c, model.Video{ID: "b2", Series: "b", Gate: anyOf(passB, passOfBoth)})
	want(2, 1)
}

func TestATrailerOffersOnlyTheFreeSalesOfAPassWithoutVideos(t *testing.T) {
	c := sellingCatalog(t)
	free, paid := model.SaleRef{Chain: 1, Contract: model.Address{1}}, model.SaleRef{Chain: 1, Contract: model.Address{2}}
	c.SellWith(catalog.Seller{Prices: everyPrice{}, Sale: func(ref model.SaleRef) (model.Sale, bool) {
		return model.Sale{SaleRef: ref, Pass: passA, Price: map[model.SaleRef]string{free: "0", paid: "5"}[ref]}, true
	}})
	trailer := model.Video{Gate: publicGate, Offer: &model.Offer{Sales: []model.SaleRef{free, paid}}}
	if got := c.OfferOf(trailer).Sales; len(got) != 1 || got[0] != free {
		t.Errorf("without a video: %v", got)
	}

	// A sale on the chain mints ids that a gate can name.
	addPublished(t, c, model.Video{ID: "a", Gate: fmt.Appendf(nil, `{"erc721":{"chain":1,"contract":%q,"token_ids":["7"]}}`, passA)})
	if got := c.OfferOf(trailer).Sales; len(got) != 2 {
		t.Errorf("with a video: %v", got)
	}
}

func TestStockIsTheSameAfterARestartAndIgnoresStoredLosses(t *testing.T) {
	db := database(t, "")
	t.Cleanup(func() { _ = db.Close() })
	c := sellTwoCourses(t, over(t, shopConfig(), db))
	must(t, c.Delete(t.Context(), "b", 0))
	loss := "loss/" + catalog.OfPass(priceOf(passA).PassRef())
	must(t, db.Bucket("catalog_offers").Put([]byte(loss), []byte(`{"at":"2100-01-01T00:00:00Z"}`)))

	c = over(t, shopConfig(), db)
	c.SellWith(catalog.Seller{Prices: everyPrice{}})
	wantStock(t, c, priceOf(passA), catalog.InStock)
	wantStock(t, c, priceOf(passOfBoth), catalog.Gone)
	if offers, err := c.StoredOffers(); len(offers) > 0 || err != nil {
		t.Errorf("%+v, %v", offers, err)
	}
}

func TestAPassIncludesAnotherOnlyWithItsUnpublishedVideos(t *testing.T) {
	c := sellTwoCourses(t, sellingCatalog(t))
	part, both := priceOf(passA).PassRef(), priceOf(passOfBoth).PassRef()
	if !c.Includes(both, part) || c.Includes(part, both) {
		t.Error("the bundle alone must include the other")
	}

	_, err := c.Create(t.Context(), model.Video{ID: "extra", Title: "Extra", Creator: "admin", State: model.Packaged, Gate: anyOf(passA)})
	must(t, err)
	if c.Includes(both, part) {
		t.Error("the bundle includes a video that it will not open")
	}
}
