package cache

import (
	"context"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Holds reports whether a blob can be read without another node.
func (c *Cache) Holds(blob model.Blob) bool { return c.memory.has(blob.CID) || c.Kept(blob) }

// Kept reports whether all blocks of a blob are on disk.
func (c *Cache) Kept(blob model.Blob) bool {
	for _, leaf := range blob.Blocks() {
		if c.disk == nil || !c.disk.has(leaf.CID) {
			return false
		}
	}
	return true
}

// Keep prefetches a blob and queues it for the disk, even if it comes from another edge.
func (c *Cache) Keep(ctx context.Context, blob model.Blob) error {
	const op = "edge/content/cache.Keep"
	if trouble, _ := c.Trouble(); c.disk == nil || trouble != "" {
		return fault.New(op, fault.Unavailable, "the cache does not use its disk")
	}

	o, _, err := c.join(Prefetching(ctx), blob)
	if err != nil {
		return err
	}
	data, err := o.Bytes(ctx)
	if err != nil {
		return fault.Wrap(op, err)
	}

	c.disk.enqueue(&fill{blob: blob, buf: data})
	return nil
}
