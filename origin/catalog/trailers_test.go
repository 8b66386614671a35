package catalog_test

import (
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/catalog"
)

func TestAnOpeningKnowsWhetherItsFilmStillHasItsFootage(t *testing.T) {
	made := time.Date(2027, 1, 1, 12, 0, 0, 0, time.UTC)
	earlier, later := made.Add(-time.Hour), made.Add(time.Hour)
	for name, c := range map[string]struct {
		replaced  *model.Replaced
		trimmedTo float64
		want      catalog.Footage
	}{
		"the first file":             {nil, 0, catalog.FootageKept},
		"made from the new file":     {&model.Replaced{At: earlier, SameStartSince: earlier}, 0, catalog.FootageKept},
		"another beginning":          {&model.Replaced{At: later, SameStartSince: later}, 0, catalog.FootageRemoved},
		"cut where the trailer ends": {&model.Replaced{At: later, SameStartSince: earlier}, 5, catalog.FootageKept},
		"cut within the trailer":     {&model.Replaced{At: later, SameStartSince: earlier}, 4.96, catalog.FootageRemoved},
		"changed since by 0.6":       {&model.Replaced{At: later}, 0, catalog.FootageUnknown},
		"made after a change by 0.6": {&model.Replaced{At: earlier}, 0, catalog.FootageKept},
	} {
		t.Run(name, func(t *testing.T) {
			db := database(t, t.TempDir())
			defer db.Close()
			cat := over(t, catalog.Config{Now: func() time.Time { return made }}, db)

			film := model.Video{ID: "film", Replaced: c.replaced}
			if c.trimmedTo > 0 {
				film.Excerpt = &model.Excerpt{Video: "film", File: 1, To: c.trimmedTo}
			}
			opening := model.Video{ID: "opening", TrailerOf: "film"}
			opening.Excerpt = &model.Excerpt{Video: "film", File: 1, To: 5}
			for _, v := range []model.Video{film, opening} {
				if _, err := cat.Create(t.Context(), v); err != nil {
					t.Fatal(err)
				}
			}

			if all, err := cat.Openings(); err != nil || len(all) != 1 || all[0].Footage != c.want {
				t.Errorf("%+v, %v, want %v", all, err, c.want)
			}
		})
	}
}
