// Package texttrack manages the captions of videos: creators upload, read, replace and remove them. It
// stores their text as WebVTT; actors/video then repackages the video with it, without transcoding.
package texttrack

import (
	"context"
	"crypto/rand"
	"slices"
	"strings"

	"golang.org/x/text/language"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/title"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/caption"
	"github.com/streamgate/streamgate/origin/media/pack"
)

// idChars is the length of a track's id, in characters of 5 random bits.
const idChars = 8

func newID() string { return strings.ToLower(rand.Text()[:idChars]) }

// Catalog reads videos and stores texts; *catalog.Catalog implements it.
type Catalog interface {
	Get(ctx context.Context, id model.VideoID) (model.Video, error)
	PutText(ctx context.Context, id model.VideoID, kind model.TextKind, text []byte) (revision string, err error)
	Text(ctx context.Context, id model.VideoID, revision string) ([]byte, error)
	KeepTexts(ctx context.Context, id model.VideoID, revisions ...string) error
}

// Setter changes the captions of a video; *video.Videos implements it.
type Setter interface {
	AddCaptions(ctx context.Context, id model.VideoID, c model.Caption) (model.Video, error)
	SetCaptions(ctx context.Context, id model.VideoID, c model.Caption) (model.Video, error)
	RemoveCaptions(ctx context.Context, id model.VideoID, captions string) (model.Video, error)
	PutAutomaticCaptions(ctx context.Context, id model.VideoID, file int, c model.Caption) (model.Video, error)
}

// Tracks manages captions. It is safe for concurrent use. All fields are required.
type Tracks struct {
	Catalog Catalog
	Setter  Setter
	Blobs   pack.Blocks
	Keys    pack.Keys
}

// Add adds a text track to a video, which need not be ready yet.
func (t Tracks) Add(ctx context.Context, id model.VideoID, ch Change) (Saved, error) {
	const op = "origin/media/texttrack.Add"
	v, err := t.Catalog.Get(ctx, id)
	if err != nil {
		return Saved{}, fault.Wrap(op, err)
	}
	s, err := t.changed(ctx, v, model.Caption{ID: newID()}, ch)
	if err == nil {
		_, err = t.Setter.AddCaptions(ctx, id, s.Caption)
	}
	return s, fault.Wrap(op, err)
}

// Set changes a text track.
func (t Tracks) Set(ctx context.Context, id model.VideoID, captions string, ch Change) (Saved, error) {
	const op = "origin/media/texttrack.Set"
	v, c, err := t.find(ctx, id, captions)
	if err != nil {
		return Saved{}, fault.Wrap(op, err)
	}
	s, err := t.changed(ctx, v, c, ch)
	if err != nil {
		return s, fault.Wrap(op, err)
	}
	if v, err = t.Setter.SetCaptions(ctx, id, s.Caption); err == nil {
		err = t.keep(ctx, v)
	}
	return s, fault.Wrap(op, err)
}

// Remove removes a text track.
func (t Tracks) Remove(ctx context.Context, id model.VideoID, captions string) error {
	v, err := t.Setter.RemoveCaptions(ctx, id, captions)
	if err == nil {
		err = t.keep(ctx, v)
	}
	return fault.Wrap("origin/media/texttrack.Remove", err)
}

// keep deletes the texts that a video does not use any more.
func (t Tracks) keep(ctx context.Context, v model.Video) error {
	var used []string
	for _, c := range v.TextTracks() {
		used = append(used, c.Revision)
	}
	return t.Catalog.KeepTexts(ctx, v.ID, used...)
}

// File returns a text track as a WebVTT file.
func (t Tracks) File(ctx context.Context, id model.VideoID, captions string) ([]byte, error) {
	const op = "origin/media/texttrack.File"
	v, c, err := t.find(ctx, id, captions)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	if c.Revision != "" {
		text, err := t.Catalog.Text(ctx, id, c.Revision)
		if err == nil || fault.KindOf(err) != fault.NotFound {
			return text, fault.Wrap(op, err)
		}
	}
	if v.Manifest == nil { // impossible: only a manifest has other tracks
		return nil, fault.New(op, fault.NotFound, "the text is missing: upload it again")
	}
	cues, err := pack.CuesOf(ctx, v.Manifest, v.Manifest.CaptionsFolder(c.ID), t.Keys, t.Blobs)
	return caption.File(cues), fault.Wrap(op, err)
}

func (t Tracks) find(ctx context.Context, id model.VideoID, captions string) (model.Video, model.Caption, error) {
	v, err := t.Catalog.Get(ctx, id)
	if err != nil {
		return v, model.Caption{}, err
	}
	all := v.TextTracks()
	i := slices.IndexFunc(all, func(c model.Caption) bool { return c.ID == captions })
	if i < 0 {
		return v, model.Caption{}, fault.New("origin/media/texttrack.find", fault.NotFound, "the video has no captions %.40q", captions)
	}
	return v, all[i], nil
}

// changed returns a track with a change, whose text is stored.
func (t Tracks) changed(ctx context.Context, v model.Video, c model.Caption, ch Change) (_ Saved, err error) {
	hadAutomaticLabel := hasAutomaticLabel(c)
	if c.Language, err = ch.language(c.Language); err != nil {
		return Saved{}, err
	}
	if hadAutomaticLabel {
		c.Label = automaticLabel(language.Make(c.Language))
	}
	if ch.Label != nil {
		if c.Label = strings.ReplaceAll(*ch.Label, `"`, "”"); c.Label != "" { // playlists quote it
			if err := title.Check("label", c.Label); err != nil {
				return Saved{}, err
			}
		}
	}
	c.NeedsReview = c.NeedsReview && !ch.Reviewed
	if len(ch.File) == 0 && c.Source != "" { // a new track has no source yet, and needs a file
		if ch.Encoding != "" || ch.FrameRate != 0 || ch.Shift != nil {
			return Saved{}, fault.New("origin/media/texttrack.changed", fault.Invalid, "the encoding, frame rate and shift apply to a file: send one")
		}
		return Saved{Caption: c}, nil
	}
	cues, report, err := ch.parse(v, c.Language)
	if err != nil {
		return Saved{}, err
	}

	kind := model.UploadedText
	if model.KindOfText(c.Revision) != model.UploadedText { // it stays sealed
		kind, c = model.CorrectedText, corrected(c)
	}
	c.Source, c.NeedsReview = model.FromUpload, false
	c.Revision, err = t.Catalog.PutText(ctx, v.ID, kind, caption.File(cues))
	return Saved{c, &report}, err
}
