// Package passes deploys pass collections for creators who have none, and mints passes to lists of wallets. The
// operator's key signs and pays, from the same daily budget as viewers' claims (origin/access/sponsor).
//
// Each pass is assigned its token id before it is minted and keeps it through retries, so a wallet never gets a second
// one. The sponsor's Ledger pays for each transaction once. Work that exceeds one day's budget resumes the next day.
package passes

import (
	"context"
	"crypto/rand"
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
	// retryWindow is how long an identical request without an idempotency key counts as a retry.
	retryWindow = 10 * time.Minute
)

// Payer sends the transactions of one chain with the operator's key. Errors of the kinds Conflict, Invalid and
// Unsupported are final.
type Payer interface {
	// AddressOf returns where Deploy puts a collection.
	AddressOf(ctx context.Context, salt model.Hash, name, symbol string) (model.Address, error)
	// Deploy does nothing if the collection exists.
	Deploy(ctx context.Context, salt model.Hash, name, symbol string, p sponsor.Payment) (sponsor.Outcome, error)
	Mint(ctx context.Context, contract model.Address, to model.Wallet, id string, p sponsor.Payment) (sponsor.Outcome, error)
	// Recipient returns the wallet that a pass was minted to, zero if it was never minted.
	Recipient(ctx context.Context, contract model.Address, id string) (model.Wallet, error)
}

// Config configures a Service. All fields are required.
type Config struct {
	Payers map[model.ChainID]Payer
	Chains []model.ChainID // those with a payer, the preferred one first
	Ledger *sponsor.Ledger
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

// New reads what is under way. The caller must run the Service and the Ledger.
func New(cfg Config) (*Service, error) {
	const op = "origin/access/passes.New"
	if len(cfg.Chains) == 0 || len(cfg.Payers) != len(cfg.Chains) || cfg.Ledger == nil || cfg.Store == nil || cfg.Log == nil {
		return nil, fault.New(op, fault.Invalid, "a field of Config is missing")
	}
	cfg.Log = cfg.Log.Named("passes")
	all, err := load(cfg.Store)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	for _, c := range all {
		c.recheckConflicts()
	}
	s := &Service{cfg: cfg, wake: make(chan struct{}, 1), collections: all}
	cfg.Ledger.OnUndone(s.reopen)
	return s, nil
}

// Chains lists the chains on which passes can be made, the preferred one first.
func (s *Service) Chains() []model.ChainID { return s.cfg.Chains }

// NewCollection is what a creator asks for. Only Name is required.
type NewCollection struct {
	Name, Symbol string
	Supply       uint64 // the most passes there will be; 0 for no limit
	Chain        model.ChainID
	By           string // who asked
	Key          string // the request's idempotency key, if it has one
}

func badInName(r rune) bool { return !unicode.IsPrint(r) || r == '"' || r == '\\' }

func badInSymbol(r rune) bool {
	return r > unicode.MaxASCII || !unicode.IsLetter(r) && !unicode.IsDigit(r)
}

// Create starts to deploy a collection. Its address is known at once. A retry returns the same collection.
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
	if n.Key != "" {
		c.request = evm.Keccak256([]byte(n.Key))
	}
	_, _ = rand.Read(c.Salt[:]) // never returns an error
	var err error
	if c.Contract, err = payer.AddressOf(ctx, c.Salt, c.Name, c.Symbol); err != nil {
		return Collection{}, fault.Wrap(op, err)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, earlier := range s.collections {
		if c.repeats(earlier) {
			return earlier.summary(), nil
		}
	}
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

// repeats reports whether c is a retry of the request that made an earlier collection. The key is stored with the
// collection, because the API's stored reply is lost if the origin dies right after Create.
func (c *collection) repeats(earlier *collection) bool {
	if c.request != earlier.request || c.CreatedBy != earlier.CreatedBy || c.Chain != earlier.Chain || c.Name != earlier.Name ||
		c.Symbol != earlier.Symbol || c.Supply != earlier.Supply || earlier.State == Failed {
		return false
	}
	if c.request != (model.Hash{}) {
		return true
	}
	return len(earlier.gifts) == 0 && (earlier.State != Done || c.CreatedAt.Sub(earlier.CreatedAt) < retryWindow)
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
// will get one. A failed gift is retried under its number, unless that was minted to another wallet.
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
	failed := map[model.Wallet]*Gift{}
	for _, g := range c.gifts {
		if g.State != Failed {
			has[g.Wallet] = true
		} else if !g.taken {
			failed[g.Wallet] = g
		}
	}
	var giving []*Gift
	last := len(c.gifts)
	for _, w := range wallets {
		if has[w] {
			continue
		}
		has[w] = true
		if g := failed[w]; g != nil {
			giving = append(giving, &Gift{Wallet: w, Number: g.Number, State: Waiting, doubtful: true})
		} else {
			last++
			giving = append(giving, &Gift{Wallet: w, Number: last, State: Waiting})
		}
	}
	most := maxGiven
	if c.Supply > 0 {
		most = int(c.Supply)
	}
	if last > most {
		return 0, fault.At(op, fault.Conflict, "/wallets", "%d more wallets, but only %d passes are left", last-len(c.gifts), most-len(c.gifts))
	}
	if err := saveGifts(s.cfg.Store, contract, giving...); err != nil {
		return 0, fault.Wrap(op, err)
	}
	for _, g := range giving {
		if g.Number <= len(c.gifts) {
			*c.gifts[g.Number-1] = *g
		} else {
			c.gifts = append(c.gifts, g)
		}
	}
	s.notify()
	return len(giving), nil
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
