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
	"github.com/streamgate/streamgate/proto/codec"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

// explainTimeout is how long one watcher may take to answer a creator.
const explainTimeout = 8 * time.Second

// Explain asks whether gate, as its creator wrote it, admits wallet at these blocks, and why. If a
// watcher's provider does not have a block, another watcher's may.
func (c *Client) Explain(ctx context.Context, gate json.RawMessage, wallet model.Wallet, at []model.BlockRef) (model.Explanation, error) {
	const op = "actors/query/decide.Explain"
	watchers, err := c.watchersFor(gate, 0, wallet)
	if err != nil {
		return model.Explanation{}, fault.Wrap(op, err)
	}
	m := &v1.ExplainRequest{GateJson: gate, Wallet: wallet[:], PatienceMillis: millis(explainTimeout), Blocks: codec.BlockRefs(at)}
	e, err := inTurn(ctx, watchers, explainTimeout, isFinal, func(ctx context.Context, n model.Node) (model.Explanation, error) {
		r, err := ask.Typed[*v1.ExplainReply](ctx, c.asker, n, kit.Decide, m)
		if err != nil {
			return model.Explanation{}, err
		}
		return codec.ExplanationOf(r)
	})
	return e, fault.Wrap(op, err)
}

func (s *Service) answerExplain(ctx context.Context, m *v1.ExplainRequest) (proto.Message, error) {
	const op = "actors/query/decide.Explain"
	wallet, blocks, err := subject(m, m.GetBlocks())
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	ctx, done, err := s.forCreator(ctx, m)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	defer done()
	e, err := s.decider.Explain(ctx, m.GetGateJson(), wallet, blocks)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	return codec.Explanation(e), nil
}
