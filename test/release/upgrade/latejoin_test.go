package upgrade

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/viewer"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// checkOver verifies that a page is told to start over instead of requesting keys in vain: at this
// edge, its session has expired.
func (p proofs) checkOver(t *testing.T, s *site, edge string) {
	t.Helper()
	wait.Eventually(t, "session of the released build has expired at "+edge, func(ctx context.Context) error {
		info, err := s.Viewer().Info(ctx, p.session.At(edge))
		if fault.KindOf(err) == fault.Expired || err == nil && info.State == model.Expired {
			return nil
		}
		return fmt.Errorf("%s %s: %v", info.State, info.Reason, err)
	})
}

// A forgotten machine starts in a cluster whose upgrade has finished.
func TestEdgeOfTheFirstReleaseJoiningLateIsRefusedWithAReason(t *testing.T) {
	was, now := builds(t)
	if was.name != firstRelease {
		t.Skip("`cluster finish-upgrade` only locks out edges of the first release")
	}
	s := start(t, was, now)
	late, other := s.Edges[1], s.Edges[0]
	old := s.proofs(t, other, s.season)
	for _, node := range []string{"origin-1", watcherName, "edge-1", "edge-2"} {
		s.run(t, node, now)
	}
	s.settle(t)
	for _, edge := range s.Edges { // each continues the session, whose ticket contains no login
		if err := old.show(t, s, edge)["ticket"]; err != nil {
			t.Errorf("before the upgrade was finished, at %s: %v", edge, err)
		}
	}
	s.finish(t, old)
	s.login = s.Login(t, other, s.guest)
	fresh := s.proofs(t, other, s.season)
	s.run(t, "edge-2", was)
	s.settle(t)
	if said := fresh.show(t, s, late)["ticket"]; viewer.Status(said) != http.StatusNotFound {
		t.Errorf("a ticket of the new build at an edge of the first release: %v", said)
	}
	p := s.proofs(t, late, s.season)
	if said := p.show(t, s, late)["ticket"]; viewer.Status(said) != http.StatusForbidden || !strings.Contains(said.Error(), "cluster finish-upgrade") {
		t.Errorf("a key at an edge of the first release: %v", said)
	}
	said := p.show(t, s, other)
	if fault.KindOf(said["login"]) != fault.Unauthorized || viewer.Status(said["ticket"]) != http.StatusUnauthorized || fault.KindOf(said["ticket"]) != fault.Expired {
		t.Errorf("a session from an edge of the first release, at another edge: %v", said)
	}
	s.run(t, "edge-2", now)
	s.settle(t)
	if err := fresh.show(t, s, late)["ticket"]; err != nil {
		t.Errorf("after that edge was upgraded: %v", err)
	}
}
