package origin

import (
	"testing"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/catalog/series"
)

func TestRefusedEditDoesNotSetTheGateOfTheSeries(t *testing.T) {
	db, err := kv.Open(kv.Config{})
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	books, err := catalog.Open(catalog.Config{}, db)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := books.Create(t.Context(), model.Video{ID: "v", Title: "Boat"}); err != nil {
		t.Fatal(err)
	}
	if _, err := books.PutSeries(t.Context(), model.Series{ID: "s", Title: "Boats", Gate: []byte(`{"public":true}`)}); err != nil {
		t.Fatal(err)
	}
	// Without video actors, an attempt to set the gate would panic.
	v := videos{&role{catalog: books, series: series.New(books, nil, zap.NewNop())}}
	id, title := model.SeriesID("s"), ""
	if _, err := v.Edit(t.Context(), "v", model.VideoEdit{Series: &id, Title: &title}); fault.FieldOf(err) != "/title" {
		t.Errorf("%v, want an error about the title", err)
	}
}
