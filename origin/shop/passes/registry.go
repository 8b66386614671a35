package passes

import (
	"cmp"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"iter"
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/semaphore"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/origin/shop/due"
	"github.com/streamgate/streamgate/origin/shop/passes/adoption"
	"github.com/streamgate/streamgate/origin/shop/passkeydomain"
)

// registry has all records in memory, for the subjects of a Service. They share its lock, because one write can cover an
// order, its pass and the supply, and a recovery several collections.
type registry struct {
	cfg           Config
	startedAt     time.Time
	sharedTurns   map[model.ChainID]*semaphore.Weighted // for deploying a contract that a chain's collections share
	standingReads *semaphore.Weighted
	made          sync.Map // has each collection as a model.TokenRef, for readers that must not wait for a write
	pages         sync.Map // the same by page id, for those with a profile
	withAccounts  sync.Map // has the address of each collection for which Accounts.AreUsedBy is true
	domains       *passkeydomain.Registry
	hasStranded   atomic.Bool
	adoptions     *adoption.Service

	mu          sync.Mutex // guards what follows, and the order of writes
	collections map[model.Address]*collection
	factories   map[model.ChainID]State       // of passkey accounts, on the chains that need one
	links       map[model.Hash]link           // by linkKey
	buyers      map[model.Hash][]link         // by order.buyer
	freeWaiting map[model.ChainID]int         // about how many free passes are on their way
	queues      map[model.ChainID][]time.Time // when the claims that wait for a transaction were made, in order
	lanes       []due.Signal                  // of the worker
	stepped     chan struct{}                 // closed and replaced when the worker has taken some steps
	onChange    func(Change)
}

// collection is a Collection with its records.
type collection struct {
	Collection
	key   []byte // Config.Key
	payer Payer  // nil if the operator has stopped paying on its chain

	passes   map[int64]*pass
	numbered int64 // the passes from 1 to this are in Config.Store
	orders   map[model.Hash]*order
	reserved map[int64]*order      // by their token ids
	paid     map[int64]paidTerms   // of the orders that were paid by card
	holds    map[string]bool       // the ids of orders that somebody is paying for
	accounts map[model.Wallet]bool // the email accounts that have had its passes
	sales    map[model.Address]*sale
	busy     map[int64]bool // passes that a worker has
	reorgs   int            // how often one of its steps was reopened
	saleNews int            // how often a sale was ended, or seen deployed
	tally    tally
	batches  batching
	roles    roleState
	profile  *profile // nil for the contract of releases up to 0.4

	pastTurn *semaphore.Weighted // guards past, during calls to a provider
	past     model.PassHistory   // zero until it is read
}

func (cfg Config) newCollection(c Collection) *collection {
	return &collection{Collection: c, key: cfg.Key, payer: cfg.Payers[c.Chain], passes: map[int64]*pass{}, orders: map[model.Hash]*order{},
		reserved: map[int64]*order{}, sales: map[model.Address]*sale{}, busy: map[int64]bool{}, pastTurn: semaphore.NewWeighted(1),
		paid: map[int64]paidTerms{}, holds: map[string]bool{}, accounts: map[model.Wallet]bool{}, tally: newTally()}
}

// index makes a collection known to the readers that take no lock.
func (s *registry) index(c *collection) {
	ref := model.TokenRef{Chain: c.Chain, Contract: c.Contract}
	s.made.Store(ref, nil)
	if c.profile != nil {
		s.pages.Store(c.pageID(), ref)
	}
}

// find needs s.mu.
func (s *registry) find(contract model.Address) (*collection, error) {
	if c := s.collections[contract]; c != nil {
		return c, nil
	}
	return nil, fault.New("origin/shop/passes", fault.NotFound,
		"this origin did not deploy a collection at %s. If a restore has lost it, an owner runs streamgate passes adopt", evm.Checksum(contract))
}

// orEmpty is find for readers, to whom an unknown collection is one without records. Needs s.mu.
func (s *registry) orEmpty(contract model.Address) *collection {
	return cmp.Or(s.collections[contract], &collection{})
}

// usable finds a collection for which transactions can be sent. Needs s.mu.
func (s *registry) usable(contract model.Address) (*collection, error) {
	const op = "origin/shop/passes"
	c, err := s.find(contract)
	switch {
	case err != nil:
		return nil, err
	case c.State == Failed:
		return nil, fault.New(op, fault.Conflict,
			"the contract could not be deployed (%s): choose Try again in the studio, or run streamgate passes retry %s",
			c.Detail, evm.Checksum(contract))
	case c.payer == nil:
		return nil, errNoPayer(c)
	}
	return c, nil
}

func errNoPayer(c *collection) error {
	return fault.New("origin/shop/passes", fault.Conflict, "the operator no longer pays for passes on chain %d", c.Chain)
}

// deployed finds a usable collection that is on the chain.
func (s *registry) deployed(contract model.Address) (*collection, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	c, err := s.usable(contract)
	if err == nil && c.State != Done {
		return nil, fault.New("origin/shop/passes", fault.Conflict, "the pass is not on the chain yet: try again soon")
	}
	return c, err
}

// recordsPerTurn is about a millisecond's work for a list.
const recordsPerTurn = 200

// inTurns yields the records for a list. It needs s.mu, but releases it now and then, so that a long list holds up no buyer.
// A record that is added meanwhile may be left out.
func inTurns[K comparable, V any](s *registry, all map[K]V) iter.Seq[V] {
	return func(yield func(V) bool) {
		count := 0
		for _, r := range all {
			if !yield(r) {
				return
			}

			count++
			if count%recordsPerTurn == 0 {
				s.mu.Unlock()
				runtime.Gosched()
				s.mu.Lock()
			}
		}
	}
}

// notify wakes the worker. Every commit does. Needs s.mu.
func (s *registry) notify() {
	for _, l := range s.lanes {
		l.Wake()
	}
}

// derive returns a secret value for a purpose in a collection.
func (c *collection) derive(purpose string, of ...any) (out model.Hash) {
	mac := hmac.New(sha256.New, c.key)
	fmt.Fprintln(mac, append([]any{c.Contract, purpose}, of...)...)
	mac.Sum(out[:0])
	return out
}

// deriveNumber returns the first unused token id for an order or a wallet, and marks it as used. Needs s.mu.
func (c *collection) deriveNumber(of fmt.Stringer, used map[int64]bool) int64 {
	for attempt := 0; ; attempt++ { // at most maxRecords are in use
		n := c.candidateNumber(of, attempt)
		if c.passes[n] == nil && c.reserved[n] == nil && !used[n] {
			used[n] = true
			return n
		}
	}
}

func (c *collection) candidateNumber(of fmt.Stringer, attempt int) int64 {
	h := c.derive("token", of.String(), attempt)
	return firstDerived + int64(binary.BigEndian.Uint64(h[:])%(9*firstDerived))
}
