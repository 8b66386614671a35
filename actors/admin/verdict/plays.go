package verdict

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// playsAtOnce is the size of a round. Two rounds fill the window, and two rounds of a hung edge have maxFailures.
	playsAtOnce = 4
	// delegateFor is how long an edge that this node cannot reach plays at itself, until this node tries again.
	delegateFor = 30 * time.Second
	// maxEdges bounds the edges whose reachability is remembered.
	maxEdges = 4096
)

// protocols is a set of the protocols that viewers use.
type protocols uint8

const (
	http2 protocols = 1 << iota
	http3
)

// connections returns the protocols over which a play could connect, and those over which it could not.
func connections(requests []model.TrialRequest) (reached, unreachable protocols) {
	for _, q := range requests {
		p := map[string]protocols{"h2": http2, "h3": http3}[q.Protocol]
		if q.Problem == "" {
			reached |= p
		} else if q.Step == "connect" {
			unreachable |= p
		}
	}
	return reached, unreachable &^ reached
}

// route is what this node knows about its network path to an edge.
type route struct {
	ever, last protocols // that worked in routine plays
	// The process with this incarnation was asked to play at itself, and is not asked again before until. If it could
	// connect, the plays until then are delegated to it.
	incarnation uint64
	until       time.Time
	delegated   bool
}

// plays makes the plays of one node. A firewall between two nodes says nothing about a release, so an edge that this node
// cannot reach is asked to play at itself. Safe for concurrent use.
type plays struct {
	Ports

	mu     sync.Mutex // guards routes
	routes map[model.NodeName]route
}

func newPlays(p Ports) *plays { return &plays{Ports: p, routes: map[model.NodeName]route{}} }

func (p *plays) route(name model.NodeName) route {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.routes[name]
}

func (p *plays) update(name model.NodeName, edit func(*route)) {
	p.mu.Lock()
	defer p.mu.Unlock()
	r, known := p.routes[name]
	if !known && len(p.routes) >= maxEdges {
		clear(p.routes)
	}
	edit(&r)
	p.routes[name] = r
}

// at plays at an edge. If it cannot connect over one of the expected protocols, that is the edge's fault. It also returns
// the protocols over which it connected.
func (p *plays) at(ctx context.Context, n model.Node, expected protocols) ([]model.TrialRequest, protocols) {
	ctx, cancel := context.WithTimeout(ctx, playTimeout)
	defer cancel()
	r := p.route(n.Name)
	asked := r.incarnation == n.Incarnation && time.Now().Before(r.until)
	if asked && r.delegated {
		began := time.Now()
		own, err := askToPlay(ctx, p.Asker, n)
		if err != nil {
			own = []model.TrialRequest{{Step: "begin", Took: time.Since(began), Problem: fault.Detail(err)}}
		}
		return own, r.last
	}
	requests := p.Metrics.count(p.Player.Play(ctx, n))
	reached, unreachable := connections(requests)
	if asked || unreachable == 0 || unreachable&expected != 0 || n.Name == p.Members.Self().Name || slices.ContainsFunc(requests, isWrong) {
		return requests, reached
	}
	own, _ := askToPlay(ctx, p.Asker, n) // without an answer, the failures stand
	inside, _ := connections(own)
	blocked := inside&unreachable == unreachable
	if ctx.Err() == nil {
		p.update(n.Name, func(r *route) {
			r.incarnation, r.until, r.delegated = n.Incarnation, time.Now().Add(delegateFor), blocked
		})
	}
	if !blocked {
		return requests, reached
	}
	return own, reached
}

// trialOf returns a trial of an edge that lacks only tell, found and starved.
func (p *plays) trialOf(n model.Node) *trial {
	expected := p.route(n.Name).last
	return &trial{need: window, plays: playsAtOnce, compare: (&baseline{plays: p, candidate: n}).compare,
		play: func(ctx context.Context) []model.TrialRequest {
			requests, _ := p.at(ctx, n, expected)
			return requests
		}}
}

func isWrong(q model.TrialRequest) bool { return q.Wrong }

// baseline is the edge in service with which a candidate is compared.
type baseline struct {
	*plays
	candidate model.Node

	turn    int            // advances when an edge fails, so that one broken edge does not block the verdict
	counted model.NodeName // whose viewers those are
	viewers Counts
}

func (b *baseline) compare(ctx context.Context, plays int) (c comparison) {
	edges := baselinesFor(b.Members.View().Nodes, b.candidate)
	if len(edges) == 0 {
		return c
	}
	n := edges[b.turn%len(edges)]
	c.requests = together(ctx, plays, func(ctx context.Context) []model.TrialRequest {
		requests, _ := b.at(ctx, n, 0)
		return requests
	})
	if slices.ContainsFunc(c.requests, hasProblem) {
		b.turn++
	} else if now, err := tell(ctx, b.Asker, n, verdict{}); err == nil {
		if b.counted == n.Name {
			c.viewers = now.viewers.since(b.viewers)
		}
		b.counted, b.viewers = n.Name, now.viewers
	}
	return c
}
