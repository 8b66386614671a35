package video

import (
	"context"
	"crypto/rand"
	"encoding/base32"
	"encoding/json"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Create makes a video that waits for its source. The caller has validated title, creator, gate and other details.
func (s *Videos) Create(ctx context.Context, v model.Video) (model.Video, error) {
	v.ID, v.State = newID(), model.Created
	v, err := s.ports.Catalog.Create(ctx, v)
	if err == nil && !v.PublishAt.IsZero() {
		s.rescheduled()
	}
	return v, fault.Wrap("actors/video.Create", err)
}

// Edit changes what the creator says about the video. It fails with Invalid and a JSON pointer if a
// field is not allowed; then nothing is changed.
func (s *Videos) Edit(ctx context.Context, id model.VideoID, e model.VideoEdit) (model.Video, error) {
	command := edit{VideoEdit: e}
	if e.Free != nil {
		command.Harmless = s.harmlessReplacement(ctx, id)
	}
	return s.command(ctx, "actors/video.Edit", id, command)
}

// SetGate sets the gate, which the caller has validated, and ends the video's time as a free episode. If the video is
// published, the edges get the new gate at once. During a replacement, only its restrictions count until the new file is
// ready.
func (s *Videos) SetGate(ctx context.Context, id model.VideoID, gate json.RawMessage) (model.Video, error) {
	return s.command(ctx, "actors/video.SetGate", id, setGate{gate, s.harmlessReplacement(ctx, id)})
}

// SetPublish sets whether the video is to be published. That happens once it is packaged and has a
// gate.
func (s *Videos) SetPublish(ctx context.Context, id model.VideoID, publish bool) (model.Video, error) {
	return s.command(ctx, "actors/video.SetPublish", id, setPublish{publish, s.harmlessReplacement(ctx, id)})
}

// SetPoster sets the creator's own poster, whose blob is already stored, or nil for the one made from
// the video. Frame is nil unless the poster is a frame of the video's file.
func (s *Videos) SetPoster(ctx context.Context, id model.VideoID, poster *model.Blob, frame *model.Frame) (model.Video, error) {
	return s.command(ctx, "actors/video.SetPoster", id, setPoster{poster, frame})
}

// SetOffer sets where refused viewers get a pass, nil for nowhere. The caller has validated it.
func (s *Videos) SetOffer(ctx context.Context, id model.VideoID, offer *model.Offer) (model.Video, error) {
	return s.command(ctx, "actors/video.SetOffer", id, setOffer{offer})
}

// SetSites sets the sites whose pages may show the video, which the caller has validated. The edges
// learn of it at once, and end the sessions on other sites.
func (s *Videos) SetSites(ctx context.Context, id model.VideoID, sites []model.Site) (model.Video, error) {
	return s.command(ctx, "actors/video.SetSites", id, setSites{sites})
}

// Retry continues a failed video with the first unfinished step. It fails with Conflict if the video
// has not failed.
func (s *Videos) Retry(ctx context.Context, id model.VideoID) (model.Video, error) {
	return s.command(ctx, "actors/video.Retry", id, retry{})
}

// UploadStarted reports that an upload has started. It fails with Conflict if the video already has a
// source.
func (s *Videos) UploadStarted(ctx context.Context, id model.VideoID, upload string) (model.Video, error) {
	return s.command(ctx, "actors/video.UploadStarted", id, uploadStarted{upload})
}

// UploadProgressed reports the progress of an upload. It does not block.
func (s *Videos) UploadProgressed(id model.VideoID, offset, size int64) {
	_, _ = s.send(id, message{uploadMoved{Offset: offset, Size: size}}) // an error is harmless: the next report follows soon
}

// UploadCompleted reports that all bytes of an upload are on disk. Once it returns nil, the video
// continues by itself, even after a restart.
func (s *Videos) UploadCompleted(ctx context.Context, id model.VideoID, upload string) (model.Video, error) {
	return s.command(ctx, "actors/video.UploadCompleted", id, uploadCompleted{upload})
}

// UploadEnded reports that an upload ended before it was complete, or that a failed video is to give up its file.
func (s *Videos) UploadEnded(ctx context.Context, id model.VideoID, upload string) (model.Video, error) {
	return s.command(ctx, "actors/video.UploadEnded", id, uploadEnded{upload})
}

// Progress returns a video's progress.
func (s *Videos) Progress(ctx context.Context, id model.VideoID) (model.Progress, error) {
	if p, ok := s.progress.latest(id); ok {
		return p, nil
	}
	v, err := s.ports.Catalog.Get(ctx, id)
	if err != nil {
		return model.Progress{}, fault.Wrap("actors/video.Progress", err)
	}
	var p progress
	if v.Plan != nil {
		p.work(time.Now(), *v.Plan, v.Done)
	}
	return p.now(time.Now(), v), nil
}

// Watch returns a channel with the current progress and then each change. It is closed when ctx ends or
// the video is deleted. It holds only the newest progress, so a slow reader skips some and delays
// nobody.
func (s *Videos) Watch(ctx context.Context, id model.VideoID) (<-chan model.Progress, error) {
	first, err := s.Progress(ctx, id)
	if err != nil {
		return nil, err
	}
	return s.progress.subscribe(ctx, id, first)
}

func newID() model.VideoID {
	var b [10]byte
	_, _ = rand.Read(b[:]) // never returns an error
	return model.VideoID(strings.ToLower(base32.StdEncoding.EncodeToString(b[:])))
}
