package cards

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"go.uber.org/zap"
	"golang.org/x/sync/singleflight"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/cards/money"
	"github.com/streamgate/streamgate/origin/shop/cards/stripe"
	"github.com/streamgate/streamgate/origin/shop/due"
	"github.com/streamgate/streamgate/origin/shop/passes"
	"github.com/streamgate/streamgate/origin/shop/quota"
)

// Money is an amount in a currency.
type Money = money.Value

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

// Config configures a Service. All fields but Transport, PublicURL, Mail, TermsURL, TokensOf, Includes, VideosOf, WhyPaused
// and CheckLive are required.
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
	Mail         Mail                                        // nil if the origin can have no mail server
	TermsURL     func() string                               // of the site; empty if it has none
	Log          *zap.Logger
	// TokensOf asks a watcher for the ids of a wallet's tokens.
	TokensOf func(context.Context, model.TokenRef, model.Wallet) ([]string, error)
	// Includes reports whether a pass opens all the videos of another, as a bundle does.
	Includes func(bundle, part model.TokenRef) bool
	// VideosOf says whether a pass opens a playable video, and whether it opens a playable or scheduled one.
	VideosOf func(model.TokenRef) (plays, hasAny bool, _ error)
	// WhyPaused says why the passes of a chain cannot be delivered or used now, and is empty if they can.
	WhyPaused func(model.ChainID) string
	// CheckLive fails while the site must take no real money.
	CheckLive func() error
}

// Service sells passes by card. Safe for concurrent use.
type Service struct {
	cfg          Config
	startedAt    time.Time
	attempts     quota.Counter // the unpaid checkouts, by network address
	historyReads quota.Counter // the orders that Payments has read, by wallet
	askers       quota.Counter // the requests from the form, by network address
	repeats      quota.Counter // what the form and the pages of orders cause, by order

	settler      *due.Scheduler[string] // of the triggers
	failures     atomic.Int64           // of triggers and stops, since the last success
	reconciler   *due.Scheduler[string] // of the pending orders
	stopper      *due.Scheduler[string] // of the stops
	changes      sync.Map               // has each passes.Change that the reconciler has yet to see
	pollNow      due.Signal
	requested    due.Signal
	hasPolled    atomic.Bool   // the first poll has ended, with any result
	hasChecked   atomic.Bool   // so has the check of the key that follows it
	caughtUp     chan struct{} // closes when what the first poll has found has been tried
	noteCaughtUp func()        // closes that, once

	changing sync.Mutex         // held while the account or the sales change, which includes calls to Stripe
	closing  singleflight.Group // of earlier checkouts, by order

	mu         sync.Mutex // guards the rest, and orders writes
	account    *account   // nil unless connected
	sales      map[string]Sale
	orders     map[string]order    // by id
	byRef      map[string]string   // the ids of orders, by those of their sessions, subscriptions and last payments
	byPass     index               // by order.PassOrder
	byReplaced index               // the paid ones, by order.Replaces
	byCover    index               // by the orders that have been their coveredBy
	byToken    map[tokenRef]string // the values of order.PassOrder
	pending    map[string]*waiting // the orders that are neither finished nor abandoned, by id
	flagged    map[string]bool     // those that need attention
	stops      map[string]bool     // those whose renewals are to be stopped
	rechecks   map[string]bool     // those for which a gap has begun or ended
	triggers   map[string]*trigger
	seen       map[string]time.Time     // the events that have become triggers, and when Stripe made them
	busy       map[string]chan struct{} // the passes and accounts that are locked; each is closed at the unlock
	holds      map[string]hold          // the open checkouts that this process has started, by order
	histories  map[string]history       // by order
	retries    int                      // how often all pauses were ended, as by a new key
	polledAt   time.Time
	problems   map[string]string // by the work that has failed; see status.go
	lastLogged string            // of those, so that an outage is not logged for each order

	options        *Options               // nil if none were ever stored
	hasMemberships bool                   // any sale or order is one
	byTrial        index                  // by order.Trial
	declarations   map[string]declaration // by order
	requests       map[string]Request     // from the form, which wait
	noticedAt      map[string]time.Time   // when an order last had a notice

	sold map[model.Address]bool // the collections that have prices or orders
	gaps gaps

	// By Stripe's clock: when this process first read the account's events, and when another leader last began a checkout.
	leadsSince, rivalAt time.Time

	refusedRead string // the trigger whose session the key was last not allowed to read; empty after a success
}

// tokenRef names a pass.
type tokenRef struct {
	contract model.Address
	token    string
}

// Rows of the bucket "cards".
const (
	accountRow      = "account"
	optionsRow      = "options"
	unplayableRow   = "unplayable"
	saleRows        = "sale/"
	newSaleRows     = "sale2/" // those with Terms.hasNewTerms
	orderRows       = "order/"
	problemRows     = "problem/"
	triggerRows     = "trigger/"
	stopRows        = "stop/"
	declarationRows = "declaration/"
	requestRows     = "request/"
	noticeRows      = "notice/"
	rowsPerChange   = 500 // keeps a transaction below the database's limit
)

// Open reads the account, the sales and the orders. The caller must run the Service.
func Open(cfg Config) (*Service, error) {
	const op = "origin/shop/cards.Open"
	if cfg.Store == nil || cfg.Passes == nil || cfg.Secrets == nil || len(cfg.Key) == 0 || cfg.APIURL == "" || cfg.PollInterval <= 0 ||
		cfg.IsTestChain == nil || cfg.Tell == nil || cfg.Log == nil {
		return nil, fault.New(op, fault.Invalid, "a field of Config is missing")
	}

	s := &Service{cfg: cfg, startedAt: time.Now(), caughtUp: make(chan struct{}),
		pollNow: due.NewSignal(), attempts: quota.Counter{Window: checkoutTime}, historyReads: quota.Counter{Window: quota.Day},
		sales: map[string]Sale{}, orders: map[string]order{}, byRef: map[string]string{}, byPass: index{}, byReplaced: index{},
		byToken: map[tokenRef]string{}, flagged: map[string]bool{}, problems: map[string]string{},
		pending: map[string]*waiting{}, triggers: map[string]*trigger{}, seen: map[string]time.Time{},
		busy: map[string]chan struct{}{}, holds: map[string]hold{}, stops: map[string]bool{}, histories: map[string]history{}}
	s.askers.Window, s.repeats.Window = time.Hour, quota.Day
	s.requested, s.requests = due.NewSignal(), map[string]Request{}
	s.byTrial, s.byCover = index{}, index{}
	s.rechecks = map[string]bool{}
	s.sold = map[model.Address]bool{}
	s.declarations = map[string]declaration{}
	s.noticedAt = map[string]time.Time{}

	s.noteCaughtUp = sync.OnceFunc(func() { close(s.caughtUp) })
	s.settler = due.New(due.Config[string]{Tasks: s.triggerTasks, Width: atOnce, Retry: due.Backoff{Min: minPause, Max: maxPause}})
	s.reconciler = due.New(due.Config[string]{Tasks: s.orderTasks, Width: atOnce, Retry: due.Backoff{Min: minPause, Max: time.Minute}})
	s.stopper = due.New(due.Config[string]{Tasks: s.stopTasks, Width: stopsAtOnce, Retry: due.Backoff{Min: minPause, Max: maxPause},
		Rescan: time.Minute}) // notices a new key
	cfg.Passes.Checkouts.OnChange(s.noteChange)

	err := s.cfg.Store.ScanAll(func(key, value []byte) (bool, error) {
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
	all.Go(func() { s.reconciler.Run(ctx) })
	all.Go(func() { s.stopper.Run(ctx) })
	all.Go(func() { due.Repeat(ctx, due.Backoff{Min: minPause, Max: every}, s.pollNow, s.pollIfConnected) })
	all.Go(func() { due.Repeat(ctx, due.Backoff{Min: every, Max: every}, nil, s.review) })
	all.Go(func() { due.Repeat(ctx, due.Backoff{Max: recheckEvery}, nil, s.recheck) })
	all.Go(func() { due.Repeat(ctx, due.Backoff{Min: minPause, Max: time.Minute}, s.requested, s.answerRequests) })
	all.Go(func() { due.Repeat(ctx, due.Backoff{Min: every, Max: every}, nil, s.sendNotices) })
	if s.cfg.VideosOf != nil {
		all.Go(func() { due.Repeat(ctx, due.Backoff{Min: gapCheck, Max: gapCheck}, nil, s.findGaps) })
	}
	all.Wait()
	return nil
}

func (s *Service) load(key string, value []byte) (err error) {
	switch {
	case key == accountRow:
		s.account, err = s.openAccount(value)
	case key == optionsRow:
		err = json.Unmarshal(value, &s.options)
	case key == unplayableRow:
		err = json.Unmarshal(value, &s.gaps.unplayable)
	case strings.HasPrefix(key, saleRows), strings.HasPrefix(key, newSaleRows):
		var sale Sale
		err = json.Unmarshal(value, &sale)
		s.keepSale(sale)
	case strings.HasPrefix(key, declarationRows):
		var d declaration
		err = json.Unmarshal(value, &d)
		s.declarations[strings.TrimPrefix(key, declarationRows)] = d
	case strings.HasPrefix(key, requestRows):
		err = s.loadRequest(strings.TrimPrefix(key, requestRows), value)
	case strings.HasPrefix(key, noticeRows):
		var at time.Time
		err = json.Unmarshal(value, &at)
		s.noticedAt[strings.TrimPrefix(key, noticeRows)] = at
	case strings.HasPrefix(key, orderRows):
		var o order
		err = json.Unmarshal(value, &o)
		if !o.HasFacts {
			o.inferFacts()
		}
		if !o.HasEntries {
			o.Entries = o.inferEntries()
		}
		s.keep(o)
		if o.State == Unpaid && o.PassOrder == o.ID {
			s.cfg.Passes.Checkouts.RestoreHold(o.Contract, o.ID)
		}
	case strings.HasPrefix(key, problemRows):
		var problem string
		err = json.Unmarshal(value, &problem)
		s.problems[strings.TrimPrefix(key, problemRows)] = problem
	case strings.HasPrefix(key, stopRows):
		s.stops[strings.TrimPrefix(key, stopRows)] = true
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

// orderPrefix begins the id of each order.
const orderPrefix = "card-"

// newID returns an id with 100 random bits.
func newID(prefix string) string { return prefix + strings.ToLower(rand.Text()[:20]) }
