package catalog_test

import (
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/catalog"
)

// addLesson adds a published video of a minute with a frame, and with the course's gate unless it has another.
func addLesson(t *testing.T, c *catalog.Catalog, v model.Video) {
	t.Helper()
	v.Title, v.Creator, v.State = string(v.ID), "admin", model.Published
	v.Manifest = &model.Manifest{Duration: time.Minute, Poster: &model.Blob{CID: "frame"}}
	if v.Gate == nil {
		v.Gate = courseGate
	}
	_, err := c.Create(t.Context(), v)
	must(t, err)
}

func TestCoverIsTheBestPosterThatViewersCanSee(t *testing.T) {
	c := open(t, shopConfig())
	_, err := c.PutSeries(t.Context(), model.Series{ID: "boats", Trailer: "trailer"})
	must(t, err)

	for _, step := range []struct {
		add  model.Video
		want model.Cover
	}{
		{model.Video{ID: "other"}, model.Cover{}},
		{model.Video{ID: "gated", Series: "boats"}, model.Cover{Video: "gated", Blurred: true}},
		{model.Video{ID: "chosen", Series: "boats", Poster: &model.Blob{CID: "own"}}, model.Cover{Video: "chosen"}},
		{model.Video{ID: "trailer", Gate: publicGate}, model.Cover{Video: "trailer"}},
	} {
		addLesson(t, c, step.add)
		if got, err := c.PublicSeries(t.Context(), "boats"); err != nil || got.Cover != step.want {
			t.Errorf("with %s: %+v, %v", step.add.ID, got.Cover, err)
		}
	}
}

func TestEpisodesHaveSummariesAndCaptions(t *testing.T) {
	c := open(t, shopConfig())
	_, err := c.PutSeries(t.Context(), model.Series{ID: "boats", Videos: []model.VideoID{"ribs", "oars"}})
	must(t, err)
	addLesson(t, c, model.Video{ID: "ribs", Series: "boats", Captions: []model.Caption{{ID: "1"}},
		PublicDetails: model.PublicDetails{Description: "\nA steam box\r\nTools: none"}})
	addLesson(t, c, model.Video{ID: "oars", Series: "boats", Gate: publicGate})

	got, err := c.PublicSeries(t.Context(), "boats")
	must(t, err)
	if ribs := got.Episodes[0]; ribs.Summary != "A steam box" || !ribs.HasCaptions || !ribs.Blurred {
		t.Errorf("%+v", ribs)
	}
	if oars := got.Episodes[1]; oars.Summary != "" || oars.HasCaptions || oars.Blurred {
		t.Errorf("%+v", oars)
	}
}

func TestOfferDescribesOnlyWhatItsPageMayReveal(t *testing.T) {
	for visibility, want := range map[model.SeriesVisibility]struct {
		description string
		cover       model.VideoID
		total       int
	}{
		model.SeriesPublic:     {"Of the series", "unlisted", 2},
		model.SeriesByEpisodes: {"Of the series", "listed", 2},
		model.SeriesByLink:     {"Of the video", "listed", 1},
	} {
		c := open(t, shopConfig())
		_, err := c.PutSeries(t.Context(), model.Series{ID: "boats", Title: "Boats", Description: "Of the\nseries",
			Visibility: visibility})
		must(t, err)
		setOffer(t, c, catalog.OfPass(coursePass), model.Offer{Sales: courseSale})
		addLesson(t, c, model.Video{ID: "unlisted", Series: "boats", Gate: publicGate})
		addLesson(t, c, model.Video{ID: "listed", Series: "boats", Listed: true,
			PublicDetails: model.PublicDetails{Description: "Of the video"}})

		home, err := c.Promotions(t.Context(), model.PromotedOn{})
		must(t, err)
		got := home.Promotions[0]
		if got.Description != want.description || got.Cover.Video != want.cover || got.Count != 1 {
			t.Errorf("%s: %+v", visibility, got)
		}
		if got.Total != want.total || got.Duration != time.Duration(want.total)*time.Minute {
			t.Errorf("%s: %d videos of %v", visibility, got.Total, got.Duration)
		}
	}
}
