package store

import (
	"context"
	"slices"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Rows of the database: each block, and its holders in both directions. All hashes are sha2-256 multihashes of the same
// length, so no key of one row is a prefix of another.
const (
	blockPrefix  = "b/" // b/<multihash>          -> bytes
	holderPrefix = "m/" // m/<multihash><video>   -> nothing
	heldPrefix   = "o/" // o/<video>/<multihash>  -> nothing
)

// dropBatch is how many blocks Drop deletes at a time under the lock, so that other videos' writes wait only for
// milliseconds.
const dropBatch = 64

func blockKey(hash []byte) []byte { return append([]byte(blockPrefix), hash...) }

func holderKey(hash []byte, owner model.VideoID) []byte {
	return append(append([]byte(holderPrefix), hash...), owner...)
}

func heldBy(owner model.VideoID) []byte { return []byte(heldPrefix + string(owner) + "/") }

func heldKey(owner model.VideoID, hash []byte) []byte { return append(heldBy(owner), hash...) }

// Drop removes a video as a holder, and deletes the blocks that no other video holds. It returns the number of deleted
// blocks. It may be repeated after a failure, and called for a video without blocks.
func (s *Store) Drop(ctx context.Context, owner model.VideoID) (deleted int, err error) {
	const op = "origin/store.Drop"
	if err := checkOwner(op, owner); err != nil {
		return 0, err
	}
	// Each batch begins after the last one, because a scan is slowed down by the deleted rows that it passes.
	for from := heldBy(owner); from != nil && !s.keeps(owner); {
		if err := ctx.Err(); err != nil {
			return deleted, fault.As(op, fault.Unavailable, err)
		}

		var hashes [][]byte
		if hashes, from, err = s.held(owner, from); err != nil || len(hashes) == 0 {
			return deleted, fault.Wrap(op, err)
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

// Release is Drop for a single blob. It also releases blocks that the blob shares with other blobs of the same video, so
// the caller must know that there are none.
func (s *Store) Release(ctx context.Context, owner model.VideoID, b model.Blob) error {
	const op = "origin/store.Release"
	if err := checkOwner(op, owner); err != nil {
		return err
	}
	if err := ctx.Err(); err != nil {
		return fault.As(op, fault.Unavailable, err)
	}
	var hashes [][]byte
	for _, leaf := range slices.Concat(b.Leaves, []model.Leaf{{CID: b.CID}}) {
		c, err := parse(op, leaf.CID)
		if err != nil {
			return err
		}
		hashes = append(hashes, c.Hash())
	}
	n, err := s.release(owner, hashes)
	s.metrics.deleted.Add(float64(n))
	return fault.Wrap(op, err)
}

// held returns some blocks of a video, beginning at a key, and the key of the next ones; nil after the last.
func (s *Store) held(owner model.VideoID, from []byte) (hashes [][]byte, next []byte, err error) {
	prefix := heldBy(owner)
	err = s.backend.Scan(prefix, from, func(key, _ []byte) (bool, error) {
		if len(hashes) == dropBatch {
			next = slices.Clone(key)
			return false, nil
		}
		hashes = append(hashes, slices.Clone(key[len(prefix):]))
		return true, nil
	})
	return hashes, next, err
}

func (s *Store) keeps(owner model.VideoID) bool { return s.keep != nil && s.keep(owner) }

// release removes owner from the holders of some blocks, and deletes those that have no other holder.
func (s *Store) release(owner model.VideoID, hashes [][]byte) (deleted int, err error) {
	if s.keeps(owner) {
		return 0, nil
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	var b Batch
	for _, h := range hashes {
		shared, err := s.heldByAnother(owner, h)
		if err != nil {
			return 0, err
		}
		b.Delete = append(b.Delete, heldKey(owner, h), holderKey(h, owner))
		if !shared {
			b.Delete = append(b.Delete, blockKey(h))
			deleted++
		}
	}
	if err := s.backend.Write(b); err != nil {
		return 0, err
	}
	return deleted, nil
}

func (s *Store) heldByAnother(owner model.VideoID, hash []byte) (shared bool, err error) {
	prefix := holderKey(hash, "")
	err = s.backend.Scan(prefix, nil, func(key, _ []byte) (bool, error) {
		shared = string(key[len(prefix):]) != string(owner)
		return !shared, nil
	})
	return shared, err
}

// maxHolders is the limit for Holders: all videos with the same encoding may share an init segment.
const maxHolders = 256

// Holders returns the videos that hold a block, none for an unknown block. A malformed CID is Invalid.
func (s *Store) Holders(_ context.Context, text string) (owners []model.VideoID, err error) {
	const op = "origin/store.Holders"
	c, err := parse(op, text)
	if err != nil {
		return nil, err
	}
	prefix := holderKey(c.Hash(), "")
	err = s.backend.Scan(prefix, nil, func(key, _ []byte) (bool, error) {
		owners = append(owners, model.VideoID(key[len(prefix):]))
		return len(owners) < maxHolders, nil
	})
	return owners, fault.Wrap(op, err)
}

// folderLister is a Backend that lists what is between a prefix and the next slash in its keys.
type folderLister interface {
	Folders(prefix []byte) ([]string, error)
}

// Owners returns the videos that hold blocks. At start the origin drops those that are not in its catalog, which a crash
// left behind.
func (s *Store) Owners(ctx context.Context) ([]model.VideoID, error) {
	var owners []model.VideoID
	rows := s.backend
	if o, ok := rows.(*Objects); ok {
		rows = o.rows
	}
	if f, ok := rows.(folderLister); ok {
		names, err := f.Folders([]byte(heldPrefix))
		for _, name := range names {
			owners = append(owners, model.VideoID(name))
		}
		return owners, fault.Wrap("origin/store.Owners", err)
	}
	var from []byte
	for {
		if err := ctx.Err(); err != nil {
			return nil, fault.As("origin/store.Owners", fault.Unavailable, err)
		}
		next, err := s.ownerFrom(from)
		if err != nil {
			return nil, fault.Wrap("origin/store.Owners", err)
		}
		if next == "" {
			return owners, nil
		}
		owners = append(owners, next)
		from = []byte(heldPrefix + string(next) + string(rune('/'+1))) // after all its blocks
	}
}

// ownerFrom returns the first owner at or after a key.
func (s *Store) ownerFrom(from []byte) (owner model.VideoID, err error) {
	err = s.backend.Scan([]byte(heldPrefix), from, func(key, _ []byte) (bool, error) {
		rest := key[len(heldPrefix):]
		for i, c := range rest {
			if c == '/' {
				owner = model.VideoID(rest[:i])
				return false, nil
			}
		}
		return false, fault.New("origin/store.ownerFrom", fault.Corrupt, "bad key %q", key)
	})
	return owner, err
}
