// Package passes deploys pass collections for creators who have none, and mints passes to lists of wallets. The
// operator's key signs and pays, from the same daily budget as viewers' claims (origin/access/sponsor).
//
// Each pass is assigned its token id before it is minted, so a restart never mints a second one to a wallet. Work
// that exceeds one day's budget resumes automatically the next day.
package passes

import (
	"context"
	"crypto/rand"
	"math/big"
	"slices"
	"strings"
	"sync"
	"time"
	"unicode"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/origin/access/sponsor"
)

const (
	maxCollections = 1_000
	// maxGiven bounds the passes of a collection, and MaxWallets those of one request.
	maxGiven   = 10_000
	MaxWallets = 1_000
	maxName    = 60 // characters
	maxSymbol  = 11
)

// Payer sends the transactions of one chain with the operator's key. approve gets the highest cost in wei before
// anything is signed, and sent the transaction's hash. The results are what it cost in the end.
type Payer interface {
	// AddressOf returns where Deploy puts a collection.
	AddressOf(ctx context.Context, salt model.Hash, name, symbol string) (model.Address, error)
	// Deploy does nothing if the collection exists.
	Deploy(ctx context.Context, salt model.Hash, name, symbol string, approve func(*big.Int) error, sent func(string)) (*big.Int, error)
	Mint(ctx context.Context, contract model.Address, to model.Wallet, id string, approve func(*big.Int) error, sent func(string)) (*big.Int, error)
	// OwnerOf fails with Conflict if there is no such pass.
	OwnerOf(ctx context.Context, contract model.Address, id string) (model.Address, error)
}

// Config configures a Service. All fields are required.
type Config struct {
	Payers map[model.ChainID]Payer
	Chains []model.ChainID // those with a payer, the preferred one first
	Budget *sponsor.Budget
	Store  Store
	Log    *zap.Logger
}

// Service makes and gives passes. Safe for concurrent use.
type Service struct {
	cfg  Config
	wake chan struct{} // capacity 1

	mu          sync.Mutex // guards what follows, and the order of writes
	collections map[model.Address]*collection
}

// collection is a Collection with its gifts, by number from 1.
type collection struct {
	Collection
	gifts []*Gift
}

// New reads what is under way. The caller must run the Service.
func New(cfg Config) (*Service, error) {
	const op = "origin/access/passes.New"
	if len(cfg.Chains) == 0 || len(cfg.Payers) != len(cfg.Chains) || cfg.Budget == nil || cfg.Store == nil || cfg.Log == nil {
		return nil, fault.New(op, fault.Invalid, "a field of Config is missing")
	}
	cfg.Log = cfg.Log.Named("passes")
	all, err := load(cfg.Store)
	return &Service{cfg: cfg, wake: make(chan struct{}, 1), collections: all}, fault.Wrap(op, err)
}

// Chains lists the chains on which passes can be made, the preferred one first.
func (s *Service) Chains() []model.ChainID { return s.cfg.Chains }

// NewCollection is what a creator asks for. Only Name is required.
type NewCollection struct {
	Name, Symbol string
	Supply       uint64 // the most passes there will be; 0 for no limit
	Chain        model.ChainID
	By           string // who asked
}

func badInName(r rune) bool { return !unicode.IsPrint(r) || r == '"' || r == '\\' }

func badInSymbol(r rune) bool {
	return r > unicode.MaxASCII || !unicode.IsLetter(r) && !unicode.IsDigit(r)
}

// Create starts to deploy a collection. Its address is known at once.
func (s *Service) Create(ctx context.Context, n NewCollection) (Collection, error) {
	const op = "origin/access/passes.Create"
	n.Name = strings.Join(strings.Fields(n.Name), " ")
	switch {
	case n.Name == "" || len([]rune(n.Name)) > maxName || strings.ContainsFunc(n.Name, badInName):
		return Collection{}, fault.At(op, fault.Invalid, "/name", "want a name of 1 to %d characters, without quotes", maxName)
	case len(n.Symbol) > maxSymbol || strings.ContainsFunc(n.Symbol, badInSymbol):
		return Collection{}, fault.At(op, fault.Invalid, "/symbol", "want up to %d letters and digits", maxSymbol)
	case n.Supply > maxGiven:
		return Collection{}, fault.At(op, fault.Invalid, "/supply", "%d passes, limit %d", n.Supply, maxGiven)
	}
	if n.Chain == 0 {
		n.Chain = s.cfg.Chains[0]
	}
	payer := s.cfg.Payers[n.Chain]
	if payer == nil {
		return Collection{}, fault.At(op, fault.Invalid, "/chain", "passes are not sponsored on chain %d, only on %v", n.Chain, s.cfg.Chains)
	}
	c := &collection{Collection: Collection{Chain: n.Chain, Name: n.Name, Symbol: n.Symbol, Supply: n.Supply, State: Waiting, CreatedAt: time.Now().UTC().Truncate(time.Second), CreatedBy: n.By}}
	if c.Symbol == "" {
		c.Symbol = symbolOf(n.Name)
	}
	_, _ = rand.Read(c.Salt[:]) // never returns an error
	var err error
	if c.Contract, err = payer.AddressOf(ctx, c.Salt, c.Name, c.Symbol); err != nil {
		return Collection{}, fault.Wrap(op, err)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.collections) >= maxCollections {
		return Collection{}, fault.New(op, fault.TooMany, "the limit of %d collections is reached", maxCollections)
	}
	if err := saveCollection(s.cfg.Store, c.Collection); err != nil {
		return Collection{}, fault.Wrap(op, err)
	}
	s.collections[c.Contract] = c
	s.notify()
	return c.Collection, nil
}

// symbolOf makes a symbol from the first letters of a name.
func symbolOf(name string) string {
	var out strings.Builder
	for _, word := range strings.Fields(name) {
		if r := rune(strings.ToUpper(word)[0]); r <= unicode.MaxASCII && unicode.IsLetter(r) && out.Len() < maxSymbol {
			out.WriteRune(r)
		}
	}
	if out.Len() < 2 {
		return "PASS"
	}
	return out.String()
}

// Give begins to give a pass to each wallet. It leaves out those that were given one already, and returns how many
// will get one.
func (s *Service) Give(contract model.Address, wallets []model.Wallet) (int, error) {
	const op = "origin/access/passes.Give"
	s.mu.Lock()
	defer s.mu.Unlock()
	c := s.collections[contract]
	if c == nil {
		return 0, fault.New(op, fault.NotFound, "this origin did not deploy a collection at %s", evm.Checksum(contract))
	}
	if c.State == Failed {
		return 0, fault.New(op, fault.Conflict, "the contract could not be deployed: %s", c.Detail)
	}
	has := map[model.Wallet]bool{{}: true} // nobody has the key of the zero address
	for _, g := range c.gifts {
		has[g.Wallet] = has[g.Wallet] || g.State != Failed
	}
	var fresh []*Gift
	for _, w := range wallets {
		if !has[w] {
			has[w] = true
			fresh = append(fresh, &Gift{Wallet: w, Number: len(c.gifts) + len(fresh) + 1, State: Waiting})
		}
	}
	most := maxGiven
	if c.Supply > 0 {
		most = int(c.Supply)
	}
	if left := most - len(c.gifts); len(fresh) > left {
		return 0, fault.At(op, fault.Conflict, "/wallets", "%d more wallets, but only %d passes are left", len(fresh), left)
	}
	if err := saveGifts(s.cfg.Store, contract, fresh...); err != nil {
		return 0, fault.Wrap(op, err)
	}
	c.gifts = append(c.gifts, fresh...)
	s.notify()
	return len(fresh), nil
}

// List returns all collections, newest first.
func (s *Service) List() []Collection {
	s.mu.Lock()
	defer s.mu.Unlock()
	out := make([]Collection, 0, len(s.collections))
	for _, c := range s.collections {
		out = append(out, c.summary())
	}
	slices.SortFunc(out, func(a, b Collection) int { return b.CreatedAt.Compare(a.CreatedAt) })
	return out
}

// Gifts returns the passes of a collection and what became of each.
func (s *Service) Gifts(contract model.Address) (Collection, []Gift, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	c := s.collections[contract]
	if c == nil {
		return Collection{}, nil, fault.New("origin/access/passes.Gifts", fault.NotFound, "this origin did not deploy a collection at %s", evm.Checksum(contract))
	}
	out := make([]Gift, len(c.gifts))
	for i, g := range c.gifts {
		out[i] = *g
	}
	return c.summary(), out, nil
}

func (c *collection) summary() Collection {
	out := c.Collection
	for _, g := range c.gifts {
		switch g.State {
		case Done:
			out.Given.Done++
		case Failed:
			out.Given.Failed++
		default:
			out.Given.Waiting++
		}
	}
	return out
}

func (s *Service) notify() {
	select {
	case s.wake <- struct{}{}:
	default:
	}
}
