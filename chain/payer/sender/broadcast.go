package sender

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/ethereum/go-ethereum/common/hexutil"
	"github.com/ethereum/go-ethereum/core/types"
	gethrpc "github.com/ethereum/go-ethereum/rpc"

	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/chain/rpc/provider"
)

// codeInternal is JSON-RPC's internal error, which proxies also return when their upstream fails.
const codeInternal = -32603

// verdict is a node's answer to a transaction.
type verdict int

const (
	unanswered  verdict = iota // it may or may not have arrived
	accepted                   // the node has it
	wrongNonce                 // too low or too high for this node, or a proxy has sent the transaction twice
	underpriced                // below the base fee, the node's minimum, or another transaction with its nonce
	poolFull                   // for all, or for this account
	noFunds
	rejected // for any other reason
)

// verdictOf interprets the error of eth_sendRawTransaction. Nodes use one code for all causes, so the text decides.
func verdictOf(err error) verdict {
	if err == nil {
		return accepted
	}
	answer, isAnswer := errors.AsType[gethrpc.Error](err)
	if !isAnswer || rpc.IsRefused(err) {
		return unanswered
	}
	// Nethermind writes its reasons without spaces.
	text := strings.NewReplacer(" ", "", "_", "").Replace(strings.ToLower(answer.Error()))
	says := func(phrases ...string) bool {
		return slices.ContainsFunc(phrases, func(p string) bool { return strings.Contains(text, strings.ReplaceAll(p, " ", "")) })
	}
	switch {
	case says("already known", "already imported") || strings.HasPrefix(text, "knowntransaction"):
		return accepted
	case says("insufficient funds", "insufficient balance", "not enough funds", "exceeds account balance"):
		return noFunds
	case says("underpriced", "fee too low", "base fee", "minimum", "replacement not allowed"):
		return underpriced
	case says("pool is full", "limit exceeded", "limit reached", "slots", "too many"):
		return poolFull
	case says("nonce"):
		return wrongNonce
	case answer.ErrorCode() == codeInternal,
		says("already", "timeout", "timed out", "deadline", "upstream", "internal", "unavailable", "connection"):
		return unanswered
	}
	return rejected
}

// delivery is what came of a broadcast.
type delivery struct {
	verdict verdict
	reason  error // nil if it was accepted
	// uncertain means that a provider did not answer. Whatever the others said, the transaction may be on its way.
	uncertain bool
}

// broadcast sends an attempt of a payment to the providers, until one has a verdict that the others would share.
func (s *Sender) broadcast(ctx context.Context, p *payment, tx *types.Transaction) (d delivery) {
	raw, _ := tx.MarshalBinary() // it has been encoded before
	failed := s.cfg.Providers.Do(ctx, func(c provider.Client) error {
		err := c.Ask(ctx, nil, "eth_sendRawTransaction", hexutil.Bytes(raw))
		verdict := verdictOf(err)
		if verdict == unanswered {
			d.uncertain = true
			return err
		}
		d.verdict, d.reason = verdict, err
		if verdict == rejected { // it may be the provider that has a problem, such as with its API key
			return err
		}
		return nil
	})

	switch d.verdict {
	case underpriced:
		if tip := operator.MinimumTip(d.reason); tip != nil {
			s.minTip, s.minTipAt = tip, time.Now()
		}
	case unanswered:
		d.reason = failed
	case accepted:
		d.reason = nil
		p.log.Sent(tx.Hash().Hex())
	}
	p.verdict, p.sentInRound = d.verdict, s.round
	return d
}
