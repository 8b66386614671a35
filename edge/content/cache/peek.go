package cache

import (
	"context"

	"github.com/streamgate/streamgate/internal/fault"
)

// Peek returns a block that the cache has, or fails with NotFound. It may be a raw block, or the
// root of a blob of several blocks that this process filled. Peek starts no fill and does not
// count as a request, so that anonymous readers do not influence what the cache keeps for viewers.
func (c *Cache) Peek(ctx context.Context, cid string) ([]byte, error) {
	const op = "edge/content/cache.Peek"
	want, err := digest(cid)
	if err != nil {
		if data := c.root(cid); data != nil {
			return data, nil
		}
		return nil, fault.New(op, fault.NotFound, "block %s is not in the cache", cid)
	}
	if data := c.memory.peek(cid); data != nil {
		return data, nil
	}
	if data := c.leaf(cid); data != nil {
		return data, nil
	}
	if c.disk != nil {
		if data := c.disk.peek(ctx, cid, want); data != nil {
			return data, nil
		}
	}
	return nil, fault.New(op, fault.NotFound, "block %s is not in the cache", cid)
}

// Has reports whether the cache has a block. A block on disk may still turn out to be corrupt.
func (c *Cache) Has(_ context.Context, cid string) (bool, error) {
	if _, err := digest(cid); err != nil {
		return c.hasRoot(cid), nil //nolint:nilerr // not the CID of a raw block
	}
	return c.memory.has(cid) || c.leaf(cid) != nil || c.disk != nil && c.disk.has(cid), nil
}
