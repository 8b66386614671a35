// Package gateway decides which blocks the origin's IPFS gateway serves to everyone: those of the
// current files of published videos, except the unencrypted frame of a gated video. Segments are encrypted.
package gateway

import (
	"context"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Store reads blocks and the videos that they belong to; *store.Store implements it.
type Store interface {
	Holders(ctx context.Context, cid string) ([]model.VideoID, error)
	Block(ctx context.Context, cid string) ([]byte, error)
}

// Catalog fails with NotFound for a video that is not published; *catalog.Catalog implements it.
type Catalog interface {
	Published(ctx context.Context, id model.VideoID) error
}

// Posters reports whether a block of a published video is not for everyone; *poster.Posters implements it.
type Posters interface {
	Withheld(ctx context.Context, id model.VideoID, cid string) (bool, error)
}

// Blocks serves the public blocks. It implements internal/net/ipfsgateway.Blocks.
type Blocks struct {
	Store   Store
	Catalog Catalog
	Posters Posters
}

// Has reports whether a block is public: at least one published video has it and does not withhold
// it.
func (b Blocks) Has(ctx context.Context, cid string) (bool, error) {
	videos, err := b.Store.Holders(ctx, cid)
	if err != nil {
		return false, err
	}
	for _, id := range videos {
		withheld := false
		err := b.Catalog.Published(ctx, id)
		if err == nil {
			withheld, err = b.Posters.Withheld(ctx, id, cid)
		}
		switch {
		case err == nil && !withheld:
			return true, nil
		case err != nil && fault.KindOf(err) != fault.NotFound:
			return false, err
		}
	}
	return false, nil
}

// Block returns a block, or NotFound if it is not public.
func (b Blocks) Block(ctx context.Context, cid string) ([]byte, error) {
	public, err := b.Has(ctx, cid)
	if err != nil {
		return nil, err
	}
	if !public {
		return nil, fault.New("origin/store/gateway", fault.NotFound, "no published video has block %s", cid)
	}
	return b.Store.Block(ctx, cid)
}
