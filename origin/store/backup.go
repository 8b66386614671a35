package store

import (
	"bytes"
	"context"

	"github.com/ipfs/go-cid"
	"github.com/multiformats/go-multihash"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// HashBytes is the length of a block's multihash.
const HashBytes = 34

// RawBlock is a block with its multihash.
type RawBlock struct{ Hash, Data []byte }

// Hashes returns the multihashes of a video's blocks, one after the other in ascending order. They
// are the same as long as the video has the same content.
func (s *Store) Hashes(ctx context.Context, owner model.VideoID) ([]byte, error) {
	const op = "origin/store.Hashes"
	prefix := heldBy(owner)
	var out []byte
	err := s.backend.Scan(prefix, nil, func(key, _ []byte) (bool, error) {
		if len(key) != len(prefix)+HashBytes {
			return false, fault.New(op, fault.Corrupt, "key %q", key)
		}
		out = append(out, key[len(prefix):]...)
		return true, ctx.Err()
	})
	return out, fault.Wrap(op, err)
}

// AppendBlock appends the data of a block to dst. It always checks the data, whatever Config.Verify says:
// a damaged block is Corrupt, an unknown one NotFound.
func (s *Store) AppendBlock(dst, hash []byte) ([]byte, error) {
	const op = "origin/store.AppendBlock"
	c := cid.NewCidV1(cid.Raw, multihash.Multihash(hash))
	err := s.backend.View(blockKey(hash), func(v []byte) error {
		if err := check(c, v); err != nil {
			return err
		}
		dst = append(dst, v...)
		return nil
	})
	return dst, fault.Wrap(op, err)
}

// putBytes limits the data that PutBlocks writes at once. All of it could be in small blocks, which count
// towards the size of a transaction.
const putBytes = 1 << 20

// PutBlocks stores blocks for a video. A block that does not match its hash is Corrupt. After a failure some
// of them may be stored.
func (s *Store) PutBlocks(ctx context.Context, owner model.VideoID, blocks []RawBlock) error {
	const op = "origin/store.PutBlocks"
	if err := checkOwner(op, owner); err != nil {
		return err
	}
	var b Batch
	size := 0
	for i, block := range blocks {
		if len(block.Hash) != HashBytes || !bytes.HasPrefix(block.Hash, []byte{multihash.SHA2_256, 32}) {
			return fault.New(op, fault.Corrupt, "hash %x", block.Hash)
		}
		if err := check(cid.NewCidV1(cid.Raw, block.Hash), block.Data); err != nil {
			return fault.Wrap(op, err)
		}
		b.Put = append(b.Put, Pair{Key: heldKey(owner, block.Hash)}, Pair{Key: holderKey(block.Hash, owner)}, Pair{Key: blockKey(block.Hash), Value: block.Data})
		size += len(block.Data)
		if i+1 < len(blocks) && size+len(blocks[i+1].Data) <= putBytes {
			continue
		}
		if err := s.write(ctx, b); err != nil {
			return fault.Wrap(op, err)
		}
		b, size = Batch{}, 0
	}
	return nil
}

func (s *Store) write(ctx context.Context, b Batch) error {
	if err := ctx.Err(); err != nil {
		return fault.As("origin/store.write", fault.Unavailable, err)
	}
	s.mu.RLock() // or a drop could delete a block that got a new holder
	defer s.mu.RUnlock()
	return s.backend.Write(b)
}
