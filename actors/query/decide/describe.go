package decide

import (
	"context"
	"encoding/json"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/actors/kit"
	"github.com/streamgate/streamgate/cluster/ask"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/proto/codec"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

const (
	// maxDescribing bounds the questions that a watcher answers at a time. Their reads share requests. A refusal with
	// sales asks two, so this is enough for 200 refusals a second if each takes 600 ms. Decisions have their own slots.
	maxDescribing = 256
	// maxDescribeTime bounds a description, all watchers together, unless the caller's deadline is earlier. It covers
	// two round trips to the provider, or five if that runs no bulk calls, and the wait for other reads before each.
	maxDescribeTime = 5 * time.Second
	// describeHedge is how long a watcher may take before the next one is asked too: over two round trips of 300 ms.
	describeHedge = 750 * time.Millisecond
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

// Describe asks watchers what a refused wallet holds of the contracts in a gate at the blocks of the
// refusal, and what is on sale. The gate may be nil. It leaves out what cannot be read before ctx ends,
// and fails with Stale if that leaves nothing.
func (c *Client) Describe(ctx context.Context, gate json.RawMessage, wallet model.Wallet, at []model.BlockRef, sales []model.SaleRef) (model.RefusalDetails, error) {
	const op = "actors/query/decide.Describe"
	parts := saleParts(sales)
	if gate != nil {
		chains, err := c.chainsOf(gate)
		if err != nil {
			return model.RefusalDetails{}, fault.Wrap(op, err)
		}
		if len(chains) == 0 && len(sales) > 0 { // any watcher can describe a list of wallets
			chains = parts[0].chains
		}
		parts = append(parts, describePart{chains: chains, gate: gate})
	}

	ctx, cancel := context.WithTimeout(ctx, maxDescribeTime)
	defer cancel()
	answers := make([]model.RefusalDetails, len(parts))
	var questions errgroup.Group
	for i, part := range parts {
		questions.Go(func() (err error) {
			answers[i], err = c.describePart(ctx, part, wallet, at)
			return err
		})
	}
	err := questions.Wait()

	out := joinDetails(answers, sales)
	if len(out.Rules)+len(out.Sales) == 0 {
		return out, fault.As(op, fault.Stale, err)
	}
	return out, nil
}

// describePart is one question of a description: the gate, or some sales of one chain. Each fails alone.
type describePart struct {
	chains []model.ChainID
	gate   json.RawMessage
	sales  []model.SaleRef
}

func saleParts(sales []model.SaleRef) (parts []describePart) {
	byChain := map[model.ChainID][]model.SaleRef{}
	for _, s := range sales {
		byChain[s.Chain] = append(byChain[s.Chain], s)
	}
	for chain, all := range byChain {
		for some := range slices.Chunk(all, codec.MaxSales) {
			parts = append(parts, describePart{chains: []model.ChainID{chain}, sales: some})
		}
	}
	return parts
}

// describePart asks one question. ctx must have a deadline.
func (c *Client) describePart(ctx context.Context, part describePart, wallet model.Wallet, at []model.BlockRef) (model.RefusalDetails, error) {
	watchers := c.watchers(part.chains, wallet)
	if len(watchers) == 0 || len(part.chains) == 0 {
		return model.RefusalDetails{}, fault.New("actors/query/decide.describePart", fault.Stale, "no live node watches chains %v", part.chains)
	}

	deadline, _ := ctx.Deadline()
	patience := max(time.Until(deadline)*9/10, time.Millisecond) // leaves time for a reply with what was read by then
	m := &v1.DescribeRequest{GateJson: part.gate, Wallet: wallet[:], Blocks: codec.BlockRefs(at),
		Sales: codec.SaleRefs(part.sales), PatienceMillis: millis(patience)}
	return hedged(ctx, min(describeHedge, patience/3), watchers, func(ctx context.Context, n model.Node) (model.RefusalDetails, error) {
		r, err := ask.Typed[*v1.DescribeReply](ctx, c.asker, n, kit.Describe, m)
		if err != nil {
			return model.RefusalDetails{}, err
		}
		return codec.RefusalDetailsOf(r)
	})
}

// joinDetails makes one description of several, with the sales in the given order.
func joinDetails(parts []model.RefusalDetails, order []model.SaleRef) (out model.RefusalDetails) {
	for _, part := range parts {
		out.Rules = append(out.Rules, part.Rules...)
		out.Omitted += part.Omitted
		out.Sales = append(out.Sales, part.Sales...)
	}
	slices.SortFunc(out.Sales, func(a, b model.Sale) int { return slices.Index(order, a.SaleRef) - slices.Index(order, b.SaleRef) })
	return out
}
