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

// Catalog reads videos and stores texts; *catalog.Catalog implements it.
type Catalog interface {
	Get(ctx context.Context, id model.VideoID) (model.Video, error)
	PutText(ctx context.Context, id model.VideoID, text []byte) (revision string, err error)
	Text(ctx context.Context, id model.VideoID, revision string) ([]byte, error)
	KeepTexts(ctx context.Context, id model.VideoID, revisions ...string) error
}

// Setter changes the captions of a video; *video.Videos implements it.
type Setter interface {
	AddCaptions(ctx context.Context, id model.VideoID, c model.Caption) (model.Video, error)
	SetCaptions(ctx context.Context, id model.VideoID, c model.Caption) (model.Video, error)
	RemoveCaptions(ctx context.Context, id model.VideoID, captions string) (model.Video, error)
}

// Blobs reads the content of videos; *store.Store implements it.
type Blobs interface {
	Block(ctx context.Context, cid string) ([]byte, error)
}

// Tracks manages captions. It is safe for concurrent use. All fields are required.
type Tracks struct {
	Catalog Catalog
	Setter  Setter
	Blobs   Blobs
	Keys    pack.Keys
}

// Change is a change of a text track. Fields that are nil stay as they are.
type Change struct {
	Language *string
	Label    *string
	File     []byte // in any format and encoding that caption.ParseFile reads; empty to keep the text
}

// Add adds a text track to a video, which need not be ready yet.
func (t Tracks) Add(ctx context.Context, id model.VideoID, ch Change) (model.Caption, error) {
	const op = "origin/media/texttrack.Add"
	if _, err := t.Catalog.Get(ctx, id); err != nil {
		return model.Caption{}, fault.Wrap(op, err)
	}
	c, err := t.changed(ctx, id, model.Caption{ID: strings.ToLower(rand.Text()[:idChars])}, ch)
	if err == nil {
		_, err = t.Setter.AddCaptions(ctx, id, c)
	}
	return c, fault.Wrap(op, err)
}

// Set changes a text track.
func (t Tracks) Set(ctx context.Context, id model.VideoID, captions string, ch Change) (model.Caption, error) {
	const op = "origin/media/texttrack.Set"
	_, c, err := t.find(ctx, id, captions)
	if err != nil {
		return c, fault.Wrap(op, err)
	}
	if c, err = t.changed(ctx, id, c, ch); err != nil {
		return c, fault.Wrap(op, err)
	}
	v, err := t.Setter.SetCaptions(ctx, id, c)
	if err == nil {
		err = t.keep(ctx, v)
	}
	return c, fault.Wrap(op, err)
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
	cues, err := pack.CuesOf(ctx, v.Manifest, v.Manifest.CaptionsFolder(c.ID), t.Keys, t.read)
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

func (t Tracks) read(ctx context.Context, b model.Blob) ([]byte, error) {
	var out []byte
	for _, leaf := range b.Blocks() {
		data, err := t.Blobs.Block(ctx, leaf.CID)
		if err != nil {
			return nil, err
		}
		out = append(out, data...)
	}
	return out, nil
}

// changed returns a track with a change, whose text is stored.
func (t Tracks) changed(ctx context.Context, id model.VideoID, c model.Caption, ch Change) (model.Caption, error) {
	const op = "origin/media/texttrack.changed"
	spoken := language.Und
	if ch.Language != nil {
		c.Language = ""
		if *ch.Language != "" {
			var err error
			if spoken, err = language.Parse(*ch.Language); err != nil {
				return c, fault.At(op, fault.Invalid, "language", "%.40q: want a language such as en or pt-BR", *ch.Language)
			}
			c.Language = spoken.String()
		}
	} else if c.Language != "" {
		spoken = language.Make(c.Language)
	}
	if ch.Label != nil {
		if c.Label = strings.ReplaceAll(*ch.Label, `"`, "”"); c.Label != "" { // playlists quote it
			if err := title.Check("label", c.Label); err != nil {
				return c, err
			}
		}
	}
	if len(ch.File) == 0 && c.Source != "" { // a new track has no source yet, and needs a file
		return c, nil
	}
	base, _ := spoken.Base()
	cues, err := caption.ParseFile(ch.File, base.String())
	if err != nil {
		return c, err
	}
	c.Source = model.FromUpload
	c.Revision, err = t.Catalog.PutText(ctx, id, caption.File(cues))
	return c, err
}
