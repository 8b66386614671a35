package decide

import (
	"context"
	"encoding/json"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/proto/codec"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

const (
	// maxGateChanges bounds the RegateRequests that a watcher works on; others wait. A wallet that
	// loses a token meanwhile must not wait behind a crowd of viewers.
	maxGateChanges = 4
	// gateChangeTimeout bounds one request. Its sessions are suspended by then; giving up
	// earlier and asking again would only make all of them wait longer.
	gateChangeTimeout = maxTimeout
)

// Regate is Decide for many wallets whose video has a new gate. Nil verdicts mean the same as for Recheck.
func (c *Client) Regate(ctx context.Context, gate json.RawMessage, wallets []model.Wallet, atLeast []model.BlockRef) ([]*model.Verdict, error) {
	const op = "actors/query/decide.Regate"
	if len(wallets) == 0 {
		return nil, nil
	}
	watchers, err := c.watchersFor(gate, 0, wallets[0])
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	ctx, cancel := context.WithTimeout(ctx, gateChangeTimeout)
	defer cancel()
	m := &v1.RegateRequest{GateJson: gate, PatienceMillis: millis(gateChangeTimeout), Wallets: codec.Addresses(wallets), MinBlocks: codec.BlockRefs(atLeast)}
	verdicts, err := hedged(ctx, c.cfg.Hedge, watchers, func(ctx context.Context, n model.Node) ([]*model.Verdict, error) {
		return c.askMany(ctx, n, m, len(wallets))
	})
	return verdicts, fault.Wrap(op, err)
}

func (s *Service) answerGateChange(ctx context.Context, m *v1.RegateRequest, edge model.NodeName) (_ proto.Message, err error) {
	const op = "actors/query/decide.Regate"
	start := time.Now()
	defer func() { s.metrics.answered(err, time.Since(start)) }()
	blocks, err := checked(m.GetGateJson(), m.GetMinBlocks())
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	wallets, err := walletsOf(m.GetWallets(), maxRights)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	ctx, cancel := context.WithTimeout(ctx, timeoutOf(m))
	defer cancel()
	select {
	case s.gateChanges <- struct{}{}:
		defer func() { <-s.gateChanges }()
	case <-ctx.Done():
		return nil, fault.New(op, fault.Unavailable, "watcher is at its limit of %d concurrent requests about new gates", maxGateChanges)
	}
	verdicts, err := s.decider.Regate(ctx, m.GetGateJson(), wallets, blocks)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	rights := make([]model.Right, len(wallets))
	for i, w := range wallets {
		rights[i] = model.Right{Gate: m.GetGateJson(), Wallet: w}
	}
	return s.replyMany(rights, verdicts, edge), nil
}
