package store

import (
	"context"

	"github.com/ipfs/go-cid"

	"github.com/streamgate/streamgate/internal/fault"
)

// Tree returns the CIDs of a folder and of the blocks below it. It lists the blobs for which skip returns true without
// reading them, so their leaves are left out.
func (s *Store) Tree(ctx context.Context, root string, skip func(cid string) bool) ([]string, error) {
	const op = "origin/store.Tree"
	c, err := parse(op, root)
	if err != nil {
		return nil, err
	}
	all, err := walk(ctx, c, func(ctx context.Context, c cid.Cid) ([]byte, error) {
		if skip(c.String()) {
			return nil, nil // decodes as a node without links
		}
		return s.Block(ctx, c.String())
	})
	out := make([]string, len(all))
	for i, b := range all {
		out[i] = b.id.String()
	}
	return out, fault.Wrap(op, err)
}
