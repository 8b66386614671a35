package decide

import (
	"context"
	"encoding/json"

	"google.golang.org/protobuf/proto"

	"github.com/streamgate/streamgate/actors/kit"
	"github.com/streamgate/streamgate/cluster/ask"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/proto/codec"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

// maxWallets bounds the wallets of one question.
const maxWallets = 1_000

// DecideMany asks which of these wallets a gate, as its creator wrote it, admits. All verdicts are
// of the same blocks: those named, one per chain, by hash or number, and the heads of other
// chains. They are in the order of wallets and lack what only sessions need.
func (c *Client) DecideMany(ctx context.Context, gate json.RawMessage, wallets []model.Wallet, at []model.BlockRef) ([]model.Verdict, error) {
	const op = "actors/query/decide.DecideMany"
	watchers, err := c.watchersFor(gate, 0, wallets[0])
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	m := &v1.DecideManyRequest{GateJson: gate, PatienceMillis: millis(explainTimeout), Wallets: codec.Addresses(wallets), Blocks: codec.BlockRefs(at)}
	all, err := inTurn(ctx, watchers, explainTimeout, isFinal, func(ctx context.Context, n model.Node) ([]model.Verdict, error) {
		r, err := ask.Typed[*v1.DecideManyReply](ctx, c.asker, n, kit.Decide, m)
		if err != nil {
			return nil, err
		}
		return codec.VerdictsOf(r, len(wallets))
	})
	return all, fault.Wrap(op, err)
}

func (s *Service) answerMany(ctx context.Context, m *v1.DecideManyRequest) (proto.Message, error) {
	const op = "actors/query/decide.DecideMany"
	blocks, err := checked(m.GetGateJson(), m.GetBlocks())
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	wallets, err := walletsOf(m.GetWallets(), maxWallets)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	ctx, done, err := s.forCreator(ctx, m)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	defer done()
	all, err := s.decider.DecideMany(ctx, m.GetGateJson(), wallets, blocks)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	return codec.Verdicts(all), nil
}

// walletsOf decodes 1 to limit wallets.
func walletsOf(in [][]byte, limit int) ([]model.Wallet, error) {
	if n := len(in); n == 0 || n > limit {
		return nil, fault.At("actors/query/decide.walletsOf", fault.Invalid, "wallets", "%d wallets, want 1 to %d", n, limit)
	}
	return codec.AddressesOf(in)
}
