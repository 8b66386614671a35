package catalog_test

import (
	"cmp"
	"encoding/json"
	"reflect"
	"slices"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/gate"
	"github.com/streamgate/streamgate/origin/catalog"
)

var (
	coursePass = model.TokenRef{Chain: 1, Contract: model.Address{0x11}}
	courseGate = json.RawMessage(`{"erc721":{"chain":1,"contract":"` + coursePass.Contract.String() + `"}}`)
	publicGate = json.RawMessage(`{"public":true}`)
	courseSale = []model.SaleRef{{Chain: 1, Contract: model.Address{0x22}}}
)

func shopConfig() catalog.Config {
	return catalog.Config{ParseGate: func(raw json.RawMessage) (model.Gate, error) {
		return gate.Parse(raw, gate.Known{Chains: map[model.ChainID]uint64{1: 1}})
	}}
}

// addPublished adds a published video, with the course's gate unless it has another.
func addPublished(t *testing.T, c *catalog.Catalog, v model.Video) {
	t.Helper()
	v.Title, v.Creator, v.State, v.Manifest = string(v.ID), cmp.Or(v.Creator, "admin"), model.Published, &model.Manifest{}
	if v.Gate == nil {
		v.Gate = courseGate
	}
	if _, err := c.Create(t.Context(), v); err != nil {
		t.Fatal(err)
	}
}

func setOffer(t *testing.T, c *catalog.Catalog, of catalog.OfferOwner, to model.Offer) {
	t.Helper()
	if _, err := c.EditOffer(t.Context(), of, func(o *model.Offer) { *o = to }); err != nil {
		t.Fatal(err)
	}
}

func TestLaterVideosInheritWhatTheyLack(t *testing.T) {
	db := database(t, "")
	t.Cleanup(func() { _ = db.Close() })
	c := over(t, shopConfig(), db)
	setOffer(t, c, catalog.OfPass(coursePass), model.Offer{URL: "https://pass.example", Words: "Pass", Sales: courseSale})
	setOffer(t, c, catalog.OfSeries("boats"), model.Offer{URL: "https://series.example"})
	ownSale := []model.SaleRef{{Chain: 1, Contract: model.Address{0x33}}}
	addPublished(t, c, model.Video{ID: "single"})
	addPublished(t, c, model.Video{ID: "episode", Series: "boats"})
	addPublished(t, c, model.Video{ID: "own", Series: "boats", Offer: &model.Offer{Sales: ownSale}})
	addPublished(t, c, model.Video{ID: "public", Gate: publicGate})
	addPublished(t, c, model.Video{ID: "test", Creator: catalog.TestCreator})

	c = over(t, shopConfig(), db) // after a restart
	for id, want := range map[model.VideoID]*model.Offer{
		"single":  {URL: "https://pass.example", Words: "Pass", Sales: courseSale},
		"episode": {URL: "https://series.example", Sales: courseSale},
		"own":     {URL: "https://series.example", Sales: slices.Concat(ownSale, courseSale)},
		"public":  nil,
		"test":    nil,
	} {
		got, err := c.Offer(t.Context(), id)
		if got != nil {
			got.Plans = nil // older readers see only the rest
		}
		if err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("%s: %+v, %v; want %+v", id, got, err, want)
		}
	}
	before := c.Feed().Last()
	if err := c.DeleteSeries(t.Context(), "boats"); err != nil || !c.SharedOffer(catalog.OfSeries("boats")).IsZero() {
		t.Errorf("the offer outlives its series: %v", err)
	}
	if entries, _ := c.Feed().Read(before, 1); len(entries) == 0 || string(entries[0].Payload) != `{"video":"*","version":0,"what":"sites"}` {
		t.Errorf("edges are not told to drop their videos: %v", entries)
	}
}

func TestPromotionsRevealNoUnlistedVideo(t *testing.T) {
	type lead struct {
		Video  model.VideoID
		Series model.SeriesID
	}
	free := model.Video{ID: "from", Gate: publicGate, Series: "boats", Free: true}
	listedFree, trailer, listedTrailer := free, model.Video{ID: "from", Gate: publicGate}, model.Video{ID: "from", Gate: publicGate}
	listedFree.Listed, listedTrailer.Listed = true, true
	for name, tc := range map[string]struct {
		visibility   model.SeriesVisibility
		from         model.Video
		secondListed bool
		want         lead
	}{
		"unlisted free episode":                     {model.SeriesByEpisodes, free, false, lead{"first", "boats"}},
		"listed free episode":                       {model.SeriesByEpisodes, listedFree, false, lead{}},
		"listed free episode, one listed lesson":    {model.SeriesByEpisodes, listedFree, true, lead{Video: "second"}},
		"listed free episode of a public series":    {model.SeriesPublic, listedFree, false, lead{"first", "boats"}},
		"free episode of a folder":                  {model.SeriesByLink, free, false, lead{}},
		"unlisted trailer":                          {model.SeriesByEpisodes, trailer, false, lead{"first", "boats"}},
		"unlisted trailer that a listed lesson has": {model.SeriesByEpisodes, trailer, true, lead{Video: "second"}},
		"listed trailer":                            {model.SeriesByEpisodes, listedTrailer, false, lead{}},
		"listed trailer of a public series":         {model.SeriesPublic, listedTrailer, false, lead{"first", "boats"}},
		"trailer of a folder":                       {model.SeriesByLink, trailer, false, lead{}},
	} {
		t.Run(name, func(t *testing.T) {
			c := open(t, shopConfig())
			series := model.Series{ID: "boats", Title: "Boats", Visibility: tc.visibility, Videos: []model.VideoID{"first"}}
			if tc.from.Series == "" {
				series.Trailer = "from"
			}
			if _, err := c.PutSeries(t.Context(), series); err != nil {
				t.Fatal(err)
			}
			setOffer(t, c, catalog.OfPass(coursePass), model.Offer{URL: "https://shop.example", Sales: courseSale})
			addPublished(t, c, tc.from)
			addPublished(t, c, model.Video{ID: "second", Series: "boats", Listed: tc.secondListed})
			addPublished(t, c, model.Video{ID: "first", Series: "boats"})
			pages := map[model.PromotedOn]lead{{Video: "from"}: tc.want, {Series: "boats"}: {"first", "boats"}}
			if tc.from.Listed || tc.secondListed {
				pages[model.PromotedOn{}] = tc.want
			} else if home, _ := c.Promotions(t.Context(), model.PromotedOn{}); len(home.Promotions) > 0 {
				t.Errorf("the home page lists nothing, and promotes %+v", home)
			}
			for page, want := range pages {
				got, err := c.Promotions(t.Context(), page)
				if err != nil || len(got.Promotions) != 1 {
					t.Fatalf("%+v: %+v, %v", page, got, err)
				}
				p := got.Promotions[0]
				sells := want.Video != ""
				if (lead{p.Video, p.Series}) != want || p.Offer.URL == "" || sells != (len(p.Offer.Sales) == 1 && p.Count == 2) {
					t.Errorf("%+v: %+v, want %+v", page, p, want)
				}
			}
		})
	}
}

func TestATrailerOfTwoUnlistedFilmsLeadsToNeither(t *testing.T) {
	c := open(t, shopConfig())
	setOffer(t, c, catalog.OfPass(coursePass), model.Offer{Sales: courseSale})
	addPublished(t, c, model.Video{ID: "trailer", Gate: publicGate})
	for _, step := range []struct {
		film model.VideoID
		want int
	}{{"hers", 1}, {"his", 0}} {
		addPublished(t, c, model.Video{ID: step.film, PublicDetails: model.PublicDetails{Trailer: "trailer"}})
		if got, err := c.Promotions(t.Context(), model.PromotedOn{Video: "trailer"}); err != nil || len(got.Promotions) != step.want {
			t.Errorf("with %s: %+v, %v", step.film, got, err)
		}
	}
}

func TestATrailerThatAnotherSeriesHasLeadsToNoUnlistedFilm(t *testing.T) {
	c := open(t, shopConfig())
	addPublished(t, c, model.Video{ID: "trailer", Gate: publicGate})
	addPublished(t, c, model.Video{ID: "film", Offer: &model.Offer{Sales: courseSale}, PublicDetails: model.PublicDetails{Trailer: "trailer"}})
	if _, err := c.PutSeries(t.Context(), model.Series{ID: "unsold", Trailer: "trailer"}); err != nil {
		t.Fatal(err)
	}
	if got, err := c.Promotions(t.Context(), model.PromotedOn{Video: "trailer"}); err != nil || len(got.Promotions) > 0 {
		t.Errorf("%+v, %v", got, err)
	}
}

func TestStorefrontIsTidiedCheckedAndKept(t *testing.T) {
	db := database(t, "")
	t.Cleanup(func() { _ = db.Close() })
	c := over(t, catalog.Config{}, db)
	set := func(to model.Storefront) (model.Storefront, error) {
		return c.EditStorefront(t.Context(), func(s *model.Storefront) { *s = to })
	}
	stored, err := set(model.Storefront{Name: " Yard ", Accent: "0A7CFF", About: "Wooden\r\nboats", Contact: "mailto:hi@yard.example",
		LegalLinks: model.LegalLinks{TermsURL: "yard.example/terms"}})
	want := model.Storefront{Name: "Yard", Accent: "#0a7cff", About: "Wooden boats", Contact: "hi@yard.example",
		LegalLinks: model.LegalLinks{TermsURL: "https://yard.example/terms"}, UpdatedAt: stored.UpdatedAt}
	if err != nil || !reflect.DeepEqual(stored, want) {
		t.Fatalf("%+v, %v", stored, err)
	}
	for field, bad := range map[string]model.Storefront{
		"/accent":       {Accent: "red;}</style>"},
		"/contact":      {Contact: "javascript:alert(1)"},
		"/terms_url":    {LegalLinks: model.LegalLinks{TermsURL: "http://yard.example"}},
		"/privacy_text": {LegalTexts: model.LegalTexts{PrivacyText: "%PDF-1.7"}},
		"/name":         {Name: "Yard\u202e"},
		"/logo":         {Logo: []byte("<html><script>1</script>")},
	} {
		if _, err := set(bad); fault.ProblemOf(err).Field != field {
			t.Errorf("%s: %v", field, err)
		}
	}
	if got := over(t, catalog.Config{}, db).Storefront(); !reflect.DeepEqual(got, want) {
		t.Errorf("after a restart: %+v", got)
	}
}

func TestAnEdgeWithoutABrandRemovesOnlyItsOwn(t *testing.T) {
	c := open(t, catalog.Config{})
	branded := catalog.EdgeBrand{Edge: "edge-1"}
	branded.Brand.Name = "Yard"
	for _, step := range []struct {
		report catalog.EdgeBrand
		want   string
	}{{branded, "Yard"}, {catalog.EdgeBrand{Edge: "edge-2"}, "Yard"}, {catalog.EdgeBrand{Edge: "edge-1"}, ""}} {
		if err := c.NoteEdgeBrand(t.Context(), step.report); err != nil || c.EdgeBrand().Brand.Name != step.want {
			t.Errorf("after %+v: %+v, %v", step.report, c.EdgeBrand(), err)
		}
	}
}

func TestEdgesDropTheirLinksOnlyWhenTheAddressChanges(t *testing.T) {
	c := open(t, shopConfig())
	for _, start := range []struct {
		url     string
		entries uint64
	}{{"https://a.example", 1}, {"https://a.example", 1}, {"https://b.example", 2}} {
		if err := c.NoteAddress(start.url); err != nil || c.Feed().Last() != start.entries {
			t.Errorf("%s: %d entries, want %d; %v", start.url, c.Feed().Last(), start.entries, err)
		}
	}
}
