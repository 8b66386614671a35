package catalog_test

import (
	"encoding/json"
	"slices"
	"strconv"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/catalog"
)

func TestEarlierFileNeedsItsLastGateAndTheCurrentOne(t *testing.T) {
	const public, a, b, seats = `{"public":true}`, `{"allow":["a"]}`, `{"allow":["b"]}`, `{"allow":["b"],"seats_per_token":1}`
	c := open(t, catalog.Config{})
	for i, tc := range []struct{ then, now, want string }{
		{a, a, a}, {a, public, a}, {public, a, a}, {public, public, public},
		{a, b, `{"all":[{"allow":["a"]},{"allow":["b"]}]}`},
		{`{"allow":["a"],"seats_per_token":1}`, seats, `{"all":[{"allow":["a"]},{"allow":["b"]}],"seats_per_token":1}`},
		{a, seats, ""},
	} {
		v := create(t, c, model.VideoID(strconv.Itoa(i)))
		v.State, v.Gate, v.Manifest = model.Published, json.RawMessage(tc.then), &model.Manifest{Root: "film"}
		v = put(t, c, v)
		v.Manifest, v.Previous = &model.Manifest{Root: "trailer", Cut: 2}, []model.OldCut{{Root: "film"}}
		v = put(t, c, v)
		replaced := v.UpdatedAt
		v.Gate = json.RawMessage(tc.now)
		v = put(t, c, v)
		facts, err := c.Facts(t.Context(), v.ID)
		if _, gate, _ := facts.File(1); err != nil || string(gate) != tc.want {
			t.Errorf("%s, then %s: the earlier file has the gate %s, want %s; %v", tc.then, tc.now, gate, tc.want, err)
		}
		if tc.want != "" && (facts.FileAt(replaced.Add(-1)) != 1 || facts.FileAt(replaced) != 2) {
			t.Errorf("replaced at %v, but the facts have %+v", replaced, facts.Earlier)
		}
		before := c.Feed().Last()
		v.Previous = nil
		put(t, c, v)
		if facts, err = c.Facts(t.Context(), v.ID); err != nil || len(facts.Previous) > 0 || c.Feed().Last() != before+1 {
			t.Errorf("after the drop: %d files, %d entries for edges, %v", len(facts.Previous), c.Feed().Last()-before, err)
		}
	}
}

func TestTestVideosStayApartFromLiveOnes(t *testing.T) {
	c := open(t, catalog.Config{IsTestChain: func(id model.ChainID) bool { return id == 31337 }})
	sales := []model.SaleRef{{Chain: 8453}, {Chain: 31337}}
	for _, v := range []model.Video{
		{ID: "live", Creator: "admin", Title: "Secret BOAT", Offer: &model.Offer{Sales: sales}},
		{ID: "test", Creator: catalog.TestCreator, Title: "secrel boat", Offer: &model.Offer{Sales: sales}},
		{ID: "real", Creator: catalog.TestCreator, Title: "other", Offer: &model.Offer{Sales: sales[:1]}},
	} {
		v.State, v.Listed, v.Manifest = model.Published, true, &model.Manifest{}
		if _, err := c.Create(t.Context(), v); err != nil {
			t.Fatal(err)
		}
	}
	if all, err := c.Listed(t.Context()); err != nil || len(all) != 1 || all[0].ID != "live" {
		t.Errorf("the home page lists %+v, %v", all, err)
	}
	for id, want := range map[model.VideoID][]model.SaleRef{"live": sales, "test": sales[1:], "real": nil} {
		v, err := c.Facts(t.Context(), id)
		if err != nil || (v.Offer == nil) != (want == nil) || want != nil && !slices.Equal(v.Offer.Sales, want) {
			t.Errorf("%s offers %+v, want %v; %v", id, v.Offer, want, err)
		}
	}
	// Neither a correction, nor the lack of one, nor its spelling depends on a live title.
	for query, want := range map[string]string{"secrat": "", "secret": "secrel", "baot": "boat"} {
		if page, err := c.List(t.Context(), catalog.ListQuery{Text: query, Creator: catalog.TestCreator}); err != nil || page.Meant != want {
			t.Errorf("%q is corrected to %q, want %q; %v", query, page.Meant, want, err)
		}
	}
}

func TestRecordOfANewFileCannotBePublished(t *testing.T) {
	c := open(t, catalog.Config{})
	v, err := c.Create(t.Context(), model.Video{ID: "next", State: model.Published, Manifest: &model.Manifest{}, Replaces: &model.Replaces{Video: "film"}})
	if err != nil || v.Playable || c.Published(t.Context(), "next") == nil {
		t.Errorf("%+v, %v", v, err)
	}
}
