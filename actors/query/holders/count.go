package holders

import (
	"context"
	"encoding/json"

	"github.com/streamgate/streamgate/actors/kit"
	"github.com/streamgate/streamgate/cluster/ask"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/proto/codec"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

// Count asks a watcher how many wallets a gate that reads these chains admits. If some watchers have read
// less of the contracts' past than others, the one that is furthest answers.
func (c *Client) Count(ctx context.Context, gate json.RawMessage, chains []model.ChainID) (model.GateCount, error) {
	const op = "actors/query/holders.Count"
	m := &v1.CountRequest{GateJson: gate, PatienceMillis: uint32(maxTime.Milliseconds())}
	last := fault.New(op, fault.Unavailable, "no live node watches chains %v", chains)
	var best *model.GateCount
	for _, n := range c.watchers(string(gate), chains...) {
		ctx, cancel := context.WithTimeout(ctx, maxTime)
		r, err := ask.Typed[*v1.CountReply](ctx, c.asker, n, kit.Lookup, m)
		cancel()
		if err != nil {
			if last = err; isFinal(err) {
				break
			}
			continue
		}
		count, err := codec.GateCountOf(r)
		if err != nil {
			last = err
			continue
		}
		if !count.Counting {
			return count, nil
		}
		if best == nil || count.Progress > best.Progress {
			best = &count
		}
	}
	if best != nil {
		return *best, nil
	}
	return model.GateCount{}, fault.Wrap(op, last)
}

func (s *Service) count(ctx context.Context, r *ask.Request, m *v1.CountRequest) error {
	if n := len(m.GetGateJson()); n == 0 || n > maxGateBytes {
		return fault.At("actors/query/holders.count", fault.Invalid, "gate", "gate has %d bytes, want 1 to %d", n, maxGateBytes)
	}
	out, err := s.index.Count(ctx, m.GetGateJson())
	if err == nil {
		r.Answer(codec.GateCount(out))
	}
	return err
}
