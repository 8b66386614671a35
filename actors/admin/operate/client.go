package operate

import (
	"context"
	"math"
	"sync"
	"time"

	"github.com/streamgate/streamgate/actors/kit"
	"github.com/streamgate/streamgate/cluster/ask"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

// askTimeout is short because operators often ask about nodes that do not answer.
const askTimeout = time.Second

// Client asks the nodes of the view. Safe for concurrent use.
type Client struct{ asker *ask.Asker }

// NewClient makes a Client, for a node with the origin role.
func NewClient(a *ask.Asker) *Client { return &Client{asker: a} }

// Answer is a node with its status, or the error if it did not answer.
type Answer struct {
	model.Node
	Status *model.NodeStatus `json:"status"` // nil if the node did not answer
	Error  string            `json:"error,omitempty"`
	// Drain is nil unless the node is draining and reports its progress.
	Drain *Progress `json:"drain,omitempty"`
	// ClockOffset is how far the node's clock is ahead of this one's; 0 if unknown.
	ClockOffset time.Duration `json:"clock_offset_ns,omitempty"`
}

// All asks every node in the view and returns the answers by node name.
func (c *Client) All(ctx context.Context) []Answer {
	nodes := c.asker.Members().View().Nodes
	out := make([]Answer, len(nodes))
	var wg sync.WaitGroup
	for i, n := range nodes {
		wg.Go(func() { out[i] = c.status(ctx, n) })
	}
	wg.Wait()
	return out
}

// One asks a node by name. It fails with NotFound if the node is not in the view.
func (c *Client) One(ctx context.Context, name model.NodeName) (Answer, error) {
	n, ok := c.asker.Members().View().Node(name)
	if !ok {
		return Answer{}, fault.New("actors/admin/operate.One", fault.NotFound, "no node %q in the cluster", name)
	}
	return c.status(ctx, n), nil
}

func (c *Client) status(ctx context.Context, n model.Node) Answer {
	ctx, cancel := context.WithTimeout(ctx, askTimeout)
	defer cancel()
	a, sent := Answer{Node: n}, time.Now()
	r, err := ask.Typed[*v1.StatusReply](ctx, c.asker, n, kit.Operate, &v1.StatusRequest{})
	if err != nil {
		a.Error = fault.Detail(err)
		return a
	}

	s, err := fromWire(r)
	if err != nil {
		a.Error = fault.Detail(err)
		return a
	}
	a.Status = &s
	if p := r.GetDrain(); p != nil {
		a.Drain = &Progress{Players: int(min(p.GetPlayers(), math.MaxInt32)), Done: p.GetDone(), Reason: clip(p.GetReason())}
	}
	if now := r.GetNowUnixNanos(); now != 0 {
		a.ClockOffset = clockOffset(time.Unix(0, now), sent, time.Now())
	}
	return a
}

// clockOffset returns how far a clock is ahead that showed remote between sent and received, in whole seconds. It
// counts only what the round trip cannot explain.
func clockOffset(remote, sent, received time.Time) time.Duration {
	if remote.After(received) {
		return remote.Sub(received).Round(time.Second)
	}
	return min(remote.Sub(sent), 0).Round(time.Second)
}
