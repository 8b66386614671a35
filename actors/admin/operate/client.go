package operate

import (
	"context"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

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
	a := Answer{Node: n}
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
	return a
}

// SetWeight sets the share of the nearby viewers that an edge gets, in percent.
func (c *Client) SetWeight(ctx context.Context, name model.NodeName, percent int) error {
	return c.change(ctx, "actors/admin/operate.SetWeight", name, &v1.WeightRequest{Percent: uint32(percent)})
}

// Drain turns a node's draining on or off.
func (c *Client) Drain(ctx context.Context, name model.NodeName, drain bool) error {
	return c.change(ctx, "actors/admin/operate.Drain", name, &v1.DrainRequest{Drain: drain})
}

func (c *Client) change(ctx context.Context, op string, name model.NodeName, m proto.Message) error {
	n, ok := c.asker.Members().View().Node(name)
	if !ok {
		return fault.New(op, fault.NotFound, "no node %q in the cluster", name)
	}
	ctx, cancel := context.WithTimeout(ctx, askTimeout)
	defer cancel()
	_, err := c.asker.Ask(ctx, n, kit.Operate, m)
	return fault.Wrap(op, err)
}
