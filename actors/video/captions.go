package video

import (
	"context"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// The record has the captions that the creator wants, and the manifest those that are packaged. While
// they differ, CaptionsPending is true and a step packages the difference.

// maxCaptions is the limit of text tracks of a video. Archives have the same one.
const maxCaptions = 64

// AddCaptions adds a text track, whose text is already stored.
func (s *Videos) AddCaptions(ctx context.Context, id model.VideoID, c model.Caption) (model.Video, error) {
	return s.command(ctx, "actors/video.AddCaptions", id, addCaptions{c})
}

// SetCaptions replaces the text track with the same id. It fails with NotFound if there is none.
func (s *Videos) SetCaptions(ctx context.Context, id model.VideoID, c model.Caption) (model.Video, error) {
	return s.command(ctx, "actors/video.SetCaptions", id, setCaptions{c})
}

// RemoveCaptions removes a text track. It fails with NotFound if there is none.
func (s *Videos) RemoveCaptions(ctx context.Context, id model.VideoID, captions string) (model.Video, error) {
	return s.command(ctx, "actors/video.RemoveCaptions", id, removeCaptions{captions})
}

// PutAutomaticCaptions adds a generated track, or replaces the one in its language that nobody has corrected. It fails with
// Conflict unless the video still has the file with this number.
func (s *Videos) PutAutomaticCaptions(ctx context.Context, id model.VideoID, file int, c model.Caption) (model.Video, error) {
	return s.command(ctx, "actors/video.PutAutomaticCaptions", id, putAutomatic{c, file})
}

// withCaptions returns the record after a command about captions, nil if it would not change.
func withCaptions(v model.Video, e event) (*model.Video, error) {
	const op = "actors/video.withCaptions"
	tracks := append([]model.Caption{}, v.TextTracks()...) // not nil, even if it is empty
	find := func(id string) (int, error) {
		i := slices.IndexFunc(tracks, func(t model.Caption) bool { return t.ID == id })
		if i < 0 {
			return i, fault.New(op, fault.NotFound, "the video has no captions %.40q", id)
		}
		return i, nil
	}
	switch e := e.(type) {
	case putAutomatic:
		if v.Manifest.Number() != e.File {
			return nil, fault.New(op, fault.Conflict, "the video has a new file")
		}
		i := slices.IndexFunc(tracks, func(t model.Caption) bool { return t.Automatic && t.Language == e.Language })
		if i < 0 {
			return withCaptions(v, addCaptions{e.Caption})
		}
		e.ID, e.Label = tracks[i].ID, tracks[i].Label
		return withCaptions(v, setCaptions{e.Caption})
	case addCaptions:
		if len(tracks) >= maxCaptions {
			return nil, fault.New(op, fault.TooLarge, "the video has reached the limit of %d text tracks", len(tracks))
		}
		tracks = append(tracks, e.Caption)
	case setCaptions:
		i, err := find(e.ID)
		if err != nil || tracks[i] == e.Caption {
			return nil, err
		}
		tracks[i] = e.Caption
	case removeCaptions:
		i, err := find(e.ID)
		if err != nil {
			return nil, err
		}
		tracks = slices.Delete(tracks, i, i+1)
	}
	v.Captions, v.CaptionsPending = tracks, true
	return &v, nil
}

// addUploads adds the captions that were uploaded before the video was packaged to those of its file.
func addUploads(v *model.Video) {
	uploads := slices.DeleteFunc(slices.Clone(v.Captions), func(c model.Caption) bool { return c.Source != model.FromUpload })
	v.Captions, v.CaptionsPending = nil, len(uploads) > 0
	if len(uploads) > 0 {
		v.Captions = append(v.Manifest.TextTracks(), uploads...)
	}
}

// packText starts to package the captions, if the creator has changed them.
func (s *State) packText() []effect {
	if !s.v.CaptionsPending {
		return nil
	}
	s.startStep()
	s.texts = s.v.Captions
	return []effect{packText{s.steps, s.v}}
}

// textPacked handles the end of that step. The video stays published if it fails.
func (s *State) textPacked(now time.Time, e stepDone) []effect {
	if e.Err != nil && !refused(e.Err) && s.tries+1 < maxTries {
		s.stepAt = now.Add(pause(s.tries))
		s.tries++
		return nil
	}
	s.tries = 0
	v := s.next()
	v.CaptionsPending = !slices.Equal(v.Captions, s.texts) // changed again meanwhile
	if e.Err == nil {
		v.Manifest = e.Manifest
	}
	return s.save(v)
}
