package edge

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/streamgate/streamgate/actors/admin/verdict"
	"github.com/streamgate/streamgate/internal/model"
)

func TestStartingEdgeServesOnceItHasPassedAndCanDecide(t *testing.T) {
	const ms = time.Millisecond
	for name, c := range map[string]struct{ passes, decides, want time.Duration }{
		"both at once":           {0, 0, 0},
		"the trial is slower":    {900 * ms, 70 * ms, 900 * ms},
		"the chain is slower":    {900 * ms, 2000 * ms, 2000 * ms},
		"the chain is not there": {0, time.Hour, clusterWait},
	} {
		synctest.Test(t, func(t *testing.T) {
			began, standing := time.Now(), verdict.NewStanding(model.TrialWaiting)
			s := startingEdge{standing, make(chan struct{})}
			time.AfterFunc(c.passes, func() { standing.Set(model.Trial{Stage: model.TrialPassed}) })
			go func() { _ = s.run(t.Context(), func() bool { return time.Since(began) >= c.decides }) }()
			for trial, changed := s.Trial(); !trial.Stage.InService(); trial, changed = s.Trial() {
				<-changed
			}
			if got := time.Since(began); got != c.want {
				t.Errorf("%s: in service after %v, want %v", name, got, c.want)
			}
		})
	}
}
