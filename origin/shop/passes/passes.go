// Package passes deploys pass collections for creators who have none, and gives, sells, renews and takes back their
// passes. The operator's key signs and pays, from the same daily budget as viewers' claims (origin/shop/sponsor).
//
// Service lists its subjects, and status.go says how far an order and its pass are.
//
// A request only stores what is wanted; Run carries it out (work*.go). Each pass is assigned its token id before it is
// minted and keeps it through retries, so nobody gets a second one. The sponsor's Ledger pays for each transaction
// once. Work that exceeds one day's budget resumes the next day.
package passes

import (
	"context"
	"time"

	"golang.org/x/sync/semaphore"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/label"
	"github.com/streamgate/streamgate/origin/shop/passes/adoption"
	"github.com/streamgate/streamgate/origin/shop/passkeydomain"
	"github.com/streamgate/streamgate/origin/shop/sponsor"
)

const (
	maxCollections = 1_000
	// MaxWallets bounds the passes of one request.
	MaxWallets = 1_000
	maxName    = 60 // characters
	maxSymbol  = 11
	// retryWindow is how long an identical request without an idempotency key counts as a retry.
	retryWindow = 10 * time.Minute
)

// Config configures a Service. All fields but Admin, PublicURL, PasskeyDomain and those for adoptions are required.
type Config struct {
	Payers  map[model.ChainID]Payer
	Chains  []model.ChainID // those with a payer, the preferred one first
	Ledger  *sponsor.Ledger
	Limits  *sponsor.Limits // of free claims
	Store   Store           // collections and numbered gifts
	Records Store           // everything else, in the format compat.Passes
	Labels  *label.Store
	Key     []byte                                      // derives links and token ids; it must never change
	Tell    func(context.Context, ...model.Event) error // ignores an event whose key it has seen
	Log     *zap.Logger
	Admin   model.Address // is made a second admin of all collections; zero for none
	// PublicURL is where wallets find the pictures and the videos of collections.
	PublicURL string

	PasskeyDomain passkeydomain.Config

	// These two are as in adoption.Config.
	Finders     map[model.ChainID]adoption.Finder
	Checkpoints adoption.Store
}

// Service has the subjects of the package, whose files are named after them. All are safe for concurrent use.
type Service struct {
	Collections Collections
	Orders      Orders
	Checkouts   Checkouts
	Claims      Claims
	Holders     Holders
	Buyers      Buyers
	Accounts    Accounts
	Sales       Sales
	Payments    Payments
	worker
}

// New reads what is under way. The caller must run the Service and the Ledger.
func New(cfg Config) (*Service, error) {
	const op = "origin/shop/passes.New"
	if len(cfg.Chains) == 0 || len(cfg.Payers) != len(cfg.Chains) || cfg.Ledger == nil || cfg.Limits == nil ||
		cfg.Store == nil || cfg.Records == nil || len(cfg.Key) == 0 || cfg.Tell == nil || cfg.Log == nil {
		return nil, fault.New(op, fault.Invalid, "a field of Config is missing")
	}
	cfg.Log = cfg.Log.Named("passes")
	all, err := load(cfg)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	s := &registry{cfg: cfg, collections: all, links: map[model.Hash]link{}, onChange: func(Change) {},
		factories: map[model.ChainID]State{}, startedAt: time.Now().UTC(), stepped: make(chan struct{}),
		queues: map[model.ChainID][]time.Time{}, sharedTurns: map[model.ChainID]*semaphore.Weighted{},
		buyers: map[model.Hash][]link{}, freeWaiting: map[model.ChainID]int{},
		standingReads: semaphore.NewWeighted(maxStandingReads)}
	for chain := range cfg.Payers {
		s.sharedTurns[chain] = semaphore.NewWeighted(1)
	}
	if err := cfg.Records.ScanAll(s.loadRecord); err != nil {
		return nil, fault.Wrap(op, err)
	}
	for _, c := range all {
		c.reopenOlderFailures()
		c.tallyAll()
		s.index(c)
	}
	if err := s.openDomains(); err != nil {
		return nil, fault.Wrap(op, err)
	}

	s.adoptions, err = adoption.New(adoption.Config{Finders: cfg.Finders, Store: cfg.Checkpoints, Key: cfg.Key, Log: cfg.Log}, adopter{s})
	if err != nil {
		return nil, fault.Wrap(op, err)
	}

	cfg.Ledger.OnUndone(worker{s}.reopen)
	cfg.Ledger.OnMined(s.adoptions.NoteMined)
	return &Service{Collections{s}, Orders{s}, Checkouts{s}, Claims{s}, Holders{s}, Buyers{s}, Accounts{s},
		Sales{s}, Payments{s}, worker{s}}, nil
}
