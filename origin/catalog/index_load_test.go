package catalog

import (
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"testing"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

var rowsWithPlans = map[string]string{
	`{"id":"a","source":{"audio":[{}]},"plan":{"source":{},"chunks":[{"audio":"}\"]"}]},"listed":true}`: `{"id":"a","source":{},"plan":{},"listed":true}`,
	`{"id":"a","title":"\\\",\"plan\":{","gate":{"any":[],"plan":{"x":1}}}`:                             `{"id":"a","title":"\\\",\"plan\":{","gate":{"any":[],"plan":{"x":1}}}`,
	`{"id":"a","plan":null,"previous":[{}]}`:                                                            `{"id":"a","plan":null,"previous":[{}]}`,
	`{"id":"a","plan":{"chunks":["\`:                                                                    `{"id":"a","plan":{"chunks":["\`,
}

func TestOnlyPlanAndSourceAreSkipped(t *testing.T) {
	for raw, want := range rowsWithPlans {
		if got := string(withoutPlan(nil, []byte(raw))); got != want {
			t.Errorf("%s becomes %s, want %s", raw, got, want)
		}
	}
}

func FuzzRowWithoutPlanIsIndexedAlike(f *testing.F) {
	for raw := range rowsWithPlans {
		f.Add([]byte(raw))
	}
	f.Fuzz(func(t *testing.T, raw []byte) {
		var want, got indexed
		short := withoutPlan(nil, raw)
		if json.Unmarshal(raw, &want) != nil {
			return
		}
		if err := json.Unmarshal(short, &got); err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("%s is indexed as %+v (%v), want %+v", raw, got, err, want)
		}
	})
}

// reopened stores videos and returns their catalog after a restart.
func reopened(t *testing.T, videos []model.Video) *Catalog {
	t.Helper()
	db, err := kv.Open(kv.Config{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = db.Close() })
	c, err := Open(Config{}, db)
	for _, v := range videos {
		if err == nil {
			_, err = c.Create(t.Context(), v)
		}
	}
	if err == nil {
		c, err = Open(Config{}, db)
	}
	if err != nil {
		t.Fatal(err)
	}
	return c
}

func TestSearchSeesWritesThatPrecedeTheIndexingOfTexts(t *testing.T) {
	videos := make([]model.Video, textsTogether+10)
	for i := range videos {
		videos[i] = model.Video{ID: model.VideoID(fmt.Sprint("v", i)), Title: "lesson", Plan: &model.Plan{}}
	}
	c := reopened(t, videos)
	renamed, err := c.Get(t.Context(), "v0")
	if renamed.Title = "concert"; err == nil {
		_, err = c.Put(t.Context(), renamed)
	}
	if err == nil {
		_, err = c.Claim(t.Context(), "v1") // its text stays
	}
	if err == nil {
		err = c.Delete(t.Context(), "v2", 0)
	}
	if err != nil {
		t.Fatal(err)
	}
	for text, want := range map[string]int{"lesson": len(videos) - 2, "concert": 1} {
		if found, _, _ := c.index.page(ListQuery{Text: text}, nil, len(videos)); len(found) != want {
			t.Errorf("%q finds %d videos, want %d", text, len(found), want)
		}
	}
}

// oneVideo is an engine with one video, whose index is read when the test sends the outcome.
type oneVideo struct {
	kv.Engine // only for reads
	outcome   chan error
}

type storedRow struct {
	kv.Row
	key, value string
}

func (r storedRow) Key() []byte                       { return []byte(r.key) }
func (r storedRow) Format() byte                      { return 1 }
func (r storedRow) Value(fn func([]byte) error) error { return fn([]byte(r.value)) }

// orderRows are the rows of catalog_order.
type orderRows struct {
	kv.Reader
	read bool
}

func (o *orderRows) Rows([]byte, bool) kv.Rows { return o }
func (o *orderRows) Seek([]byte)               {}
func (o *orderRows) Next()                     { o.read = true }
func (o *orderRows) Err() error                { return nil }
func (o *orderRows) Close()                    {}

func (o *orderRows) Row() kv.Row {
	if o.read {
		return nil
	}
	return storedRow{key: "catalog_order\x0012345678v"}
}

func (e oneVideo) ViewAll(fn func(kv.Reader) error) error { return fn(&orderRows{}) }

func (e oneVideo) ViewRows(keys [][]byte, fn func(int, kv.Row) error) error {
	if len(keys) == 0 {
		return nil
	}
	if len(keys) == 1 { // Get reads three
		if err := <-e.outcome; err != nil {
			return err
		}
	}
	return fn(0, storedRow{key: string(keys[0]), value: `{"id":"v","title":"lesson","state":"packaged"}`})
}

func TestLookUpsAreServedWhileTheIndexLoads(t *testing.T) {
	for _, outcome := range []error{nil, errors.New("the database is gone")} {
		engine := oneVideo{outcome: make(chan error)}
		db := kv.UseEngine(engine, zap.NewNop())
		c := &Catalog{cfg: Config{Background: true}, db: db, videos: db.Bucket("catalog_videos"), manifests: db.Bucket("catalog_manifests"), order: db.Bucket("catalog_order")}
		c.series = db.Bucket("catalog_series")
		c.trash = trashIn(db)
		if err := c.openIndex(); err != nil {
			t.Fatal(err)
		}
		if v, err := c.Get(t.Context(), "v"); err != nil || v.Title != "lesson" || !c.Has("v") || c.Has("other") {
			t.Errorf("before the index: %+v, %v, has it %t, has another %t", v, err, c.Has("v"), c.Has("other"))
		}
		go func() {
			engine.outcome <- outcome
			close(engine.outcome)
		}()
		page, err := c.List(t.Context(), ListQuery{State: model.Packaged})
		if !errors.Is(err, outcome) || outcome == nil && len(page.Videos) != 1 {
			t.Errorf("the list has %d videos and error %v, want error %v", len(page.Videos), err, outcome)
		}
		if _, err := c.Title("v"); err != nil || !c.Has("v") { // or its content would be deleted
			t.Errorf("after a load with error %v, the video is missing: %v", outcome, err)
		}
		if outcome != nil && !errors.Is(c.Run(t.Context()), outcome) {
			t.Error("Run does not report the failure")
		}
	}
}

func TestOnlySeriesWithAStrayVideoMissTheirGate(t *testing.T) {
	public, closed := json.RawMessage(`{"public":true}`), json.RawMessage(`{"allow":[]}`)
	c := reopened(t, []model.Video{
		{ID: "a", Series: "whole", Gate: public}, {ID: "b", Series: "stray", Gate: closed}, {ID: "c", Series: "stray", Gate: public},
		{ID: "d", Series: "ungated", Gate: public}, {ID: "e", Series: "new"}, {ID: "f"},
	})
	var got []model.SeriesID
	for _, s := range c.MissingGate([]model.Series{{ID: "whole", Gate: public}, {ID: "stray", Gate: closed}, {ID: "ungated"}, {ID: "new", Gate: public}, {ID: "empty", Gate: public}}) {
		got = append(got, s.ID)
	}
	if !slices.Equal(got, []model.SeriesID{"stray", "new"}) {
		t.Error(got)
	}
}
