package store

import (
	"bytes"
	"context"
	"slices"

	"github.com/ipfs/go-cid"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Share makes a video a holder of all blocks of another one. It may be repeated after a failure.
func (s *Store) Share(ctx context.Context, from, to model.VideoID) error {
	const op = "origin/store.Share"
	if err := checkOwner(op, to); err != nil {
		return err
	}
	prefix := heldBy(from)
	var next []byte
	for {
		if err := ctx.Err(); err != nil {
			return fault.As(op, fault.Unavailable, err)
		}
		var b Batch
		err := s.backend.Scan(prefix, next, func(key, _ []byte) (bool, error) {
			hash := bytes.Clone(key[len(prefix):])
			b.Put = append(b.Put, Pair{Key: heldKey(to, hash)}, Pair{Key: holderKey(hash, to)})
			next = append(bytes.Clone(key), 0) // the first key after this one
			return len(b.Put) < 2*dropBatch, nil
		})
		if err != nil || len(b.Put) == 0 {
			return fault.Wrap(op, err)
		}
		s.mu.RLock()
		err = s.backend.Write(b)
		s.mu.RUnlock()
		if err != nil {
			return fault.Wrap(op, err)
		}
	}
}

// DropTree releases a folder's blocks, except those reachable from the folders and blobs in keep. After a failure,
// blocks may remain until Drop.
func (s *Store) DropTree(ctx context.Context, owner model.VideoID, root string, keep ...string) (deleted int, err error) {
	const op = "origin/store.DropTree"
	if err := checkOwner(op, owner); err != nil {
		return 0, err
	}
	kept := map[cid.Cid]bool{}
	for _, k := range keep {
		all, err := s.below(ctx, k)
		if err != nil {
			return 0, fault.Wrap(op, err)
		}
		for _, c := range all {
			kept[c] = true
		}
	}
	all, err := s.below(ctx, root)
	if err != nil {
		if fault.KindOf(err) == fault.NotFound { // dropped before
			return 0, nil
		}
		return 0, fault.Wrap(op, err)
	}
	all = slices.DeleteFunc(all, func(c cid.Cid) bool { return kept[c] })
	for some := range slices.Chunk(all, dropBatch) {
		if err := ctx.Err(); err != nil {
			return deleted, fault.As(op, fault.Unavailable, err)
		}
		hashes := make([][]byte, len(some))
		for i, c := range some {
			hashes[i] = c.Hash()
		}
		n, err := s.release(owner, hashes)
		deleted += n
		s.metrics.deleted.Add(float64(n))
		if err != nil {
			return deleted, fault.Wrap(op, err)
		}
	}
	return deleted, nil
}

// below returns the CIDs of a blob or folder and of all blocks below it, parents first.
func (s *Store) below(ctx context.Context, root string) ([]cid.Cid, error) {
	c, err := parse("origin/store.below", root)
	if err != nil {
		return nil, err
	}
	all, err := walk(ctx, c, func(ctx context.Context, c cid.Cid) ([]byte, error) {
		b, err := s.reads.Get(ctx, c)
		if err != nil {
			return nil, fromIPLD("origin/store.below", err)
		}
		return b.RawData(), nil
	})
	out := make([]cid.Cid, len(all))
	for i, f := range all {
		out[i] = f.id
	}
	return out, err
}
