package videometa_test

import (
	"math"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/videometa"
	"github.com/streamgate/streamgate/internal/model"
)

var now = time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)

func pointer[T any](v T) *T { return &v }

func TestEditChangesOnlyWhatIsGiven(t *testing.T) {
	v := model.Video{Title: "A film", Listed: true, Metadata: map[string]string{"a": "1", "b": "2"}}
	old := v.Metadata
	err := videometa.Apply(&v, model.VideoEdit{Description: pointer("Two\nlines\t👋"), Metadata: map[string]*string{"a": nil, "c": pointer("3")},
		Chapters: &[]model.Chapter{{Start: 9.5, Title: "End"}, {Title: "Start"}}}, now)
	if err != nil || v.Title != "A film" || !v.Listed || v.Description != "Two\nlines\t👋" {
		t.Errorf("%+v, %v", v, err)
	}
	if len(v.Metadata) != 2 || v.Metadata["b"] != "2" || v.Metadata["c"] != "3" || old["a"] != "1" {
		t.Errorf("metadata %v, before %v", v.Metadata, old)
	}
	if v.Chapters[0].Title != "Start" {
		t.Errorf("chapters are not in the order of time: %v", v.Chapters)
	}
	if err := videometa.Apply(&v, model.VideoEdit{ClearMetadata: true, Chapters: &[]model.Chapter{}}, now); err != nil || v.Metadata != nil || len(v.Chapters) > 0 {
		t.Errorf("%+v, %v", v, err)
	}
}

func TestBadDetailsAreRefusedWithTheirPlace(t *testing.T) {
	for field, e := range map[string]model.VideoEdit{
		"/title":            {Title: pointer(" ")},
		"/description":      {Description: pointer(strings.Repeat("é", videometa.MaxDescription+1))},
		"/external_id":      {ExternalID: pointer("a\nb")},
		"/chapters/0/start": {Chapters: &[]model.Chapter{{Start: math.NaN(), Title: "x"}}},
		"/chapters/1/start": {Chapters: &[]model.Chapter{{Start: 1, Title: "x"}, {Start: 1, Title: "y"}}},
		"/chapters/1/title": {Chapters: &[]model.Chapter{{Start: 1, Title: "x"}, {Start: 2}}},
		"/metadata":         {Metadata: map[string]*string{"a": pointer(strings.Repeat("x", videometa.MaxMetadata))}},
		"/publish_at":       {PublishAt: pointer(now.AddDate(-1, 0, 0))},
	} {
		v := model.Video{Title: "A film"}
		if err := videometa.Apply(&v, e, now); fault.FieldOf(err) != field {
			t.Errorf("%s: %v", field, err)
		}
	}
	v := model.Video{Manifest: &model.Manifest{Duration: time.Minute}}
	if err := videometa.Apply(&v, model.VideoEdit{Chapters: &[]model.Chapter{{Start: 60, Title: "After the end"}}}, now); fault.FieldOf(err) != "/chapters/0/start" {
		t.Errorf("a chapter after the end: %v", err)
	}
	if err := videometa.Apply(&v, model.VideoEdit{Description: pointer("a\x1b[2J")}, now); fault.FieldOf(err) != "/description" {
		t.Errorf("control characters: %v", err)
	}
}

func TestTimeToPublishReplacesTheWishToPublishNow(t *testing.T) {
	at := now.Add(time.Hour)
	v := model.Video{State: model.Transcoding, Publish: true}
	if err := videometa.Apply(&v, model.VideoEdit{PublishAt: &at}, now); err != nil || v.Publish || !v.PublishAt.Equal(at) {
		t.Errorf("%+v, %v", v, err)
	}
	if err := videometa.Apply(&v, model.VideoEdit{PublishAt: &time.Time{}}, now); err != nil || !v.PublishAt.IsZero() {
		t.Errorf("%+v, %v", v, err)
	}
	v.State = model.Published
	if err := videometa.Apply(&v, model.VideoEdit{PublishAt: &at}, now); fault.KindOf(err) != fault.Conflict {
		t.Errorf("a published video got a time: %v", err)
	}
}
