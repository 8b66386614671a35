// Package adoption finds the collections that are newer than a restored database, and proves that they are ours. The
// proof is a checkout that this origin has signed (sold.go), or a deployment that its key has sent or whose salt it has
// signed (deployed.go). A role in the contract is no proof, because a stranger can give it to our key.
//
// It only reads chains. Package passes stores an adopted collection like any other. Its orders come back from Stripe,
// and find their passes by their ids.
package adoption

import (
	"context"
	"maps"
	"slices"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// byRestore stands for the creator of a collection if nobody has asked for its adoption.
const byRestore = "restore"

// Terms are what the contract of a collection does not know.
type Terms struct {
	Lasts  int64  `json:"lasts,omitempty"`  // seconds; 0 for ever
	Supply uint64 `json:"supply,omitempty"` // 0 for no limit
	// IsGuess is set for a collection of release 0.5, which left no record of them.
	IsGuess bool `json:"is_guess,omitempty"`
}

// Identity is what an adoption cannot read from the contract. As JSON, it has fewer than 300 characters.
type Identity struct {
	Chain       model.ChainID `json:"chain"`
	Salt        model.Hash    `json:"salt"` // zero if it is unknown
	Transaction string        `json:"transaction,omitempty"`
	CreatedAt   int64         `json:"created"` // in Unix seconds
	Terms
}

// Proven is a collection that is ours.
type Proven struct {
	Contract model.Address
	Identity
	model.PassContract
	By string // who asked
}

// Registry has the collections of the origin.
type Registry interface {
	Knows(contract model.Address) bool
	// Add is CompleteTerms for a collection that is known by now.
	Add(Proven) error
	// CompleteTerms replaces terms that are only guessed, and leaves others as they are.
	CompleteTerms(contract model.Address, t Terms) error
	// TokenOf returns the id of an order's pass, and PageOf the link of a collection. Neither needs a record.
	TokenOf(contract model.Address, order string) string
	PageOf(salt model.Hash) string
}

// Finder reads one chain.
type Finder interface {
	// Account and NonceOf ask no provider.
	Account() model.Address
	NonceOf(signed []byte) (nonce uint64, isOurs bool)
	// NextNonce counts the mined transactions of the operator's key at the newest block, which it returns.
	NextNonce(ctx context.Context) (uint64, model.BlockRef, error)
	States(ctx context.Context, pass model.Address, ids ...string) ([]model.PassState, model.BlockRef, error)
	// DeploymentLogs searches backwards, and returns the first block that it has covered.
	DeploymentLogs(ctx context.Context, s model.DeploymentSearch) (found []model.DeploymentLog, reached uint64, err error)

	// These three fail with NotFound if the chain lacks the transaction or the contract, and with Conflict if that is
	// something else.
	DeploymentOf(ctx context.Context, l model.DeploymentLog) (model.PassDeployment, error)
	Deployment(ctx context.Context, transaction string) (model.PassDeployment, error)
	Describe(ctx context.Context, contract model.Address) (model.PassContract, error)
}

// Store keeps a checkpoint for each chain and key; a *kv.Bucket is one.
type Store interface {
	// Get fails with fault.NotFound for an unknown key.
	Get(key []byte) ([]byte, error)
	Put(key, value []byte) error
}

// Config configures a Service. Without Finders, it adopts nothing and needs no Store.
type Config struct {
	Finders map[model.ChainID]Finder
	Store   Store
	Key     []byte // has signed the salts
	Log     *zap.Logger
}

// Service adopts collections. Safe for concurrent use.
type Service struct {
	cfg      Config
	registry Registry
	chains   []model.ChainID // in order
	progress map[model.ChainID]*keyProgress
}

// New reads the checkpoints. The caller must run the Service, and tell it of each mined payment.
func New(cfg Config, registry Registry) (*Service, error) {
	s := &Service{cfg: cfg, registry: registry, chains: slices.Sorted(maps.Keys(cfg.Finders)), progress: map[model.ChainID]*keyProgress{}}
	for _, chain := range s.chains {
		p, err := s.loadProgress(chain)
		if err != nil {
			return nil, fault.Wrap("origin/shop/passes/adoption.New", err)
		}
		s.progress[chain] = p
	}
	return s, nil
}

// adopt completes a proven collection with what its contract says, and stores it.
func (s *Service) adopt(ctx context.Context, p Proven) (err error) {
	finder := s.cfg.Finders[p.Chain]
	if finder == nil {
		return fault.New("origin/shop/passes/adoption", fault.Conflict,
			"its collection is on chain %d, where the operator does not pay for passes", p.Chain)
	}

	if p.PassContract, err = finder.Describe(ctx, p.Contract); err != nil {
		return err
	}
	return s.registry.Add(p)
}
