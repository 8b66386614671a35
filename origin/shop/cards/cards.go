package cards

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"go.uber.org/zap"
	"golang.org/x/sync/singleflight"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/cards/stripe"
	"github.com/streamgate/streamgate/origin/shop/due"
	"github.com/streamgate/streamgate/origin/shop/passes"
	"github.com/streamgate/streamgate/origin/shop/quota"
)

// Store has the rows of the bucket "cards"; a *kv.Bucket is one.
type Store interface {
	passes.Store
	Delete(key []byte) error
}

// Sealer encrypts Stripe's secrets; *crypt.Sealer implements it.
type Sealer interface {
	Seal(secret []byte, about string) []byte
	Open(sealed []byte, about string) ([]byte, error)
}

// Config configures a Service. All fields but Transport, PublicURL and SendLink are required.
type Config struct {
	Store        Store
	Passes       *passes.Service
	Secrets      Sealer
	Key          []byte            // signs sessions and buyers' secrets; it must never change
	APIURL       string            // of Stripe
	Transport    http.RoundTripper // to Stripe; nil for the network
	PublicURL    string            // of the origin, without a slash at the end; nothing is sold without one
	PollInterval time.Duration
	IsTestChain  func(model.ChainID) bool
	Tell         func(context.Context, ...model.Event) error // ignores an event whose key it has seen
	SendLink     func(passes.Order) error                    // emails it once; nil without email
	Log          *zap.Logger
}

// Service sells passes by card. Safe for concurrent use.
type Service struct {
	cfg       Config
	startedAt time.Time
	attempts  quota.Counter // the unpaid checkouts, by network address

	settler      *due.Scheduler[string] // of the triggers
	failures     atomic.Int64           // of triggers, since the last success
	follower     *due.Scheduler[string] // of the pending orders
	changes      sync.Map               // has each passes.Change that the follower has yet to see
	pollNow      due.Signal
	hasPolled    atomic.Bool   // the first poll has ended, with any result
	caughtUp     chan struct{} // closes when what that has found has been tried
	noteCaughtUp func()        // closes that, once

	changing sync.Mutex         // held while the account or the sales change, which includes calls to Stripe
	closing  singleflight.Group // of earlier checkouts, by order

	mu        sync.Mutex // guards the rest, and orders writes
	account   *account   // nil unless connected
	sales     map[string]Sale
	orders    map[string]order    // by id
	byRef     map[string]string   // the ids of orders, by those of their sessions, subscriptions and last payments
	byPass    map[string][]string // the same, by order.PassOrder
	byToken   map[tokenRef]string // the values of order.PassOrder
	pending   map[string]*waiting // the orders that are neither finished nor abandoned, by id
	triggers  map[string]*trigger
	seen      map[string]time.Time     // the events that have become triggers, and when Stripe made them
	busy      map[string]chan struct{} // the sessions that are locked; each is closed at the unlock
	holds     map[string]hold          // the open checkouts that this process has started, by order
	connects  int                      // how often a key was connected
	polledAt  time.Time
	lastError string // of a call to Stripe, until one works
}

// tokenRef names a pass.
type tokenRef struct {
	contract model.Address
	token    string
}

// Rows of the bucket "cards".
const (
	accountRow    = "account"
	saleRows      = "sale/"
	orderRows     = "order/"
	triggerRows   = "trigger/"
	rowsPerChange = 500 // keeps a transaction below the database's limit
)

// Open reads the account, the sales and the orders. The caller must run the Service.
func Open(cfg Config) (*Service, error) {
	const op = "origin/shop/cards.Open"
	if cfg.Store == nil || cfg.Passes == nil || cfg.Secrets == nil || len(cfg.Key) == 0 || cfg.APIURL == "" || cfg.PollInterval <= 0 ||
		cfg.IsTestChain == nil || cfg.Tell == nil || cfg.Log == nil {
		return nil, fault.New(op, fault.Invalid, "a field of Config is missing")
	}

	s := &Service{cfg: cfg, startedAt: time.Now(), caughtUp: make(chan struct{}),
		pollNow: due.NewSignal(), attempts: quota.Counter{Window: checkoutTime},
		sales: map[string]Sale{}, orders: map[string]order{}, byRef: map[string]string{}, byPass: map[string][]string{}, byToken: map[tokenRef]string{},
		pending: map[string]*waiting{}, triggers: map[string]*trigger{}, seen: map[string]time.Time{},
		busy: map[string]chan struct{}{}, holds: map[string]hold{}}
	s.noteCaughtUp = sync.OnceFunc(func() { close(s.caughtUp) })
	s.settler = due.New(due.Config[string]{Tasks: s.triggerTasks, Width: atOnce, Retry: due.Backoff{Min: minPause, Max: maxPause}})
	s.follower = due.New(due.Config[string]{Tasks: s.orderTasks, Width: atOnce, Retry: due.Backoff{Min: minPause, Max: time.Minute}})
	cfg.Passes.Checkouts.OnChange(s.noteChange)

	err := s.cfg.Store.Scan(nil, nil, func(key, value []byte) (bool, error) {
		if err := s.load(string(key), value); err != nil {
			return false, fault.New(op, fault.Corrupt, "row %s: %w", key, err)
		}
		return true, nil
	})
	return s, fault.Wrap(op, err)
}

// Run follows payments until ctx ends.
func (s *Service) Run(ctx context.Context) error {
	every := s.cfg.PollInterval

	var all sync.WaitGroup
	all.Go(func() { s.settler.Run(ctx) })
	all.Go(func() { s.follower.Run(ctx) })
	all.Go(func() { due.Repeat(ctx, due.Backoff{Min: minPause, Max: every}, s.pollNow, s.pollIfConnected) })
	all.Go(func() { due.Repeat(ctx, due.Backoff{Min: every, Max: every}, nil, s.review) })
	all.Wait()
	return nil
}

func (s *Service) load(key string, value []byte) (err error) {
	switch {
	case key == accountRow:
		s.account, err = s.openAccount(value)
	case strings.HasPrefix(key, saleRows):
		var sale Sale
		err = json.Unmarshal(value, &sale)
		s.sales[sale.ID] = sale
	case strings.HasPrefix(key, orderRows):
		var o order
		err = json.Unmarshal(value, &o)
		s.keep(o)
		if o.State == Unpaid && o.PassOrder == o.ID {
			s.cfg.Passes.Checkouts.RestoreHold(o.Contract, o.ID)
		}
	case strings.HasPrefix(key, triggerRows):
		s.triggers[strings.TrimPrefix(key, triggerRows)] = &trigger{since: time.Now()}
	}
	return err
}

// put needs s.mu.
func (s *Service) put(key string, value any) error {
	raw, err := json.Marshal(value)
	if err == nil {
		err = s.cfg.Store.Put([]byte(key), raw)
	}
	return fault.Wrap("origin/shop/cards.put", err)
}

// store writes an order, and then makes it the current version. Its session must be locked.
func (s *Service) store(o order) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if o == s.orders[o.ID] {
		return nil
	}
	if err := s.put(orderRows+o.ID, o); err != nil {
		return err
	}
	s.keep(o)
	return nil
}

// keep needs s.mu.
func (s *Service) keep(o order) {
	delete(s.byRef, s.orders[o.ID].Payment)
	s.orders[o.ID] = o
	for _, ref := range []string{o.Session, o.Subscription.ID, o.Payment} {
		if ref != "" {
			s.byRef[ref] = o.ID
		}
	}
	if o.State != Unpaid && !slices.Contains(s.byPass[o.PassOrder], o.ID) {
		s.byPass[o.PassOrder] = append(s.byPass[o.PassOrder], o.ID)
	}
	if o.Token != "" {
		s.byToken[tokenRef{o.Contract, o.Token}] = o.PassOrder
	}

	if h, isOpen := s.holds[o.ID]; isOpen && o.State != Unpaid {
		s.attempts.Release(h.client)
		delete(s.holds, o.ID)
	}
	switch {
	case !o.isPending():
		delete(s.pending, o.ID)
	case s.pending[o.ID] == nil:
		s.pending[o.ID] = &waiting{news: 1}
	}
	s.follower.Wake()
}

// abandon forgets the order of a session, unless somebody has paid for it.
func (s *Service) abandon(session string) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	o, found := s.orders[s.byRef[session]]
	if !found || o.State != Unpaid {
		return nil
	}
	if err := s.cfg.Store.Delete([]byte(orderRows + o.ID)); err != nil {
		return fault.Wrap("origin/shop/cards.abandon", err)
	}
	delete(s.orders, o.ID)
	delete(s.byRef, session)
	delete(s.pending, o.ID)
	delete(s.holds, o.ID)
	s.cfg.Passes.Checkouts.Release(o.Contract, o.ID)
	return nil
}

func (s *Service) orderWith(id string) (_ order, found bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	o, found := s.orders[id]
	return o, found
}

// lock waits until nobody else works on the order of a session.
func (s *Service) lock(ctx context.Context, session string) (unlock func(), err error) {
	for ctx.Err() == nil {
		s.mu.Lock()
		other := s.busy[session]
		if other == nil {
			s.busy[session] = make(chan struct{})
			s.mu.Unlock()
			return func() { s.unlock(session) }, nil
		}
		s.mu.Unlock()
		select {
		case <-other:
		case <-ctx.Done():
		}
	}
	return nil, fault.As("origin/shop/cards.lock", fault.Unavailable, ctx.Err())
}

func (s *Service) unlock(session string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	close(s.busy[session])
	delete(s.busy, session)
}

// stripe returns the client of the connected account.
func (s *Service) stripe() (*stripe.Client, error) {
	a, err := s.connected()
	return a.api, err
}

// now returns Stripe's time, or ours without an account.
func (s *Service) now() time.Time {
	if api, err := s.stripe(); err == nil {
		return api.Now()
	}
	return time.Now()
}

// newID returns an id with 100 random bits.
func newID(prefix string) string { return prefix + strings.ToLower(rand.Text()[:20]) }
