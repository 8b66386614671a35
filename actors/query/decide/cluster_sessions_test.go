package decide_test

import (
	"slices"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
)

func TestOriginListsTheSessionsOfAllEdges(t *testing.T) {
	_, _, origin := startCluster(t)
	origin.Send("list film 2")
	l := awaitOutput(origin, "list").Listing
	if len(l.Sessions) != 2 || l.Sessions[1].Session != "edge-1" || l.Sessions[1].Wallet != (model.Wallet{1}) || l.Sessions[1].Node != "edge" ||
		!slices.Equal(l.Truncated, []model.NodeName{"edge"}) || len(l.Missing) != 0 {
		t.Errorf("%+v", l)
	}
	origin.Send("list broken 2")
	if l := awaitOutput(origin, "list").Listing; !slices.Equal(l.Missing, []model.NodeName{"edge"}) {
		t.Errorf("edge with an error: %+v", l)
	}
}

func TestOnlyAnOriginMayListSessions(t *testing.T) {
	watcher, _, _ := startCluster(t)
	watcher.Send("list")
	if l := awaitOutput(watcher, "list").Listing; len(l.Sessions) != 0 || !slices.Equal(l.Missing, []model.NodeName{"edge"}) {
		t.Errorf("asked by a watcher: %+v", l)
	}
}
