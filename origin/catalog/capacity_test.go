package catalog_test

import (
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/catalog"
)

func TestFullCatalogRejectsOnlyNewRecords(t *testing.T) {
	c, ctx := open(t, catalog.Config{MaxRecords: 1}), t.Context()
	must := func(_ any, err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	put(t, c, create(t, c, "v1"))
	_, err := c.Create(ctx, model.Video{ID: "v2"})
	wantKind(t, err, fault.TooMany)
	must(c.Create(ctx, model.Video{ID: "file", Replaces: &model.Replaces{}}))

	first, err := c.PutSeries(ctx, model.Series{ID: "s1"})
	must(nil, err)
	must(c.PutSeries(ctx, first))
	_, err = c.PutSeries(ctx, model.Series{ID: "s2"})
	wantKind(t, err, fault.TooMany)
	must(nil, c.DeleteSeries(ctx, "s1"))
	must(c.PutSeries(ctx, model.Series{ID: "s2"}))

	sites := make([]model.Site, 2)
	must(nil, c.SetCommonSites(ctx, "ada", sites[:1]))
	must(nil, c.SetCommonSites(ctx, "ada", sites))
	wantKind(t, c.SetCommonSites(ctx, "bob", sites), fault.TooMany)
	must(nil, c.SetCommonSites(ctx, "ada", nil))
	must(nil, c.SetCommonSites(ctx, "bob", sites))
}
