package join

import (
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/wait"
)

func TestSecondOriginHasVideosOfItsOwn(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	const public = `{"public":true}`
	first, c := found(t)
	running, unseen := first.publish(public), first.publish(public)
	edge := first.add("--region", "us-east")
	session, err := c.Open(t, edge.edgeURL(), "", running)
	if err != nil {
		t.Fatal(err)
	}

	// The edge asks origins of its region first, so it prefers the new one.
	second := first.add("--roles", "origin", "--region", "us-east")
	second.commandsGoHere()
	other, late := second.publish(public), second.publish(public)
	wait.Eventually(t, "the edge serves a video of the second origin", watch(c, edge, "", other))
	if err := play(t.Context(), c.Viewer(), session); err != nil {
		t.Errorf("the session from before the second origin: %v", err)
	}
	if err := watch(c, edge, "", unseen)(t.Context()); err != nil {
		t.Errorf("a video of the first origin: %v", err)
	}
	for m, videos := range map[*machine][]string{first: {running, unseen}, second: {other, late}} {
		for _, id := range videos {
			m.must("video", "publish", id) // each origin manages all of its videos
		}
	}

	onSecond, err := c.Open(t, edge.edgeURL(), "", other)
	if err != nil {
		t.Fatal(err)
	}
	second.stop()
	if _, err := c.Open(t, edge.edgeURL(), "", late); err == nil || fault.KindOf(err) != fault.Unavailable {
		t.Errorf("a video of an origin that is away: %v", err)
	}
	list, err := c.Viewer().Playlist(t.Context(), onSecond)
	if err == nil { // no lease has its keys, and only its origin can grant one
		err = c.Served(t.Context(), onSecond.URL(list.Segments[0].Path))
	}
	if err != nil {
		t.Errorf("a session whose origin is away: %v", err)
	}
	if err := watch(c, edge, "", unseen)(t.Context()); err != nil {
		t.Errorf("a video of the other origin: %v", err)
	}
	second.serve()
	wait.Eventually(t, "its videos are back", watch(c, edge, "", late))
}
