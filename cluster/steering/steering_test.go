package steering

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/streamgate/streamgate/internal/model"
)

func edge(name string, lat, lon float64) model.Node {
	return model.Node{Name: model.NodeName(name), Roles: []model.Role{model.EdgeRole}, PublicURL: "https://" + name, Location: model.Location{Latitude: lat, Longitude: lon}, Weight: 100}
}

var (
	paris     = model.Location{Latitude: 48.8, Longitude: 2.3}
	amsterdam = edge("amsterdam", 52.4, 4.9)
	london    = edge("london", 51.5, -0.1)
	sydney    = edge("sydney", -33.9, 151.2)
)

// with returns a changed copy of an edge.
func with(n model.Node, change func(*Edge)) Edge {
	e := Edge{Node: n, Recovered: 1}
	if change != nil {
		change(&e)
	}
	return e
}

func names(choices []Choice) string {
	var out []string
	for _, c := range choices {
		name := string(c.Node.Name)
		if !c.Usable {
			name = "(" + name + ")"
		}
		out = append(out, name)
	}
	return strings.Join(out, " ")
}

func TestNearestEdgeComesFirst(t *testing.T) {
	s := NewSnapshot([]model.Node{sydney, amsterdam, london, {Name: "origin", Roles: []model.Role{model.OriginRole}}})
	got := s.Rank(Viewer{Location: paris})
	if names(got) != "london amsterdam sydney" {
		t.Errorf("from Paris: %s", names(got))
	}
	if d := got[0].Cost; d < 4 || d > 6 {
		t.Errorf("Paris to London costs %.1f ms, want about 5", d)
	}
}

func TestRanking(t *testing.T) {
	busy := func(percent int) func(*Edge) { return func(e *Edge) { e.Busy = percent } }
	for _, c := range []struct {
		name    string
		edges   []Edge
		viewer  Viewer
		want    string
		because string // a reason of the first edge in this order that is not the nearest
	}{
		{"healthy", []Edge{with(amsterdam, nil), with(london, nil)}, Viewer{Location: paris}, "london amsterdam", ""},
		{"half busy", []Edge{with(amsterdam, nil), with(london, busy(50))}, Viewer{Location: paris}, "london amsterdam", ""},
		{"busy", []Edge{with(amsterdam, nil), with(london, busy(80))}, Viewer{Location: paris}, "amsterdam london", "load is 80 %"},
		{"busy, the other is far", []Edge{with(sydney, nil), with(london, busy(90))}, Viewer{Location: paris}, "london sydney", ""},
		{"full, the other is far", []Edge{with(sydney, nil), with(london, busy(95))}, Viewer{Location: paris}, "sydney (london)", "load is 95 %"},
		{"draining", []Edge{with(sydney, nil), with(london, func(e *Edge) { e.Draining = true })}, Viewer{Location: paris}, "sydney (london)", "draining"},
		{"weight 0", []Edge{with(sydney, nil), with(london, func(e *Edge) { e.Weight = 0 })}, Viewer{Location: paris}, "sydney (london)", "weight is 0"},
		{"down", []Edge{with(sydney, nil), with(london, func(e *Edge) {
			e.Health = Health{Down: true, Observations: []Observation{{Observer: "dns-1", Reason: "connection refused"}}}
		})}, Viewer{Location: paris}, "sydney (london)", "dns-1: connection refused"},
		{"without HTTP/3", []Edge{with(amsterdam, nil), with(london, func(e *Edge) {
			e.Health = Health{NoHTTP3: true, Observations: []Observation{{Observer: "dns-1", Reason: "no answer over HTTP/3"}}}
		})}, Viewer{Location: paris}, "amsterdam london", "HTTP/3"},
		{"nothing is usable", []Edge{with(sydney, busy(100)), with(london, busy(100)), with(amsterdam, func(e *Edge) { e.Draining = true })}, Viewer{Location: paris}, "(london) (sydney) (amsterdam)", ""},
		{"region of the viewer", []Edge{with(amsterdam, nil), with(sydney, func(e *Edge) { e.Region = "rack-7" })}, Viewer{Region: "rack-7"}, "sydney amsterdam", ""},
		{"regions give the location", []Edge{with(edge("a", 0, 0), func(e *Edge) { e.Region = "us-east" }), with(edge("b", 0, 0), func(e *Edge) { e.Region = "fra" })}, Viewer{Location: paris}, "b a", ""},
	} {
		s := Of(c.edges)
		if got := names(s.Rank(c.viewer)); got != c.want {
			t.Errorf("%s: %s, want %s", c.name, got, c.want)
		}
		last := s.Explain(c.viewer)[1]
		if !strings.Contains(strings.Join(last.Reasons, "; "), c.because) {
			t.Errorf("%s: the reasons are %q, want %q", c.name, last.Reasons, c.because)
		}
	}
}

// first counts the buckets in which each edge comes first.
func first(s *Snapshot, v Viewer) map[model.NodeName]int {
	out := map[model.NodeName]int{}
	for v.Bucket = range s.Buckets() {
		out[s.Rank(v)[0].Node.Name]++
	}
	return out
}

func TestEdgesAtOnePlaceShareViewersByWeight(t *testing.T) {
	twin := edge("rotterdam", 52.2, 4.7)
	weight := func(n model.Node, w int) Edge { return with(n, func(e *Edge) { e.Weight = w }) }
	for _, c := range []struct {
		name                         string
		edges                        []Edge
		amsterdam, rotterdam, others int // of 16
	}{
		{"equal", []Edge{weight(amsterdam, 100), weight(twin, 100), weight(sydney, 100)}, 8, 8, 0},
		{"three to one", []Edge{weight(amsterdam, 75), weight(twin, 25), weight(sydney, 100)}, 12, 4, 0},
		{"new release for a few", []Edge{weight(amsterdam, 100), weight(twin, 5), weight(sydney, 100)}, 15, 1, 0},
		{"half of the viewers go elsewhere", []Edge{weight(amsterdam, 25), weight(twin, 25), weight(sydney, 100)}, 4, 4, 8},
		{"there is no elsewhere", []Edge{weight(amsterdam, 25), weight(twin, 25)}, 8, 8, 0},
		{"one edge is alone", []Edge{weight(amsterdam, 10)}, 1, 0, 0},
		{"the other is full", []Edge{weight(amsterdam, 50), with(twin, func(e *Edge) { e.Busy = 100 }), weight(sydney, 100)}, 8, 0, 8},
	} {
		got := first(Of(c.edges), Viewer{Location: paris})
		if got["amsterdam"] != c.amsterdam || got["rotterdam"] != c.rotterdam || got["sydney"] != c.others {
			t.Errorf("%s: %v", c.name, got)
		}
	}
}

func TestBusyEdgeLosesItsViewersGradually(t *testing.T) {
	last := 8
	for busy := 60; busy <= 90; busy += 3 {
		s := Of([]Edge{with(amsterdam, func(e *Edge) { e.Busy = busy }), with(edge("rotterdam", 52.2, 4.7), nil)})
		got := first(s, Viewer{Location: paris})["amsterdam"]
		if got > last || last-got > 3 {
			t.Errorf("at %d %% it has %d of 16 buckets, before %d", busy, got, last)
		}
		last = got
	}
	if last != 0 {
		t.Errorf("at 90 %% it has %d buckets", last)
	}
}

func TestRecoveredEdgeReturnsSlowly(t *testing.T) {
	var served []int
	for _, recovered := range []float64{0, 0.3, 0.6, 0.9, 1} {
		s := Of([]Edge{with(london, func(e *Edge) { e.Recovered = recovered }), with(amsterdam, nil)})
		served = append(served, first(s, Viewer{Location: paris})["london"])
	}
	if !slices.IsSorted(served) || served[0] != 4 || served[4] != 16 {
		t.Errorf("buckets while it returns: %v of 16", served)
	}
	far := Of([]Edge{with(london, func(e *Edge) { e.Recovered = 0 }), with(sydney, nil)})
	if got := first(far, Viewer{Location: paris}); got["london"] != 16 {
		t.Errorf("with no other edge near, %v", got)
	}
}

func TestViewersAtUnknownPlacesAreSpread(t *testing.T) {
	s := NewSnapshot([]model.Node{amsterdam, london, sydney, edge("unlocated", 0, 0)})
	got := first(s, Viewer{})
	if len(got) != 4 || got["sydney"] != 4 {
		t.Errorf("%v", got)
	}
	if s.BucketsAt(Viewer{}) != s.Buckets() {
		t.Error("their answers differ by bucket")
	}
}

func anyEdges(t *rapid.T) []Edge {
	var out []Edge
	for i := range rapid.IntRange(0, 9).Draw(t, "edges") {
		n := edge(fmt.Sprint("edge-", i), rapid.SampledFrom([]float64{0, 52, 52.1, -33}).Draw(t, "latitude"), rapid.SampledFrom([]float64{0, 5, 151}).Draw(t, "longitude"))
		n.Region = rapid.SampledFrom([]string{"", "fra", "rack"}).Draw(t, "region")
		n.Busy, n.Weight, n.Draining = rapid.IntRange(0, 100).Draw(t, "busy"), rapid.IntRange(0, 100).Draw(t, "weight"), rapid.IntRange(0, 4).Draw(t, "draining") == 0
		out = append(out, Edge{Node: n, Recovered: rapid.Float64Range(0, 1).Draw(t, "recovered"), Health: Health{Down: rapid.IntRange(0, 4).Draw(t, "down") == 0}})
	}
	return out
}

func anyViewer(t *rapid.T) Viewer {
	return Viewer{Location: model.Location{Latitude: rapid.Float64Range(-90, 90).Draw(t, "lat"), Longitude: rapid.SampledFrom([]float64{0, 7, 180}).Draw(t, "lon")},
		Region: rapid.SampledFrom([]string{"", "fra", "rack"}).Draw(t, "of the viewer"), Bucket: rapid.Int().Draw(t, "bucket")}
}

func TestRankingHolds(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		edges, v := anyEdges(t), anyViewer(t)
		s := Of(edges)
		got := s.Rank(v)
		if len(got) != len(edges) {
			t.Fatalf("%d of %d edges", len(got), len(edges))
		}
		canServe := false
		for i, c := range got {
			if i > 0 && c.Usable && (!got[i-1].Usable || got[i-1].Cost > c.Cost) {
				t.Fatalf("%v comes after a worse edge", c.Node.Name)
			}
			if c.Usable && (c.Node.Draining || c.Node.Busy >= busyFull || c.Node.Weight == 0) {
				t.Fatalf("%+v is usable", c.Node)
			}
		}
		for _, e := range edges {
			canServe = canServe || classOf(e) == usable
		}
		if canServe && !got[0].Usable {
			t.Fatal("an edge could serve viewers, and none gets this one")
		}
		// The order of the nodes and the reasons do not matter.
		slices.Reverse(edges)
		for i, c := range Of(edges).Explain(v) {
			if c.Node.Name != got[i].Node.Name || c.Cost != got[i].Cost || len(c.Reasons) == 0 {
				t.Fatalf("place %d: %s %.1f %q, and %s %.1f", i, c.Node.Name, c.Cost, c.Reasons, got[i].Node.Name, got[i].Cost)
			}
		}
		var best [3]int
		for i, place := range best[:s.Best(v, best[:])] {
			if c := got[i]; s.Edges()[place].Name != c.Node.Name || got[0].Usable && !c.Usable {
				t.Fatalf("Best has %s in place %d", s.Edges()[place].Name, i)
			}
		}
		if s.BucketsAt(v) == 1 {
			v.Bucket += 5
			if names(s.Rank(v)) != names(got) {
				t.Fatal("the order differs by bucket, and BucketsAt is 1")
			}
		}
	})
}

// When an edge leaves, viewers of the others stay where they are.
func TestFewViewersMoveWhenAnEdgeLeaves(t *testing.T) {
	var all []model.Node
	for i := range 4 {
		all = append(all, edge(fmt.Sprint("edge-", i), 52, 5))
	}
	before, after := NewSnapshot(all), NewSnapshot(all[:3])
	moved := 0
	for b := range before.Buckets() {
		v := Viewer{Location: paris, Bucket: b}
		was, is := before.Rank(v)[0].Node.Name, after.Rank(v)[0].Node.Name
		if was != "edge-3" && was != is {
			moved++
		}
	}
	if moved > before.Buckets()/4 {
		t.Errorf("%d of %d buckets moved without need", moved, before.Buckets())
	}
}

func BenchmarkRank(b *testing.B) {
	for _, edges := range []int{4, 32} {
		var all []model.Node
		for i := range edges {
			all = append(all, edge(fmt.Sprint("edge-", i), float64(10+i%7*9), float64(i*11%360-180)))
		}
		s := NewSnapshot(all)
		b.Run(fmt.Sprint(edges, " edges"), func(b *testing.B) {
			b.ReportAllocs()
			for i := range b.N {
				s.Rank(Viewer{Location: paris, Bucket: i})
			}
		})
		b.Run(fmt.Sprint("best of ", edges), func(b *testing.B) {
			b.ReportAllocs()
			var out [2]int
			for i := range b.N {
				s.Best(Viewer{Location: paris, Bucket: i}, out[:])
			}
		})
	}
}
