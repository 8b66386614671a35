package catalog

// Empty reports whether the catalog has no videos. It reads nothing from disk, and does not wait for the index to load.
func (c *Catalog) Empty() bool {
	if known := c.index.known.Load(); known != nil {
		return len(*known) == 0
	}
	c.index.mu.RLock()
	defer c.index.mu.RUnlock()
	return len(c.index.byID) == 0
}
