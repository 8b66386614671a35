package shop_test

import (
	"context"
	"math/big"
	"net/http"
	"sync/atomic"
	"testing"
	"time"

	"go.uber.org/zap"
	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/node/demo/fakestripe"
	"github.com/streamgate/streamgate/origin/media/crypt"
	"github.com/streamgate/streamgate/origin/shop/cards"
	"github.com/streamgate/streamgate/origin/shop/due"
	"github.com/streamgate/streamgate/origin/shop/label"
	"github.com/streamgate/streamgate/origin/shop/passes"
	"github.com/streamgate/streamgate/origin/shop/sponsor"
)

// club is a shop with one membership. Unlike a world, it runs in real time and on a real database.
type club struct {
	b       *testing.B
	db      *kv.DB
	chain   *instantChain
	stripe  atomic.Pointer[simulator] // the one that answers now
	written due.Signal                // by cards
	passes  *passes.Service
	cards   *cards.Service
	stop    func()

	sale, webhookSecret string
	members             int
}

// simulator is a Stripe that knows only a few members, because it searches its state linearly.
type simulator struct {
	*fakestripe.Server
	api http.Handler
}

func newClub(b *testing.B) *club {
	c := &club{b: b, written: due.NewSignal()}
	c.replaceStripe()
	now := func() time.Time { return c.stripe.Load().Now() }
	c.chain = &instantChain{chain: &chain{now: now, tokens: map[string]model.PassState{}}, expiries: map[model.Wallet]time.Time{}}

	var err error
	c.db, err = kv.Open(kv.Config{Dir: b.TempDir(), Log: zap.NewNop()})
	c.must(err)
	b.Cleanup(func() { c.must(c.db.Close()) })

	c.start()
	c.startSale()
	return c
}

func (c *club) start() {
	c.passes, c.cards = c.load()

	ctx, cancel := context.WithCancel(c.b.Context())
	var running errgroup.Group
	running.Go(func() error { return c.passes.Run(ctx) })
	running.Go(func() error { return c.cards.Run(ctx) })
	c.stop = func() {
		cancel()
		c.must(running.Wait())
	}
	c.b.Cleanup(c.stop)
}

// load reads the shop from the database, as an origin does when it starts.
func (c *club) load() (*passes.Service, *cards.Service) {
	discard := func(context.Context, ...model.Event) error { return nil }
	ledger, err := sponsor.NewLedger(sponsor.LedgerConfig{Store: sponsor.Bucket{Bucket: c.db.Bucket("ledger")},
		Chains: map[model.ChainID]sponsor.Sender{chainID: c.chain}, Daily: map[model.ChainID]*big.Int{chainID: big.NewInt(1e12)}, Log: zap.NewNop()})
	c.must(err)

	p, err := passes.New(passes.Config{Payers: map[model.ChainID]passes.Payer{chainID: c.chain}, Chains: []model.ChainID{chainID},
		Ledger: ledger, Limits: sponsor.NewLimits(1, 1), Store: c.db.Bucket("passes"), Records: c.db.Bucket("pass_records"),
		Labels: label.NewStore(c.db), Key: []byte("key"), Tell: discard, Log: zap.NewNop()})
	c.must(err)

	secrets, err := crypt.NewSealer(make([]byte, 32), "stripe")
	c.must(err)
	toStripe := transport(func(w http.ResponseWriter, r *http.Request) { c.stripe.Load().api.ServeHTTP(w, r) })
	s, err := cards.Open(cards.Config{Store: watchedBucket{c.db.Bucket("cards"), c.written}, Passes: p, Secrets: secrets, Key: []byte("key"),
		APIURL: "http://localhost", Transport: toStripe, PublicURL: "https://localhost", PollInterval: day,
		IsTestChain: func(model.ChainID) bool { return true }, Tell: discard, Log: zap.NewNop()})
	c.must(err)
	return p, s
}

func (c *club) startSale() {
	_, err := c.passes.Collections.Create(passes.NewCollection{Name: "Club", Lasts: int64(30 * day / time.Second)})
	c.must(err)
	c.await("the collection", func() bool { return c.passes.Collections.List()[0].State == passes.Done })

	c.must(c.cards.Connect(c.b.Context(), fakestripe.Key, "admin", false))
	c.webhookSecret = c.stripe.Load().WebhookSecrets()["https://localhost"+cards.WebhookPath]
	sale, err := c.cards.Sell(c.b.Context(), course, cards.Terms{Price: cards.Money{Amount: 900, Currency: "EUR"}, Every: "month"})
	c.must(err)
	c.sale = sale.ID
}

func (c *club) replaceStripe() {
	s, err := fakestripe.New(fakestripe.Config{URL: "http://localhost"})
	c.must(err)
	c.stripe.Store(&simulator{s, s.Handler()})
}

// await checks a condition after each write of cards, and now and then.
func (c *club) await(what string, isDone func() bool) {
	timeout := time.After(time.Minute)
	for !isDone() {
		select {
		case <-c.written:
		case <-time.After(10 * time.Millisecond):
		case <-timeout:
			c.b.Fatalf("timed out waiting for %s: %+v", what, c.cards.Status())
		}
	}
}

func (c *club) must(err error) {
	c.b.Helper()
	if err != nil {
		c.b.Fatal(err)
	}
}

// watchedBucket signals each write.
type watchedBucket struct {
	*kv.Bucket
	written due.Signal
}

func (b watchedBucket) Put(key, value []byte) error {
	defer b.written.Wake()
	return b.Bucket.Put(key, value)
}

func (b watchedBucket) PutAll(keys, values [][]byte) error {
	defer b.written.Wake()
	return b.Bucket.PutAll(keys, values)
}

func (b watchedBucket) Delete(key []byte) error {
	defer b.written.Wake()
	return b.Bucket.Delete(key)
}

// instantChain makes mintings and renewals final at once.
type instantChain struct {
	*chain
	expiries map[model.Wallet]time.Time // chain.mu guards it
}

func (c *instantChain) Mint(_ context.Context, at model.PassAt, as model.PassState, log model.PaymentLog) error {
	return c.finalize(log, at.ID, func(p *model.PassState) { *p = as })
}

func (c *instantChain) Renew(_ context.Context, at model.PassAt, by time.Duration, log model.PaymentLog) error {
	return c.finalize(log, at.ID, func(p *model.PassState) {
		lapsedFor := max(0, c.now().Sub(p.Expires))
		p.Expires = p.Expires.Add(lapsedFor + by)
	})
}

func (c *instantChain) finalize(log model.PaymentLog, id string, change func(*model.PassState)) error {
	if err := log.Signed(model.SignedTransaction{Raw: []byte("signed"), MaxCost: big.NewInt(mintCost)}); err != nil {
		return err
	}
	log.Sent("0xaa")

	out := c.mine(id, func(p *model.PassState) {
		change(p)
		c.expiries[p.Owner] = p.Expires
	})
	out.State = model.PaymentFinal
	return log.Changed(out)
}

// timeLeft returns how long the pass of a wallet is still valid.
func (c *instantChain) timeLeft(w model.Wallet) time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.expiries[w].Sub(c.now())
}
