package decide

import (
	"context"
	"encoding/json"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/streamgate/streamgate/actors/kit"
	"github.com/streamgate/streamgate/cluster/ask"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

const (
	// checkTimeout bounds the check of a gate, all watchers together.
	checkTimeout = 6 * time.Second
	// minCheckTimeout is the shortest time that one watcher gets. It may take a moment to see a
	// contract that was deployed in the newest block.
	minCheckTimeout = 2 * time.Second
	// replyTime is how much longer the asker waits than the watcher may take.
	replyTime = 500 * time.Millisecond
	// maxFaults bounds the faults in an answer. No gate has that many parts to check.
	maxFaults = 256
)

// CheckGate asks a watcher what is wrong with a gate, as its creator wrote it. It fails with Stale
// if no watcher can check it: none watches the chains, or all run a release without this request.
func (c *Client) CheckGate(ctx context.Context, gate json.RawMessage) ([]model.GateFault, error) {
	const op = "actors/query/decide.CheckGate"
	if chains, err := c.chainsOf(gate); err != nil || len(chains) == 0 {
		return nil, fault.Wrap(op, err)
	}
	watchers, err := c.watchersFor(gate, 0, model.Wallet{})
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	ctx, cancel := context.WithTimeout(ctx, checkTimeout)
	defer cancel()
	share := max(minCheckTimeout, checkTimeout/time.Duration(len(watchers))) // leaves time for the others
	m := &v1.CheckGateRequest{GateJson: gate, PatienceMillis: millis(share)}
	never := func(error) bool { return false }
	faults, err := inTurn(ctx, watchers, share+replyTime, never, func(ctx context.Context, n model.Node) (out []model.GateFault, err error) {
		r, err := ask.Typed[*v1.CheckGateReply](ctx, c.asker, n, kit.Decide, m)
		if len(r.GetFaults()) > maxFaults {
			return nil, fault.New(op, fault.Unsupported, "%d faults, limit %d", len(r.GetFaults()), maxFaults)
		}
		for _, f := range r.GetFaults() {
			out = append(out, model.GateFault{At: f.GetPointer(), Detail: f.GetText()})
		}
		return out, err
	})
	return faults, fault.As(op, fault.Stale, err)
}

func (s *Service) answerCheck(ctx context.Context, m *v1.CheckGateRequest) (proto.Message, error) {
	const op = "actors/query/decide.CheckGate"
	if _, err := checked(m.GetGateJson(), nil); err != nil {
		return nil, fault.Wrap(op, err)
	}
	ctx, done, err := s.forCreator(ctx, m)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	defer done()
	faults, err := s.decider.CheckGate(ctx, m.GetGateJson())
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	out := &v1.CheckGateReply{}
	for _, f := range faults[:min(len(faults), maxFaults)] {
		out.Faults = append(out.Faults, &v1.GateFault{Pointer: f.At, Text: f.Detail})
	}
	return out, nil
}
