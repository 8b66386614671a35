package passes_test

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"math/big"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/access/passes"
	"github.com/streamgate/streamgate/origin/access/sponsor"
)

// chain is a passes.Payer for which a transaction costs up to 10 wei, and 4 in the end.
type chain struct {
	passes.Payer // node/origin tests the other methods on a real chain

	mu       sync.Mutex // guards the rest
	deployed int
	owners   map[string]model.Wallet
	down     bool
	lost     bool // transactions are mined, but nobody hears of it
	refuses  bool
	late     bool   // transactions are only mined after the wait for them has ended
	pending  func() // the late one
	sent     int
}

func (c *chain) PassCode(_, _ string) []byte { return nil }

func (c *chain) AddressOf(salt model.Hash, _ []byte) model.Address { return model.Address(salt[:20]) }

var mined = sponsor.Outcome{Cost: big.NewInt(4), Transaction: "0xaa", Block: 1}

func (c *chain) send(p sponsor.Payment, do func()) (sponsor.Outcome, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.refuses {
		return sponsor.Outcome{}, fault.New("test", fault.Unsupported, "no deployer")
	}
	if c.down {
		return sponsor.Outcome{}, fault.New("test", fault.Unavailable, "no provider answers")
	}
	if err := p.Record([]byte("signed"), big.NewInt(10)); err != nil {
		return sponsor.Outcome{}, err
	}
	p.Sent("0xaa")
	if c.sent++; c.late {
		c.pending = do
	} else {
		do()
	}
	if c.late || c.lost {
		return sponsor.Outcome{Pending: true}, fault.New("test", fault.Unavailable, "not mined yet")
	}
	return mined, nil
}

func (c *chain) Resume(context.Context, [][]byte, sponsor.Payment) (sponsor.Outcome, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.pending != nil {
		c.pending()
		c.pending = nil
	}
	return mined, nil
}

func (c *chain) Deploy(_ context.Context, _ model.Hash, _ []byte, p sponsor.Payment) (sponsor.Outcome, error) {
	return c.send(p, func() { c.deployed++ })
}

func (c *chain) Mint(ctx context.Context, at model.Address, id string, as model.PassState, p sponsor.Payment) (sponsor.Outcome, error) {
	if owner, _ := c.Recipient(ctx, at, id); !owner.IsZero() {
		return sponsor.Outcome{}, fault.New("test", fault.Conflict, "token %s exists", id)
	}
	return c.send(p, func() { c.owners[id] = as.Owner })
}

func (c *chain) Recipient(_ context.Context, _ model.Address, id string) (model.Wallet, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.owners[id], nil
}

// rows is a store in memory, for passes and for the budget.
type rows struct {
	mu  sync.Mutex // guards all
	all map[string][]byte

	records *rows // the second bucket
}

func (r *rows) Put(key, value []byte) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.all[string(key)] = value
	return nil
}

func (r *rows) PutAll(keys, values [][]byte) error {
	for i, key := range keys {
		if err := r.Put(key, values[i]); err != nil {
			return err
		}
	}
	return nil
}

func (r *rows) Write(changes map[string][]byte) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	for key, value := range changes {
		if r.all["budget "+key] = value; value == nil {
			delete(r.all, "budget "+key)
		}
	}
	return nil
}

func (r *rows) Get(key []byte) ([]byte, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if v, ok := r.all["budget "+string(key)]; ok {
		return v, nil
	}
	return nil, fault.New("test", fault.NotFound, "no such row")
}

func (r *rows) Scan(prefix, _ []byte, fn func(key, value []byte) (bool, error)) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, k := range slices.Sorted(maps.Keys(r.all)) {
		key, ofLedger := strings.CutPrefix(k, "budget ")
		if ofLedger != (prefix != nil) || !strings.HasPrefix(key, string(prefix)) { // only the Ledger scans a prefix
			continue
		}
		if more, err := fn([]byte(key), r.all[k]); err != nil || !more {
			return err
		}
	}
	return nil
}

// run runs a Service until stop is called.
func run(t *testing.T, c *chain, db *rows, daily int64) (s *passes.Service, stop func()) {
	t.Helper()
	ledger, err := sponsor.NewLedger(sponsor.LedgerConfig{Store: db, Chains: map[model.ChainID]sponsor.Resumer{5: c}, Daily: map[model.ChainID]*big.Int{5: big.NewInt(daily)}, Log: zap.NewNop()})
	if err != nil {
		t.Fatal(err)
	}
	db.records = cmp.Or(db.records, &rows{all: map[string][]byte{}})
	s, err = passes.New(passes.Config{Payers: map[model.ChainID]passes.Payer{5: c}, Chains: []model.ChainID{5}, Ledger: ledger,
		Key: []byte("key"), Tell: func(context.Context, ...model.Event) error { return nil },
		Store: db, Records: db.records, Log: zap.NewNop()})
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan error)
	go func() { done <- s.Run(ctx) }()
	return s, func() { cancel(); <-done }
}

func crowd(from, to int) (out []model.Wallet) {
	for i := from; i < to; i++ {
		out = append(out, model.Wallet{1, byte(i)})
	}
	return out
}

func TestPassesAreGivenOnceWithinTheBudget(t *testing.T) {
	db := &rows{all: map[string][]byte{}}
	synctest.Test(t, func(t *testing.T) {
		c := &chain{owners: map[string]model.Wallet{}}
		s, stop := run(t, c, db, 60) // the collection and 14 passes at 4, as long as 10 are left
		made, err := s.Create(passes.NewCollection{Name: " Yard  Crew 2026", Supply: 30, By: "ann"})
		if err != nil || made.Name != "Yard Crew 2026" || made.Symbol != "YC" || made.Contract.IsZero() {
			t.Fatalf("%+v, %v", made, err)
		}
		if n, err := s.Give(made.Contract, append(crowd(0, 20), crowd(5, 10)...), 0); n != 20 || err != nil {
			t.Errorf("giving %d, %v", n, err)
		}
		if _, err := s.Give(made.Contract, crowd(20, 31), 0); fault.KindOf(err) != fault.Conflict {
			t.Errorf("more than the supply: %v", err)
		}
		time.Sleep(10 * time.Minute)
		if now := s.List()[0]; now.State != passes.Done || now.Given.Done >= 20 || now.Given.Done < 5 || now.Given.Failed != 0 {
			t.Errorf("on the first day: %+v", now)
		}
		stop()
		s, stop = run(t, c, db, 60)
		defer func() { stop() }()
		time.Sleep(48 * time.Hour)
		now, gifts, err := s.Gifts(made.Contract)
		if err != nil || now.Given.Done != 20 || c.deployed != 1 || len(c.owners) != 20 {
			t.Fatalf("two days later: %+v, %d deployed, %v", now, c.deployed, err)
		}
		for i, g := range gifts {
			if g.Wallet != (model.Wallet{1, byte(i)}) || c.owners[fmt.Sprint(g.Number)] != g.Wallet || g.Transaction != "0xaa" {
				t.Errorf("%+v", g)
			}
		}

		c.mu.Lock()
		c.lost = true
		c.mu.Unlock()
		if n, _ := s.Give(made.Contract, crowd(15, 22), 0); n != 2 {
			t.Errorf("%d new wallets", n)
		}
		time.Sleep(48 * time.Hour)
		if now := s.List()[0]; now.Given.Done != 22 || now.Given.Failed != 0 {
			t.Errorf("minted without a word: %+v", now)
		}
	})
}

// A transaction may get into a block after the wait for it has ended.
func TestLateTransactionsCount(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := &chain{owners: map[string]model.Wallet{}, late: true}
		s, stop := run(t, c, &rows{all: map[string][]byte{}}, 1000)
		defer stop()
		made, err := s.Create(passes.NewCollection{Name: "Late"})
		if err != nil {
			t.Fatal(err)
		}
		if n, err := s.Give(made.Contract, crowd(0, 1), 0); n != 1 || err != nil {
			t.Errorf("giving %d, %v", n, err)
		}
		time.Sleep(time.Hour)
		if now := s.List()[0]; now.State != passes.Done || now.Given.Done != 1 || c.deployed != 1 || c.sent != 2 {
			t.Errorf("%+v, %d deployed", now, c.deployed)
		}
	})
}

func TestNobodyGetsPassesThatCouldNotBeMade(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, stop := run(t, &chain{refuses: true}, &rows{all: map[string][]byte{}}, 60)
		defer stop()
		made, err := s.Create(passes.NewCollection{Name: "Never"})
		if err != nil {
			t.Fatal(err)
		}
		time.Sleep(time.Minute)
		if n, err := s.Give(made.Contract, crowd(0, 1), 0); n != 0 || fault.KindOf(err) != fault.Conflict || !strings.Contains(err.Error(), "no deployer") {
			t.Errorf("giving %d, %v", n, err)
		}
	})
}

func TestNamesOfPassesAreChecked(t *testing.T) {
	s, stop := run(t, &chain{owners: map[string]model.Wallet{}, down: true}, &rows{all: map[string][]byte{}}, 60)
	defer stop()
	for field, n := range map[string]passes.NewCollection{"/name": {Name: " "}, "/symbol": {Name: "A", Symbol: "no way"}, "/supply": {Name: "A", Supply: 1 << 40}, "/chain": {Name: "A", Chain: 7}} {
		if _, err := s.Create(n); fault.KindOf(err) != fault.Invalid || fault.FieldOf(err) != field {
			t.Errorf("%+v: %v", n, err)
		}
	}
	if _, err := s.Give(model.Address{9}, crowd(0, 1), 0); fault.KindOf(err) != fault.NotFound {
		t.Errorf("another contract: %v", err)
	}
}

func TestGiftLooksWhoHasItsNumberBeforeItFails(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		wallets, db := crowd(0, 2), &rows{all: map[string][]byte{}}
		c := &chain{owners: map[string]model.Wallet{"1": wallets[0], "2": {9}}}
		s, stop := run(t, c, db, 1000)
		made, _ := s.Create(passes.NewCollection{Name: "Crew"})
		_, _ = s.Give(made.Contract, wallets, 0)
		synctest.Wait()
		if _, gifts, _ := s.Gifts(made.Contract); gifts[0].State != passes.Done || gifts[1].State != passes.Failed {
			t.Errorf("%+v", gifts)
		}
		stop()
		s, stop = run(t, c, db, 1000)
		defer stop()
		if n, err := s.Give(made.Contract, wallets, 0); n != 0 || err != nil { // the second wallet got another number
			t.Errorf("giving again: %d, %v", n, err)
		}
		synctest.Wait()
		if len(c.owners) != 3 || !slices.Contains(slices.Collect(maps.Values(c.owners)), wallets[1]) {
			t.Errorf("%v", c.owners)
		}
	})
}

func TestFailedGiftIsRetriedUnderItsNumber(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := &chain{owners: map[string]model.Wallet{}}
		s, stop := run(t, c, &rows{all: map[string][]byte{}}, 1000)
		defer stop()
		made, _ := s.Create(passes.NewCollection{Name: "Crew", Supply: 1})
		for _, refuses := range []bool{true, false} {
			synctest.Wait()
			c.refuses = refuses
			if n, err := s.Give(made.Contract, crowd(0, 1), 0); n != 1 || err != nil {
				t.Errorf("giving %d, %v", n, err)
			}
		}
		synctest.Wait()
		if got := s.List()[0].Given; got != (passes.Given{Done: 1}) || len(c.owners) != 1 {
			t.Errorf("%+v, %v", got, c.owners)
		}
	})
}

func TestGiftThatAnOlderReleaseMarkedAsFailedIsFound(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		contract, wallet := model.Address{7}, model.Wallet{1}
		db := &rows{all: map[string][]byte{
			string(contract[:]):                      fmt.Appendf(nil, `{"contract":%q,"chain":5,"state":"done"}`, contract),
			string(contract[:]) + "\x00\x00\x00\x01": fmt.Appendf(nil, `{"wallet":%q,"token_id":1,"state":"failed","detail":"the token exists already (ERC721InvalidSender(sender 0x0))"}`, wallet),
		}}
		c := &chain{owners: map[string]model.Wallet{"1": wallet}}
		s, stop := run(t, c, db, 1000)
		defer stop()
		synctest.Wait()
		if n, _ := s.Give(contract, []model.Wallet{wallet}, 0); n != 0 || s.List()[0].Given != (passes.Given{Done: 1}) || c.sent != 0 {
			t.Errorf("giving %d; %+v", n, s.List())
		}
	})
}

func TestRetriedRequestDeploysOneCollection(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, db := &chain{owners: map[string]model.Wallet{}}, &rows{all: map[string][]byte{}}
		create := func(key string) model.Address { // each in a new process
			s, stop := run(t, c, db, 1000)
			defer stop()
			made, err := s.Create(passes.NewCollection{Name: "Crew", By: "ann", Key: key})
			if err != nil {
				t.Fatal(err)
			}
			synctest.Wait()
			return made.Contract
		}
		plain, keyed := create(""), create("a")
		if create("") != plain || create("a") != keyed || create("b") == keyed || c.deployed != 3 {
			t.Errorf("%d collections for three different requests", c.deployed)
		}
		time.Sleep(time.Hour)
		if create("a") != keyed || create("") == plain {
			t.Error("after an hour, only a request with the same key is a retry")
		}
	})
}
