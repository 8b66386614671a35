package decide

import (
	"context"
	"encoding/json"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/streamgate/streamgate/actors/kit"
	"github.com/streamgate/streamgate/cluster/ask"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/proto/codec"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

const (
	// maxGates and maxGatesBytes bound the gates of one question, so that it fits into a message.
	maxGates      = 500
	maxGatesBytes = 384 << 10
	// maxGateLists bounds the questions about many gates that a watcher works on; others wait.
	maxGateLists = 8
	// gatesTimeout is how long one watcher may take.
	gatesTimeout = 3 * time.Second
)

// DecideGates asks which gates, as their creators wrote them, admit a wallet. That is normally one
// question; more if no watcher watches all chains. An answer is unknown if no watcher could read the
// gate's chains. It fails with Stale if no watcher answered at all.
func (c *Client) DecideGates(ctx context.Context, gates []json.RawMessage, wallet model.Wallet) ([]model.GateAnswer, error) {
	const op = "actors/query/decide.DecideGates"
	out := make([]model.GateAnswer, len(gates))
	chains := make([][]model.ChainID, len(gates))
	var open []int // gates without an answer
	for i, g := range gates {
		var err error
		if chains[i], err = c.chainsOf(g); err == nil {
			open = append(open, i)
		}
	}
	var failed error
	answered := len(open) == 0
	for _, n := range c.watchers(nil, wallet) {
		mine := slices.DeleteFunc(slices.Clone(open), func(i int) bool {
			return slices.ContainsFunc(chains[i], func(id model.ChainID) bool { return !slices.Contains(n.Chains, id) })
		})
		for len(mine) > 0 && ctx.Err() == nil {
			batch := firstGates(gates, mine)
			answers, err := c.askGates(ctx, n, gates, batch, wallet)
			if err != nil {
				failed = err
				break
			}
			answered, mine = true, mine[len(batch):]
			for k, i := range batch {
				out[i] = answers[k]
			}
		}
		if open = slices.DeleteFunc(open, func(i int) bool { return out[i].Known }); len(open) == 0 {
			break
		}
	}
	if !answered {
		return nil, fault.As(op, fault.Stale, orNone(failed))
	}
	return out, nil
}

// orNone returns the reason why no watcher answered.
func orNone(err error) error {
	if err == nil {
		return fault.New("actors/query/decide.DecideGates", fault.Stale, "no live node watches these chains")
	}
	return err
}

// firstGates returns the first of the indexes whose gates fit into one question.
func firstGates(gates []json.RawMessage, indexes []int) []int {
	size := 0
	for n, i := range indexes {
		if size += len(gates[i]); n == maxGates || n > 0 && size > maxGatesBytes {
			return indexes[:n]
		}
	}
	return indexes
}

func (c *Client) askGates(ctx context.Context, n model.Node, gates []json.RawMessage, batch []int, wallet model.Wallet) ([]model.GateAnswer, error) {
	m := &v1.ManyGatesRequest{Wallet: wallet[:], PatienceMillis: millis(gatesTimeout)}
	for _, i := range batch {
		m.Gates = append(m.Gates, gates[i])
	}
	ctx, cancel := context.WithTimeout(ctx, gatesTimeout)
	defer cancel()
	r, err := ask.Typed[*v1.ManyGatesReply](ctx, c.asker, n, kit.Decide, m)
	if err != nil {
		return nil, err
	}
	return codec.GateAnswersOf(r, len(batch))
}

func (s *Service) answerGates(ctx context.Context, m *v1.ManyGatesRequest) (proto.Message, error) {
	const op = "actors/query/decide.answerGates"
	if n := len(m.GetGates()); n == 0 || n > maxGates {
		return nil, fault.At(op, fault.Invalid, "gates", "%d gates, want 1 to %d", n, maxGates)
	}
	gates := make([]json.RawMessage, len(m.GetGates()))
	for i, g := range m.GetGates() {
		if _, err := checked(g, nil); err != nil {
			return nil, fault.Wrap(op, err)
		}
		gates[i] = g
	}
	wallet, err := codec.AddressOf(m.GetWallet())
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	ctx, cancel := context.WithTimeout(ctx, timeoutOf(m)*3/4) // leaves time for the reply if a chain does not answer
	defer cancel()
	select {
	case s.lists <- struct{}{}:
		defer func() { <-s.lists }()
	case <-ctx.Done():
		return nil, fault.New(op, fault.Unavailable, "watcher is at its limit of %d concurrent multi-gate requests", maxGateLists)
	}
	return codec.GateAnswers(s.decider.DecideGates(ctx, gates, wallet)), nil
}
