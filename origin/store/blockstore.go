package store

import (
	"context"
	"fmt"

	"github.com/ipfs/boxo/blockservice"
	"github.com/ipfs/boxo/blockstore"
	"github.com/ipfs/boxo/exchange/offline"
	"github.com/ipfs/boxo/ipld/merkledag"
	"github.com/ipfs/boxo/verifcid"
	blocks "github.com/ipfs/go-block-format"
	"github.com/ipfs/go-cid"
	ipld "github.com/ipfs/go-ipld-format"
	"github.com/multiformats/go-multihash"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// adapter is boxo's blockstore interface for a Backend. Blocks written through it belong to owner, a video. Without an
// owner it only reads.
type adapter struct {
	store *Store
	owner model.VideoID
}

var (
	_ blockstore.Blockstore = (*adapter)(nil)
	_ blockstore.Viewer     = (*adapter)(nil)
)

// dag returns the node service through which boxo's importer writes blocks for owner.
func (s *Store) dag(owner model.VideoID) ipld.DAGService {
	bs := blockstore.NewIdStore(&adapter{store: s, owner: owner})
	// Without WriteThrough, blocks that exist already would not reach Put, and owner would not become one of their
	// holders.
	return merkledag.NewDAGService(blockservice.New(bs, offline.Exchange(bs), blockservice.WriteThrough(true)))
}

// parse reads a CID from a request. It accepts only hash functions on boxo's allow list.
func parse(op, text string) (cid.Cid, error) {
	if len(text) > maxCIDLength {
		return cid.Undef, fault.At(op, fault.Invalid, "cid", "the CID is longer than %d characters", maxCIDLength)
	}
	c, err := cid.Decode(text)
	if err != nil {
		return cid.Undef, fault.At(op, fault.Invalid, "cid", "%q is not a CID: %w", text, err)
	}
	if err := verifcid.ValidateCid(verifcid.DefaultAllowlist, c); err != nil {
		return cid.Undef, fault.At(op, fault.Invalid, "cid", "%q: %w", text, err)
	}
	return c, nil
}

// missing turns a NotFound into the error that boxo expects.
func missing(err error, c cid.Cid) error {
	if fault.KindOf(err) == fault.NotFound {
		return ipld.ErrNotFound{Cid: c}
	}
	return err
}

// View calls callback with the block's data, which it must not keep.
func (a *adapter) View(_ context.Context, c cid.Cid, callback func([]byte) error) error {
	err := a.store.backend.View(blockKey(c.Hash()), func(v []byte) error {
		if a.store.verify {
			if err := check(c, v); err != nil {
				return err
			}
		}
		return callback(v)
	})

	if err != nil && fault.KindOf(err) == fault.Corrupt {
		a.store.damaged.note(c)
	}
	return missing(err, c)
}

// check compares a block's data with its CID.
func check(c cid.Cid, data []byte) error {
	got, err := c.Prefix().Sum(data)
	if err != nil {
		return fault.As("origin/store.check", fault.Corrupt, err)
	}
	if !got.Equals(c) {
		return fault.New("origin/store.check", fault.Corrupt, "block %s has the data of %s", c, got)
	}
	return nil
}

// Get returns a copy of the block.
func (a *adapter) Get(ctx context.Context, c cid.Cid) (blocks.Block, error) {
	var data []byte
	err := a.View(ctx, c, func(v []byte) error {
		data = append(make([]byte, 0, len(v)), v...)
		return nil
	})
	if err != nil {
		return nil, err
	}
	return blocks.NewBlockWithCid(data, c)
}

// Has reports whether the block exists.
func (a *adapter) Has(_ context.Context, c cid.Cid) (bool, error) {
	return a.store.backend.Has(blockKey(c.Hash()))
}

// GetSize returns the block's size in bytes.
func (a *adapter) GetSize(_ context.Context, c cid.Cid) (int, error) {
	n, err := a.store.backend.Size(blockKey(c.Hash()))
	return int(n), missing(err, c)
}

// Put stores a block for the adapter's owner.
func (a *adapter) Put(ctx context.Context, b blocks.Block) error {
	_, err := a.put(ctx, b)
	return err
}

// put implements Put, and returns whether the block existed. If it did, only the owner is added, unless the
// bucket may lack its object.
func (a *adapter) put(ctx context.Context, b blocks.Block) (there bool, err error) {
	if a.owner == "" {
		return false, fault.New("origin/store.Put", fault.Internal, "block %s has no owner", b.Cid())
	}
	if err := ctx.Err(); err != nil {
		return false, err
	}
	hash := b.Cid().Hash()
	a.store.mu.RLock() // or a drop could delete the block between Has and Write
	defer a.store.mu.RUnlock()
	batch := Batch{Put: []Pair{{Key: heldKey(a.owner, hash)}, {Key: holderKey(hash, a.owner)}}}
	there, err = a.store.backend.Has(blockKey(hash))
	if err != nil {
		return false, err
	}
	if !there || mayLackObjects(a.store.backend) {
		batch.Put = append(batch.Put, Pair{Key: blockKey(hash), Value: b.RawData()})
		a.store.metrics.stored.Add(float64(len(b.RawData())))
	}
	return there, a.store.backend.Write(batch)
}

// PutMany stores blocks one by one. Together they could exceed the size of a transaction.
func (a *adapter) PutMany(ctx context.Context, bs []blocks.Block) error {
	for _, b := range bs {
		if err := a.Put(ctx, b); err != nil {
			return err
		}
	}
	return nil
}

// DeleteBlock always fails: a block is deleted when its last holder is dropped.
func (a *adapter) DeleteBlock(_ context.Context, c cid.Cid) error {
	return fault.New("origin/store.DeleteBlock", fault.Unsupported, "block %s can only be deleted by dropping its last holder", c)
}

// AllKeysChan lists all blocks as raw CIDs. The channel closes after the last one or when ctx ends.
func (a *adapter) AllKeysChan(ctx context.Context) (<-chan cid.Cid, error) {
	out := make(chan cid.Cid)
	go func() { // ends with ctx or with the scan; boxo's interface has no way to wait for it
		defer close(out)
		_ = a.store.backend.Scan([]byte(blockPrefix), nil, func(key, _ []byte) (bool, error) {
			hash, err := multihash.Cast(append([]byte(nil), key[len(blockPrefix):]...))
			if err != nil {
				return false, fmt.Errorf("key %x: %w", key, err)
			}
			select {
			case out <- cid.NewCidV1(cid.Raw, hash):
				return true, nil
			case <-ctx.Done():
				return false, ctx.Err()
			}
		})
	}()
	return out, nil
}
