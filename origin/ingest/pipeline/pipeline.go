// Package pipeline turns an upload into a packaged video. Its steps, in order:
//
//	UploadEvents.Created    finds or creates the video of a new upload (origin/ingest/upload)
//	UploadEvents.Completed  hands the complete file to its video
//	Probe                   checks the file and describes its tracks (origin/media/probe, origin/media/sandbox)
//	Plan                    chooses renditions and chunks (origin/media/ladder)
//	RunChunk                encodes a chunk (origin/media/encode, origin/media/cmaf)
//	Grow                    packs the beginning while the rest is encoded, so that viewers need not wait (origin/media/pack)
//	Pack                    encrypts and stores the segments (origin/media/caption, origin/media/pack, origin/media/crypt, origin/store)
//	PackText                packages captions that the creator uploaded (origin/media/texttrack)
//	PlanAV1, PackAV1        add an AV1 ladder, whose chunks RunChunk encodes
//	Tidy                    removes the upload and the chunks
//
// Each step can be repeated, so a video can resume after a crash. actors/video records the result of each step, and
// decides together with actors/transcode when and where the next one runs. It also publishes the video.
// Sweeper removes what a crash or a failed removal left behind.
package pipeline

import (
	"context"
	"io"
	"os"
	"path/filepath"
	"sync"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/soundtrack"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/ingest/upload"
	"github.com/streamgate/streamgate/origin/media/caption"
	"github.com/streamgate/streamgate/origin/media/encode"
	"github.com/streamgate/streamgate/origin/media/ladder"
	"github.com/streamgate/streamgate/origin/media/pack"
	"github.com/streamgate/streamgate/origin/store"
)

// Catalog reads videos, NotFound for a deleted one; *catalog.Catalog implements it.
type Catalog interface {
	Trash() []catalog.Deleted
	// Stored is Get, but also finds a video in the trash.
	Stored(ctx context.Context, id model.VideoID) (model.Video, error)
	Get(ctx context.Context, id model.VideoID) (model.Video, error)
	Has(id model.VideoID) bool
	List(ctx context.Context, q catalog.ListQuery) (catalog.Page, error)
	// PutText stores captions, Text returns them, and KeepTexts deletes all others of the video.
	PutText(ctx context.Context, id model.VideoID, kind model.TextKind, text []byte) (revision string, err error)
	Text(ctx context.Context, id model.VideoID, revision string) ([]byte, error)
	KeepTexts(ctx context.Context, id model.VideoID, revisions ...string) error
	DropViewers(ctx context.Context, id model.VideoID) error
}

// Store stores the content of videos; *store.Store implements it.
type Store interface {
	pack.Blocks
	PutBlob(ctx context.Context, owner model.VideoID, r io.Reader) (model.Blob, error)
	PutTree(ctx context.Context, owner model.VideoID, entries []store.Entry) (string, error)
	Drop(ctx context.Context, owner model.VideoID) (deleted int, err error)
	Release(ctx context.Context, owner model.VideoID, b model.Blob) error
	Share(ctx context.Context, from, to model.VideoID) error
	DropTree(ctx context.Context, owner model.VideoID, root string, keep ...string) (deleted int, err error)
	Owners(ctx context.Context) ([]model.VideoID, error)
}

// Keys stores content keys; *crypt.Keys implements it.
type Keys interface {
	pack.Keys
	Drop(ctx context.Context, video model.VideoID) error
	Copy(ctx context.Context, video model.VideoID, from, to, count int) error
	Have(ctx context.Context, video model.VideoID, windows int) (bool, error)
}

// Uploads finds and removes uploads; *upload.Server implements it.
type Uploads interface {
	// Await returns an upload whose file can be read.
	Await(ctx context.Context, id string) (upload.Info, error)
	List() []upload.Info
	Exists(id string) bool
	Remove(ctx context.Context, id string) error
	RemoveAll(ctx context.Context, video model.VideoID) error
	Move(ctx context.Context, id string, to model.VideoID) error
}

// Prober checks uploaded files; *probe.Prober implements it.
type Prober interface {
	RunWith(ctx context.Context, path string, sound soundtrack.Choice) (model.Source, error)
}

// Transcoder makes chunks; *encode.Transcoder implements it.
type Transcoder interface {
	RunChunk(ctx context.Context, j encode.Job, progress func(encode.Progress)) error
}

// Parts are the services that a Pipeline uses. All fields are required.
type Parts struct {
	Catalog    Catalog
	Store      Store
	Keys       Keys
	Uploads    Uploads
	Prober     Prober
	Transcoder Transcoder
	Sandbox    pack.Runner // runs ffmpeg for posters
	Ladder     ladder.Config
	Dir        string // finished chunks, with a folder for each video
	Log        *zap.Logger
}

// Pipeline implements actors/video's Prober, Planner, Packager and Janitor and
// actors/transcode's Runner. It is safe for concurrent use.
type Pipeline struct {
	Parts
	removals sync.RWMutex // read-locked by each removal of a deleted video's content
}

// New checks the parts and makes the folder for chunks.
func New(p Parts) (*Pipeline, error) {
	const op = "origin/ingest/pipeline.New"
	if p.Catalog == nil || p.Store == nil || p.Keys == nil || p.Uploads == nil || p.Prober == nil || p.Transcoder == nil || p.Sandbox == nil || p.Log == nil {
		return nil, fault.New(op, fault.Invalid, "a field of Parts is missing")
	}
	return &Pipeline{Parts: p}, fault.As(op, fault.Unavailable, os.MkdirAll(p.Dir, 0o700))
}

// chunks returns the folder of a video's finished chunks.
func (p *Pipeline) chunks(id model.VideoID) string { return filepath.Join(p.Dir, string(id)) }

// source returns the path of a video's uploaded file.
func (p *Pipeline) source(ctx context.Context, v model.Video) (string, error) {
	u, err := p.completeUpload(ctx, v)
	return u.Path, err
}

var errLostUpload = fault.New("origin/ingest/pipeline", fault.Invalid, "the server has lost all or a part of the file: upload it again")

// completeUpload fails for good if bytes are missing, as in a promoted replica of the bucket. A file without its end
// could otherwise become a shorter video.
func (p *Pipeline) completeUpload(ctx context.Context, v model.Video) (upload.Info, error) {
	u, err := p.Uploads.Await(ctx, v.Upload)
	if fault.KindOf(err) == fault.NotFound || u.Offset < u.Size {
		return upload.Info{}, errLostUpload
	}
	return u, err
}

// Probe checks a video's upload and describes its tracks.
func (p *Pipeline) Probe(ctx context.Context, v model.Video) (model.Source, error) {
	// Viewers may have keys of an earlier upload, whose beginning they watched before it failed.
	if err := p.Keys.Drop(ctx, v.ID); err != nil {
		return model.Source{}, err
	}
	u, err := p.completeUpload(ctx, v)
	if err != nil {
		return model.Source{}, err
	}
	sound, err := soundtrack.ParseChoice(u.AudioTracks)
	if err != nil {
		return model.Source{}, err
	}
	src, err := p.Prober.RunWith(ctx, u.Path, sound)
	if src.Card != nil {
		src.Card.Title = v.Title
	}
	return src, err
}

// Plan chooses the renditions and chunks for a source.
func (p *Pipeline) Plan(src model.Source, traced bool) (model.Plan, error) {
	cfg := p.Ladder
	cfg.Traced = traced
	return ladder.Plan(src, cfg)
}

// RunChunk encodes one chunk.
func (p *Pipeline) RunChunk(ctx context.Context, id model.VideoID, plan model.Plan, c model.Chunk, progress func(done, total int)) error {
	defer p.removeLate(ctx, id)
	v, err := p.Catalog.Get(ctx, id)
	if err != nil {
		return err
	}
	path, err := p.source(ctx, v)
	if err != nil {
		return err
	}
	dir := p.chunks(id)
	if plan.AV1Encoder != "" {
		dir = p.av1Chunks(v)
	}
	return p.Transcoder.RunChunk(ctx, encode.Job{Source: path, Dir: dir, Plan: plan, Chunk: c},
		func(at encode.Progress) { progress(at.Done, at.Total) })
}

// On returns a pipeline whose chunks another transcoder makes, such as that of another machine.
func (p *Pipeline) On(t Transcoder) *Pipeline {
	parts := p.Parts
	parts.Transcoder = t
	return &Pipeline{Parts: parts}
}

// Pack encrypts the finished chunks of a video and stores them together with its captions and a poster. If these cannot be
// made, the video has none.
func (p *Pipeline) Pack(ctx context.Context, v model.Video, progress func(done, total int)) (*model.Manifest, error) {
	defer p.removeLate(ctx, v.ID)
	path, err := p.source(ctx, v)
	if err != nil {
		return nil, err
	}
	poster := p.poster(ctx, v)
	captions, err := caption.Read(ctx, p.Sandbox, path, v.Plan.Source)
	if err != nil {
		if ctx.Err() != nil {
			return nil, err
		}
		p.Log.Warn("video has no captions", zap.String("video", string(v.ID)), zap.Error(err))
	}
	packer := pack.Packer{Blobs: content{p.Store, v.ID}, Keys: p.Keys}
	of := model.Replaces{Video: v.ID}
	if v.Replaces != nil {
		of = *v.Replaces
	}
	return p.packRest(ctx, packer, v, pack.Job{Video: of.Video, Cut: of.Cut, FirstWindow: of.FirstWindow, Plan: *v.Plan, Poster: poster,
		Sprites: encode.Sprites(*v.Plan, p.chunks(v.ID), model.VariantA), SpritesB: encode.Sprites(*v.Plan, p.chunks(v.ID), model.VariantB),
		Captions: captions, Progress: progress})
}

// Restore packages an earlier file as the next file of its video. Its segments are not touched.
func (p *Pipeline) Restore(ctx context.Context, old *model.Manifest, as model.Replaces) (*model.Manifest, error) {
	defer p.removeLate(ctx, as.Video)
	have, err := p.Keys.Have(ctx, as.Video, old.KeyWindows)
	if err != nil {
		return nil, err
	}
	if !have {
		return nil, fault.New("origin/ingest/pipeline.Restore", fault.Conflict, "this origin has no content keys for that file")
	}

	if err := p.Keys.Copy(ctx, as.Video, old.FirstWindow, as.FirstWindow, old.KeyWindows-old.FirstWindow); err != nil {
		return nil, err
	}
	return pack.Packer{Blobs: content{p.Store, as.Video}, Keys: p.Keys}.Renumber(ctx, old, as)
}

// BlobsOf returns the store for the blobs of one video.
func (p *Pipeline) BlobsOf(id model.VideoID) pack.Blobs { return content{p.Store, id} }

// content stores the blobs of one video.
type content struct {
	store Store
	video model.VideoID
}

// PutBlob implements origin/media/pack.Blobs.
func (c content) PutBlob(ctx context.Context, r io.Reader) (model.Blob, error) {
	return c.store.PutBlob(ctx, c.video, r)
}

// PutTree implements origin/media/pack.Blobs.
func (c content) PutTree(ctx context.Context, files map[string]model.Blob) (string, error) {
	entries := make([]store.Entry, 0, len(files))
	for path, b := range files {
		entries = append(entries, store.Entry{Path: path, Blob: b})
	}
	return c.store.PutTree(ctx, c.video, entries)
}
