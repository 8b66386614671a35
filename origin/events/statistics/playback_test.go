package statistics_test

import (
	"reflect"
	"testing"

	"github.com/streamgate/streamgate/edge/reports/audience"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/events/statistics"
)

func TestPlaybackAddsUpOverEdgesAndDays(t *testing.T) {
	l := newLibrary(t)
	var events []model.Event
	for daysAgo, e := range []model.Experience{
		{Exits: 2}, // in a minute without any request for a segment
		{Errors: 1, StalledMS: 20_000, PlayedMS: map[int]uint64{1080: 50_000, 240: 20_000}},
		{PlayedMS: map[int]uint64{1012: 10_000}},
	} {
		counter := audience.New()
		counter.Experienced("oars", e)
		counter.Report(func(r model.Report) {
			events = append(events, l.event(r.Type, l.now.AddDate(0, 0, -daysAgo), r.Video, "eu", r.Counted))
		})
	}
	for range 2 {
		l.must(l.Count(events))
	}

	want := statistics.Playback{
		Exits: 2, Errors: 1, PlayedSeconds: 80, StalledSeconds: 20, StalledShare: 0.2,
		Quality: []statistics.Quality{{Height: 1080, Seconds: 60, Share: 0.75}, {Height: 240, Seconds: 20, Share: 0.25}},
	}
	if got := l.statistics("oars").Playback; !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}
