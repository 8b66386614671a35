package poster

import (
	"context"
	"encoding/binary"
	"slices"

	"github.com/ipfs/go-cid"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/gate"
)

// maxPublic bounds the videos whose public blocks are cached, at about 120 KB for an hour of 1080p.
const maxPublic = 512

// publicBlocks are the blocks of a video that anybody may fetch, as of a revision of its record.
type publicBlocks struct {
	revision string
	sorted   []fingerprint
}

// fingerprint is the end of a block's hash, so it is the same for all CIDs of the block. It only has to tell the blocks
// of one video apart.
type fingerprint uint64

func fingerprintOf(text string) (fingerprint, error) {
	c, err := cid.Decode(text)
	if err != nil {
		return 0, err
	}
	var end [8]byte
	hash := c.Hash()
	copy(end[:], hash[max(0, len(hash)-len(end)):])
	return fingerprint(binary.BigEndian.Uint64(end[:])), nil
}

// Withheld reports whether a gateway must withhold a block that a published video holds. Only its public poster and its
// current file are served, without the frame if the video is gated. So earlier files and the file that is about to
// replace this one are withheld.
func (p *Posters) Withheld(ctx context.Context, id model.VideoID, text string) (bool, error) {
	const op = "origin/media/poster.Withheld"
	block, err := fingerprintOf(text)
	if err != nil {
		return false, fault.As(op, fault.Invalid, err)
	}
	revision, err := p.Catalog.Revision(ctx, id)
	if err != nil {
		return false, fault.Wrap(op, err)
	}
	known, ok := p.public.Get(id)
	if !ok || known.revision != revision {
		listed, err, _ := p.once.Do("public/"+string(id)+"/"+revision, func() (any, error) {
			return p.listPublic(context.WithoutCancel(ctx), id) // other callers wait for the same result
		})
		if err != nil {
			return false, fault.Wrap(op, err)
		}
		known = publicBlocks{revision, listed.([]fingerprint)}
		p.public.Add(id, known)
	}
	if _, public := slices.BinarySearch(known.sorted, block); public {
		return false, nil
	}

	// The blurred poster is made on demand, and the site's setting changes, both without a new revision.
	pictures, err := p.Catalog.Pictures(ctx, id)
	if err != nil {
		return true, fault.Wrap(op, err)
	}
	posters := blocksOf(pictures.Blurred)
	if pictures.Chosen == nil && p.Catalog.Storefront().SharpThumbnails {
		posters = append(posters, blocksOf(pictures.Frame)...)
	}
	return !slices.Contains(fingerprints(posters), block), nil
}

// listPublic returns the public blocks of a published video, sorted.
func (p *Posters) listPublic(ctx context.Context, id model.VideoID) ([]fingerprint, error) {
	v, err := p.Catalog.Facts(ctx, id)
	if err != nil {
		return nil, err
	}
	var all []string
	inManifest := map[string]bool{}
	for _, b := range blobsOf(v.Manifest) {
		all = append(all, blocksOf(b)...)
		inManifest[b.CID] = true
	}
	if root := v.Manifest.Root; root != "" { // a video that is still transcoded has no folders yet
		folders, err := p.Blobs.Tree(ctx, root, func(cid string) bool { return inManifest[cid] })
		if err != nil {
			return nil, err
		}
		all = append(all, folders...)
	}
	if !gate.IsPublic(v.Gate) {
		frame := blocksOf(v.Manifest.Poster)
		all = slices.DeleteFunc(all, func(cid string) bool { return slices.Contains(frame, cid) })
	}
	out := fingerprints(append(all, blocksOf(v.Poster)...))
	slices.Sort(out)
	return slices.Clone(slices.Compact(out)), nil
}

// blobsOf returns all blobs that a manifest names.
func blobsOf(m *model.Manifest) []*model.Blob {
	if m.Live {
		return nil
	}
	out := []*model.Blob{&m.Master, m.Captioned, m.Poster}
	track := func(playlist *model.Blob, segments []model.Segment) {
		out = append(out, playlist)
		for i := range segments {
			out = append(out, segments[i].Variants()...)
		}
	}
	if m.AV1 != nil {
		out = append(out, &m.AV1.Master)
	}
	for _, r := range m.AllRenditions() {
		out = append(out, &r.Init)
		track(&r.Playlist, r.Segments)
	}
	for _, c := range m.Captions {
		track(&c.Playlist, c.Segments)
	}
	if m.Sprites != nil {
		track(&m.Sprites.Playlist, m.Sprites.Segments)
	}
	return slices.DeleteFunc(out, func(b *model.Blob) bool { return b == nil })
}

// blocksOf returns the CIDs of a blob and of its leaves, none for nil.
func blocksOf(b *model.Blob) []string {
	if b == nil {
		return nil
	}
	out := []string{b.CID}
	for _, leaf := range b.Leaves {
		out = append(out, leaf.CID)
	}
	return out
}

func fingerprints(cids []string) (out []fingerprint) {
	for _, text := range cids {
		if f, err := fingerprintOf(text); err == nil { // the playlists of a growing video have no CID yet
			out = append(out, f)
		}
	}
	return out
}
