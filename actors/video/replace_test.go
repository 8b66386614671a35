package video

import (
	"reflect"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// If the video gets another file at the same moment, the names of the new one would be taken.
func TestReplacementForAnEarlierFileIsRefused(t *testing.T) {
	s := newState(time.Time{})
	s.v = model.Video{ID: "v", Manifest: &model.Manifest{KeyWindows: 4}}
	next := replacing(s.v)
	start := startReplacing{model.Video{ID: "new", Replaces: &next}}
	if v, err := s.changed(time.Time{}, start); err != nil || v.Replacement != "new" {
		t.Errorf("%+v, %v", v, err)
	}
	s.v.Manifest = &model.Manifest{Cut: 2, FirstWindow: 4, KeyWindows: 9}
	if _, err := s.changed(time.Time{}, start); fault.KindOf(err) != fault.Conflict {
		t.Errorf("after another file: %v", err)
	}
}

func TestDroppingEarlierFilesDeletesTheirContent(t *testing.T) {
	s := newState(time.Time{})
	s.v = model.Video{ID: "v", State: model.Published, Manifest: &model.Manifest{Root: "new"}, Previous: []model.OldCut{{Root: "a"}, {Root: "b"}}}
	v, err := s.changed(time.Time{}, dropPrevious{})
	if err != nil || v == nil {
		t.Fatalf("%+v, %v", v, err)
	}
	if gone, _ := s.saved(time.Time{}, *v)[0].(forget); !reflect.DeepEqual(gone, forget{*v, []string{"a", "b"}}) {
		t.Errorf("%+v", gone)
	}
	if again, err := s.changed(time.Time{}, dropPrevious{}); again != nil || err != nil {
		t.Errorf("a second time: %+v, %v", again, err)
	}
}
