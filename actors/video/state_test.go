package video

import (
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

func TestOnlyActorsWithoutWorkMakeRoomOnACrowdedOrigin(t *testing.T) {
	now := time.Now()
	for state, retires := range map[model.VideoState]bool{model.Created: true, model.Failed: true, model.Uploaded: false} {
		s := newState(now)
		s.apply(now, loaded{model.Video{State: state}})
		if got := s.apply(now, idleChecked{}); len(got) > 0 {
			t.Errorf("%s: %v", state, got)
		}
		if got := s.apply(now, idleChecked{Crowded: true}); (len(got) > 0) != retires {
			t.Errorf("%s and crowded: %v", state, got)
		}
	}
}

func TestFailedVideoKeepsAFileWhoseBeginningPlays(t *testing.T) {
	if v := withoutUpload(model.Video{State: model.Failed, Upload: "u", Playable: true}, "u"); v != nil {
		t.Errorf("%+v", v)
	}
}
