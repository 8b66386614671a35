package realpath

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// clipPatience is how long the clip keeps an origin from being ready. A busy machine may need longer.
	clipPatience = 10 * time.Second
	clipTimeout  = 2 * time.Minute
	transcoding  = "it is transcoding a test clip"
)

// TryOrigin tries this node as an origin, until it has failed or ctx ends.
func (n *Node) TryOrigin(ctx context.Context, starved func() bool, report func(model.Trial)) {
	report(model.Trial{Stage: model.TrialWaiting, Reason: transcoding})
	watch(ctx, starved, report, (&newOrigin{Node: n, report: report}).review)
}

type newOrigin struct {
	*Node
	report  func(model.Trial)
	clip    model.Blob
	proved  progress
	turn    int // advances when an edge fails
	viewers comparison
}

func (o *newOrigin) review(ctx context.Context) review {
	r, samples, worked := o.serve(ctx)
	if !worked {
		if o.viewers = (comparison{}); r.fault != "" && o.StorageFault() != "" {
			return review{excuse: o.StorageFault()}
		}
		return r
	}
	view, edges := o.Members.View(), o.edges()
	all, heard := o.outcomesAt(ctx, edges[:min(len(edges), maxWitnesses)])
	// An edge's own trouble, or that of another origin, is easily taken for this one's.
	if o.Strained() || !o.CanUndo() || len(view.With(model.OriginRole)) > 1 {
		o.viewers = comparison{}
	}
	keys := all.of(Key)
	o.viewers.advance(setting(view, heard), keys, nil)
	r = o.viewers.review(o.viewers.first, "before the upgrade", false)
	r.unchecked = uncheckedBy(samples, keys.gotKeys())
	return r
}

// serve has an edge fetch the clip and the samples.
func (o *newOrigin) serve(ctx context.Context) (r review, samples []Sample, worked bool) {
	if o.clip.CID == "" {
		if r := o.transcode(ctx); r.fault != "" {
			return r, nil, false
		}
	}
	samples, err := o.samples(ctx)
	switch {
	case err == nil:
	case o.CanUndo() && !o.proved.videos && fault.KindOf(err) != fault.Unavailable:
		return review{fault: fault.Detail(err)}, nil, false
	default:
		return review{excuse: fault.Detail(err)}, nil, false
	}
	edges, self := o.edges(), o.Members.Self()
	if len(edges) == 0 {
		return review{unchecked: "delivery to edges, because the cluster has none", early: true}, nil, false
	}
	edge, errand := edges[o.turn%len(edges)], o.proved.errand(samples)
	origins := o.Members.View().With(model.OriginRole) // the first one keeps the nonces
	errand.Clip, errand.SignIn = o.clip, errand.SignIn && len(origins) > 0 && origins[0].Name == self.Name
	problem, err := o.send(ctx, edge, self, errand)
	if err == nil && problem == "" {
		o.proved.note(errand)
		return review{}, samples, true
	}
	o.turn++
	switch {
	case err != nil:
		r.excuse = fmt.Sprintf("delivery could not be checked: %s: %s", edge.Name, fault.Detail(err))
	case o.proved.videos: // so the edge or the network has changed
		r.excuse = fmt.Sprintf("at %s, %s", edge.Name, problem)
	default:
		r.fault = fmt.Sprintf("at %s, %s", edge.Name, problem)
	}
	return r, nil, false
}

func (o *newOrigin) transcode(ctx context.Context) review {
	ctx, cancel := context.WithTimeout(ctx, clipTimeout)
	defer cancel()
	reported := make(chan struct{})
	slow := time.AfterFunc(clipPatience, func() {
		defer close(reported)
		o.report(excused(transcoding + ", and its machine may be too busy"))
	})
	clip, err := o.Origin.Transcode(ctx)
	if !slow.Stop() {
		<-reported
	}
	if err != nil {
		return review{fault: "it could not transcode a test clip: " + fault.Detail(err), certain: ctx.Err() != nil}
	}
	o.clip = clip
	return review{}
}

// edges lists those that can take an errand. This node may be one of them.
func (o *newOrigin) edges() []model.Node {
	all := slices.Clone(o.Members.View().With(model.EdgeRole))
	return slices.DeleteFunc(all, func(n model.Node) bool { return n.Trial == model.TrialFailed })
}
