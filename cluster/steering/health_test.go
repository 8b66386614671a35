package steering

import (
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/cluster/membership"
	"github.com/streamgate/streamgate/internal/model"
)

func TestObserversDecideTogether(t *testing.T) {
	now := time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)
	n := model.Node{Name: "edge-1", Incarnation: 7}
	observation := func(down bool, reason string) Observation {
		return Observation{Edge: "edge-1", Incarnation: 7, Down: down, Reason: reason, Since: now}
	}
	dead, slow, old := observation(true, "connection refused"), observation(false, "HTTP/3: no answer"), observation(true, "timeout")
	old.Incarnation = 6
	for name, c := range map[string]struct {
		reports []Report
		down    bool
		noHTTP3 bool
		says    string
	}{
		"nobody looks":                {nil, false, false, ""},
		"all is well":                 {[]Report{{Observer: "dns-1"}}, false, false, ""},
		"one observer":                {[]Report{{Observer: "dns-1", Observations: []Observation{dead}}}, true, false, "dns-1: connection refused, since 03:04:05"},
		"both agree":                  {[]Report{{Observer: "dns-1", Observations: []Observation{dead}}, {Observer: "dns-2", Observations: []Observation{dead}}}, true, false, "dns-1, dns-2: connection refused"},
		"one of them has the trouble": {[]Report{{Observer: "dns-1", Observations: []Observation{dead}}, {Observer: "dns-2"}}, false, false, "only dns-1"},
		"one has HTTP/3 trouble":      {[]Report{{Observer: "dns-1", Observations: []Observation{dead}}, {Observer: "dns-2", Observations: []Observation{slow}}}, false, true, "dns-1, dns-2"},
		"the other one is cut off":    {[]Report{{Observer: "dns-1", Observations: []Observation{dead}}, {Observer: "dns-2", Alone: true}}, true, false, "dns-1: connection"},
		"all are cut off":             {[]Report{{Observer: "dns-1", Observations: []Observation{dead}, Alone: true}, {Observer: "dns-2", Alone: true}}, false, false, "only dns-1"},
		"it has restarted since":      {[]Report{{Observer: "dns-1", Observations: []Observation{old}}}, false, false, ""},
		"itself":                      {[]Report{{Observer: "edge-1", Observations: []Observation{dead}}, {Observer: "dns-1"}}, false, false, ""},
	} {
		var reports []Report
		for _, r := range c.reports { // as they travel
			reports = append(reports, decode(r.Observer, Encode(r.Observations, r.Alone, membership.MaxNoteBytes)))
		}
		h, _ := merge(n, reports)
		if h.Down != c.down || h.NoHTTP3 != c.noHTTP3 || !strings.Contains(h.String(), c.says) || c.says == "" && h.String() != "" {
			t.Errorf("%s: %+v, %q", name, h, h)
		}
	}
}

func TestReportsFitIntoANote(t *testing.T) {
	var all []Observation
	for i := range 100 {
		all = append(all, Observation{Edge: model.NodeName(strings.Repeat("e", 20)), Incarnation: uint64(i + 1), Down: i%2 == 0, Reason: strings.Repeat("ü\xff", 100), Since: time.Unix(1, 0)})
	}
	b := Encode(all, false, membership.MaxNoteBytes)
	got := decode("dns-1", b)
	if len(b) > membership.MaxNoteBytes || len(got.Observations) < 5 {
		t.Fatalf("%d opinions in %d bytes", len(got.Observations), len(b))
	}
	for _, o := range got.Observations {
		if !o.Down {
			t.Error("an opinion about an edge that works took the place of one that is down")
		}
	}
}

// fakeMembers is a cluster with notes.
type fakeMembers struct {
	view           *membership.View
	changed, noted chan struct{}
	notes          map[model.NodeName][]byte
}

func (f *fakeMembers) View() *membership.View                 { return f.view }
func (f *fakeMembers) Changed() <-chan struct{}               { return f.changed }
func (f *fakeMembers) Notes(string) map[model.NodeName][]byte { return f.notes }
func (f *fakeMembers) NotesChanged() <-chan struct{}          { return f.noted }

func TestRankerChangesOnlyWithTheAnswers(t *testing.T) {
	f := &fakeMembers{view: &membership.View{Nodes: []model.Node{amsterdam, london}}}
	b := NewRanker(f)
	now := time.Now()
	is := func(want string, changed bool) {
		t.Helper()
		if got := b.review(now); got != changed {
			t.Errorf("changed: %v, want %v", got, changed)
		}
		if got := names(b.snapshot.Rank(Viewer{Location: paris})); got != want {
			t.Errorf("%s, want %s", got, want)
		}
	}
	busy := func(percent int) {
		l := london
		l.Busy = percent
		f.view = &membership.View{Nodes: []model.Node{amsterdam, l}}
	}
	is("london amsterdam", true)
	busy(50)
	is("london amsterdam", false)
	busy(90)
	is("amsterdam london", true)
	busy(20)
	is("london amsterdam", true)

	f.notes = map[model.NodeName][]byte{"dns-1": Encode([]Observation{{Edge: "london", Down: true, Reason: "refused", Since: now}}, false, 1000)}
	is("amsterdam (london)", true)
	f.notes = map[model.NodeName][]byte{"dns-1": Encode([]Observation{{Edge: "london", Recovered: now}}, false, 1000)}
	served := 0
	for range 200 {
		b.review(now)
		next := first(b.snapshot, Viewer{Location: paris})["london"]
		if next < served {
			t.Fatalf("%d buckets after %d", next, served)
		}
		served, now = next, now.Add(time.Second)
	}
	if served != 16 {
		t.Errorf("%d of 16 buckets in the end", served)
	}
}
