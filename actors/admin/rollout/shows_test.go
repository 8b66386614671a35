package rollout_test

import (
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/actors/admin/rollout"
	"github.com/streamgate/streamgate/internal/model"
)

func TestARolloutWaitsForShowsUnlessForced(t *testing.T) {
	for force, want := range map[bool]rollout.State{false: rollout.Paused, true: rollout.Done} {
		s := newSimulation(t)
		s.add("origin", "eu", 100, model.OriginRole)
		s.add("edge-1", "eu", 100, model.EdgeRole)
		s.shows = []model.VideoID{"launch"}
		must(t, s.start(rollout.Request{Strategy: rollout.Canary, Force: force}))
		log, p := s.run(10*time.Minute), s.history[0]
		if p.State != want || !force && (!strings.Contains(p.Reason(), "live show launch") || strings.Contains(log, "switch")) {
			t.Errorf("force %t: %s, %s\n%s", force, p.State, p.Reason(), log)
		}
		s.shows = nil
		if log := s.run(10 * time.Minute); s.history[0].State != rollout.Done {
			t.Errorf("after the show:\n%s", log)
		}
	}
}
