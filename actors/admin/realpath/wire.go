package realpath

import (
	"cmp"
	"context"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/streamgate/streamgate/cluster/ask"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

const (
	askTimeout = 3 * time.Second
	// errandTimeout allows for two segments over a new connection between continents.
	errandTimeout = 12 * time.Second
	// Limits of what another node may send.
	maxTextBytes = 300
	maxClipBytes = 1 << 20
)

// Answer answers an origin or an edge. It fails with Unsupported for a request that is not for this node's roles.
func (n *Node) Answer(ctx context.Context, m proto.Message) (proto.Message, error) {
	const op = "actors/admin/realpath.Answer"
	switch m := m.(type) {
	case *v1.SamplesRequest:
		if n.Origin == nil {
			return nil, fault.New(op, fault.Unavailable, "it is not an origin at the moment")
		}
		samples, err := n.samples(ctx)
		if err != nil {
			return nil, fault.New(op, fault.Unavailable, "%s", clip(fault.Detail(err)))
		}
		return &v1.SamplesReply{Samples: samplesToWire(samples)}, nil
	case *v1.ErrandRequest:
		if n.Edge == nil {
			break
		}
		origin, ok := n.Members.View().Node(model.NodeName(m.GetOrigin()))
		if !ok || origin.Incarnation != m.GetIncarnation() || !origin.Has(model.OriginRole) {
			return nil, fault.New(op, fault.Unavailable, "it has not heard of the origin's start")
		}
		e := Errand{Samples: samplesOf(m.GetSamples()), Keys: m.GetKeys(), SignIn: m.GetSignIn(),
			Clip: model.Blob{CID: m.GetClipCid(), Size: int64(min(m.GetClipBytes(), maxClipBytes))}}
		return &v1.ErrandReply{Problem: n.run(ctx, e)}, nil
	case *v1.OutcomesRequest:
		if n.Edge == nil {
			break
		}
		reply := &v1.OutcomesReply{}
		for s, c := range n.Edge.Outcomes() {
			reply.Outcomes = append(reply.Outcomes,
				&v1.ViewerOutcome{Video: string(s.Video), Step: string(s.Step), Good: c.Good, Bad: c.Bad, Problem: c.Problem})
		}
		return reply, nil
	}
	return nil, fault.New(op, fault.Unsupported, "node %q does not answer %s", n.Members.Self().Name, proto.MessageName(m))
}

// samples returns this origin's samples, unless its storage would fail any edge.
func (n *Node) samples(ctx context.Context) ([]Sample, error) {
	const op = "actors/admin/realpath.samples"
	if why := n.StorageFault(); why != "" {
		return nil, fault.New(op, fault.Unavailable, "%s", why)
	}
	ctx, cancel := context.WithTimeout(ctx, askTimeout)
	defer cancel()
	samples, err := n.Origin.Samples(ctx)
	if err != nil && ctx.Err() != nil {
		err = fault.New(op, fault.Unavailable, "its storage did not answer within %v", askTimeout)
	}
	return samples, err
}

// run runs an errand at this edge, and returns its problem.
func (n *Node) run(ctx context.Context, e Errand) string {
	ctx, cancel := context.WithTimeout(ctx, errandTimeout)
	defer cancel()
	if err := n.Edge.Fetch(ctx, e); err != nil {
		return clip(fault.Detail(err))
	}
	return ""
}

func request[A proto.Message](ctx context.Context, n *Node, to model.Node, wait time.Duration, m proto.Message) (A, error) {
	ctx, cancel := context.WithTimeout(ctx, wait)
	defer cancel()
	return ask.Typed[A](ctx, n.Asker, to, n.Actor, m)
}

func (n *Node) samplesOf(ctx context.Context, origin model.Node) ([]Sample, error) {
	m, err := request[*v1.SamplesReply](ctx, n, origin, askTimeout, &v1.SamplesRequest{})
	return samplesOf(m.GetSamples()), err
}

// send sends an edge on an errand to an origin.
func (n *Node) send(ctx context.Context, edge, origin model.Node, e Errand) (problem string, err error) {
	// A request can get lost just after a restart, and a short one shows that sooner.
	if _, err := request[*v1.OutcomesReply](ctx, n, edge, askTimeout, &v1.OutcomesRequest{}); err != nil {
		return "", err
	}
	m, err := request[*v1.ErrandReply](ctx, n, edge, errandTimeout+askTimeout, &v1.ErrandRequest{
		Origin: string(origin.Name), Incarnation: origin.Incarnation, Samples: samplesToWire(e.Samples),
		ClipCid: e.Clip.CID, ClipBytes: uint32(e.Clip.Size), Keys: e.Keys, SignIn: e.SignIn})
	return clip(m.GetProblem()), err
}

// outcomesAt adds up the outcomes of those edges that answer.
func (n *Node) outcomesAt(ctx context.Context, edges []model.Node) (sum Outcomes, heard []model.Node) {
	sum = Outcomes{}
	for _, edge := range edges {
		m, err := request[*v1.OutcomesReply](ctx, n, edge, askTimeout, &v1.OutcomesRequest{})
		if err != nil {
			continue
		}
		heard = append(heard, edge)
		for _, o := range m.GetOutcomes()[:min(len(m.GetOutcomes()), maxSubjects)] {
			s := Subject{model.VideoID(clip(o.GetVideo())), Step(clip(o.GetStep()))}
			c := sum[s]
			sum[s] = Count{c.Good + o.GetGood(), c.Bad + o.GetBad(), cmp.Or(c.Problem, clip(o.GetProblem()))}
		}
	}
	return sum, heard
}

func samplesToWire(samples []Sample) (out []*v1.VideoSample) {
	for _, s := range samples {
		out = append(out,
			&v1.VideoSample{Video: string(s.Video), Rendition: s.Rendition, Segment: uint32(s.Segment), Public: s.Public})
	}
	return out
}

func samplesOf(all []*v1.VideoSample) (out []Sample) {
	for _, m := range all[:min(len(all), MaxSamples)] {
		out = append(out, Sample{model.VideoID(clip(m.GetVideo())), m.GetRendition(), int(m.GetSegment()), m.GetPublic()})
	}
	return out
}

// clip also removes what is not UTF-8, which protobuf rejects.
func clip(s string) string { return strings.ToValidUTF8(s[:min(len(s), maxTextBytes)], "") }
