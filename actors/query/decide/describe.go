package decide

import (
	"context"
	"encoding/json"
	"slices"
	"time"

	"github.com/streamgate/streamgate/actors/kit"
	"github.com/streamgate/streamgate/cluster/ask"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/proto/codec"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

const (
	// maxDescribing bounds the refusals that a watcher describes at a time. Decisions, for which more
	// viewers wait, have their own slots.
	maxDescribing = 32
	// describeTimeout bounds the description of a refusal, all watchers together. It delays the
	// refusal, so it is as short as the time for the decision.
	describeTimeout = 500 * time.Millisecond
)

// Describer reads what the page of a refused viewer shows. It may be called concurrently and must
// return when ctx ends.
type Describer interface {
	// Describe compares what a wallet holds with a gate at the given blocks, and reads sales.
	// Without a gate it only reads sales.
	Describe(ctx context.Context, gate json.RawMessage, w model.Wallet, at []model.BlockRef, sales []model.SaleRef) (model.RefusalDetails, error)
}

// DescribeService describes refusals on a watcher.
type DescribeService struct {
	kit       kit.Kit
	describer Describer
}

// NewDescribeService makes a DescribeService, which answers while Run is running.
func NewDescribeService(k kit.Kit, d Describer) *DescribeService { return &DescribeService{k, d} }

// Run answers until ctx ends.
func (s *DescribeService) Run(ctx context.Context) error {
	const op = "actors/query/decide.Describe"
	return kit.Serve(ctx, s.kit, kit.Describe, maxDescribing, func(ctx context.Context, r *ask.Request) {
		m, ok := r.Message.(*v1.DescribeRequest)
		switch {
		case !ok:
			r.Refuse(op)
			return
		case !r.From.Has(model.EdgeRole) && !r.From.Has(model.OriginRole):
			r.Forbid(op)
			return
		}
		d, err := s.answer(r.Context(ctx), m)
		if err != nil {
			r.Fail(fault.Wrap(op, err))
			return
		}
		r.Answer(codec.RefusalDetails(d))
	})
}

func (s *DescribeService) answer(ctx context.Context, m *v1.DescribeRequest) (model.RefusalDetails, error) {
	if len(m.GetGateJson()) > maxGateBytes || len(m.GetBlocks()) > maxBlocks {
		return model.RefusalDetails{}, fault.New("actors/query/decide.Describe", fault.TooLarge,
			"gate of %d bytes, limit %d; %d blocks, limit %d", len(m.GetGateJson()), maxGateBytes, len(m.GetBlocks()), maxBlocks)
	}
	wallet, err := codec.AddressOf(m.GetWallet())
	if err != nil {
		return model.RefusalDetails{}, err
	}
	blocks, err := codec.BlockRefsOf(m.GetBlocks())
	if err != nil {
		return model.RefusalDetails{}, err
	}
	sales, err := codec.SaleRefsOf(m.GetSales())
	if err != nil {
		return model.RefusalDetails{}, err
	}
	ctx, cancel := context.WithTimeout(ctx, timeoutOf(m))
	defer cancel()
	return s.describer.Describe(ctx, m.GetGateJson(), wallet, blocks, sales)
}

// Describe asks a watcher what a refused wallet holds of the contracts in a gate at the blocks of the
// refusal, and what is on sale. The gate may be nil. It fails with Stale if no watcher could answer.
func (c *Client) Describe(ctx context.Context, gate json.RawMessage, wallet model.Wallet, at []model.BlockRef, sales []model.SaleRef) (model.RefusalDetails, error) {
	const op = "actors/query/decide.Describe"
	var chains []model.ChainID
	if gate != nil {
		var err error
		if chains, err = c.chainsOf(gate); err != nil {
			return model.RefusalDetails{}, fault.Wrap(op, err)
		}
	}
	if len(chains) == 0 { // any watcher of the sales' chains
		for _, s := range sales {
			if !slices.Contains(chains, s.Chain) {
				chains = append(chains, s.Chain)
			}
		}
	}
	watchers := c.watchers(chains, wallet)
	if len(watchers) == 0 || len(chains) == 0 {
		return model.RefusalDetails{}, fault.New(op, fault.Stale, "no live node watches chains %v", chains)
	}
	ctx, cancel := context.WithTimeout(ctx, describeTimeout)
	defer cancel()
	m := &v1.DescribeRequest{GateJson: gate, Wallet: wallet[:], Blocks: codec.BlockRefs(at), Sales: codec.SaleRefs(sales), PatienceMillis: millis(describeTimeout)}
	d, err := hedged(ctx, c.cfg.Hedge, watchers, func(ctx context.Context, n model.Node) (model.RefusalDetails, error) {
		r, err := ask.Typed[*v1.DescribeReply](ctx, c.asker, n, kit.Describe, m)
		if err != nil {
			return model.RefusalDetails{}, err
		}
		return codec.RefusalDetailsOf(r)
	})
	return d, fault.As(op, fault.Stale, err)
}
