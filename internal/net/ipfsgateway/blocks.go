package ipfsgateway

import (
	"context"
	"errors"

	"github.com/ipfs/boxo/blockstore"
	"github.com/ipfs/boxo/namesys"
	"github.com/ipfs/boxo/path"
	blocks "github.com/ipfs/go-block-format"
	"github.com/ipfs/go-cid"
	ipld "github.com/ipfs/go-ipld-format"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
)

// Blocks returns the blocks that are public.
type Blocks interface {
	// Block returns the bytes of a block, NotFound if it is missing or not public. The caller
	// must not change them.
	Block(ctx context.Context, cid string) ([]byte, error)
	// Has reports whether Block would return it, at a lower cost.
	Has(ctx context.Context, cid string) (bool, error)
}

// errUnreadable hides the cause of an error from clients.
var errUnreadable = errors.New("the block cannot be read at the moment")

// readOnly implements boxo's blockstore with Blocks.
type readOnly struct {
	blocks Blocks
	log    *zap.Logger
}

var _ blockstore.Blockstore = readOnly{}

// Get returns a block.
func (r readOnly) Get(ctx context.Context, c cid.Cid) (blocks.Block, error) {
	data, err := r.blocks.Block(ctx, c.String())
	if err != nil {
		return nil, r.publicError(ctx, c, err)
	}
	return blocks.NewBlockWithCid(data, c)
}

// GetSize returns a block's size in bytes.
func (r readOnly) GetSize(ctx context.Context, c cid.Cid) (int, error) {
	b, err := r.Get(ctx, c)
	if err != nil {
		return 0, err
	}
	return len(b.RawData()), nil
}

// Has reports whether a block exists.
func (r readOnly) Has(ctx context.Context, c cid.Cid) (bool, error) {
	there, err := r.blocks.Has(ctx, c.String())
	if err != nil {
		return false, r.publicError(ctx, c, err)
	}
	return there, nil
}

// publicError converts an error to one that boxo handles and that reveals no internals.
func (r readOnly) publicError(ctx context.Context, c cid.Cid, err error) error {
	switch {
	case fault.KindOf(err) == fault.NotFound, fault.KindOf(err) == fault.Invalid: // Invalid: an unsupported kind of CID
		return ipld.ErrNotFound{Cid: c}
	case ctx.Err() != nil:
		return ctx.Err()
	}
	r.log.Error("block could not be read", zap.String("block", c.String()), zap.Error(err))
	return errUnreadable
}

// errReadOnly is returned by the methods that a gateway does not need.
var errReadOnly = fault.New("internal/net/ipfsgateway", fault.Unsupported, "a gateway only reads")

// Put is not supported.
func (r readOnly) Put(context.Context, blocks.Block) error { return errReadOnly }

// PutMany is not supported.
func (r readOnly) PutMany(context.Context, []blocks.Block) error { return errReadOnly }

// DeleteBlock is not supported.
func (r readOnly) DeleteBlock(context.Context, cid.Cid) error { return errReadOnly }

// AllKeysChan is not supported: the list of blocks is not public.
func (r readOnly) AllKeysChan(context.Context) (<-chan cid.Cid, error) { return nil, errReadOnly }

// noNames resolves no names. Boxo's own resolver would look up any DNS name that a client sends.
type noNames struct{ namesys.Publisher }

var errNoNames = fault.New("internal/net/ipfsgateway", fault.Unsupported, "names are not resolved here")

// Resolve is not supported.
func (noNames) Resolve(context.Context, path.Path, ...namesys.ResolveOption) (namesys.Result, error) {
	return namesys.Result{}, errNoNames
}

// ResolveAsync is not supported.
func (noNames) ResolveAsync(context.Context, path.Path, ...namesys.ResolveOption) <-chan namesys.AsyncResult {
	out := make(chan namesys.AsyncResult, 1)
	out <- namesys.AsyncResult{Err: errNoNames}
	close(out)
	return out
}
