// Package poster selects a video's public poster. The creator's own choice comes first. Without one, a public
// video shows a frame, and a gated video a frame blurred down to its colours, unless the site shows sharp
// thumbnails to everybody.
//
// Edges show the unblurred frame of a gated video only to viewers with access, and IPFS gateways ask this package
// which blocks to withhold. The blurred poster is rendered when an edge first requests it, and stored with the
// video.
package poster

import (
	"bytes"
	"context"
	"io"
	"sync"

	lru "github.com/hashicorp/golang-lru/v2"
	"go.uber.org/zap"
	"golang.org/x/sync/singleflight"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/gate"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/media/pack"
)

const (
	// remembered is the number of videos whose posters are cached.
	remembered = 4096
	// atOnce is how many posters are made at a time: each is a run of ffmpeg.
	atOnce = 2
)

// Catalog reads videos; *catalog.Catalog implements it.
type Catalog interface {
	Get(ctx context.Context, id model.VideoID) (model.Video, error)
	Facts(ctx context.Context, id model.VideoID) (model.PublicVideo, error)
	Revision(ctx context.Context, id model.VideoID) (string, error)
	Sites(ctx context.Context, id model.VideoID) ([]model.Site, error)
	// Listed returns the videos of the home page, without manifests.
	Listed(ctx context.Context) ([]model.Video, error)
	Pictures(ctx context.Context, id model.VideoID) (catalog.Pictures, error)
	Storefront() model.Storefront
	// PutBlurred stores the poster that was made from a frame.
	PutBlurred(ctx context.Context, id model.VideoID, frame string, poster model.Blob) error
}

// Blobs stores data for videos; *store.Store implements it.
type Blobs interface {
	PutBlob(ctx context.Context, owner model.VideoID, r io.Reader) (model.Blob, error)
	Release(ctx context.Context, owner model.VideoID, b model.Blob) error
	Block(ctx context.Context, cid string) ([]byte, error)
	// Tree lists the blocks of a folder, except those below the blobs for which skip returns true.
	Tree(ctx context.Context, root string, skip func(cid string) bool) ([]string, error)
}

// Setter records the poster that a creator chose; *video.Videos implements it.
type Setter interface {
	SetPoster(ctx context.Context, id model.VideoID, poster *model.Blob, frame *model.Frame) (model.Video, error)
}

// Parts are the services that Posters uses. All fields are required.
type Parts struct {
	Catalog Catalog
	Blobs   Blobs
	Setter  Setter
	Keys    pack.Keys
	Box     pack.Runner
	Log     *zap.Logger
}

// Posters chooses and makes posters. It is safe for concurrent use.
type Posters struct {
	Parts
	blurred *lru.Cache[string, model.Blob]          // blurred posters by video and CID of the frame
	public  *lru.Cache[model.VideoID, publicBlocks] // what gateways may serve
	once    singleflight.Group
	turns   chan struct{}

	listing sync.Mutex // guards listed
	listed  map[model.VideoID]listedEntry
}

// New checks the parts and makes the posters of an origin.
func New(parts Parts) (*Posters, error) {
	if parts.Catalog == nil || parts.Blobs == nil || parts.Setter == nil || parts.Keys == nil || parts.Box == nil || parts.Log == nil {
		return nil, fault.New("origin/media/poster.New", fault.Invalid, "a field of Parts is missing")
	}
	p := &Posters{Parts: parts, turns: make(chan struct{}, atOnce), listed: map[model.VideoID]listedEntry{}}
	// lru.New only fails for a size below 1.
	p.blurred, _ = lru.New[string, model.Blob](remembered)
	p.public, _ = lru.New[model.VideoID, publicBlocks](maxPublic)
	return p, nil
}

// Revision implements origin/api/edgeapi.Facts.
func (p *Posters) Revision(ctx context.Context, id model.VideoID) (string, error) {
	return p.Catalog.Revision(ctx, id)
}

// Sites returns the sites whose pages may show a published video.
func (p *Posters) Sites(ctx context.Context, id model.VideoID) ([]model.Site, error) {
	return p.Catalog.Sites(ctx, id)
}

// Facts returns what edges may know about a published video, with the poster for everybody and the frame for viewers with access.
func (p *Posters) Facts(ctx context.Context, id model.VideoID) (model.PublicVideo, error) {
	v, err := p.Catalog.Facts(ctx, id)
	if err != nil {
		return v, fault.Wrap("origin/media/poster.Facts", err)
	}
	return p.withPictures(ctx, v), nil
}

// Unpublished is Facts for a video that is ready, whether it is published or not.
func (p *Posters) Unpublished(ctx context.Context, id model.VideoID) (model.PublicVideo, error) {
	const op = "origin/media/poster.Unpublished"
	v, err := p.Catalog.Get(ctx, id)
	if err != nil {
		return model.PublicVideo{}, fault.Wrap(op, err)
	}
	if v.Manifest == nil || len(v.Gate) == 0 {
		return model.PublicVideo{}, fault.New(op, fault.NotFound, "video %s is not ready", id)
	}
	out := v.Public()
	out.Manifest, out.Offer = v.Manifest, v.Offer
	return p.withPictures(ctx, out), nil
}

// Pictures returns only the gate and the pictures of what Facts returns, without reading the segments. It fails with
// NotFound unless the video is published, completely packaged, and has a frame.
func (p *Posters) Pictures(ctx context.Context, id model.VideoID) (model.PublicVideo, error) {
	const op = "origin/media/poster.Pictures"
	if _, err := p.Catalog.Revision(ctx, id); err != nil { // it is not published
		return model.PublicVideo{}, fault.Wrap(op, err)
	}
	known, err := p.Catalog.Pictures(ctx, id)
	if err != nil {
		return model.PublicVideo{}, fault.Wrap(op, err)
	}
	if known.Frame == nil {
		return model.PublicVideo{}, fault.New(op, fault.NotFound, "video %s has no frame", id)
	}

	v := model.PublicVideo{ID: id, Version: known.Version, Gate: known.Gate, Poster: known.Chosen}
	v.Manifest = &model.Manifest{Poster: known.Frame}
	return p.withPictures(ctx, v), nil
}

// withPictures sets the poster for everybody and the frame for viewers with access.
func (p *Posters) withPictures(ctx context.Context, v model.PublicVideo) model.PublicVideo {
	v.Still = v.Manifest.Poster
	if v.Poster == nil && v.Still != nil {
		blurs := p.blurs(v.Gate)
		v.Poster = p.usual(ctx, v.ID, blurs, *v.Still)
		v.Blurred = v.Poster != nil && blurs
	}
	if v.Still != nil && len(v.Still.Leaves) > 0 {
		v.Still = nil // an edge's gateway can only withhold pictures of a single block
	}
	m := *v.Manifest
	m.Poster = v.Poster
	v.Manifest = &m
	return v
}

// blurs reports whether the automatic poster of a video with this gate is blurred.
func (p *Posters) blurs(rule []byte) bool {
	return !p.Catalog.Storefront().SharpThumbnails && !gate.IsPublic(rule)
}

// usual returns the automatic poster of a video, nil if it cannot be made. A frame that must be blurred is
// never used instead.
func (p *Posters) usual(ctx context.Context, id model.VideoID, blurs bool, frame model.Blob) *model.Blob {
	if !blurs {
		return &frame
	}
	key := string(id) + "/" + frame.CID
	if b, ok := p.blurred.Get(key); ok {
		return &b
	}
	ctx = context.WithoutCancel(ctx) // other callers wait for the same result
	made, err, _ := p.once.Do(key, func() (any, error) {
		if known, err := p.Catalog.Pictures(ctx, id); err == nil && known.Blurred != nil && known.Frame.CID == frame.CID {
			return *known.Blurred, nil
		}
		sharp, err := p.read(ctx, frame)
		if err != nil {
			return nil, err
		}
		blurred, err := pack.Blur(sharp)
		if err != nil {
			return nil, err
		}
		b, err := p.Blobs.PutBlob(ctx, id, bytes.NewReader(blurred))
		if err == nil {
			err = p.Catalog.PutBlurred(ctx, id, frame.CID, b)
		}
		return b, err
	})
	if err != nil {
		p.Log.Warn("gated video has no poster", zap.String("video", string(id)), zap.Error(err))
		return nil
	}
	b := made.(model.Blob)
	p.blurred.Add(key, b)
	return &b
}

func (p *Posters) read(ctx context.Context, b model.Blob) ([]byte, error) {
	var out []byte
	for _, leaf := range b.Blocks() {
		data, err := p.Blobs.Block(ctx, leaf.CID)
		if err != nil {
			return nil, err
		}
		out = append(out, data...)
	}
	return out, nil
}
