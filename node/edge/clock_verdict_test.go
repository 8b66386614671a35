package edge

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// clockCluster simulates edges that poll one after another, and read each other's latest notes.
type clockCluster struct {
	now     time.Time
	origins map[model.NodeName]time.Duration // how far each clock is ahead of the true time
	edges   []*clockEdge
}

type clockEdge struct {
	model.Node
	ahead   time.Duration
	unready bool // for another cause
	judge   clockJudge
	verdict clockVerdict
	changes int // of verdict.yields
}

// newClockCluster has one origin, and edges named a, b and so on.
func newClockCluster(origin time.Duration, edges ...time.Duration) *clockCluster {
	c := &clockCluster{now: time.Unix(1000, 0), origins: map[model.NodeName]time.Duration{"origin": origin}}
	for i, ahead := range edges {
		n := model.Node{Name: model.NodeName(rune('a' + i)), PublicURL: "https://edge.example", Weight: 100}
		c.edges = append(c.edges, &clockEdge{Node: n, ahead: ahead})
	}
	return c
}

func (c *clockCluster) run(d time.Duration) {
	for range d / clockPoll {
		c.now = c.now.Add(clockPoll)
		for _, e := range c.edges {
			c.poll(e)
		}
	}
}

func (c *clockCluster) poll(e *clockEdge) {
	offsets := map[model.NodeName]time.Duration{}
	for name, ahead := range c.origins {
		offsets[name] = ahead - e.ahead
	}
	e.judge.observe(c.now, offsets)

	var others []otherEdge
	for _, other := range c.edges {
		if other != e {
			note := other.verdict.note
			note.Ready = note.Right && !other.unready
			others = append(others, otherEdge{other.Node, note})
		}
	}

	verdict := e.judge.review(c.now, others)
	if verdict.yields != e.verdict.yields {
		e.changes++
	}
	e.verdict, e.Draining = verdict, verdict.yields
}

// expect runs for a minute, and checks each edge: ok, warns or out.
func (c *clockCluster) expect(t *testing.T, want string) {
	t.Helper()
	c.run(time.Minute)

	var states []string
	for _, e := range c.edges {
		switch reasons := e.verdict.reasons; {
		case len(reasons) == 0 && !e.Draining:
			states = append(states, "ok")
		case reasons[0].Warning && !e.Draining:
			states = append(states, "warns")
		case !reasons[0].Warning && e.Draining:
			states = append(states, "out")
		}
	}
	if got := strings.Join(states, " "); got != want {
		t.Errorf("edges are %q, want %q", got, want)
	}
}

func TestEdgeWithAWrongClockYieldsOnlyToOneWithARightClock(t *testing.T) {
	const late, early = -10 * time.Minute, 2 * time.Hour
	with := func(c *clockCluster, change func(*clockCluster)) *clockCluster {
		change(c)
		return c
	}
	for name, tc := range map[string]struct {
		cluster *clockCluster
		want    string
	}{
		"within the limit":        {newClockCluster(0, 29*time.Second, 0), "ok ok"},
		"behind":                  {newClockCluster(0, late, 0), "out ok"},
		"ahead":                   {newClockCluster(0, 0, early), "ok out"},
		"the only edge":           {newClockCluster(0, late), "warns"},
		"both wrong":              {newClockCluster(0, late, early), "warns warns"},
		"two of three wrong":      {newClockCluster(0, late, late, 0), "out out ok"},
		"the origin is wrong":     {newClockCluster(early, 0, 0, 0), "warns warns warns"},
		"and so is one edge":      {newClockCluster(early, early, 0, 0, 0), "ok warns warns warns"},
		"all are equally wrong":   {newClockCluster(early, early, early), "ok ok"},
		"the other is not ready":  {with(newClockCluster(0, late, 0), func(c *clockCluster) { c.edges[1].unready = true }), "warns ok"},
		"the other has no weight": {with(newClockCluster(0, late, 0), func(c *clockCluster) { c.edges[1].Weight = 0 }), "warns ok"},
		"no origin answers":       {with(newClockCluster(0, late, 0), func(c *clockCluster) { clear(c.origins) }), "ok ok"},
		"a second origin is wrong": {
			with(newClockCluster(0, 0, late), func(c *clockCluster) { c.origins["second"] = early }), "ok out"},
		"a wrong origin that is an edge has one vote": {
			with(newClockCluster(0, early, 0, 0), func(c *clockCluster) {
				c.origins = map[model.NodeName]time.Duration{"a": early}
			}), "ok warns warns"},
	} {
		t.Run(name, func(t *testing.T) {
			tc.cluster.run(time.Hour)
			tc.cluster.expect(t, tc.want)
			for _, e := range tc.cluster.edges {
				if e.changes > 1 {
					t.Errorf("%s changed %d times", e.Name, e.changes)
				}
			}
		})
	}
}

func TestEdgeWithAWrongClockReturnsWhenItIsNeededOrRepaired(t *testing.T) {
	c := newClockCluster(0, time.Hour, 0)
	c.expect(t, "out ok")

	c.edges[1].unready = true
	c.expect(t, "warns ok")
	c.edges[1].unready = false
	c.expect(t, "out ok")

	clear(c.origins)
	c.expect(t, "ok ok")
	c.origins["origin"] = 0
	c.expect(t, "out ok")

	c.edges[0].ahead = 0
	c.expect(t, "ok ok")
}

func TestChangeOfTheOriginsClockTakesNoEdgeOut(t *testing.T) {
	c := newClockCluster(0, 0, 0, 0)
	c.expect(t, "ok ok ok")

	c.origins["origin"] = time.Hour
	c.expect(t, "warns warns warns")
	const want = "this edge's clock is 1h0m0s behind that of origin, so sign-ins and keys may be refused " +
		"Most nodes agree with this edge, so synchronise the clock of origin"
	if got := fmt.Sprint(c.edges[0].verdict.reasons); !strings.Contains(got, "clock-wrong "+want) {
		t.Error(got)
	}

	c.origins["origin"] = 0
	c.expect(t, "ok ok ok")
	for _, e := range c.edges {
		if e.changes > 0 {
			t.Errorf("%s was out", e.Name)
		}
	}
}

func TestClockNearTheLimitAndARestartingOriginCauseNoFlapping(t *testing.T) {
	c := newClockCluster(0, wrongOffset, 0)
	c.expect(t, "out ok")

	for range 10 {
		c.edges[0].ahead = wrongOffset - 2*time.Second
		c.run(time.Minute)
		c.edges[0].ahead = wrongOffset + 2*time.Second
		clear(c.origins)
		c.run(20 * time.Second)
		c.origins["origin"] = 0
		c.run(time.Minute)
	}
	if n := c.edges[0].changes; n != 1 {
		t.Errorf("%d changes, want 1", n)
	}
}
