//go:build !linux

package gctune

// UseHugePages does nothing: only Linux has transparent huge pages.
func UseHugePages(uint64) error { return nil }
