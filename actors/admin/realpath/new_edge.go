package realpath

import (
	"context"
	"fmt"
	"slices"

	"github.com/streamgate/streamgate/cluster/placement"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// TryEdge tries this node as an edge, until it has failed or ctx ends.
func (n *Node) TryEdge(ctx context.Context, starved func() bool, report func(model.Trial)) {
	report(model.Trial{Stage: model.TrialWaiting, Reason: "it is fetching a published video"})
	watch(ctx, starved, report, (&newEdge{Node: n, starved: starved}).review)
}

type newEdge struct {
	*Node
	starved func() bool
	proved  progress
	turn    int // advances when an old edge fails, so that one broken edge does not block the verdict
	viewers comparison
}

func (e *newEdge) review(ctx context.Context) review {
	view := e.Members.View()
	r, samples, worked := e.fetch(ctx, view.With(model.OriginRole))
	if !worked {
		e.viewers = comparison{}
		return r
	}
	own, old := e.Edge.Outcomes(), e.oldEdges()
	old = old[:min(len(old), maxWitnesses)]
	others, heard := e.outcomesAt(ctx, old)
	if e.Strained() || e.starved() {
		e.viewers = comparison{}
	}
	e.viewers.advance(setting(view, heard), own, others)
	r = e.viewers.review(others.since(e.viewers.firstOthers), "at edges of the previous release", e.CanUndo())
	r.unchecked = uncheckedBy(samples, own.gotKeys())
	return r
}

// fetch fetches the samples of the first origin that has any.
func (e *newEdge) fetch(ctx context.Context, origins []model.Node) (r review, samples []Sample, worked bool) {
	if len(origins) == 0 {
		return review{excuse: "no real video could be checked, because the cluster has no origin"}, nil, false
	}
	var origin model.Node
	for i := 0; i < len(origins) && len(samples) == 0; i++ {
		var err error
		origin = origins[i]
		if samples, err = e.samplesOf(ctx, origin); err != nil {
			why := fmt.Sprintf("no real video could be checked: %s: %s", origin.Name, fault.Detail(err))
			return review{excuse: why}, nil, false
		}
	}
	errand := e.proved.errand(samples)
	problem := e.run(ctx, errand)
	if problem == "" {
		e.proved.note(errand)
		return review{}, samples, true
	}
	return e.blame(ctx, origin, errand, problem), nil, false
}

// blame gives an old edge the errand that has failed here.
func (e *newEdge) blame(ctx context.Context, origin model.Node, errand Errand, problem string) review {
	if old := e.oldEdges(); len(old) > 0 {
		witness := old[e.turn%len(old)]
		if theirs, err := e.send(ctx, witness, origin, errand); err == nil && theirs == "" {
			return review{fault: fmt.Sprintf("%s (this works at %s)", problem, witness.Name)}
		}
		e.turn++
		return review{excuse: fmt.Sprintf("%s fails too: %s", witness.Name, problem)}
	}
	if e.proved.videos { // so the origin or the network has changed
		return review{excuse: problem}
	}
	return review{fault: problem}
}

// oldEdges lists the proven edges of other versions.
func (e *newEdge) oldEdges() []model.Node {
	self := e.Members.Self()
	edges := placement.Ranked(e.Members.View().Nodes, model.EdgeRole, string(self.Name))
	return slices.DeleteFunc(edges, func(n model.Node) bool {
		return n.Trial != model.TrialProven || n.Version == self.Version
	})
}
