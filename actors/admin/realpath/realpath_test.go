package realpath

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/streamgate/streamgate/cluster/membership"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// machine is a node with its faults.
type machine struct {
	absent, deaf, strained, staged      bool
	failsFrom, failsUntil               time.Duration // its errands
	storage                             string
	empty, gated, unreadable, noEncoder bool
	clipTakes                           time.Duration
	viewers                             func(seconds uint64) Outcomes

	self    model.Node
	cluster []*machine
	began   time.Time
	keys    int // errands that asked for them
}

const always = time.Hour

func (m *machine) node() *Node {
	n := &Node{Members: m, Asker: m, Edge: m, StorageFault: func() string { return m.storage },
		Strained: func() bool { return m.strained }, CanUndo: func() bool { return m.staged }}
	if m.self.Has(model.OriginRole) {
		n.Edge, n.Origin = nil, m
	}
	return n
}

func (m *machine) Self() model.Node { return m.self }

func (m *machine) View() *membership.View {
	v := &membership.View{}
	for _, other := range m.cluster {
		if !other.absent {
			v.Nodes = append(v.Nodes, other.self)
		}
	}
	return v
}

func (m *machine) Ask(ctx context.Context, n model.Node, _ string, q proto.Message) (proto.Message, error) {
	switch to := m.cluster[slices.IndexFunc(m.cluster, func(o *machine) bool { return o.self.Name == n.Name })]; {
	case to.deaf:
		<-ctx.Done()
		return nil, ctx.Err()
	default:
		return to.node().Answer(ctx, q)
	}
}

func (m *machine) Fetch(_ context.Context, e Errand) error {
	if age := time.Since(m.began); age >= m.failsFrom && age < m.failsUntil {
		return errors.New("no such path")
	}
	if e.Keys {
		m.keys++
	}
	return nil
}

func (m *machine) Outcomes() Outcomes {
	if m.viewers == nil {
		return nil
	}
	return m.viewers(uint64(time.Since(m.began).Seconds()))
}

func (m *machine) Samples(context.Context) ([]Sample, error) {
	switch {
	case m.unreadable:
		return nil, fault.New("test", fault.NotFound, "no block")
	case m.empty:
		return nil, nil
	}
	return []Sample{{Video: "v", Public: !m.gated}}, nil
}

func (m *machine) Transcode(ctx context.Context) (model.Blob, error) {
	if m.noEncoder {
		return model.Blob{}, errors.New("unknown option")
	}
	select {
	case <-time.After(m.clipTakes):
	case <-ctx.Done():
	}
	return model.Blob{CID: "clip"}, ctx.Err()
}

func eachSecond(video model.VideoID, step Step, good, bad uint64) func(uint64) Outcomes {
	return func(s uint64) Outcomes { return Outcomes{{video, step}: {good * s, bad * s, "refused"}} }
}

type scenario struct {
	origin, edge, old machine
	want              string // the beginning of the state after half a minute
}

func (s scenario) run(t *testing.T, asOrigin bool) {
	all := []*machine{&s.edge, &s.old, &s.origin}
	edge, origin := []model.Role{model.EdgeRole}, []model.Role{model.OriginRole}
	s.edge.self = model.Node{Name: "edge", Roles: edge, Version: "2", Trial: model.TrialWaiting}
	s.old.self = model.Node{Name: "old", Roles: edge, Version: "1", Trial: model.TrialProven}
	s.origin.self = model.Node{Name: "origin", Roles: origin, Version: "1", Trial: model.TrialProven}
	for _, m := range all {
		m.cluster, m.began = all, time.Now()
	}
	try := s.edge.node().TryEdge
	if asOrigin {
		try = s.origin.node().TryOrigin
	}
	ctx, cancel := context.WithTimeout(t.Context(), 30*time.Second)
	defer cancel()
	var mu sync.Mutex
	var got string
	try(ctx, func() bool { return false }, func(is model.Trial) {
		mu.Lock()
		defer mu.Unlock()
		if is.Inconclusive {
			is.Stage += " and paused"
		}
		if is.Unchecked != "" {
			is.Stage += " without"
		}
		got = strings.TrimSuffix(string(is.Stage)+": "+is.Reason+is.Unchecked, ": ") + "."
	})
	if !strings.HasPrefix(got, s.want) || s.edge.keys > 1 {
		t.Errorf("got %q after %d leases, want %q", got, s.edge.keys, s.want)
	}
}

var (
	broken  = machine{failsUntil: always}
	absent  = machine{absent: true}
	watched = machine{viewers: eachSecond("v", Key, 2, 0)}
	keyless = machine{viewers: eachSecond("v", Key, 0, 2)}
)

func TestANewEdge(t *testing.T) {
	late, opened := machine{failsFrom: 9 * time.Second, failsUntil: always}, machine{viewers: eachSecond("v", Session, 2, 0)}
	for name, s := range map[string]scenario{
		"good":                {want: "passed."},
		"fetches nothing":     {edge: broken, want: "failed: no such path (this works at old)"},
		"the only edge":       {edge: broken, old: absent, want: "failed: no such path."},
		"lost connection":     {edge: machine{failsUntil: 2 * time.Second}, want: "passed."},
		"breaks later":        {edge: late, want: "failed"},
		"origin breaks later": {edge: late, old: absent, want: "passed and paused"},
		"all edges fail":      {edge: broken, old: broken, want: "passed and paused: old fails too"},
		"no origin":           {origin: absent, want: "passed and paused: no real video could be checked, because"},
		"frozen origin":       {origin: machine{deaf: true}, edge: broken, want: "passed and paused: no real video"},
		"failing bucket":      {origin: machine{storage: "no bucket"}, edge: broken, want: "passed and paused"},
		"empty catalog":       {origin: machine{empty: true}, want: "passed without: real videos, because none"},
		"gated, unwatched":    {origin: machine{gated: true}, want: "passed without: key leases"},
		"gated, watched":      {origin: machine{gated: true}, edge: watched, want: "passed."},

		"viewers get no keys": {edge: keyless, old: watched, want: "failed: 10 of 10 requests of viewers for a key"},
		"a third gets none":   {edge: machine{viewers: eachSecond("v", Key, 2, 1)}, old: watched, want: "failed"},
		"none gets a session": {edge: machine{viewers: eachSecond("v", Session, 0, 2)}, old: opened, want: "failed"},
		"flood of sessions":   {edge: machine{viewers: eachSecond("v", Session, 200, 800)}, old: opened, want: "passed."},
		"one broken video":    {edge: machine{viewers: eachSecond("x", Key, 0, 99)}, old: watched, want: "passed."},
		"no keys anywhere":    {edge: machine{viewers: keyless.viewers, staged: true}, old: keyless, want: "passed."},
		"no keys, no witness": {edge: machine{viewers: keyless.viewers, staged: true}, old: absent, want: "failed"},
		"no keys, no chain":   {edge: machine{viewers: keyless.viewers, strained: true}, old: watched, want: "passed."},
	} {
		t.Run(name, func(t *testing.T) { synctest.Test(t, func(t *testing.T) { s.run(t, false) }) })
	}
}

func TestANewOrigin(t *testing.T) {
	cutOff := machine{viewers: func(s uint64) Outcomes { return Outcomes{{"v", Key}: {Good: 500, Bad: 2 * s}} }}
	for name, s := range map[string]scenario{
		"good":                {want: "passed."},
		"cannot transcode":    {origin: machine{noEncoder: true}, want: "failed: it could not transcode a test clip: unknown"},
		"full disk":           {origin: machine{noEncoder: true, storage: "no space"}, want: "passed and paused: no space"},
		"busy machine":        {origin: machine{clipTakes: time.Minute}, want: "passed and paused: it is transcoding"},
		"slow machine":        {origin: machine{clipTakes: 20 * time.Second}, want: "passed."},
		"serves nothing":      {edge: broken, old: broken, want: "failed: at edge, no such path"},
		"one edge is cut off": {edge: broken, want: "passed."},
		"no edge":             {edge: absent, old: absent, want: "passed without: delivery to edges"},
		"reads no video":      {origin: machine{unreadable: true, staged: true}, want: "failed: no block"},
		"lost its videos":     {origin: machine{unreadable: true}, want: "passed and paused: no block"},
		"refuses viewers":     {origin: machine{staged: true}, edge: cutOff, want: "failed: 10 of 10 requests"},
	} {
		t.Run(name, func(t *testing.T) { synctest.Test(t, func(t *testing.T) { s.run(t, true) }) })
	}
}
