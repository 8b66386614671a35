package decide

import (
	"context"
	"encoding/json"
	"time"

	"go.uber.org/zap"
	"golang.org/x/sync/semaphore"
	"google.golang.org/protobuf/proto"

	"github.com/streamgate/streamgate/actors/kit"
	"github.com/streamgate/streamgate/cluster/ask"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/proto/codec"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

const (
	// maxQuestions bounds the questions under way on a watcher, apart from rechecks. Others are refused at once, and
	// the edge asks another watcher.
	maxQuestions = 256
	maxGateBytes = 64 << 10
	// maxBlocks bounds the blocks that a question names.
	maxBlocks = 16
	// maxCreatorQuestions bounds the questions of creators under way, which are expensive.
	maxCreatorQuestions = 8
	// maxTimeout bounds the time for a question, whatever the sender asks for.
	maxTimeout = 10 * time.Second
)

// Decider decides gates by reading the chain. All methods may be called concurrently and must
// return when ctx ends.
type Decider interface {
	// Decide uses blocks no older than atLeast, which names at most one per chain. It fails with
	// fault.Stale if this watcher has not reached them.
	Decide(ctx context.Context, gate json.RawMessage, wallet model.Wallet, atLeast []model.BlockRef) (model.Verdict, error)
	// DecideVouched is Decide for a contract account, whose contract must still accept the
	// login's signature. If that changes later, a VoucherReporter must report it to the edge.
	DecideVouched(ctx context.Context, gate json.RawMessage, v model.Voucher, edge model.NodeName, atLeast []model.BlockRef) (model.Verdict, error)
	// Recheck decides again about rights that are held, by gates that read the same chains, in
	// case one ended without an event. A verdict is nil if it could not be decided.
	Recheck(ctx context.Context, rights []model.Right, atLeast []model.BlockRef) ([]*model.Verdict, error)
	// Regate is Decide for many wallets whose video has a new gate. A nil verdict means the same
	// as for Recheck.
	Regate(ctx context.Context, gate json.RawMessage, wallets []model.Wallet, atLeast []model.BlockRef) ([]*model.Verdict, error)
	// DecideMany decides for many wallets at the blocks that Explain would use.
	DecideMany(ctx context.Context, gate json.RawMessage, wallets []model.Wallet, at []model.BlockRef) ([]model.Verdict, error)
	// DecideGates decides which gates admit a wallet, in the order of gates, at the heads.
	DecideGates(ctx context.Context, gates []json.RawMessage, wallet model.Wallet) []model.GateAnswer
	// Explain shows how a gate decides, at the blocks named (one per chain, by hash or number)
	// and at the heads of other chains.
	Explain(ctx context.Context, gate json.RawMessage, wallet model.Wallet, at []model.BlockRef) (model.Explanation, error)
	// CheckGate lists what is wrong with a gate that is about to be set.
	CheckGate(ctx context.Context, gate json.RawMessage) ([]model.GateFault, error)
	// Identify says what is at addresses of a chain, in their order.
	Identify(ctx context.Context, chain model.ChainID, contracts []model.Address, id string) ([]model.ContractFacts, error)
}

// Service answers questions on a watcher.
type Service struct {
	kit     kit.Kit
	decider Decider
	log     *zap.Logger
	metrics *Metrics
	recent  *recentQuestions

	rechecks *semaphore.Weighted // in rights
	// One slot for each question of a kind under way.
	questions   chan struct{}
	forCreators chan struct{}
	gateChanges chan struct{}
	lists       chan struct{}
}

// NewService makes a Service, which answers while Run is running.
func NewService(k kit.Kit, d Decider, log *zap.Logger, m *Metrics) *Service {
	return &Service{
		kit: k, decider: d, log: log.Named("decide"), metrics: m, recent: newRecentQuestions(),
		forCreators: make(chan struct{}, maxCreatorQuestions), questions: make(chan struct{}, maxQuestions), gateChanges: make(chan struct{}, maxGateChanges),
		lists: make(chan struct{}, maxGateLists), rechecks: semaphore.NewWeighted(maxRecheckedRights),
	}
}

// Run answers until ctx ends.
func (s *Service) Run(ctx context.Context) error {
	return kit.Serve(ctx, s.kit, kit.Decide, maxQuestions+maxRechecks, func(ctx context.Context, r *ask.Request) {
		const op = "actors/query/decide.Run"
		if role := askedBy(r.Message); role != "" && !r.From.Has(role) {
			r.Forbid(op)
			return
		}
		answer, err := s.answer(r.Context(ctx), r)
		switch {
		case err != nil:
			if fault.KindOf(err) == fault.Internal {
				s.log.Error("gate evaluation failed", zap.String("peer", string(r.From.Name)), zap.Error(err))
			}
			r.Fail(err)
		case answer == nil:
			r.Refuse(op)
		default:
			r.Answer(answer)
		}
	})
}

// askedBy returns the role that a node needs to ask a question, empty if any node may ask it.
func askedBy(m proto.Message) model.Role {
	switch m.(type) {
	case *v1.VouchedDecideRequest, *v1.RecheckRequest, *v1.RegateRequest, *v1.ManyGatesRequest:
		return model.EdgeRole // serves the viewers
	case *v1.ExplainRequest, *v1.DecideManyRequest, *v1.CheckGateRequest, *v1.IdentifyRequest:
		return model.OriginRole // serves the creators
	}
	return ""
}

// answer returns nil for an unknown question.
func (s *Service) answer(ctx context.Context, r *ask.Request) (proto.Message, error) {
	if m, ok := r.Message.(*v1.RecheckRequest); ok { // must leave the slots to viewers who wait
		return s.answerRecheck(ctx, m, r.From.Name)
	}
	select {
	case s.questions <- struct{}{}:
		defer func() { <-s.questions }()
	default:
		return nil, fault.New("actors/query/decide.answer", fault.Unavailable, "watcher is at its limit of %d concurrent questions", maxQuestions)
	}
	switch m := r.Message.(type) {
	case *v1.DecideRequest:
		return s.answerDecide(ctx, m, r.From.Name)
	case *v1.VouchedDecideRequest:
		return s.answerVouched(ctx, m, r.From.Name)
	case *v1.RegateRequest:
		return s.answerGateChange(ctx, m, r.From.Name)
	case *v1.ManyGatesRequest:
		return s.answerGates(ctx, m)
	case *v1.ExplainRequest:
		return s.answerExplain(ctx, m)
	case *v1.DecideManyRequest:
		return s.answerMany(ctx, m)
	case *v1.CheckGateRequest:
		return s.answerCheck(ctx, m)
	case *v1.IdentifyRequest:
		return s.answerIdentify(ctx, m)
	}
	return nil, nil
}

// answerDecide decides for a session, and remembers the question for RefuseInAdvance.
func (s *Service) answerDecide(ctx context.Context, m *v1.DecideRequest, edge model.NodeName) (proto.Message, error) {
	start := time.Now()
	v, err := s.decide(ctx, m)
	s.metrics.answered(err, time.Since(start))
	if err != nil {
		return nil, err
	}
	s.recent.remember(m, v, edge)
	return codec.Verdict(v), nil
}

func (s *Service) decide(ctx context.Context, m *v1.DecideRequest) (model.Verdict, error) {
	const op = "actors/query/decide.Service"
	wallet, blocks, err := subject(m, m.GetMinBlocks())
	if err != nil {
		return model.Verdict{}, fault.Wrap(op, err)
	}
	ctx, cancel := context.WithTimeout(ctx, timeoutOf(m))
	defer cancel()
	v, err := s.decider.Decide(ctx, m.GetGateJson(), wallet, blocks)
	return v, fault.Wrap(op, err)
}

// answerVouched decides for the session of a contract account.
func (s *Service) answerVouched(ctx context.Context, m *v1.VouchedDecideRequest, edge model.NodeName) (_ proto.Message, err error) {
	const op = "actors/query/decide.answerVouched"
	start := time.Now()
	defer func() { s.metrics.answered(err, time.Since(start)) }()
	q := m.GetQuestion()
	wallet, blocks, err := subject(q, q.GetMinBlocks())
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	voucher, err := codec.VoucherOf(m.GetVoucher())
	if err == nil && voucher.Wallet != wallet {
		err = fault.At(op, fault.Invalid, "voucher", "voucher belongs to another wallet")
	}
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	ctx, cancel := context.WithTimeout(ctx, timeoutOf(q))
	defer cancel()
	v, err := s.decider.DecideVouched(ctx, q.GetGateJson(), voucher, edge, blocks)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	s.recent.remember(q, v, edge)
	return codec.Verdict(v), nil
}

// forCreator takes a slot for a creator's question and bounds the time for it. done frees the slot.
func (s *Service) forCreator(ctx context.Context, m timed) (limited context.Context, done func(), err error) {
	select {
	case s.forCreators <- struct{}{}:
		limited, cancel := context.WithTimeout(ctx, timeoutOf(m))
		return limited, func() { cancel(); <-s.forCreators }, nil
	default:
		return nil, nil, fault.New("actors/query/decide.forCreator", fault.TooMany, "watcher is at its limit of %d concurrent requests from creators: try again", maxCreatorQuestions)
	}
}

// timed is a question that says how long the sender waits.
type timed interface{ GetPatienceMillis() uint32 }

func timeoutOf(m timed) time.Duration {
	t := time.Duration(m.GetPatienceMillis()) * time.Millisecond
	if t <= 0 || t > maxTimeout {
		return maxTimeout
	}
	return t
}

// subject checks a question about one wallet and returns the wallet and blocks in it.
func subject(m interface {
	GetGateJson() []byte
	GetWallet() []byte
}, blocks []*v1.BlockRef) (w model.Wallet, out []model.BlockRef, err error) {
	if out, err = checked(m.GetGateJson(), blocks); err == nil {
		w, err = codec.AddressOf(m.GetWallet())
	}
	return w, out, err
}

// checked checks the size of a question's gate and decodes its blocks.
func checked(gate []byte, blocks []*v1.BlockRef) ([]model.BlockRef, error) {
	const op = "actors/query/decide.checked"
	if n := len(gate); n == 0 || n > maxGateBytes {
		return nil, fault.At(op, fault.Invalid, "gate", "gate has %d bytes, want 1 to %d", n, maxGateBytes)
	}
	if n := len(blocks); n > maxBlocks {
		return nil, fault.At(op, fault.Invalid, "blocks", "question names %d blocks, limit %d", n, maxBlocks)
	}
	return codec.BlockRefsOf(blocks)
}
