package catalog

import (
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// defaultMaxRecords stops a runaway script. The records are the creators' own and never expire, so it is far above
// any library. Concurrent requests can exceed it by a few.
const defaultMaxRecords = 1_000_000

// roomForVideo fails with TooMany if the catalog is full. A video's file can be replaced even then.
func (c *Catalog) roomForVideo(v model.Video) error {
	c.index.mu.RLock()
	defer c.index.mu.RUnlock()
	if v.Replaces != nil {
		return nil
	}
	return c.room(len(c.index.byID), "videos: delete some, or add an origin")
}

// roomIn fails with TooMany if a bucket is full. What names its records, and says what to do.
func (c *Catalog) roomIn(b *kv.Bucket, what string) error {
	n := 0
	if err := b.Sizes(func([]byte, int64) { n++ }); err != nil {
		return fault.Wrap("origin/catalog.roomIn", err)
	}
	return c.room(n, what)
}

func (c *Catalog) room(n int, what string) error {
	if n < c.cfg.MaxRecords {
		return nil
	}
	return fault.New("origin/catalog.room", fault.TooMany, "this origin has reached its limit of %d %s", c.cfg.MaxRecords, what)
}
