package series_test

import (
	"context"
	"encoding/json"
	"fmt"
	"testing"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/videometa"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/catalog/series"
)

// videos changes the rows of a catalog. It fails for the video broken.
type videos struct {
	*catalog.Catalog
	broken model.VideoID
}

func (v *videos) change(ctx context.Context, id model.VideoID, e model.VideoEdit, gate json.RawMessage) (model.Video, error) {
	if id == v.broken {
		return model.Video{}, fault.New("test", fault.Unavailable, "disk")
	}
	one, err := v.Get(ctx, id)
	if err != nil {
		return one, err
	}
	if err := videometa.Apply(&one, e, one.UpdatedAt); err != nil {
		return one, err
	}
	if gate != nil {
		one.Gate = gate
	}
	return v.Put(ctx, one)
}

func (v *videos) SetGate(ctx context.Context, id model.VideoID, gate json.RawMessage) (model.Video, error) {
	return v.change(ctx, id, model.VideoEdit{}, gate)
}

func (v *videos) Edit(ctx context.Context, id model.VideoID, e model.VideoEdit) (model.Video, error) {
	return v.change(ctx, id, e, nil)
}

// to returns the edit that replaces a series.
func to(now model.Series) func(*model.Series) error {
	return func(s *model.Series) error { *s = now; return nil }
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func TestGateOfASeriesReachesAllItsVideosAlsoAfterAFailure(t *testing.T) {
	db, err := kv.Open(kv.Config{})
	must(t, err)
	defer db.Close()
	cat, err := catalog.Open(catalog.Config{}, db)
	must(t, err)
	all := &videos{Catalog: cat}
	service := series.New(cat, all, zap.NewNop())
	course, err := service.Create(t.Context(), model.Series{Title: "Course"})
	must(t, err)
	const lessons = 20
	for i := range lessons {
		_, err := cat.Create(t.Context(), model.Video{ID: model.VideoID(fmt.Sprint("v", i)), Series: course.ID})
		must(t, err)
	}
	gates := func(want string) {
		t.Helper()
		in, err := cat.InSeries(t.Context(), course.ID)
		if err != nil || len(in) != lessons {
			t.Fatalf("%d videos, %v", len(in), err)
		}
		for _, v := range in {
			if string(v.Gate) != want {
				t.Errorf("%s has gate %s, want %s", v.ID, v.Gate, want)
			}
		}
	}
	course.Gate = json.RawMessage(`{"public":true}`)
	course, err = service.Change(t.Context(), course.ID, to(course))
	must(t, err)
	gates(`{"public":true}`)

	all.broken = "v7"
	course.Gate = json.RawMessage(`{"allow":["0x1"]}`)
	if _, err := service.Change(t.Context(), course.ID, to(course)); fault.KindOf(err) != fault.Unavailable {
		t.Errorf("a video missed the gate: %v", err)
	}
	all.broken = ""
	ctx, stop := context.WithCancel(t.Context())
	done := make(chan error)
	go func() { done <- series.New(cat, all, zap.NewNop()).Run(ctx) }() // as after a restart
	for {
		v, err := cat.Get(t.Context(), "v7")
		must(t, err)
		if string(v.Gate) == string(course.Gate) {
			break
		}
	}
	stop()
	must(t, <-done)
	if _, err := service.Gate(t.Context(), "none"); fault.FieldOf(err) != "/series" {
		t.Errorf("unknown series: %v", err)
	}
	must(t, service.Delete(t.Context(), course.ID))
	if left, err := cat.InSeries(t.Context(), course.ID); err != nil || len(left) > 0 {
		t.Errorf("%d videos are in a deleted series, %v", len(left), err)
	}
}

func TestOnlyFreeEpisodesKeepTheirGate(t *testing.T) {
	c := newCourse(t)
	gated, public := json.RawMessage(`{"allow":["0x1"]}`), json.RawMessage(model.PublicGate)
	c.add(model.Video{ID: "trailer"}, model.Video{ID: "public", Gate: public},
		model.Video{ID: "gated by release 0.4", Free: true, Gate: json.RawMessage(`{"allow":["0x2"]}`)})
	c.edit("trailer", model.VideoEdit{Free: new(true)})
	one, err := c.service.Change(t.Context(), c.id, func(s *model.Series) error { s.Gate = gated; return nil })
	must(t, err)
	for id, want := range map[model.VideoID]json.RawMessage{"trailer": public, "public": gated, "gated by release 0.4": gated} {
		if v, err := c.Get(t.Context(), id); err != nil || string(v.Gate) != string(want) {
			t.Errorf("%s has gate %s, want %s: %v", id, v.Gate, want, err)
		}
	}
	if missing := c.MissingGate([]model.Series{one}); len(missing) > 0 {
		t.Error("the free episode counts as having missed the gate")
	}
}

func TestASeriesDoesNotOpenAnEpisodeWhoseGateWaitsForAFile(t *testing.T) {
	c := newCourse(t)
	gated, public := json.RawMessage(`{"allow":["0x1"]}`), json.RawMessage(model.PublicGate)
	c.add(model.Video{ID: "v", Gate: gated, NextGate: &model.NextGate{Replacement: "cancelled", Gate: public}})

	_, err := c.service.Change(t.Context(), c.id, func(s *model.Series) error { s.Gate = public; return nil })
	must(t, err)
	if v, err := c.Get(t.Context(), "v"); err != nil || string(v.Gate) != string(gated) {
		t.Errorf("%s, %v", v.Gate, err)
	}
}
