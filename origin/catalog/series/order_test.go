package series_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/catalog/series"
)

// course is a series in a catalog whose clock ticks with each reading.
type course struct {
	*videos
	t       *testing.T
	service *series.Service
	id      model.SeriesID
}

func newCourse(t *testing.T) *course {
	db, err := kv.Open(kv.Config{})
	must(t, err)
	t.Cleanup(func() { must(t, db.Close()) })
	now := time.Date(2027, 1, 1, 0, 0, 0, 0, time.UTC)
	cat, err := catalog.Open(catalog.Config{Now: func() time.Time { now = now.Add(time.Second); return now }}, db)
	must(t, err)
	c := &course{videos: &videos{Catalog: cat}, t: t}
	c.service = series.New(cat, c.videos, zap.NewNop())
	s, err := c.service.Create(t.Context(), model.Series{Title: "Course", Visibility: model.SeriesByEpisodes})
	must(t, err)
	c.id = s.ID
	return c
}

func (c *course) add(all ...model.Video) {
	for _, v := range all {
		if v.Series = c.id; v.State == model.Published {
			v.Publish, v.Manifest, v.Gate = true, &model.Manifest{Duration: time.Minute}, []byte(`{"public":true}`)
		}
		_, err := c.Create(c.t.Context(), v)
		must(c.t, err)
	}
}

func (c *course) edit(id model.VideoID, e model.VideoEdit) {
	_, err := c.Edit(c.t.Context(), id, e)
	must(c.t, err)
}

func (c *course) reorder(first ...model.VideoID) error {
	_, err := c.service.Change(c.t.Context(), c.id, func(s *model.Series) error { return c.service.Reorder(s, first) })
	return err
}

func (c *course) wantOrder(want string) {
	c.t.Helper()
	s, err := c.GetSeries(c.t.Context(), c.id)
	must(c.t, err)
	if got, _, err := c.Order(s); err != nil || fmt.Sprint(got) != want {
		c.t.Errorf("order %v, %v, want %s", got, err, want)
	}
}

func TestOrderStartsByAgeAndNewVideosGoToTheEnd(t *testing.T) {
	c := newCourse(t)
	_, err := c.Create(t.Context(), model.Video{ID: "oldest"})
	must(t, err)
	c.add(model.Video{ID: "c"}, model.Video{ID: "a"}, model.Video{ID: "b"}) // as earlier releases stored them
	c.wantOrder("[c a b]")
	c.edit("oldest", model.VideoEdit{Title: new("Oldest")})
	c.edit("oldest", model.VideoEdit{Series: &c.id})
	c.wantOrder("[c a b oldest]")
	must(t, c.reorder("b", "a"))
	c.wantOrder("[b a c oldest]")
	c.edit("a", model.VideoEdit{Series: &c.id}) // is in it already
	c.edit("b", model.VideoEdit{Series: new(model.SeriesID)})
	c.wantOrder("[a c oldest]")
	c.edit("b", model.VideoEdit{Series: &c.id})
	c.wantOrder("[a c oldest b]")
	for field, first := range map[string][]model.VideoID{"/videos/1": {"b", "b"}, "/videos/0": {"other"}, "/videos": make([]model.VideoID, model.MaxEpisodes+1)} {
		if err := c.reorder(first...); fault.FieldOf(err) != field {
			t.Errorf("%v, want an error at %s", err, field)
		}
	}
	c.wantOrder("[a c oldest b]")
}

func TestViewersSeeNoDraftsAndOnlyAnnouncedSchedules(t *testing.T) {
	c, at := newCourse(t), time.Date(2028, 1, 1, 18, 0, 0, 0, time.UTC)
	c.add(model.Video{ID: "draft", State: model.Packaged}, model.Video{ID: "one", State: model.Published}, model.Video{ID: "waiting", Publish: true},
		model.Video{ID: "hidden", PublishAt: at}, model.Video{ID: "soon", PublishAt: at, Announce: true}, model.Video{ID: "late", Publish: true, Announce: true})
	s, err := c.PublicSeries(t.Context(), c.id)
	must(t, err)
	if e := s.Episodes; len(e) != 3 || e[0].ID != "one" || e[0].Upcoming != nil || e[0].Duration != time.Minute || string(s.Gates[e[0].Gate]) != `{"public":true}` ||
		e[1].ID != "soon" || !e[1].Upcoming.At.Equal(at) || e[1].Gate != -1 || e[2].ID != "late" || !e[2].Upcoming.At.IsZero() {
		t.Errorf("%+v", s)
	}
	for id, want := range map[model.VideoID]bool{"draft": false, "waiting": false, "hidden": false, "none": false, "soon": true, "late": true} {
		if v, err := c.Announcement(t.Context(), id); (err == nil) != want || v.Manifest != nil {
			t.Errorf("announcement of %s: %+v, %v", id, v, err)
		}
		if _, err := c.Facts(t.Context(), id); fault.KindOf(err) != fault.NotFound {
			t.Errorf("facts of %s: %v", id, err)
		}
	}

	before := c.Feed().Last()
	c.edit("hidden", model.VideoEdit{Title: new("Hidden")})
	c.edit("soon", model.VideoEdit{Title: new("Soon")})
	c.edit("soon", model.VideoEdit{PublishAt: &time.Time{}})
	c.edit("soon", model.VideoEdit{PublishAt: &at})
	must(t, c.reorder("one"))
	if n := c.Feed().Last() - before; n != 3 {
		t.Errorf("%d changes reach the edges, want the title, the cancellation and the order", n)
	}
	if _, err := c.Announcement(t.Context(), "soon"); err == nil {
		t.Error("a new schedule is announced without being asked")
	}
	if _, err := c.Edit(t.Context(), "draft", model.VideoEdit{Announce: new(true)}); fault.FieldOf(err) != "/announce" {
		t.Errorf("announcing a draft: %v", err)
	}
}

func TestHomePageLeadsToUnlistedVideosOnlyOfAPublicSeries(t *testing.T) {
	c := newCourse(t)
	c.add(model.Video{ID: "a", State: model.Published, Listed: true}, model.Video{ID: "draft"}, model.Video{ID: "b", State: model.Published, Listed: true})
	want := func(visibility model.SeriesVisibility, want string) {
		t.Helper()
		_, err := c.service.Change(t.Context(), c.id, func(s *model.Series) error { s.Visibility = visibility; return nil })
		must(t, err)
		places, err := c.SeriesPlaces(t.Context(), []model.ListedVideo{{ID: "b"}})
		must(t, err)
		if got := strings.ReplaceAll(fmt.Sprint(places["b"]), string(c.id), "ID"); got != want {
			t.Errorf("%q: %s, want %s", visibility, got, want)
		}
	}
	want("", "<nil>")
	want(model.SeriesByLink, "<nil>")
	want(model.SeriesByEpisodes, "&{ID Course a 2}")
	c.add(model.Video{ID: "unlisted", State: model.Published})
	want(model.SeriesByEpisodes, "&{ Course a 2}")
	want(model.SeriesPublic, "&{ID Course a 2}")
}
