package video

import (
	"reflect"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/videometa"
	"github.com/streamgate/streamgate/internal/model"
)

// command carries out a command. It is answered at once if nothing changes, otherwise once the record
// is saved.
func (s *State) command(now time.Time, e event) []effect {
	e, condition := withoutCondition(e)
	v, err := s.changedIf(condition, now, e)
	switch {
	case err != nil:
		return []effect{answer{err}}
	case v == nil:
		return append([]effect{answer{}}, s.resume(now)...)
	}
	var out []effect
	s.draftBefore = s.draft
	switch e := e.(type) {
	case erase:
		s.erasing, s.saving = true, true
		s.toTrash = e.ToTrash && s.v.Replaces == nil
		return append(s.abandon(), wipe{s.v.Epoch, s.toTrash})
	case setSupply, uploadStarted, uploadEnded, takeFile, takeEarlierFile:
		out = s.abandon() // work under way is for the previous source
	}
	s.answerAfterSave = true
	publishable(v)
	return append(out, s.save(*v)...)
}

// abandon gives up all work under way.
func (s *State) abandon() []effect {
	s.stepping, s.stepAt, s.tries = false, time.Time{}, 0
	s.progress = progress{reported: s.progress.reported}
	s.growth = growth{id: s.growth.id}
	inPool := len(s.submitted) + len(s.av1.missing)
	if s.av1 = (av1Work{}); inPool == 0 {
		return nil
	}
	clear(s.submitted)
	return []effect{cancel{}}
}

// changed returns the record after a command, nil if it would not change.
func (s *State) changed(now time.Time, e event) (*model.Video, error) {
	v := s.next()
	switch e.(type) {
	case addCaptions, startReplacing, setSupply, uploadStarted, uploadCompleted:
		if err := notDuringShow(v); err != nil {
			return nil, err
		}
	}
	switch e := e.(type) {
	case setShow:
		return withShow(v, e, now)
	case editShow:
		return withShowEdit(v, e.ShowEdit)
	case erase:
		if e.ToTrash && v.Show.HasBegun() {
			return nil, fault.New("actors/video.MoveToTrash", fault.Conflict, "the show has just begun: end it first")
		}
		return &v, nil
	case edit:
		before := s.next()
		if e.AV1 != nil {
			askedForAV1(&v, *e.AV1)
		}
		if err := videometa.Apply(&v, e.VideoEdit, now); err != nil {
			return nil, err
		}
		deferFree(&v, before, e)
		if reflect.DeepEqual(v, before) {
			return nil, nil
		}
	case setGate:
		return s.withGate(v, e), nil
	case setPublish:
		if e.Publish && !v.Publish && isLosingFootage(v, e.Harmless) {
			return nil, fault.New("actors/video.SetPublish", fault.Conflict,
				"viewers would get the old file: publish the video once its new one is ready, or cancel the replacement")
		}
		return published(v, e.Publish)
	case setPoster:
		if e.Frame != nil && e.Frame.File != v.Manifest.Number() {
			return nil, fault.New("actors/video.SetPoster", fault.Conflict, "the video's file was just replaced: choose the frame again")
		}
		if reflect.DeepEqual(v.Poster, e.Poster) && reflect.DeepEqual(v.PosterFrame, e.Frame) {
			return nil, nil
		}
		v.Poster, v.PosterFrame = e.Poster, e.Frame
	case setOffer:
		if reflect.DeepEqual(v.Offer, e.Offer) {
			return nil, nil
		}
		v.Offer = e.Offer
	case setSites:
		if slices.Equal(v.Sites, e.Sites) {
			return nil, nil
		}
		v.Sites = e.Sites
	case addCaptions, setCaptions, removeCaptions, putAutomatic:
		return withCaptions(v, e)
	case startReplacing:
		planned := *e.By.Replaces
		planned.KeepPrevious, planned.Recording = false, false
		if v.Manifest == nil || planned != replacing(v) {
			return nil, fault.New("actors/video.Replace", fault.Conflict, "the video's file was just replaced: try again")
		}
		v.Replacement = e.By.ID
	case takeFile:
		return s.replaced(v, e.Video, e.Texts, now)
	case dropPrevious, keepFile, releaseFile:
		return withEarlierFileChange(v, e, now)
	case reserveWindows:
		return withReservedWindows(v, e)
	case takeEarlierFile:
		return undone(v, e, now)
	case setSupply:
		return s.withSupply(v, e.Supply)
	case retry:
		return retried(v)
	case uploadStarted:
		return uploading(v, e.Upload)
	case uploadCompleted:
		return uploaded(v, e.Upload)
	case uploadEnded:
		return withoutUpload(v, e.Upload), nil
	}
	return &v, nil
}

func published(v model.Video, wish bool) (*model.Video, error) {
	startsShow := wish && v.Rehearses()
	if v.Publish == wish && v.PublishAt.IsZero() && !startsShow {
		return nil, nil
	}
	// Neither cancelling the start time nor opening a draft's waiting room may broadcast a rehearsal.
	isDraft := !v.Publish && v.PublishAt.IsZero()
	v.SetRehearse((!wish || isDraft) && v.Rehearses())
	v.Publish, v.PublishAt, v.Announce = wish, time.Time{}, v.Announce && wish
	if !wish && v.State == model.Published {
		v.State = model.Packaged
	}
	return &v, nil
}

// retried continues a failed video with the first unfinished step.
func retried(v model.Video) (*model.Video, error) {
	switch {
	case v.State != model.Failed:
		return nil, fault.New("actors/video.Retry", fault.Conflict, "the video is %s: only failed videos can be retried", v.State)
	case v.Upload == "":
		return nil, fault.New("actors/video.Retry", fault.Conflict, "the video has no source: upload one")
	case v.Plan != nil:
		v.State = model.Transcoding
	default:
		v.State = model.Uploaded
	}
	v.Reason = ""
	return &v, nil
}

// uploading accepts a source until one has been uploaded completely.
func uploading(v model.Video, upload string) (*model.Video, error) {
	switch v.State {
	case model.Created, model.Uploading, model.Failed:
		if v.State == model.Uploading && v.Upload == upload {
			return nil, nil
		}
		if v.State == model.Failed { // the creator sends a file instead
			v.Supply = model.Supply{}
		}
		v.State, v.Upload, v.Reason = model.Uploading, upload, ""
		v.Source, v.Plan, v.Done, v.Manifest, v.Beginning = nil, nil, nil, nil, nil
		return &v, nil
	}
	if v.Upload == upload {
		return nil, nil // late report of a complete upload
	}
	return nil, fault.New("actors/video.UploadStarted", fault.Conflict, "the video is %s and its source cannot be replaced: create another video", v.State)
}

func uploaded(v model.Video, upload string) (*model.Video, error) {
	switch {
	case v.Upload == upload && v.State != model.Uploading:
		return nil, nil // reported before
	case v.Upload != upload && v.State != model.Created:
		return nil, fault.New("actors/video.UploadCompleted", fault.Conflict, "the video is %s, with another upload", v.State)
	}
	v.State, v.Upload, v.Fetch = model.Uploaded, upload, nil
	return &v, nil
}

// withoutUpload gives up an unfinished upload, or the file of a failed video unless viewers can watch its beginning.
// It returns nil if nothing changes.
func withoutUpload(v model.Video, upload string) *model.Video {
	switch {
	case v.Upload != upload:
		return nil
	case v.State == model.Uploading:
		v.State = model.Created
	case v.State == model.Failed && !v.Playable:
		v.Plan, v.Done, v.Beginning = nil, nil, nil
	default:
		return nil
	}
	v.Upload = ""
	return &v
}
