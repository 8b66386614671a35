package verdict

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	dto "github.com/prometheus/client_model/go"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

const second = time.Second

func TestGoodReleasePassesAndIsWatchedUntilProven(t *testing.T) {
	inCluster(t, func(c *cluster) {
		_, old := c.old()
		n := c.start("new", model.EdgeRole, "2", faults{})
		n.after(0, "waiting", false)
		n.after(second, "passed", false)
		before := n.requestsOf("origin")
		n.after(85*second, "passed", false)
		if rate := (n.requestsOf("origin") - before) / 85; rate < 15 || rate > watchRate || old.requestsOf("origin") == 0 || n.requestsOf("new") > 0 {
			t.Errorf("%d requests a second; played by %v, the baseline by %v", rate, n.playedBy, old.playedBy)
		}
		n.after(10*second, "proven", false)
		before = n.requestsOf("origin")
		if n.after(time.Minute, "proven", false); n.requestsOf("origin") != before {
			t.Error("the trial goes on")
		}
	})
}

func TestBadReleaseIsFoundWithinEightSeconds(t *testing.T) {
	for name, f := range map[string]faults{"a tenth fails": {failing: 0.1}, "all fail": {failing: 1}, "hangs": {hangs: true}, "hangs at once": {mute: true},
		"spins on a busy machine": {hangs: true, spinning: true, starved: true}, "wrong": {wrong: true}} {
		for _, when := range []string{"at its start", "after it has passed", "alone"} {
			if f.spinning && when == "after it has passed" {
				continue // viewers may be what it works for
			}
			t.Run(name+" "+when, func(t *testing.T) {
				inCluster(t, func(c *cluster) {
					if when != "alone" {
						c.old()
					}
					first := f
					if when == "after it has passed" {
						first = faults{}
					}
					n := c.start("new", model.EdgeRole, "2", first)
					if when == "after it has passed" {
						n.after(10*second, "passed", false)
						n.set(f)
					}
					if n.after(8*second, "failed", when != "alone"); n.ports.Record.Stage() != model.TrialWaiting {
						t.Error("the next start would skip the trial")
					}
				})
			})
		}
	}
}

func TestBusyMachineDoesNotHideAHang(t *testing.T) {
	inCluster(t, func(c *cluster) {
		c.old()
		c.start("new", model.EdgeRole, "2", faults{hangs: true, slowBeforeHang: true}).after(8*second, "failed", true)
	})
}

func TestGoodReleaseIsNotBlamedForItsSurroundings(t *testing.T) {
	for name, f := range map[string]struct{ candidate, baseline, observer faults }{
		"its machine is busy":    {candidate: faults{hangs: true, starved: true}},
		"the old edge fails too": {candidate: faults{failing: 0.5}, baseline: faults{failing: 0.5}},
		"all machines are busy":  {candidate: faults{hangs: true}, baseline: faults{hangs: true}, observer: faults{starved: true}},
	} {
		t.Run(name, func(t *testing.T) {
			inCluster(t, func(c *cluster) {
				origin, old := c.old()
				origin.set(f.observer)
				old.set(f.baseline)
				n := c.start("new", model.EdgeRole, "2", f.candidate)
				n.after(8*second, "inconclusive", false)
				n.after(30*second, "inconclusive", false)
				c.with(func() { n.faults, old.faults = faults{}, faults{} })
				n.after(5*second, "passed", false)
			})
		})
	}
}

func TestBusyObserverWithoutBaselineDecidesNothing(t *testing.T) {
	inCluster(t, func(c *cluster) {
		c.start("origin", model.OriginRole, "1", faults{starved: true})
		c.start("new", model.EdgeRole, "2", faults{hangs: true}).after(30*second, "inconclusive", false)
	})
}

func TestReleasePassesBehindAFirewall(t *testing.T) {
	for _, f := range []faults{{noUDP: true}, {deaf: true}} {
		inCluster(t, func(c *cluster) {
			c.old()
			n := c.start("new", model.EdgeRole, "2", f)
			n.after(6*second, "passed", false)
			n.after(2*time.Minute, "proven", false)
		})
	}
}

func TestReleaseThatBreaksHTTP3FailsIfItWorkedBefore(t *testing.T) {
	inCluster(t, func(c *cluster) {
		origin, old := c.old()
		origin.observer.playOnce(c.ctx, old.self)
		c.start("old", model.EdgeRole, "2", faults{noUDP: true}).after(8*second, "failed", true)
	})
}

func TestEdgeThatStopsAnsweringIsMarkedDownWithoutItsHelp(t *testing.T) {
	inCluster(t, func(c *cluster) {
		c.old()
		n := c.start("new", model.EdgeRole, "2", faults{})
		n.after(5*second, "passed", false)
		n.set(faults{deaf: true})
		n.after(9*second, "passed", true)
		n.set(faults{})
		n.after(9*second, "passed", false)
	})
}

func TestErrorsAreRetriedButWrongAnswersAreFinal(t *testing.T) {
	for want, f := range map[string]faults{"passed": {failing: 1}, "failed": {wrong: true}} {
		inCluster(t, func(c *cluster) {
			c.old()
			n := c.start("new", model.EdgeRole, "2", f)
			n.after(5*second, "failed", true)
			n.set(faults{})
			n.after(50*second, "failed", true)
			n.after(15*second, want, want == "failed")
		})
	}
}

func TestErrorsForRealViewersFailARelease(t *testing.T) {
	inCluster(t, func(c *cluster) {
		c.old()
		c.start("new", model.EdgeRole, "2", faults{viewerErrorsEachSecond: 2}).after(8*second, "failed", true)
	})
}

func TestOtherRolesMustStartAndKeepAnswering(t *testing.T) {
	inCluster(t, func(c *cluster) {
		n := c.start("origin", model.OriginRole, "2", faults{unready: "broken"})
		n.after(20*second, "waiting", false)
		n.set(faults{checkProblem: "refused"})
		n.after(20*second, "waiting", false)
		n.set(faults{})
		n.after(second, "passed", false)
		n.set(faults{checkProblem: "500"})
		n.after(3*second, "failed", false)
	})
}

func TestFreshNodeOfAKnownVersionIsProvenAtOnce(t *testing.T) {
	for version, want := range map[string]string{"1": "proven", "2": "waiting"} {
		inCluster(t, func(c *cluster) {
			c.old()
			r, _ := OpenRecord(filepath.Join(t.TempDir(), "trial.json"), version, true)
			if c.startWith("fresh", model.EdgeRole, version, faults{}, r).after(0, want, false); string(r.Stage()) != want {
				t.Errorf("its next start is %s", r.Stage())
			}
		})
	}
}

func TestOnlyObserversDecideAndOnlyAboutThisProcess(t *testing.T) {
	inCluster(t, func(c *cluster) {
		origin, old := c.old()
		watcher, n := c.start("watcher", model.WatcherRole, "1", faults{}), c.start("new", model.EdgeRole, "2", faults{})
		for from, want := range map[*fakeNode]fault.Kind{watcher: fault.Forbidden, old: fault.Forbidden, origin: fault.Conflict} {
			m := &v1.VerdictRequest{Incarnation: n.self.Incarnation, Stage: "failed"}
			if from == origin {
				m.Incarnation--
			}
			if _, err := from.Ask(c.ctx, n.self, Actor, m); fault.KindOf(err) != want {
				t.Errorf("from %s: %v, want %v", from.self.Name, err, want)
			}
		}
		n.after(second, "passed", false)
		if _, err := tell(c.ctx, origin, old.self, failed("late")); err != nil || old.candidate.state().Stage != model.TrialProven {
			t.Errorf("a proven edge took a verdict: %v", err)
		}
	})
}

func TestRoutinePlaysMeasureAvailability(t *testing.T) {
	inCluster(t, func(c *cluster) {
		origin := c.start("origin", model.OriginRole, "1", faults{})
		var inService []model.Node
		c.running.Go(func() {
			_ = origin.observer.PlayRoutinely(c.ctx, func() (out []model.Node) { c.with(func() { out = slices.Clone(inService) }); return out })
		})
		time.Sleep(routineEvery / 2)
		next := func(what, want string, edges ...model.Node) {
			c.with(func() { inService = edges })
			time.Sleep(2 * routineEvery)
			var good, bad dto.Metric
			_, _ = origin.ports.Metrics.plays.WithLabelValues("good").Write(&good), origin.ports.Metrics.plays.WithLabelValues("bad").Write(&bad)
			if got := fmt.Sprint(good.GetCounter().GetValue(), bad.GetCounter().GetValue()); got != want {
				t.Errorf("%s: good and bad plays %s, want %s", what, got, want)
			}
		}
		next("never had edges", "0 0")
		a, b := c.start("a", model.EdgeRole, "1", faults{noUDP: true}), c.start("b", model.EdgeRole, "1", faults{wrong: true})
		next("one of two is bad", "1 1", a.self, b.self)
		b.after(0, "proven", false)
		c.with(func() { delete(c.nodes, "a"); delete(c.nodes, "b"); c.publish() })
		next("all edges gone", "1 3")
	})
}

func TestRecordSaysWhichVersionsAreNew(t *testing.T) {
	file := filepath.Join(t.TempDir(), "trial.json")
	if err := os.WriteFile(file, []byte("{damaged"), 0o600); err != nil {
		t.Fatal(err)
	}
	const waiting, passed, proven, failed = model.TrialWaiting, model.TrialPassed, model.TrialProven, model.TrialFailed
	for i, s := range []struct {
		version      string
		starts, ends model.TrialStage
	}{{"1", waiting, passed}, {"1", proven, proven}, {"2", waiting, waiting}, {"2", waiting, failed}, {"2", waiting, passed},
		{"1", proven, proven}, {"2", waiting, passed}, {"2", proven, failed}, {"2", waiting, waiting}, {"1", proven, proven}} {
		r, err := OpenRecord(file, s.version, false)
		if err != nil || r.Stage() != s.starts {
			t.Fatalf("start %d, of version %s: %s, %v; want %s", i, s.version, r.Stage(), err, s.starts)
		}
		if err := r.note(s.ends); err != nil {
			t.Fatal(err)
		}
	}
}

func member(name model.NodeName, role model.Role, region, version string, stage model.TrialStage) model.Node {
	return model.Node{Name: name, Roles: []model.Role{role}, Region: region, Version: version, Trial: stage}
}

func TestObserverIsTheBestNodeInService(t *testing.T) {
	edge := member("new", model.EdgeRole, "eu", "2", model.TrialWaiting)
	best := []model.Node{member("near", model.DNSRole, "eu", "1", model.TrialProven), member("far", model.OriginRole, "us", "1", model.TrialProven),
		member("edge", model.EdgeRole, "eu", "2", model.TrialPassed)}
	unable := []model.Node{edge, member("failed", model.OriginRole, "eu", "2", model.TrialFailed),
		member("watcher", model.WatcherRole, "eu", "1", model.TrialProven)}
	for i, want := range []model.NodeName{"near", "far", "edge", ""} {
		if got, _ := observerOf(slices.Concat(unable, best[i:]), edge); got.Name != want {
			t.Errorf("observer %q, want %q", got.Name, want)
		}
	}
}

func TestVersionOfAFreshEdgeIsNewUnlessAnEdgeServesIt(t *testing.T) {
	self := member("self", model.EdgeRole, "", "2", model.TrialWaiting)
	edge := func(version string, stage model.TrialStage) model.Node {
		return member("e", model.EdgeRole, "", version, stage)
	}
	origin := member("o", model.OriginRole, "", "2", model.TrialProven)
	for name, c := range map[string]struct {
		others []model.Node
		want   bool
	}{
		"a new cluster":          {[]model.Node{origin, edge("2", model.TrialWaiting)}, false},
		"only an origin runs it": {[]model.Node{origin, edge("1", "")}, true},
		"an edge serves it":      {[]model.Node{edge("1", model.TrialProven), edge("2", model.TrialPassed)}, false},
		"another one waits too":  {[]model.Node{edge("1", model.TrialProven), edge("2", model.TrialWaiting)}, true},
		"it has failed":          {[]model.Node{edge("2", model.TrialPassed), edge("2", model.TrialFailed)}, true},
	} {
		if got := isNewIn(append(c.others, self), self); got != c.want {
			t.Errorf("%s: new %v", name, got)
		}
	}
}
