package video

import (
	"context"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// setShow is the command of SetShow.
type setShow struct {
	State    model.ShowState
	Reason   string
	Manifest *model.Manifest
}

func (setShow) event() {}

// SetShow records the state of a show. The video takes the manifest when the show begins and when it ends.
func (s *Videos) SetShow(ctx context.Context, id model.VideoID, to model.ShowState, why string, m *model.Manifest) error {
	_, err := s.command(ctx, "actors/video.SetShow", id, setShow{to, why, m})
	return err
}

func withShow(v model.Video, e setShow, now time.Time) (*model.Video, error) {
	if v.Show != nil && v.Show.State == e.State {
		return nil, nil
	}
	if !v.Show.Open() {
		return nil, fault.New("actors/video.SetShow", fault.Conflict, "video %s is not an open show", v.ID)
	}
	v.Show = &model.Show{State: e.State, Reason: e.Reason, StartedAt: v.Show.StartedAt}
	if now = now.UTC().Round(0); v.Manifest == nil && e.Manifest != nil {
		v.Manifest, v.State, v.Show.StartedAt = e.Manifest, model.Packaged, now
	}
	if e.State == model.ShowEnded {
		v.Manifest, v.Show.EndedAt, v.Announce = e.Manifest, now, v.Announce && e.Manifest != nil
	}
	if v.Manifest != nil {
		v.Show.Seconds = v.Manifest.Duration.Seconds()
	}
	return &v, nil
}

// notDuringShow refuses what needs a complete file.
func notDuringShow(v model.Video) error {
	if v.Show.Open() {
		return fault.New("actors/video", fault.Conflict, "video %s is a show: files and captions must wait for its end", v.ID)
	}
	return nil
}
