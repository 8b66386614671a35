// Package sponsor pays the gas for viewers who have no funds: the operator's key sends the transaction that claims
// a wallet's free pass.
//
// Each chain has a daily budget, which survives a restart. A transaction's maximum cost is reserved before
// anything is signed, and the unused part is refunded once the transaction is mined. Wallets and network addresses
// have their own rate limits. The sale contract verifies that the wallet itself signed the claim.
package sponsor

import (
	"context"
	"crypto/rand"
	"encoding/base32"
	"math/big"
	"slices"
	"strings"
	"sync"
	"time"

	lru "github.com/hashicorp/golang-lru/v2"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// maxUnderWay bounds the claims that are not in a block yet. Each has a goroutine that waits.
	maxUnderWay = 64
	// maxKept bounds the claims whose state is remembered for the viewers' pages.
	maxKept = 4096
	// claimTime bounds one claim, from the request to its block.
	claimTime = 6 * time.Minute
)

// Payer sends the transactions of one chain with the operator's key.
type Payer interface {
	// Sale returns the state of a sale for a wallet, with the wallet's coins. It fails with NotFound if
	// the contract is not exactly a sale of this release.
	Sale(ctx context.Context, sale, wallet model.Address) (model.Sale, error)
	// Pay sends the transaction of a claim and waits until it is in a block. It calls approve with the
	// highest cost in wei before it signs; sent is called once the chain has the transaction. The result
	// is what it cost in the end.
	Pay(ctx context.Context, c model.SignedClaim, approve func(cost *big.Int) error, sent func(transaction string)) (cost *big.Int, block uint64, err error)
}

// Videos returns the public facts of a video, NotFound if it is not published.
type Videos interface {
	Facts(ctx context.Context, id model.VideoID) (model.PublicVideo, error)
}

// Config configures a Sponsor.
type Config struct {
	Payers map[model.ChainID]Payer
	Budget *Budget
	// PerWallet and PerAddress are how many claims a wallet and a network address get in a day.
	PerWallet, PerAddress int
}

// Sponsor pays for claims. Safe for concurrent use.
type Sponsor struct {
	cfg    Config
	videos Videos
	limits *limits
	log    *zap.Logger
	slots  chan struct{} // has an element for each claim under way
	states *lru.Cache[string, model.ClaimStatus]
	tasks  sync.WaitGroup
	life   context.Context // ends the claims under way
	end    context.CancelFunc
}

// New makes a Sponsor. The caller must run it.
func New(cfg Config, v Videos, log *zap.Logger) (*Sponsor, error) {
	const op = "origin/access/sponsor.New"
	if len(cfg.Payers) == 0 || cfg.PerWallet < 1 || cfg.PerAddress < 1 {
		return nil, fault.New(op, fault.Invalid, "want at least one payer, and limits of at least 1")
	}
	for chain := range cfg.Payers {
		if cfg.Budget == nil || cfg.Budget.daily[chain] == nil {
			return nil, fault.New(op, fault.Invalid, "chain %d has no daily limit", chain)
		}
	}
	states, err := lru.New[string, model.ClaimStatus](maxKept)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	out := &Sponsor{cfg: cfg, videos: v, limits: newLimits(cfg.PerWallet, cfg.PerAddress),
		log: log.Named("sponsor"), slots: make(chan struct{}, maxUnderWay), states: states}
	out.life, out.end = context.WithCancel(context.Background())
	return out, nil
}

// Run waits until ctx ends, then stops waiting for transactions. Those that were sent may still get into
// a block; they stay in the budget at their highest cost.
func (s *Sponsor) Run(ctx context.Context) error {
	<-ctx.Done()
	s.end()
	s.tasks.Wait()
	return nil
}

// Chains lists the chains on which there is money left today.
func (s *Sponsor) Chains() (out []model.ChainID) {
	for chain := range s.cfg.Payers {
		if s.cfg.Budget.Left(chain) {
			out = append(out, chain)
		}
	}
	slices.Sort(out)
	return out
}

// Claim starts to carry out a claim for a video. It fails at once if the sale does not belong to the video,
// or a limit is reached.
func (s *Sponsor) Claim(ctx context.Context, video model.VideoID, c model.SignedClaim) (model.ClaimStatus, error) {
	const op = "origin/access/sponsor.Claim"
	payer := s.cfg.Payers[c.Chain]
	if payer == nil {
		return model.ClaimStatus{}, fault.New(op, fault.NotFound, "claims are not sponsored on chain %d: send the transaction yourself", c.Chain)
	}
	v, err := s.videos.Facts(ctx, video)
	if err != nil {
		return model.ClaimStatus{}, fault.Wrap(op, err)
	}
	if v.Offer == nil || !slices.Contains(v.Offer.Sales, c.SaleRef) {
		return model.ClaimStatus{}, fault.At(op, fault.Invalid, "/contract", "the video does not offer this sale")
	}
	select {
	case s.slots <- struct{}{}:
	default:
		return model.ClaimStatus{}, fault.New(op, fault.TooMany, "%d claims are pending: try again in a minute", maxUnderWay)
	}
	if err := s.limits.take(c.Wallet, c.Client); err != nil {
		<-s.slots
		return model.ClaimStatus{}, fault.Wrap(op, err)
	}
	status := model.ClaimStatus{ID: newID(), State: model.ClaimWaiting}
	s.states.Add(status.ID, status)
	s.tasks.Go(func() {
		defer func() { <-s.slots }()
		ctx, cancel := context.WithTimeout(s.life, claimTime)
		defer cancel()
		s.carryOut(ctx, payer, c, status)
	})
	return status, nil
}

// carryOut pays for a claim and keeps its state up to date.
func (s *Sponsor) carryOut(ctx context.Context, payer Payer, c model.SignedClaim, status model.ClaimStatus) {
	err := s.check(ctx, payer, c)
	var block uint64
	if err == nil {
		var r Reservation
		var cost *big.Int
		cost, block, err = payer.Pay(ctx, c, func(most *big.Int) (err error) {
			r, err = s.cfg.Budget.Take(c.Chain, most)
			return err
		}, func(transaction string) {
			status.State, status.Transaction = model.ClaimSent, transaction
			s.states.Add(status.ID, status)
		})
		if settled := s.cfg.Budget.Settle(r, cost); settled != nil {
			s.log.Error("budget not updated", zap.Uint64("chain", uint64(c.Chain)), zap.Error(settled))
		}
	}
	if status.State, status.Block = model.ClaimDone, block; err != nil {
		status.State, status.Detail = model.ClaimFailed, fault.Public(err)
		if status.Transaction == "" { // it cost nothing
			s.limits.giveBack(c.Wallet, c.Client)
		}
	}
	s.states.Add(status.ID, status)
	s.log.Info("claim completed", zap.String("wallet", c.Wallet.Short()), zap.Uint64("chain", uint64(c.Chain)), zap.String("state", string(status.State)), zap.Uint64("block", block), zap.Error(err))
}

// check looks at the sale before any money is reserved.
func (s *Sponsor) check(ctx context.Context, payer Payer, c model.SignedClaim) error {
	const op = "origin/access/sponsor.check"
	sale, err := payer.Sale(ctx, c.Contract, c.Wallet)
	switch {
	case err != nil:
		return err
	case sale.Price != "0":
		return fault.New(op, fault.Conflict, "the passes are not free: buy one with your wallet")
	case !sale.Open:
		return fault.New(op, fault.Conflict, "no pass is left for this wallet")
	}
	return nil
}

// Status returns the state of a claim, NotFound if it is unknown.
func (s *Sponsor) Status(id string) (model.ClaimStatus, error) {
	status, ok := s.states.Get(id)
	if !ok {
		return status, fault.New("origin/access/sponsor.Status", fault.NotFound, "no such claim")
	}
	return status, nil
}

func newID() string {
	var b [15]byte
	_, _ = rand.Read(b[:]) // never returns an error
	return strings.ToLower(base32.StdEncoding.EncodeToString(b[:]))
}
