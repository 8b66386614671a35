package seats_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/actors/kit/kittest"
	"github.com/streamgate/streamgate/actors/seats"
	"github.com/streamgate/streamgate/cluster/clustertest"
	"github.com/streamgate/streamgate/internal/model"
)

func TestMain(m *testing.M) {
	clustertest.Main(m, map[string]clustertest.Program{"edge": edgeProgram})
}

// output is a line that an edge prints.
type output struct {
	Gossip  string
	Sees    []model.NodeName
	Claimed model.SessionID // answer to a claim, with the next three fields
	Granted bool
	Error   string
	Took    time.Duration
	Lost    model.SessionID
	Closed  bool
	At      int64 // Unix time in ns
}

// fakeSessions never end, and print the seats that they lose.
type fakeSessions struct{}

func (fakeSessions) Holds(model.SessionID) bool  { return true }
func (fakeSessions) Waits(model.SessionID) bool  { return false }
func (fakeSessions) IsIdle(model.SessionID) bool { return false }
func (fakeSessions) SeatLost(id model.SessionID, closed bool) {
	clustertest.Say(output{Lost: id, Closed: closed, At: time.Now().UnixNano()})
}

// edgeProgram is an edge. Commands: "claim SESSION OPENED LIMIT", "free SESSION", "close SESSION".
func edgeProgram(ctx context.Context, raw []byte) error {
	n, k, err := kittest.StartNode(raw)
	if err != nil {
		return err
	}
	s := seats.New(k, n.Asker, zap.NewNop(), seats.NewMetrics(prometheus.NewRegistry()))
	s.Serve(fakeSessions{})
	clustertest.Say(output{Gossip: n.Members.Addr()})
	return n.Run(ctx, s.Run, n.WatchView(func(names []model.NodeName) { clustertest.Say(output{Sees: names, At: time.Now().UnixNano()}) }),
		clustertest.RunCommands(func(ctx context.Context, command string) error { return runCommand(ctx, s, command) }))
}

func runCommand(ctx context.Context, s *seats.Seats, command string) error {
	f := strings.Fields(command)
	id := model.SessionID(f[1])
	if f[0] != "claim" {
		s.Free(id, f[0] == "close")
		return nil
	}
	var opened int64
	var limit int
	if _, err := fmt.Sscan(f[2]+" "+f[3], &opened, &limit); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, 3*time.Second)
	defer cancel()
	start := time.Now()
	ok, err := s.Claim(ctx, id, time.UnixMilli(opened), model.Wallet{1}, []model.TokenRef{{Chain: 1, Contract: model.Address{7}, ID: "1"}}, limit)
	w := output{Claimed: id, Granted: ok, Took: time.Since(start)}
	if err != nil {
		w.Error = err.Error()
	}
	clustertest.Say(w)
	return nil
}

var names = []model.NodeName{"e1", "e2", "e3"}

// startEdges starts three edges in one cluster.
func startEdges(t testing.TB) map[model.NodeName]*clustertest.Process {
	t.Helper()
	cert := clustertest.Certificates(t)
	roles := []model.Role{model.EdgeRole}
	out := map[model.NodeName]*clustertest.Process{}
	var seeds []string
	for _, name := range names {
		p := clustertest.Start(t, "edge", clustertest.NodeConfig{Self: model.Node{Name: name, Roles: roles}, Files: cert(name, roles...), Seeds: seeds})
		w := clustertest.Expect(p, "start", func(w output) bool { return w.Gossip != "" })
		seeds = append(seeds, w.Gossip)
		out[name] = p
	}
	for _, p := range out {
		awaitView(p, names...)
	}
	return out
}

func awaitView(p *clustertest.Process, who ...model.NodeName) {
	clustertest.Expect(p, fmt.Sprint("view ", who), func(w output) bool { return slices.Equal(w.Sees, who) })
}

func claim(p *clustertest.Process, id string, opened, limit int) output {
	p.Send("claim %s %d %d", id, opened, limit)
	return clustertest.Expect(p, "answer for "+id, func(w output) bool { return string(w.Claimed) == id })
}

// claimUntilGranted repeats a claim until it is granted.
func claimUntilGranted(t testing.TB, p *clustertest.Process, id string, opened int) {
	t.Helper()
	for end := time.Now().Add(clustertest.Hang); ; {
		if w := claim(p, id, opened, 1); w.Granted {
			return
		} else if time.Now().After(end) {
			t.Fatalf("%s got no seat: %+v", id, w)
		}
	}
}

func TestLimitHoldsInTheWholeCluster(t *testing.T) {
	edges := startEdges(t)
	if w := claim(edges["e1"], "a", 1, 1); !w.Granted {
		t.Fatalf("first session: %+v", w)
	}
	for _, n := range names {
		if w := claim(edges[n], "b-"+string(n), 2, 1); w.Granted || w.Error != "" {
			t.Errorf("second session on %s: %+v", n, w)
		}
	}
	// A session that moves to another edge keeps its seat, and closing it there ends it on both.
	if w := claim(edges["e2"], "a", 1, 1); !w.Granted {
		t.Errorf("session on its second edge: %+v", w)
	}
	edges["e2"].Send("close a")
	clustertest.Expect(edges["e1"], "end of the session", func(w output) bool { return w.Lost == "a" && w.Closed })
	claimUntilGranted(t, edges["e3"], "c", 3)
	edges["e3"].Send("free c")
	claimUntilGranted(t, edges["e1"], "d", 4)
}

// Each edge is killed in turn. One of them is the owner.
func TestSeatsSurviveTheirOwner(t *testing.T) {
	for _, dead := range names[1:] {
		t.Run(string(dead), func(t *testing.T) {
			edges := startEdges(t)
			if w := claim(edges["e1"], "a", 1, 1); !w.Granted {
				t.Fatalf("first session: %+v", w)
			}
			edges[dead].Kill()
			rest := slices.DeleteFunc(slices.Clone(names), func(n model.NodeName) bool { return n == dead })
			for _, n := range rest {
				awaitView(edges[n], rest...)
			}
			for _, n := range rest {
				for try := range 3 {
					if w := claim(edges[n], fmt.Sprint("b", n, try), 2, 1); w.Granted {
						t.Fatalf("second session on %s: %+v", n, w)
					}
				}
			}
			edges["e1"].Send("free a")
			claimUntilGranted(t, edges[rest[1]], "c", 3)
		})
	}
}

// An edge is suspended until another session has got its seat, and then continues.
func TestNewerSessionLosesItsSeatAfterAPartition(t *testing.T) {
	edges := startEdges(t)
	cut := edges["e3"]
	if w := claim(cut, "newer", 9, 1); !w.Granted {
		t.Fatalf("first session: %+v", w)
	}
	cut.Signal(syscall.SIGSTOP)
	for _, n := range names[:2] {
		awaitView(edges[n], names[:2]...)
	}
	claimUntilGranted(t, edges["e1"], "older", 1)
	healed := time.Now()
	cut.Signal(syscall.SIGCONT)
	lost := clustertest.Expect(cut, "loss of the seat", func(w output) bool { return w.Lost == "newer" && !w.Closed })
	t.Logf("the newer session lost its seat %v after the heal", time.Unix(0, lost.At).Sub(healed).Round(time.Millisecond))
	if w := claim(edges["e1"], "older", 1, 1); !w.Granted {
		t.Errorf("the older session lost its seat: %+v", w)
	}
	for _, n := range names {
		if w := claim(edges[n], "again-"+string(n), 10, 1); w.Granted {
			t.Errorf("another session on %s: %+v", n, w)
		}
	}
}

func BenchmarkClaim(b *testing.B) {
	edges := startEdges(b)
	took := map[model.NodeName][]time.Duration{}
	for i := 0; b.Loop(); i++ {
		n := names[i%len(names)]
		w := claim(edges[n], fmt.Sprint("s", i), i, 1_000_000)
		if !w.Granted {
			b.Fatalf("%+v", w)
		}
		took[n] = append(took[n], w.Took)
	}
	for _, n := range names {
		slices.Sort(took[n])
		if len(took[n]) > 0 {
			b.ReportMetric(float64(took[n][len(took[n])/2].Microseconds()), "µs-p50-"+string(n))
		}
	}
}
