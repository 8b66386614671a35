package video

import (
	"context"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/etag"
)

// A new file for a video is prepared in a record of its own, with the same steps as any upload. So the video
// stays as it is until the new file is packaged, also if that fails. Then the record hands its content over and
// deletes itself.

// Replace returns a new record for a file that is to replace the one of a video. It fails with Conflict if the
// video has no content yet. An earlier replacement that is not finished is given up. KeepPrevious is the
// choice for model.Video.KeepsFile.
func (s *Videos) Replace(ctx context.Context, id model.VideoID, keepPrevious *bool) (model.Video, error) {
	return s.replace(ctx, id, keepPrevious, false)
}

// ReplaceWithRecording is Replace for the file that is made of the video's own show.
func (s *Videos) ReplaceWithRecording(ctx context.Context, id model.VideoID) (model.Video, error) {
	return s.replace(ctx, id, nil, true)
}

func (s *Videos) replace(ctx context.Context, id model.VideoID, keepPrevious *bool, isRecording bool) (model.Video, error) {
	const op = "actors/video.Replace"
	v, err := s.ports.Catalog.Get(ctx, id)
	switch {
	case err != nil:
		return v, fault.Wrap(op, err)
	case v.Show.Open():
		return v, notDuringShow(v)
	case v.Manifest == nil && (v.State == model.Created || v.State == model.Uploading || v.State == model.Failed):
		return v, fault.New(op, fault.Conflict, "the video is %s and has no file to replace: upload one with the video's id as `video` in Upload-Metadata", v.State)
	case v.Manifest == nil || v.Replaces != nil:
		return v, fault.New(op, fault.Conflict, "the video is %s: wait until its file is ready, then replace it", v.State)
	}
	// The actor checks this too, but only after the earlier replacement has been given up.
	if err := etag.ForVideo(ctx, id).Require(etag.OfVideo(v), etag.File, etag.NextFile); err != nil {
		return v, err
	}
	if v.KeepsFile(keepPrevious) {
		if err := checkKeeping(v, v.Manifest); err != nil {
			return v, err
		}
	}

	if v.Replacement != "" {
		if err := s.Delete(ctx, v.Replacement); err != nil && fault.KindOf(err) != fault.NotFound {
			return v, fault.Wrap(op, err)
		}
	}
	next := replacing(v)
	next.KeepPrevious, next.Recording = v.KeepsFile(keepPrevious), isRecording
	made, err := s.Create(ctx, model.Video{Title: v.Title, Creator: v.Creator, Trace: v.Trace, Replaces: &next})
	if err != nil {
		return made, fault.Wrap(op, err)
	}
	if _, err = s.command(ctx, op, id, startReplacing{made}); err != nil {
		_ = s.Delete(context.WithoutCancel(ctx), made.ID) // if that fails, an empty record stays, which no list has
	}
	return made, fault.Wrap(op, err)
}

// replacing describes the next content of a packaged video, whose files and keys have other names than the present ones.
func replacing(v model.Video) model.Replaces {
	return model.Replaces{Video: v.ID, Cut: max(1, v.Manifest.Cut) + 1, FirstWindow: max(v.Manifest.KeyWindows, v.ReservedWindows)}
}

// handOver gives the content of a finished record to the video that it is for.
func (s *Videos) handOver(ctx context.Context, v model.Video) error {
	if err := s.ports.Janitor.Share(ctx, v.ID, v.Replaces.Video); err != nil {
		return err
	}
	target, err := s.ports.Catalog.Get(ctx, v.Replaces.Video)
	if err != nil {
		return err
	}
	var texts map[string]string
	switch {
	case target.Replacement != v.ID || target.Manifest == nil: // takeFile has been done, or will be refused
	case v.Excerpt != nil:
		texts, err = s.ports.Packager.StoreTrimmedTexts(ctx, target, *v.Excerpt)
	default:
		texts, err = s.ports.Packager.StoreTexts(ctx, target)
	}
	if err != nil {
		return err
	}
	target, err = s.command(ctx, "actors/video.handOver", v.Replaces.Video, takeFile{v, texts})
	if target.AV1Status.Unfinished() && target.Upload == v.Upload { // also if a repeated command was refused
		return s.ports.Janitor.MoveUpload(ctx, v.Upload, target.ID)
	}
	return err
}

// handedOver deletes the record. If its video was deleted, or has another replacement, nobody needs it.
func (s *State) handedOver(now time.Time, err error) []effect {
	if k := fault.KindOf(err); err != nil && k != fault.NotFound && k != fault.Conflict {
		s.stepAt = now.Add(pause(s.tries))
		s.tries++
		return nil
	}
	s.erasing, s.saving = true, true
	return []effect{wipe{Epoch: s.v.Epoch}}
}

// replaced returns the record with the content of another one, nil if it has that content already.
func (s *State) replaced(v, with model.Video, texts map[string]string, now time.Time) (*model.Video, error) {
	const op = "actors/video.replaced"
	if v.Manifest != nil && v.Manifest.Root == with.Manifest.Root {
		return nil, nil
	}
	if v.Replacement != with.ID || v.Manifest == nil {
		return nil, fault.New(op, fault.Conflict, "the video has another replacement")
	}
	old := v.Manifest
	forViewers := finishWithin
	if with.Excerpt != nil && with.Excerpt.DropPrevious {
		forViewers = 0
	}
	aboutOldFile := retireFile(&v, now, forViewers, with.Replaces.KeepPrevious)

	tracks := v.TextTracks()
	v.Source, v.Plan, v.Done, v.Manifest, v.Replacement = with.Source, with.Plan, with.Done, with.Manifest, ""
	if s.newFile(&v); v.NeedsUpload() {
		v.Upload = with.Upload
	}
	v.Supply = model.Supply{}
	var notes []string
	var shift *float64
	if with.Replaces.Recording {
		shift = new(0.0)
	}
	if with.Excerpt != nil {
		v.Excerpt, shift = with.Excerpt, &with.Excerpt.From
		notes = moveDetails(&v, *with.Excerpt, tracks, texts)
	} else {
		notes = keepDetails(&v, old, tracks, texts)
		if len(v.Chapters) == 0 {
			v.Chapters = with.Chapters
		}
	}

	fileChanged(&v, shift, now, slices.Concat(notes, takeNextGate(&v, with.ID), aboutOldFile))
	return &v, nil
}
