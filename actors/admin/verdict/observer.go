package verdict

import (
	"context"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/cluster/membership"
	"github.com/streamgate/streamgate/cluster/steering"
	"github.com/streamgate/streamgate/internal/model"
)

// maxRounds bounds the rounds that an observer plays at once, whatever the number of candidates.
const maxRounds = 4

// Observer tries the edges whose release is new, if this node is the one to do so.
type Observer struct {
	*plays
	turns chan struct{}

	marking sync.Mutex // guards marks
	marks   map[model.NodeName]steering.Observation
}

// NewObserver makes an Observer.
func NewObserver(p Ports) *Observer {
	p.Log = p.Log.Named("trial")
	return &Observer{plays: newPlays(p), turns: make(chan struct{}, maxRounds), marks: map[model.NodeName]steering.Observation{}}
}

// process identifies a node until it restarts.
type process struct {
	name        model.NodeName
	incarnation uint64
}

// Run tries edges until ctx ends.
func (o *Observer) Run(ctx context.Context) error {
	var wg sync.WaitGroup
	defer wg.Wait()
	trying := map[process]context.CancelFunc{}
	for {
		changed := o.Members.Changed()
		nodes, keep := o.Members.View().Nodes, map[process]context.CancelFunc{}
		for _, n := range nodes {
			p := process{n.Name, n.Incarnation}
			if !o.observes(nodes, n) && !o.marked(p) {
				continue
			}
			if keep[p] = trying[p]; keep[p] == nil {
				one, stop := context.WithCancel(ctx)
				keep[p] = stop
				wg.Go(func() { o.try(one, n) })
			}
			delete(trying, p)
		}
		for _, stop := range trying {
			stop()
		}
		trying = keep
		select {
		case <-ctx.Done():
			return nil
		case <-changed:
		}
	}
}

// observes reports whether this node should try another one.
func (o *Observer) observes(nodes []model.Node, n model.Node) bool {
	if !n.Has(model.EdgeRole) || n.Trial == model.TrialProven {
		return false
	}
	observer, ok := observerOf(nodes, n)
	return ok && observer.Name == o.Members.Self().Name
}

// try tries one process of an edge until it is proven or ctx ends.
func (o *Observer) try(ctx context.Context, n model.Node) {
	var wg sync.WaitGroup
	defer wg.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	own := &starvation{cpu: o.CPU, serving: func() bool { return true }}
	wg.Go(func() { own.run(ctx) })
	t := o.trialOf(n)
	t.turns, t.starved = o.turns, own.read
	t.tell = func(ctx context.Context, v verdict) (vitals, error) { return tell(ctx, o.Asker, n, v) }
	t.found = func(v verdict) {
		if v.Stage != model.TrialWaiting { // a mark stays during another attempt
			o.mark(n, v)
		}
	}
	defer o.mark(n, verdict{})
	t.run(ctx)
}

func (o *Observer) marked(p process) bool {
	o.marking.Lock()
	defer o.marking.Unlock()
	m, ok := o.marks[p.name]
	return ok && m.Incarnation == p.incarnation
}

// mark tells all nodes whether an edge has failed, so that they send it no viewers whatever it says itself.
func (o *Observer) mark(n model.Node, v verdict) {
	o.marking.Lock()
	defer o.marking.Unlock()
	m, ok := o.marks[n.Name]
	switch is, bad := ok && m.Incarnation == n.Incarnation, v.Stage == model.TrialFailed; {
	case is == bad:
		return
	case bad:
		o.Log.Error("edge failed its trial", zap.String("peer", string(n.Name)), zap.String("version", n.Version), zap.String("reason", v.Reason))
		o.marks[n.Name] = steering.Observation{Edge: n.Name, Incarnation: n.Incarnation, Down: true, Reason: v.Reason, Since: time.Now()}
	default:
		delete(o.marks, n.Name)
	}
	all := slices.SortedFunc(maps.Values(o.marks), func(a, b steering.Observation) int { return strings.Compare(string(a.Edge), string(b.Edge)) })
	if err := o.Members.Share(steering.TrialTopic, steering.Encode(all, false, membership.MaxNoteBytes)); err != nil {
		o.Log.Warn("failed trials not broadcast", zap.Error(err))
	}
}
