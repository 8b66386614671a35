package cache

import "time"

// MemorySize returns how many bytes memory holds, after it has decided what to keep.
func (c *Cache) MemorySize() int64 {
	c.memory.blobs.CleanUp()
	return int64(c.memory.blobs.WeightedSize())
}

// AwaitFills waits until all fills have ended. Readers have the bytes a little earlier than memory
// and disk.
func (c *Cache) AwaitFills() { c.running.Wait() }

// Queued returns how many bytes wait to be written to disk.
func (c *Cache) Queued() int64 { return c.disk.queued.Load() }

// Patient raises the timeout of disk reads for busy machines. Call it before Run.
func (c *Cache) Patient() {
	if c.disk != nil {
		c.disk.timeout = time.Minute
	}
}

// HangDisk makes reads of the disk hang until release is called, and restores their normal
// timeout. No fill may be under way.
func (c *Cache) HangDisk() (release func()) {
	c.disk.timeout = readTimeout
	c.disk.blocks.mu.RLock()
	all := c.disk.blocks.all
	c.disk.blocks.mu.RUnlock()
	for _, g := range all {
		g.reading.Lock()
	}
	return func() {
		for _, g := range all {
			g.reading.Unlock()
		}
	}
}

// Waiting returns how many callers wait for the fill of a blob.
func (c *Cache) Waiting(cid string) int {
	c.mu.Lock()
	f := c.fills[cid]
	c.mu.Unlock()
	if f == nil {
		return 0
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.waiting
}
