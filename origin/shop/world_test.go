package shop_test

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"maps"
	"math/big"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/zap"
	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/node/demo/fakestripe"
	"github.com/streamgate/streamgate/origin/media/crypt"
	"github.com/streamgate/streamgate/origin/shop/cards"
	"github.com/streamgate/streamgate/origin/shop/label"
	"github.com/streamgate/streamgate/origin/shop/passes"
	"github.com/streamgate/streamgate/origin/shop/passes/adoption"
	"github.com/streamgate/streamgate/origin/shop/passkeydomain"
	"github.com/streamgate/streamgate/origin/shop/sponsor"
)

const (
	day     = 24 * time.Hour
	chainID = 5
	// month is long enough for Stripe to have charged a member again.
	month = 31*day + 2*time.Hour
)

var course, bundle = model.Address{0xc0}, model.Address{0xb0}

// setup describes a world. The zero value has no limits, and polls Stripe once a day.
type setup struct {
	supply        uint64
	mintingsADay  int64
	poll          time.Duration
	losesWebhooks bool
	// followsVideos has the shop look at hasNoVideos twice a second, which makes long waits slow.
	followsVideos bool
	holdsEvents   bool // the test delivers them
}

// world has the real passes, cards and ledger, with one collection whose passes last 30 days.
type world struct {
	setup
	t      *testing.T
	chain  *chain
	stripe *fakestripe.Server
	api    http.Handler // of Stripe
	ledger *sponsor.Ledger
	labels *label.Store
	outbox outbox
	domain string                 // of passkeys, from the next start on
	terms  atomic.Pointer[string] // their URL

	passRows, recordRows, cardRows *rows
	ledgerRows, domainRows         *rows
	passes                         *passes.Service
	cards                          *cards.Service
	stop                           func()
	// finders may also have other chains, which have no passes. It is nil unless a test loses the collection.
	finders map[model.ChainID]adoption.Finder

	wallets       atomic.Int32
	stripeIsDown  atomic.Bool
	isPaused      atomic.Bool  // by the site's checks
	hasNoVideos   atomic.Bool  // the course
	isPresale     atomic.Bool  // its videos are only scheduled
	hidesInvoices atomic.Bool  // as from a key without that permission
	stripeDelay   atomic.Int64 // a time.Duration

	mu     sync.Mutex                 // guards the rest
	calls  []string                   // the paths of the requests to Stripe
	events map[string]model.EventType // by key
}

// noNames is a database that worlds only read. It is opened outside of them, because its timers would slow them down.
var noNames = sync.OnceValues(func() (*kv.DB, error) { return kv.Open(kv.Config{}) })

// simulate runs a test in a world whose time passes only when everything waits.
func simulate(t *testing.T, s setup, test func(*world)) {
	db, err := noNames()
	if err != nil {
		t.Fatal(err)
	}

	synctest.Test(t, func(t *testing.T) {
		w := &world{setup: s, t: t, passRows: newRows(), recordRows: newRows(), cardRows: newRows(), domainRows: newRows(),
			events: map[string]model.EventType{}}

		w.labels = label.NewStore(db)

		var err error
		w.stripe, err = fakestripe.New(fakestripe.Config{URL: "http://localhost", Client: &http.Client{Transport: transport(w.takeWebhook)}})
		w.must(err)
		w.api = w.stripe.Handler()
		w.chain = &chain{now: w.stripe.Now, tokens: map[string]model.PassState{}, minted: map[string]model.Wallet{}}
		w.openLedger(newRows())

		w.start()
		defer func() { w.stop() }()
		_, err = w.passes.Collections.Create(passes.NewCollection{Name: "Course", Supply: s.supply, Lasts: int64(30 * day / time.Second)})
		w.must(err)
		w.must(w.cards.Connect(t.Context(), fakestripe.Key, "admin", false))
		w.wait(0)

		test(w)
	})
}

func (w *world) openLedger(stored *rows) {
	w.chain.set(func() { w.chain.running = false })
	ledger, err := sponsor.NewLedger(sponsor.LedgerConfig{Store: stored, Chains: map[model.ChainID]sponsor.Sender{chainID: w.chain},
		Daily: map[model.ChainID]*big.Int{chainID: big.NewInt(mintCost * cmp.Or(w.mintingsADay, 1e6))}, Log: zap.NewNop()})
	w.must(err)
	w.ledger, w.ledgerRows = ledger, stored
}

// start runs the shop from its stored rows.
func (w *world) start() {
	secrets, err := crypt.NewSealer(make([]byte, 32), "stripe")
	w.must(err)
	payers := map[model.ChainID]passes.Payer{}
	for id := range w.finders {
		payers[id] = &chain{now: w.stripe.Now}
	}
	payers[chainID] = w.chain
	w.passes, err = passes.New(passes.Config{Payers: payers, Chains: slices.Sorted(maps.Keys(payers)), Finders: w.finders, Checkpoints: w.ledgerRows,
		Ledger: w.ledger, Limits: sponsor.NewLimits(1, 1), Store: w.passRows, Records: w.recordRows, Labels: w.labels,
		Key: []byte("key"), Tell: w.record, Log: zap.NewNop(), PublicURL: "https://localhost",
		PasskeyDomain: passkeydomain.Config{Store: w.domainRows, Current: w.domain}})
	w.must(err)
	var videosOf func(model.TokenRef) (bool, bool, error)
	if w.followsVideos {
		videosOf = func(pass model.TokenRef) (bool, bool, error) {
			hasAny := !w.isEmpty(pass.Contract)
			return hasAny && !w.isPresale.Load(), hasAny, nil
		}
	}
	w.cards, err = cards.Open(cards.Config{Store: w.cardRows, Passes: w.passes, Secrets: secrets, Key: []byte("key"),
		APIURL: "http://localhost", Transport: transport(w.callStripe), PublicURL: "https://localhost", PollInterval: cmp.Or(w.poll, day),
		IsTestChain: func(model.ChainID) bool { return true }, Tell: w.record, Log: zap.NewNop(), WhyPaused: w.whyPaused,
		Mail: &w.outbox, TermsURL: w.termsURL, Includes: func(whole, _ model.TokenRef) bool { return whole.Contract == bundle },
		VideosOf: videosOf})
	w.must(err)

	w.chain.start()
	ctx, cancel := context.WithCancel(w.t.Context())
	var running errgroup.Group
	running.Go(func() error { return w.passes.Run(ctx) })
	running.Go(func() error { return w.cards.Run(ctx) })
	if w.followsVideos {
		running.Go(func() error {
			return w.cards.CloseWithdrawn(ctx, func(price model.OfferPlan) bool { return w.isEmpty(price.Pass) })
		})
	}
	if !w.holdsEvents {
		running.Go(func() error { w.stripe.Run(ctx); return nil })
	}
	w.stop = func() {
		cancel()
		w.must(running.Wait())
	}
}

// backUp returns the function that restores the shop as it is now.
func (w *world) backUp() (restore func()) {
	passRows, recordRows, cardRows, ledgerRows := w.passRows.clone(), w.recordRows.clone(), w.cardRows.clone(), w.ledgerRows.clone()
	return func() {
		w.stop()
		w.passRows, w.recordRows, w.cardRows = passRows, recordRows, cardRows
		w.openLedger(ledgerRows)
		w.start()
	}
}

func (w *world) isEmpty(pass model.Address) bool { return pass == course && w.hasNoVideos.Load() }

func (w *world) whyPaused(model.ChainID) string {
	if w.isPaused.Load() {
		return "nobody could watch"
	}
	return ""
}

// transport hands requests to a handler, without a network.
type transport http.HandlerFunc

func (handle transport) RoundTrip(r *http.Request) (*http.Response, error) {
	answer := httptest.NewRecorder()
	handle(answer, r.Clone(r.Context()))
	return answer.Result(), nil
}

func (w *world) callStripe(answer http.ResponseWriter, r *http.Request) {
	call := r.URL.Path
	if r.ParseForm() == nil && strings.Contains(r.Form.Encode(), "pause_collection") {
		call += "/pause"
	}
	w.mu.Lock()
	w.calls = append(w.calls, call)
	w.mu.Unlock()

	time.Sleep(time.Duration(w.stripeDelay.Load()))
	switch {
	case w.stripeIsDown.Load():
		answer.WriteHeader(http.StatusServiceUnavailable)
	case w.hidesInvoices.Load() && r.URL.Path == "/v1/invoices":
		answer.WriteHeader(http.StatusForbidden)
	default:
		w.api.ServeHTTP(answer, r)
	}
}

func (w *world) takeWebhook(answer http.ResponseWriter, r *http.Request) {
	body, _ := io.ReadAll(r.Body) // it is in memory
	if w.losesWebhooks || w.cards.Webhook(r.Header.Get("Stripe-Signature"), body) != nil {
		answer.WriteHeader(http.StatusBadGateway)
	}
}

// callsTo counts the requests to Stripe whose paths contain a text.
func (w *world) callsTo(part string) int {
	w.mu.Lock()
	defer w.mu.Unlock()
	return len(slices.DeleteFunc(slices.Clone(w.calls), func(path string) bool { return !strings.Contains(path, part) }))
}

func (w *world) record(_ context.Context, events ...model.Event) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, e := range events {
		w.events[e.Key] = e.Type
	}
	return nil
}

func (w *world) wantEvents(kind model.EventType, want int) {
	w.t.Helper()
	w.mu.Lock()
	defer w.mu.Unlock()

	found := slices.DeleteFunc(slices.Collect(maps.Values(w.events)), func(other model.EventType) bool { return other != kind })
	if len(found) != want {
		w.t.Errorf("%d events %s, want %d", len(found), kind, want)
	}
}

// wait lets simulated time pass, and then lets everything finish that is due.
func (w *world) wait(d time.Duration) {
	time.Sleep(d)
	synctest.Wait()
}

// skip moves only the clocks of Stripe and the chain, which is quicker for months, and then waits for a block.
func (w *world) skip(d time.Duration) {
	w.must(w.stripe.Advance(d))
	w.wait(blockTime)
}

func (w *world) must(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
}

func (w *world) wantRefusal(err error, kind fault.Kind, text string) {
	w.t.Helper()
	if fault.KindOf(err) != kind || !strings.Contains(fmt.Sprint(err), text) {
		w.t.Errorf("got %v, want %v with %q", err, kind, text)
	}
}
