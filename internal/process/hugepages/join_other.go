//go:build !linux

package hugepages

import "context"

// OnRequest returns false: only Linux has transparent huge pages.
func OnRequest() bool { return false }

// Run waits until ctx ends.
func Run(ctx context.Context) error {
	<-ctx.Done()
	return nil
}
