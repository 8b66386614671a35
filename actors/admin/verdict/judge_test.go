package verdict

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// answers returns good requests, followed by fast failures.
func answers(good, bad int) []model.TrialRequest {
	return slices.Concat(slices.Repeat([]model.TrialRequest{{Step: "key", Protocol: "h2"}}, good),
		slices.Repeat([]model.TrialRequest{{Step: "key", Protocol: "h2", Problem: "key: 500"}}, bad))
}

func timeouts(n int) []model.TrialRequest {
	return slices.Repeat([]model.TrialRequest{{Step: "key", Protocol: "h2", Took: 2 * time.Second, Problem: "key: no answer"}}, n)
}

func (v verdict) String() string {
	switch {
	case v.wrong:
		return "wrong"
	case v.Inconclusive:
		return "inconclusive"
	}
	return string(v.Stage)
}

func TestJudge(t *testing.T) {
	clean, faulty, hung := round{requests: answers(200, 0)}, round{requests: answers(50, 3)}, round{requests: timeouts(4)}
	wrong := []model.TrialRequest{{Problem: "wrong bytes", Wrong: true, Took: time.Minute}}
	common := round{requests: answers(50, 3), baseline: answers(50, 3)}
	starved, frozen := round{requests: timeouts(8), starved: "busy"}, round{requests: timeouts(4), unresponsive: true}
	viewers := func(requests, errors, baseline uint64) round {
		return round{requests: clean.requests, viewers: Counts{requests, errors}, baselineViewers: Counts{100, baseline}}
	}
	for name, c := range map[string]struct {
		rounds []round
		want   string
	}{
		"200 requests pass":                {[]round{{requests: answers(199, 0)}, {requests: answers(1, 0)}}, "waiting passed"},
		"silence never passes":             {[]round{{}, {baseline: clean.requests}}, "waiting waiting"},
		"one failure is tolerated":         {[]round{{requests: answers(199, 1)}}, "passed"},
		"four failures need more evidence": {[]round{{requests: answers(98, 2)}, {requests: answers(98, 2)}, clean}, "waiting waiting passed"},
		"five failures":                    {[]round{faulty, {requests: answers(50, 2), baseline: answers(50, 1)}}, "waiting failed"},
		"old failures leave the window":    {[]round{faulty, clean, faulty}, "waiting passed waiting"},
		"one burst of failures":            {[]round{{requests: answers(0, 8)}, clean}, "waiting passed"},
		"nothing excuses a wrong answer":   {[]round{{requests: wrong, baseline: wrong, starved: "busy", full: true}, clean}, "wrong wrong"},
		"the baseline fails too":           {[]round{common, common, {requests: answers(1, 0), baseline: clean.requests}, clean}, "waiting inconclusive inconclusive passed"},
		"only the baseline fails":          {[]round{{requests: clean.requests, baseline: answers(0, 9)}}, "passed"},
		"a hang":                           {[]round{hung, hung}, "waiting failed"},
		"a busy machine":                   {[]round{starved, starved, clean}, "inconclusive inconclusive passed"},
		"excused timeouts do not pass":     {[]round{{requests: append(timeouts(1), clean.requests...), starved: "busy"}}, "inconclusive"},
		"load does not excuse errors":      {[]round{{requests: faulty.requests, starved: "busy"}, {requests: faulty.requests, starved: "busy"}}, "waiting failed"},
		"an edge at capacity":              {[]round{{requests: answers(0, 9), full: true}, {requests: answers(0, 9), full: true}}, "inconclusive inconclusive"},
		"frozen, and back":                 {[]round{frozen, frozen, {requests: answers(9, 0)}, clean}, "waiting failed inconclusive passed"},
		"errors for viewers":               {[]round{viewers(100, 3, 0), viewers(100, 2, 1)}, "passed failed"},
		"errors for viewers everywhere":    {[]round{viewers(100, 9, 2)}, "inconclusive"},
		"rare errors for many viewers":     {[]round{viewers(10000, 9, 0), viewers(200, 4, 0), viewers(200, 4, 0)}, "passed passed passed"},
	} {
		j, got := judge{need: window}, []string{}
		for _, r := range c.rounds {
			got = append(got, j.add(r).String())
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("%s: got %v, want %s", name, got, c.want)
		}
	}
}

// The candidate gets 20 requests a second, the lowest rate of a trial, and each fails independently.
func TestFaultsAreFoundAsOftenAsPromised(t *testing.T) {
	for _, c := range []struct {
		failing           float64
		seconds, min, max int // rejected within that time, of 100 releases
	}{{1, 2, 100, 100}, {0.1, 8, 100, 100}, {0.05, 10, 92, 100}, {0.01, 10, 0, 12}, {0.0005, 90, 0, 0}} {
		random, rejected := rand.New(rand.NewPCG(1, 2)), 0
		for range 100 {
			j := judge{need: window}
			for range c.seconds {
				bad := 0
				for range watchRate {
					if random.Float64() < c.failing {
						bad++
					}
				}
				if j.add(round{requests: answers(watchRate-bad, bad)}).Stage == model.TrialFailed {
					rejected++
					break
				}
			}
		}
		if rejected < c.min || rejected > c.max {
			t.Errorf("%v of the requests failing: %d of 100 rejected within %d s, want %d to %d", c.failing, rejected, c.seconds, c.min, c.max)
		}
	}
}
