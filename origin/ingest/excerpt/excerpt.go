// Package excerpt trims videos, and makes clips of them.
//
// Both upload a part of a video again (origin/media/remux), so the usual pipeline transcodes it, once. A clip is a new
// video. A trim is a replacement of the file, so the video stays as it is until the new one is ready. actors/video runs
// Supply, repeats it after a restart, and deletes the decrypted upload if any step fails. origin/ingest/pipeline shifts the
// captions.
package excerpt

import (
	"context"
	"math"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/chapterlist"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/gate"
	"github.com/streamgate/streamgate/origin/ingest/upload"
	"github.com/streamgate/streamgate/origin/media/remux"
)

const (
	// minSeconds is the shortest excerpt. The probe refuses files of under half a second.
	minSeconds = 1
	// atOnce is how many excerpts are copied at a time. Each reads and writes as fast as the disks allow.
	atOnce = 2
)

// Catalog reads videos; *catalog.Catalog implements it.
type Catalog interface {
	Get(ctx context.Context, id model.VideoID) (model.Video, error)
}

// Videos changes videos; *video.Videos implements it.
type Videos interface {
	Create(ctx context.Context, v model.Video) (model.Video, error)
	Replace(ctx context.Context, id model.VideoID, keepPrevious *bool) (model.Video, error)
	SupplyFrom(ctx context.Context, id model.VideoID, from model.Supply) (model.Video, error)
	AddCaptions(ctx context.Context, id model.VideoID, c model.Caption) (model.Video, error)
}

// Content reads what a packaged video has; *pipeline.Pipeline implements it.
type Content interface {
	// Playable fails if the video's keys are missing.
	Playable(ctx context.Context, id model.VideoID) error
	StoreMovedTexts(ctx context.Context, v model.Video, e model.Excerpt, to model.VideoID) (map[string]string, error)
}

// Uploads takes files; *upload.Server implements it.
type Uploads interface {
	Room(ctx context.Context, size int64) error
	Add(ctx context.Context, v model.Video, file upload.Supplied) error
}

// Parts are the services that a Service uses. All fields are required.
type Parts struct {
	Catalog Catalog
	Videos  Videos
	Content Content
	Uploads Uploads
	Files   remux.Source
}

// Service makes excerpts. It is safe for concurrent use.
type Service struct {
	Parts
	turns chan struct{}
}

// New makes a Service.
func New(p Parts) *Service { return &Service{Parts: p, turns: make(chan struct{}, atOnce)} }

// Range is what a creator asks for, in seconds from the start of a video.
type Range struct {
	From float64  `json:"from_seconds"`
	To   *float64 `json:"to_seconds"` // nil for the end
}

// OldFile says what becomes of the file that a trim replaces. With both fields, it is stored only for tracing.
type OldFile struct {
	Drop bool  `json:"drop_previous"` // its viewers cannot finish it
	Keep *bool `json:"keep_previous"` // for tracing; nil for the default, which with Drop is false
}

// Trim starts to cut a video down to a range. It returns the record that prepares the new file.
func (s *Service) Trim(ctx context.Context, v model.Video, r Range, old OldFile) (model.Video, error) {
	const op = "origin/ingest/excerpt.Trim"
	e, err := s.Check(ctx, v, r)
	if err != nil {
		return v, err
	}
	if e.IsAllOf(v.Manifest) {
		return v, fault.At(op, fault.Invalid, "/from_seconds", "that keeps the whole video: choose a later start or an earlier end")
	}
	// An unfinished trim of the same file is given up, but a file that the creator has sent is not.
	if next, err := s.Catalog.Get(ctx, v.Replacement); err == nil && next.Excerpt == nil {
		hasNoFile := next.State == model.Failed || (next.State == model.Created && next.Fetch == nil)
		if !hasNoFile {
			return v, fault.New(op, fault.Conflict, "the video is getting a new file: trim it when that is ready")
		}
	}
	if old.Drop && old.Keep == nil {
		old.Keep = new(false)
	}
	next, err := s.Videos.Replace(ctx, v.ID, old.Keep)
	if err != nil {
		return v, err
	}
	e.DropPrevious = old.Drop
	return s.Videos.SupplyFrom(ctx, next.ID, model.Supply{Excerpt: &e})
}

// Clip starts to make a new video of an excerpt of v, from Check. Draft has its title and its gate.
func (s *Service) Clip(ctx context.Context, v model.Video, e model.Excerpt, draft model.Video) (model.Video, error) {
	draft.Creator, draft.AV1, draft.Sites, draft.Chapters = v.Creator, v.AV1, v.Sites, e.Chapters(v.Chapters)
	if !gate.IsPublic(draft.Gate) { // a clip must not be the way around the protection of its video
		draft.Trace, draft.ViewerOverlay = v.Manifest.Traced, v.ViewerOverlay
	}
	made, err := s.Videos.Create(ctx, draft)
	if err != nil {
		return made, err
	}
	return s.Videos.SupplyFrom(ctx, made.ID, model.Supply{Excerpt: &e})
}

// Check returns the excerpt for a range, or why it cannot be made now.
func (s *Service) Check(ctx context.Context, v model.Video, r Range) (e model.Excerpt, err error) {
	const op = "origin/ingest/excerpt.Check"
	switch {
	case v.Show.Open():
		return e, fault.New(op, fault.Conflict, "the show has not ended: cut its recording afterwards")
	case v.Manifest == nil || v.Replaces != nil:
		return e, fault.New(op, fault.Conflict, "the video is %s: cut it once its file is ready", v.State)
	case v.Manifest.IsShow(): // its format can change midway
		return e, fault.New(op, fault.Conflict, "the recording is not transcoded yet: cut it when that is done")
	}
	if err := remux.Check(v.Manifest); err != nil {
		return e, err
	}
	if e, err = r.of(v.Manifest); err != nil {
		return e, err
	}
	e.Video = v.ID
	if err := s.Content.Playable(ctx, v.ID); err != nil {
		return e, err
	}
	from, to := e.Range()
	file, err := s.Files.Open(ctx, v.Manifest, from, to)
	if err != nil {
		return e, fault.Wrap(op, err)
	}
	return e, s.Uploads.Room(ctx, file.Size())
}

// of rounds the range to the nearest frames of a file, and checks it.
func (r Range) of(m *model.Manifest) (model.Excerpt, error) {
	const op = "origin/ingest/excerpt.Check"
	rate := m.Renditions[0].FrameRate
	frameAt := func(seconds float64) float64 { return math.Round(seconds * rate) }
	first, frames := frameAt(r.From), frameAt(m.Duration.Seconds())
	end := frames
	if r.To != nil {
		end = frameAt(*r.To)
	}
	e := model.Excerpt{File: m.Number(), From: first / rate, To: end / rate}
	length := chapterlist.Clock(m.Duration.Seconds())
	switch {
	case r.From < 0 || first >= frames:
		return e, fault.At(op, fault.Invalid, "/from_seconds", "the start is outside the video, which is %s long", length)
	case end < 0 || end > frames:
		return e, fault.At(op, fault.Invalid, "/to_seconds", "the end is outside the video, which is %s long", length)
	case end <= first:
		return e, fault.At(op, fault.Invalid, "/to_seconds", "the end must be after the start")
	case end-first < frameAt(minSeconds):
		return e, fault.At(op, fault.Invalid, "/to_seconds", "keep at least %d second of the video", minSeconds)
	}
	return e, nil
}
