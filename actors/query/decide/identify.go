package decide

import (
	"context"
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
	// identifyTimeout is how long one watcher may take to look at addresses: one round trip to the provider for a
	// few, and four for MaxIdentified.
	identifyTimeout = 2 * time.Second
	// MaxIdentified bounds the addresses of one question.
	MaxIdentified = 50
	maxTokenID    = 78 // digits of 2^256-1
)

// Identify asks a watcher what is at addresses of a chain. id may be the id of a token that they have. It
// fails with Stale if no watcher can read the chain.
func (c *Client) Identify(ctx context.Context, chain model.ChainID, contracts []model.Address, id string) ([]model.ContractFacts, error) {
	const op = "actors/query/decide.Identify"
	watchers := c.watchers([]model.ChainID{chain}, model.Wallet{})
	if len(watchers) == 0 {
		return nil, fault.New(op, fault.Stale, "no live node watches chain %d", chain)
	}
	m := &v1.IdentifyRequest{Chain: uint64(chain), Contracts: codec.Addresses(contracts), TokenId: id, PatienceMillis: millis(identifyTimeout)}
	all, err := inTurn(ctx, watchers, identifyTimeout, isFinal, func(ctx context.Context, n model.Node) ([]model.ContractFacts, error) {
		r, err := ask.Typed[*v1.IdentifyReply](ctx, c.asker, n, kit.Decide, m)
		if err != nil {
			return nil, err
		}
		if n := len(r.GetContracts()); n != len(contracts) {
			return nil, fault.New(op, fault.Unavailable, "facts of %d contracts, want %d", n, len(contracts))
		}
		return codec.ContractFactsOf(r), nil
	})
	if isFinal(err) {
		return nil, fault.Wrap(op, err)
	}
	return all, fault.As(op, fault.Stale, err)
}

func (s *Service) answerIdentify(ctx context.Context, m *v1.IdentifyRequest) (proto.Message, error) {
	const op = "actors/query/decide.Identify"
	contracts, err := walletsOf(m.GetContracts(), MaxIdentified)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	if n := len(m.GetTokenId()); n > maxTokenID {
		return nil, fault.At(op, fault.Invalid, "token_id", "token id has %d digits, limit %d", n, maxTokenID)
	}
	ctx, done, err := s.forCreator(ctx, m)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	defer done()
	all, err := s.decider.Identify(ctx, model.ChainID(m.GetChain()), contracts, m.GetTokenId())
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	return codec.ContractFacts(all), nil
}
