package home_test

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/streamgate/streamgate/edge/pages/home"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// oneSeries is an origin with the series "s".
type oneSeries struct {
	title  string
	down   bool
	asked  int
	during func() // runs while a response is under way
}

func (o *oneSeries) Series(_ context.Context, id model.SeriesID, _ bool) (*model.PublicSeries, error) {
	o.asked++
	s := &model.PublicSeries{Title: o.title}
	if o.during != nil {
		o.during()
	}
	switch {
	case o.down:
		return nil, fault.New("test", fault.Unavailable, "down")
	case id != "s":
		return nil, fault.New("test", fault.NotFound, "none")
	}
	return s, nil
}

func (o *oneSeries) Announcement(context.Context, model.VideoID, bool) (*model.PublicVideo, error) {
	return nil, fault.New("test", fault.NotFound, "none")
}

func TestOriginsWorkForASeriesDoesNotGrowWithViewers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := &oneSeries{title: "first"}
		d := home.NewDirectory(o)
		want := func(id model.SeriesID, title string, asked int) {
			t.Helper()
			for range 20 {
				if s, err := d.Series(t.Context(), id); (err != nil) != (title == "") || err == nil && s.Title != title {
					t.Fatalf("%+v, %v, want %q", s, err, title)
				}
			}
			if o.asked != asked {
				t.Fatalf("the origin was asked %d times, want %d", o.asked, asked)
			}
		}
		want("s", "first", 1)
		want("other", "", 2)
		want("a/b", "", 2)

		d.Changed()
		o.during = func() { o.title, o.during = "second", nil; d.Changed() }
		if _, err := d.Series(t.Context(), "s"); err != nil {
			t.Fatal(err)
		}
		want("s", "second", 4)

		o.down = true
		time.Sleep(2 * time.Minute)
		want("s", "second", 5)
		time.Sleep(10 * time.Minute)
		if _, err := d.Series(t.Context(), "s"); fault.KindOf(err) != fault.Unavailable {
			t.Errorf("after a long outage: %v", err)
		}
	})
}
