package harness

import (
	"context"
	"fmt"
	"testing"

	"github.com/streamgate/streamgate/test/harness/wait"
)

// Sum adds up the series of a node whose names have a prefix.
func (c *Cluster) Sum(t testing.TB, node, prefix string) float64 {
	t.Helper()
	a, err := c.Get(t.Context(), c.Admin[node]+"/metrics")
	if err != nil {
		t.Fatal(err)
	}
	return ParseMetrics(a.Body).Sum(prefix)
}

// PlayFirst fetches the first segment and its key.
func (c *Cluster) PlayFirst(ctx context.Context, s Session) error {
	list, err := c.Viewer().Playlist(ctx, s)
	if err == nil {
		_, err = c.Viewer().Play(ctx, s, list.Segments[0])
	}
	return err
}

// AwaitRechecks waits until an edge has made so many more rechecks.
func (c *Cluster) AwaitRechecks(t testing.TB, edge string, more float64) {
	t.Helper()
	const metric = "streamgate_session_rereads_total"
	want := c.Sum(t, edge, metric) + more
	wait.Eventually(t, "rechecks at "+edge, func(context.Context) error {
		if n := c.Sum(t, edge, metric); n < want {
			return fmt.Errorf("%v of %v", n, want)
		}
		return nil
	})
}
