package video

import (
	"context"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Delete deletes a video for good and ends its uploads. Its other files are removed in the background. It fails with
// NotFound if there is no such video.
func (s *Videos) Delete(ctx context.Context, id model.VideoID) error {
	return s.erase(ctx, id, erase{})
}

// MoveToTrash is Delete, but keeps the video's files for Restore. An unfinished upload and a replacement are given up.
func (s *Videos) MoveToTrash(ctx context.Context, id model.VideoID) error {
	return s.erase(ctx, id, erase{ToTrash: true})
}

func (s *Videos) erase(ctx context.Context, id model.VideoID, e erase) error {
	v, err := s.command(ctx, "actors/video.Delete", id, e)
	if err != nil {
		return err
	}

	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), catalogTime)
	defer cancel()
	if v.Replacement != "" {
		if err = s.Delete(ctx, v.Replacement); err != nil && fault.KindOf(err) == fault.NotFound {
			err = nil
		}
	}

	keepsUpload := e.ToTrash && v.Replaces == nil && v.State != model.Created && v.State != model.Uploading
	if !keepsUpload {
		_ = s.ports.Janitor.EndUploads(ctx, id) // a later clean-up repeats it, and logs a failure
	}
	return err
}

// Restore brings a video back from the trash as a draft, and resumes its work. It fails with NotFound if it is not there.
func (s *Videos) Restore(ctx context.Context, id model.VideoID) (model.Video, error) {
	v, err := s.ports.Catalog.RestoreFromTrash(ctx, id)
	if err != nil {
		return v, fault.Wrap("actors/video.Restore", err)
	}

	s.rescheduled()
	_, _ = s.send(id, nil) // otherwise the next command or start resumes it
	return v, nil
}

// Purge deletes a video that is in the trash for good. It fails with NotFound if there is no such video, and with Conflict
// if it is not in the trash.
func (s *Videos) Purge(ctx context.Context, id model.VideoID) error {
	const op = "actors/video.Purge"
	v, err := s.ports.Catalog.Stored(ctx, id)
	if err != nil {
		return fault.Wrap(op, err)
	}

	// A video that was ever deleted has had an owner, so this epoch is too old for one that has been restored.
	if err := s.ports.Catalog.Delete(ctx, id, 0); err != nil {
		return fault.Wrap(op, err)
	}
	s.cleanUp("remove", v, s.ports.Janitor.Remove)
	return nil
}
