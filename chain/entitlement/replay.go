package entitlement

import (
	"context"
	"fmt"
	"time"

	"github.com/streamgate/streamgate/chain/events"
	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// maxRangeReads bounds the requests for the tokens that a wallet ever received.
	maxRangeReads = 64
	// maxClockSkew is how far the clock of the deciding node may have been ahead of the chain's
	// clock when a right expired.
	maxClockSkew = 15 * time.Second
)

// Archive is a provider with the chain's full history, such as an rpc.Client.
type Archive interface {
	Latest(ctx context.Context) (rpc.Header, error)
	Headers(ctx context.Context, numbers []uint64) ([]rpc.Header, error)
	LogsIn(ctx context.Context, from, to uint64, f rpc.Filter) ([]rpc.Log, error)
	Read(ctx context.Context, calls []rpc.Call) ([]rpc.Result, error)
}

// Outcome compares a replayed decision with its receipt.
type Outcome string

// The outcomes of a replay.
const (
	Equal    Outcome = "equal"
	Differs  Outcome = "differs"
	Orphaned Outcome = "orphaned" // its block is no longer canonical
	Unknown  Outcome = "unknown"  // the chain alone cannot tell, or no provider was given
)

// Replay repeats a receipt's decision at its block and explains the outcome. g is the gate that
// was in force. node serves the receipt's chain; it may be nil if the gate reads no chain.
func Replay(ctx context.Context, node Archive, g model.Gate, r model.Receipt) (Outcome, string) {
	if g.Public {
		return compare(g, r, publicVerdict())
	}
	var points []readPoint
	switch named := g.Chains(); {
	case len(named) > 1:
		return Unknown, fmt.Sprintf("the gate reads %d chains, the receipt names a block of only one", len(named))
	case len(named) == 1 && named[0] != r.ChainID:
		return Unknown, fmt.Sprintf("the gate reads chain %d, the receipt is of chain %d: another gate was in force", named[0], r.ChainID)
	case len(named) == 1 && node == nil:
		return Unknown, fmt.Sprintf("no provider for chain %d was given", r.ChainID)
	case len(named) == 1:
		s, why, err := receiptPoint(ctx, node, g, r)
		if err != nil {
			return Unknown, err.Error()
		}
		if why != "" {
			return Orphaned, why
		}
		points = append(points, s)
	}
	s, err := evaluateAt(ctx, g, r.Wallet, points)
	if err != nil {
		return Unknown, err.Error()
	}
	return compare(g, r, s.verdict(g))
}

// receiptPoint returns the block of a receipt's decision; orphaned explains why the chain no
// longer has it.
func receiptPoint(ctx context.Context, node Archive, g model.Gate, r model.Receipt) (s readPoint, orphaned string, err error) {
	back := min(g.Confirmations[r.ChainID], r.BlockNumber)
	hs, err := node.Headers(ctx, []uint64{r.BlockNumber, r.BlockNumber - back})
	if fault.KindOf(err) == fault.NotFound {
		head, err := node.Latest(ctx)
		if err == nil && head.Number < r.BlockNumber {
			return s, fmt.Sprintf("the head of chain %d is only at block %d", r.ChainID, head.Number), nil
		}
	}
	if err != nil {
		return s, "", err
	}
	if hs[0].Hash != r.BlockHash {
		return s, fmt.Sprintf("block %d of chain %d is now %v", r.BlockNumber, r.ChainID, hs[0].Hash), nil
	}
	return readPoint{source: archiveSource{node, r.BlockNumber}, head: hs[0].Ref(r.ChainID), confirmed: hs[1].Ref(r.ChainID), chainTime: hs[0].Time}, "", nil
}

// compare checks a receipt against the replayed verdict.
func compare(g model.Gate, r model.Receipt, v model.Verdict) (Outcome, string) {
	was := r.Decision == model.Granted || r.Decision == model.Restored
	switch {
	case was == v.Allowed:
		return Equal, v.Reason
	case v.Allowed && !v.Until.IsZero() && !v.Until.After(r.DecidedAt.Add(maxClockSkew)):
		return Equal, "the right expired at " + v.Until.UTC().Format(time.RFC3339)
	case v.Allowed && g.SeatsPerToken > 0:
		return Unknown, "the wallet satisfies the gate; whether a seat was free is not on the chain"
	}
	return Differs, v.Reason
}

// archiveSource reads a chain as it was up to a block.
type archiveSource struct {
	Archive
	head uint64
}

// CheckHead implements source. The past does not change.
func (archiveSource) CheckHead() {}

// SeenTokens implements source.
func (archiveSource) SeenTokens(model.Address, model.Wallet) []string { return nil }

// ReceivedTokens implements source, without tokens received after the block.
func (p archiveSource) ReceivedTokens(ctx context.Context, contract model.Address, wallet model.Wallet, _ model.Tenure) ([]string, error) {
	recipient := model.Hash{} // as a log topic
	copy(recipient[len(recipient)-len(wallet):], wallet[:])
	f := rpc.Filter{Contracts: []model.Address{contract}, Topics: events.ReceivedTopics(), Third: &recipient}
	ids := []string{}
	known := map[string]bool{}
	step := p.head + 1
	for from, reads := uint64(0), 0; from <= p.head; reads++ {
		if reads == maxRangeReads {
			return nil, fault.New("chain/entitlement.ReceivedTokens", fault.Unsupported,
				"the provider returns logs of only %d blocks at a time, too few to find a wallet's tokens: the gate must set token_ids", step)
		}
		to := min(from+step-1, p.head)
		logs, err := p.LogsIn(ctx, from, to, f)
		if err != nil {
			if ctx.Err() != nil || step == 1 {
				return nil, err
			}
			step = (step + 1) / 2
			continue
		}
		for _, l := range logs {
			if id, ok := events.ReceivedToken(l); ok && !known[id] {
				known[id] = true
				ids = append(ids, id)
			}
		}
		from = to + 1
	}
	return ids, nil
}
