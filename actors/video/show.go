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
	v.Show = &model.Show{State: e.State, Reason: e.Reason,
		StartedAt: v.Show.StartedAt, PauseLimitSeconds: v.Show.PauseLimitSeconds}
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

// editShow is the command of EditShow.
type editShow struct{ model.ShowEdit }

func (editShow) event() {}

// EditShow changes the settings of a show that has not ended. The caller has checked the pause limit.
func (s *Videos) EditShow(ctx context.Context, id model.VideoID, e model.ShowEdit) error {
	_, err := s.command(ctx, "actors/video.EditShow", id, editShow{e})
	return err
}

func withShowEdit(v model.Video, e model.ShowEdit) (*model.Video, error) {
	const op = "actors/video.EditShow"
	if !v.Show.Open() {
		return nil, fault.New(op, fault.Conflict, "video %s is not an open show", v.ID)
	}
	show := *v.Show
	if e.PauseLimit != nil {
		show.PauseLimitSeconds = int(e.PauseLimit.Seconds())
	}
	if e.Rehearse != nil {
		show.Rehearse = *e.Rehearse
	}
	switch {
	case show == *v.Show:
		return nil, nil
	case show.Rehearse && show.State != model.ShowWaiting:
		return nil, fault.At(op, fault.Conflict, "/rehearse", "the show has begun, so it is too late for a rehearsal")
	}
	v.Show = &show
	return &v, nil
}

// notDuringShow refuses what needs a complete file.
func notDuringShow(v model.Video) error {
	if v.Show.Open() {
		return fault.New("actors/video", fault.Conflict, "video %s is a show: files and captions must wait for its end", v.ID)
	}
	return nil
}
