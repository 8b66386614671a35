package archive

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/title"
	"github.com/streamgate/streamgate/internal/media/videometa"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/crypt"
	"github.com/streamgate/streamgate/origin/media/pack"
	"github.com/streamgate/streamgate/origin/store"
)

// tidyWithin is the time limit for cleaning up after a failure or when the caller has left.
const tidyWithin = time.Minute

// Imported is the result of an import.
type Imported struct {
	Video model.Video `json:"video"`
	Keys  bool        `json:"keys"` // this origin has all content keys, so the video can be played
	// Notes tell the creator what was left out.
	Notes []string `json:"notes"`
	// Blocks is the number of blocks in the archive, Known how many of them this origin already had.
	Blocks int `json:"blocks"`
	Known  int `json:"blocks_known"`
}

// Brief returns the result without manifest and plan, which can take up megabytes.
func (i Imported) Brief() Imported {
	i.Video.Manifest, i.Video.Plan = nil, nil
	return i
}

// Import imports an archive for a creator, under the id in the archive or a new one. If the id is taken, it fails with
// Conflict, unless that video has the same content: then it only adds missing keys.
func (a *Archiver) Import(ctx context.Context, r io.Reader, creator string, asNew bool) (Imported, error) {
	if asNew {
		return a.take(ctx, r, creator, newID())
	}
	return a.take(ctx, r, creator, "")
}

// take imports an archive under the id as, or under the archive's own id if as is empty.
func (a *Archiver) take(ctx context.Context, r io.Reader, creator string, as model.VideoID) (Imported, error) {
	const op = "origin/transfer/archive.Import"
	staging := store.ImportOwner + newID()
	defer a.drop(ctx, staging)
	in, err := a.blobs.ImportArchive(ctx, staging, r)
	if err != nil {
		return Imported{}, fault.Wrap(op, err)
	}
	imp := &importer{Archiver: a, in: in}
	if err := imp.read(ctx); err != nil {
		return Imported{}, fault.Wrap(op, err)
	}
	m := imp.video.Manifest
	if as != "" {
		m.Video = as
	}
	release, err := a.claim(m.Video)
	if err != nil {
		return Imported{}, fault.Wrap(op, err)
	}
	defer release()
	out, err := imp.settle(ctx, creator)
	out.Blocks, out.Known = in.Blocks()
	return out, fault.Wrap(op, err)
}

// drop deletes blocks that no video has taken over. Blocks left by a crash are deleted at the next
// start, because no video has the id of their owner.
func (a *Archiver) drop(ctx context.Context, owner model.VideoID) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), tidyWithin)
	defer cancel()
	_, _ = a.blobs.Drop(ctx, owner)
}

// importer is an import in progress.
type importer struct {
	*Archiver
	in      *store.ArchiveImport
	video   videoJSON
	keys    [][crypt.KeyBytes]byte // nil if the archive has none
	viewers []model.Wallet
	notes   []string
}

// read checks the archive. It changes nothing but the import's own blocks.
func (r *importer) read(ctx context.Context) error {
	const op = "origin/transfer/archive.read"
	raw, err := r.in.File(ctx, videoFile, maxVideoFileBytes)
	if err != nil {
		return err
	}
	if raw == nil {
		return fault.New(op, fault.Invalid, "the CAR has no %s, so it is not the archive of a video", videoFile)
	}
	dec := json.NewDecoder(bytes.NewReader(raw))
	if err := dec.Decode(&r.video); err != nil {
		return fault.New(op, fault.Invalid, "%s: %w", videoFile, err)
	}
	if f := r.video.Format; !slices.Contains([]string{format1, format2, format3, format4, format5, format6}, f) {
		return fault.New(op, fault.Unsupported, "the archive has format %.80q, this release reads %q to %q", f, format1, format6)
	}
	if r.video.Title == "" { // videos from files without a name may have none
		r.video.Title = title.Untitled
	}
	if err := r.cfg.CheckTitle(r.video.Title); err != nil {
		return err
	}
	m := r.video.Manifest
	if err := checkManifest(m); err != nil {
		return err
	}
	var entries []store.Entry
	for path, b := range pack.Paths(m) {
		entries = append(entries, store.Entry{Path: path, Blob: b})
	}
	root, err := r.in.Accept(ctx, entries)
	if err != nil {
		return err
	}
	if root != m.Root {
		return fault.New(op, fault.Invalid, "the manifest names root %s, but its blobs have root %s", m.Root, root)
	}
	if err := pack.CheckPlaylists(ctx, m, r.blob); err != nil {
		return err
	}
	if len(r.video.Gate) > 0 {
		if err := r.cfg.CheckGate(r.video.Gate); err != nil {
			r.notes = append(r.notes, "the gate was left out, so set a new one: "+fault.Detail(err))
			r.video.Gate = nil
		}
	}
	described := model.Video{Manifest: m}
	r.video.applyTo(&described)
	if err := videometa.Check(described); err != nil {
		r.notes = append(r.notes, "the description, chapters and metadata were left out: "+fault.Detail(err))
		r.video.creatorDetails = creatorDetails{}
	}
	if err := r.openKeys(ctx); err != nil {
		return err
	}
	return r.openViewers(ctx)
}

// openKeys decrypts the sealed keys, if there are any, and checks them.
func (r *importer) openKeys(ctx context.Context) error {
	sealed, err := r.in.File(ctx, keysName, maxKeysBytes)
	if err != nil || sealed == nil {
		return err
	}
	m := r.video.Manifest
	if r.keys, err = r.Archiver.keys.Open(sealed, m.KeyWindows, m.Root); err != nil {
		return err
	}
	return tryKeys(ctx, m, r.keys, r.blob)
}

// blob reads a blob of the accepted content.
func (r *importer) blob(ctx context.Context, b model.Blob) ([]byte, error) {
	out := make([]byte, 0, b.Size)
	for _, leaf := range b.Blocks() {
		data, err := r.blobs.Block(ctx, leaf.CID)
		if err != nil {
			return nil, err
		}
		out = append(out, data...)
	}
	return out, nil
}

// settle creates the video or completes the one with the same content. The id must be claimed.
func (r *importer) settle(ctx context.Context, creator string) (out Imported, err error) {
	const op = "origin/transfer/archive.settle"
	m := r.video.Manifest
	was, err := r.cat.Get(ctx, m.Video)
	switch {
	case err == nil && (was.Manifest == nil || was.Manifest.Root != m.Root):
		return out, fault.New(op, fault.Conflict, "another video has the id %s: import this one under a new id (new=true)", m.Video)
	case err == nil:
		r.notes = append(r.notes, "the video existed already")
		return r.finish(ctx, was)
	case fault.KindOf(err) != fault.NotFound:
		return out, err
	case r.cat.Has(m.Video):
		return out, fault.New(op, fault.Conflict, "video %s is in the trash: restore it, or delete it permanently first", m.Video)
	}
	if r.cfg.AwaitRemovals != nil {
		r.cfg.AwaitRemovals()
	}

	made := false
	defer func() {
		if !made { // the claim guarantees that nobody else has created a video of this id
			r.drop(ctx, m.Video)
			_ = r.Archiver.keys.Drop(context.WithoutCancel(ctx), m.Video)
		}
	}()
	if err := r.in.AddHolder(ctx, m.Video); err != nil {
		return out, err
	}
	if err := r.Archiver.keys.Keep(ctx, m.Video, r.keys); err != nil {
		return out, err
	}
	v := model.Video{ID: m.Video, Title: r.video.Title, Creator: creator, Gate: r.video.Gate, State: model.Packaged, Source: r.video.Source, Manifest: m}
	r.video.applyTo(&v)
	v.Trace = m.Traced
	if v.AV1Status = m.AV1Status(); m.AV1 != nil {
		v.AV1 = new(true)
	}
	v, err = r.cat.Create(ctx, v)
	if err != nil {
		// A failed write may still have happened: check before deleting anything.
		_, gone := r.cat.Get(context.WithoutCancel(ctx), m.Video)
		made = fault.KindOf(gone) != fault.NotFound || gone == nil
		return out, err
	}
	made = true
	return r.finish(ctx, v)
}

// finish adds missing keys and viewers, and returns the result.
func (r *importer) finish(ctx context.Context, v model.Video) (Imported, error) {
	if err := r.Archiver.keys.Keep(ctx, v.ID, r.keys); err != nil {
		return Imported{}, err
	}
	if err := r.cat.NoteViewers(v.ID, r.viewers); err != nil {
		return Imported{}, err
	}
	have, err := r.Archiver.keys.Have(ctx, v.ID, v.Manifest.KeyWindows)
	if err != nil {
		return Imported{}, err
	}
	if !have {
		r.notes = append(r.notes, "the archive has no keys: the video cannot be played or published until an archive with its keys is imported")
	}
	return Imported{Video: v, Keys: have, Notes: append([]string{}, r.notes...)}, nil
}
