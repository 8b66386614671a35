package store

import (
	"bytes"
	"context"
	"slices"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Difference compares the blocks that a video has in two stores, by their hashes.
func (s *Store) Difference(ctx context.Context, to *Store, owner model.VideoID) (missing, extra [][]byte, err error) {
	here, err := s.Hashes(ctx, owner)
	if err != nil {
		return nil, nil, err
	}
	there, err := to.Hashes(ctx, owner)
	if err != nil {
		return nil, nil, err
	}
	for len(here) > 0 || len(there) > 0 {
		order := 0
		switch {
		case len(here) == 0:
			order = 1
		case len(there) == 0:
			order = -1
		default:
			order = bytes.Compare(here[:HashBytes], there[:HashBytes])
		}
		if order < 0 {
			missing = append(missing, here[:HashBytes:HashBytes])
		}
		if order > 0 {
			extra = append(extra, there[:HashBytes:HashBytes])
		}
		if order <= 0 {
			here = here[HashBytes:]
		}
		if order >= 0 {
			there = there[HashBytes:]
		}
	}
	return missing, extra, nil
}

// CopyBlock copies a block of a video to another store, unless it is there, and compares what it reads there with
// the hash. It returns the size of the block. One that is damaged here is Corrupt, a deleted one NotFound.
func (s *Store) CopyBlock(ctx context.Context, to *Store, owner model.VideoID, hash []byte) (size int, sent bool, err error) {
	const op = "origin/store.CopyBlock"
	there, err := to.backend.Has(blockKey(hash))
	if err != nil {
		return 0, false, fault.Wrap(op, err)
	}
	if there {
		if size, err = to.checkBlock(hash); err == nil {
			return size, false, to.write(ctx, Batch{Put: []Pair{{Key: heldKey(owner, hash)}, {Key: holderKey(hash, owner)}}})
		}
		if fault.KindOf(err) != fault.Corrupt {
			return 0, false, fault.Wrap(op, err)
		}
	}
	data, err := s.AppendBlock(nil, hash)
	if err != nil {
		return 0, false, fault.Wrap(op, err)
	}
	if err := to.PutBlocks(ctx, owner, []RawBlock{{hash, data}}); err != nil {
		if fault.KindOf(err) == fault.NotFound { // the bucket, not the block
			err = fault.As(op, fault.Unavailable, err)
		}
		return 0, false, fault.Wrap(op, err)
	}
	if _, err := to.checkBlock(hash); err != nil {
		return 0, false, fault.New(op, fault.Unavailable, "a block cannot be read back after it was stored: %w", err)
	}
	return len(data), true, nil
}

// checkBlock reads a block, compares it with its hash, and returns its size.
func (s *Store) checkBlock(hash []byte) (int, error) {
	data, err := s.AppendBlock(nil, hash)
	return len(data), err
}

// ReleaseBlocks removes a video from the holders of some blocks, and deletes those without another holder.
func (s *Store) ReleaseBlocks(ctx context.Context, owner model.VideoID, hashes [][]byte) error {
	for some := range slices.Chunk(hashes, dropBatch) {
		if err := ctx.Err(); err != nil {
			return fault.As("origin/store.ReleaseBlocks", fault.Unavailable, err)
		}
		if _, err := s.release(owner, some); err != nil {
			return fault.Wrap("origin/store.ReleaseBlocks", err)
		}
	}
	return nil
}
