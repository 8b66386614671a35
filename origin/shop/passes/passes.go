// Package passes deploys pass collections for creators who have none, and gives, sells, renews and takes back their
// passes. The operator's key signs and pays, from the same daily budget as viewers' claims (origin/shop/sponsor).
//
// A request only stores what is wanted; Run carries it out (work*.go). Each pass is assigned its token id before it is
// minted and keeps it through retries, so nobody gets a second one. The sponsor's Ledger pays for each transaction
// once. Work that exceeds one day's budget resumes the next day.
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
	"github.com/streamgate/streamgate/origin/shop/sponsor"
)

const (
	maxCollections = 1_000
	// maxGiven bounds the passes of a collection, and MaxWallets those of one request.
	maxGiven   = 10_000
	MaxWallets = 1_000
	maxRecords = 50_000 // passes or orders of a collection, including those that were taken back
	maxName    = 60     // characters
	maxSymbol  = 11
	// retryWindow is how long an identical request without an idempotency key counts as a retry.
	retryWindow = 10 * time.Minute
)

// Config configures a Service. All fields but Admin and PublicURL are required.
type Config struct {
	Payers  map[model.ChainID]Payer
	Chains  []model.ChainID // those with a payer, the preferred one first
	Ledger  *sponsor.Ledger
	Limits  *sponsor.Limits // of free claims
	Store   Store           // collections and numbered gifts
	Records Store           // everything else, in the format compat.Passes
	Labels  *Labels
	Key     []byte                                      // derives links and token ids; it must never change
	Tell    func(context.Context, ...model.Event) error // ignores an event whose key it has seen
	Log     *zap.Logger
	Admin   model.Address // is made a second admin of all collections; zero for none
	// PublicURL is where wallets find the pictures and the videos of collections.
	PublicURL string
}

// Service makes and gives passes. Safe for concurrent use.
type Service struct {
	cfg           Config
	startedAt     time.Time
	sharedTurns   map[model.ChainID]turn // for deploying a contract that a chain's collections share
	standingReads chan struct{}          // has a value for each read of Standing
	made          sync.Map               // has each collection as a model.TokenRef, for readers that must not wait for a write
	pages         sync.Map               // the same by page id, for those with a profile

	mu          sync.Mutex // guards what follows, and the order of writes
	collections map[model.Address]*collection
	factories   map[model.ChainID]State       // of passkey accounts, on the chains that need one
	links       map[model.Hash]link           // by linkKey
	buyers      map[model.Hash][]link         // by order.buyer
	freeWaiting map[model.ChainID]int         // about how many free passes are on their way
	queues      map[model.ChainID][]time.Time // when the claims that wait for a transaction were made, in order
	changed     chan struct{}                 // closed and replaced when there is new work, or some is done
	stepped     chan struct{}                 // the same, but only when some is done
}

// collection is a Collection with its records.
type collection struct {
	Collection
	passes   map[int64]*pass
	numbered int64 // the passes from 1 to this are in Config.Store
	orders   map[model.Hash]*order
	reserved map[int64]*order    // by their token ids
	paid     map[int64]paidTerms // of the orders that were paid by card
	holds    map[string]bool     // the ids of orders that somebody is paying for
	sales    map[model.Address]*sale
	busy     map[int64]bool // passes that a worker has
	reorgs   int            // how often one of its steps was reopened
	saleNews int            // how often a sale was ended, or seen deployed
	batches  batching
	roles    roleState
	profile  *profile // nil for the contract of releases up to 0.4

	pastTurn turn              // guards past, instead of Service.mu
	past     model.PassHistory // zero until it is read
}

func newCollection(c Collection) *collection {
	return &collection{Collection: c, passes: map[int64]*pass{}, orders: map[model.Hash]*order{},
		reserved: map[int64]*order{}, sales: map[model.Address]*sale{}, busy: map[int64]bool{}, pastTurn: newTurn(),
		paid: map[int64]paidTerms{}, holds: map[string]bool{}}
}

// New reads what is under way. The caller must run the Service and the Ledger.
func New(cfg Config) (*Service, error) {
	const op = "origin/shop/passes.New"
	if len(cfg.Chains) == 0 || len(cfg.Payers) != len(cfg.Chains) || cfg.Ledger == nil || cfg.Limits == nil ||
		cfg.Store == nil || cfg.Records == nil || len(cfg.Key) == 0 || cfg.Tell == nil || cfg.Log == nil {
		return nil, fault.New(op, fault.Invalid, "a field of Config is missing")
	}
	cfg.Log = cfg.Log.Named("passes")
	all, err := load(cfg.Store)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	s := &Service{cfg: cfg, collections: all, links: map[model.Hash]link{}, changed: make(chan struct{}),
		factories: map[model.ChainID]State{}, startedAt: time.Now().UTC(), stepped: make(chan struct{}),
		queues: map[model.ChainID][]time.Time{}, sharedTurns: map[model.ChainID]turn{},
		buyers: map[model.Hash][]link{}, freeWaiting: map[model.ChainID]int{},
		standingReads: make(chan struct{}, maxStandingReads)}
	for chain := range cfg.Payers {
		s.sharedTurns[chain] = newTurn()
	}
	if err := cfg.Records.Scan(nil, nil, s.loadRecord); err != nil {
		return nil, fault.Wrap(op, err)
	}
	for _, c := range all {
		c.reopenOlderFailures()
		s.index(c)
	}
	cfg.Ledger.OnUndone(s.reopen)
	return s, nil
}

// index makes a collection known to the readers that take no lock.
func (s *Service) index(c *collection) {
	ref := model.TokenRef{Chain: c.Chain, Contract: c.Contract}
	s.made.Store(ref, nil)
	if c.profile != nil {
		s.pages.Store(c.pageID(), ref)
	}
}

// Chains lists the chains on which passes can be made, the preferred one first.
func (s *Service) Chains() []model.ChainID { return s.cfg.Chains }

// NewCollection is what a creator asks for. Only Name is required.
type NewCollection struct {
	Name, Symbol string
	Supply       uint64 // the most passes there will be; 0 for no limit
	Lasts        int64  // how many seconds a pass is valid; 0 for ever
	Chain        model.ChainID
	Profile      Profile
	By           string // who asked
	Key          string // the request's idempotency key, if it has one
}

func badInName(r rune) bool { return !unicode.IsPrint(r) }

func badInSymbol(r rune) bool {
	return r > unicode.MaxASCII || !unicode.IsLetter(r) && !unicode.IsDigit(r)
}

// Create starts to deploy a collection. Its address is known at once. A retry returns the same collection,
// and deploys it again if it has failed.
func (s *Service) Create(n NewCollection) (Collection, error) {
	const op = "origin/shop/passes.Create"
	n.Name = strings.Join(strings.Fields(n.Name), " ")
	switch {
	case n.Name == "" || len([]rune(n.Name)) > maxName || strings.ContainsFunc(n.Name, badInName):
		return Collection{}, fault.At(op, fault.Invalid, "/name", "want a name of 1 to %d printable characters", maxName)
	case len(n.Symbol) > maxSymbol || strings.ContainsFunc(n.Symbol, badInSymbol):
		return Collection{}, fault.At(op, fault.Invalid, "/symbol", "want up to %d letters and digits", maxSymbol)
	case checkLasts(n.Lasts) != nil:
		return Collection{}, checkLasts(n.Lasts)
	case n.Supply > maxGiven:
		return Collection{}, fault.At(op, fault.Invalid, "/supply", "%d passes, limit %d", n.Supply, maxGiven)
	}
	wanted, err := s.checkProfile(n.Profile)
	if err != nil {
		return Collection{}, err
	}
	if n.Chain == 0 {
		n.Chain = s.cfg.Chains[0]
	}
	payer := s.cfg.Payers[n.Chain]
	if payer == nil {
		return Collection{}, fault.At(op, fault.Invalid, "/chain", "passes are not sponsored on chain %d, only on %v", n.Chain, s.cfg.Chains)
	}
	c := newCollection(Collection{Chain: n.Chain, Name: n.Name, Symbol: n.Symbol, Supply: n.Supply, Lasts: n.Lasts,
		State: Waiting, CreatedAt: time.Now().UTC().Truncate(time.Second), CreatedBy: n.By})
	if c.Symbol == "" {
		c.Symbol = symbolOf(n.Name)
	}
	if n.Key != "" {
		c.request = evm.Keccak256([]byte(n.Key))
	}
	_, _ = rand.Read(c.Salt[:]) // never returns an error
	if err := s.chooseContract(c, wanted); err != nil {
		return Collection{}, err
	}
	c.Contract = payer.AddressOf(c.Salt, c.code(payer))
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, earlier := range s.collections {
		if c.repeats(earlier) {
			err := s.retry(earlier)
			return earlier.summary(), fault.Wrap(op, err)
		}
	}
	if len(s.collections) >= maxCollections {
		return Collection{}, fault.New(op, fault.TooMany, "the limit of %d collections is reached", maxCollections)
	}
	var records []record
	if c.Lasts > 0 {
		records = append(records, &validity{c.Lasts})
	}
	if c.profile != nil {
		records = append(records, c.profile)
	}
	if err := s.save(c, records...); err != nil {
		return Collection{}, fault.Wrap(op, err)
	}
	if err := saveCollection(s.cfg.Store, c.Collection); err != nil {
		return Collection{}, fault.Wrap(op, err)
	}
	s.collections[c.Contract] = c
	s.index(c)
	s.notify()
	return c.summary(), nil
}

// repeats reports whether c is a retry of the request that made an earlier collection. The key is stored with the
// collection, because the API's stored reply is lost if the origin dies right after Create.
func (c *collection) repeats(earlier *collection) bool {
	if c.Chain != earlier.Chain || c.Name != earlier.Name || c.Symbol != earlier.Symbol || c.Supply != earlier.Supply ||
		c.Lasts != earlier.Lasts || c.wantedProfile() != earlier.wantedProfile() {
		return false
	}
	if earlier.State == Failed { // gates may name its address already
		return earlier.Detail != otherKey
	}
	if c.request != earlier.request || c.CreatedBy != earlier.CreatedBy {
		return false
	}
	if c.request != (model.Hash{}) {
		return true
	}
	unused := len(earlier.passes)+len(earlier.orders)+len(earlier.sales) == 0
	return unused && (earlier.State != Done || c.CreatedAt.Sub(earlier.CreatedAt) < retryWindow)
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

// Get returns a collection; NotFound if this origin did not deploy it.
func (s *Service) Get(contract model.Address) (Collection, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	c, err := s.find(contract)
	if err != nil {
		return Collection{}, err
	}
	return c.summary(), nil
}

// Made reports whether a contract is a collection of this origin.
func (s *Service) Made(contract model.TokenRef) bool {
	_, ok := s.made.Load(contract)
	return ok
}

// find needs s.mu.
func (s *Service) find(contract model.Address) (*collection, error) {
	if c := s.collections[contract]; c != nil {
		return c, nil
	}
	return nil, fault.New("origin/shop/passes", fault.NotFound,
		"this origin did not deploy a collection at %s", evm.Checksum(contract))
}

// usable finds a collection for which transactions can be sent. Needs s.mu.
func (s *Service) usable(contract model.Address) (*collection, error) {
	const op = "origin/shop/passes"
	c, err := s.find(contract)
	switch {
	case err != nil:
		return nil, err
	case c.State == Failed:
		return nil, fault.New(op, fault.Conflict,
			"the contract could not be deployed (%s): choose Try again in the studio, or run streamgate passes retry %s",
			c.Detail, evm.Checksum(contract))
	case s.cfg.Payers[c.Chain] == nil:
		return nil, errNoPayer(c)
	}
	return c, nil
}

func errNoPayer(c *collection) error {
	return fault.New("origin/shop/passes", fault.Conflict, "the operator no longer pays for passes on chain %d", c.Chain)
}

// deployed finds a usable collection that is on the chain.
func (s *Service) deployed(contract model.Address) (*collection, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	c, err := s.usable(contract)
	if err == nil && c.State != Done {
		return nil, fault.New("origin/shop/passes", fault.Conflict, "the pass is not on the chain yet: try again soon")
	}
	return c, err
}

// notify wakes the workers. Needs s.mu.
func (s *Service) notify() {
	close(s.changed)
	s.changed = make(chan struct{})
}
