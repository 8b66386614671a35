package passes_test

import (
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
	mu       sync.Mutex // guards the rest
	deployed int
	owners   map[string]model.Wallet
	down     bool
	lost     bool // transactions are mined, but nobody hears of it
	refuses  bool
	late     bool   // transactions are only mined when the next one is sent, which then fails
	pending  func() // the late one
}

func (c *chain) AddressOf(_ context.Context, salt model.Hash, _, _ string) (model.Address, error) {
	return model.Address(salt[:20]), nil
}

func (c *chain) send(approve func(*big.Int) error, sent func(string), do func()) (*big.Int, error) {
	c.mu.Lock()
	down, lost, refuses := c.down, c.lost, c.refuses
	c.mu.Unlock()
	if refuses {
		return new(big.Int), fault.New("test", fault.Unsupported, "no deployer")
	}
	if down {
		return new(big.Int), fault.New("test", fault.Unavailable, "no provider answers")
	}
	if err := approve(big.NewInt(10)); err != nil {
		return new(big.Int), err
	}
	sent("0xaa")
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.late && c.pending == nil {
		c.pending = do
		return big.NewInt(10), fault.New("test", fault.Unavailable, "not mined yet")
	} else if c.late {
		c.pending()
		c.pending = nil
		return big.NewInt(4), fault.New("test", fault.Conflict, "it exists")
	}
	do()
	if lost {
		return big.NewInt(10), fault.New("test", fault.Unavailable, "not mined yet")
	}
	return big.NewInt(4), nil
}

func (c *chain) Deploy(_ context.Context, _ model.Hash, _, _ string, approve func(*big.Int) error, sent func(string)) (*big.Int, error) {
	c.mu.Lock()
	there := c.late && c.deployed > 0
	c.mu.Unlock()
	if there {
		return new(big.Int), nil
	}
	return c.send(approve, sent, func() { c.deployed++ })
}

func (c *chain) Mint(_ context.Context, _ model.Address, to model.Wallet, id string, approve func(*big.Int) error, sent func(string)) (*big.Int, error) {
	c.mu.Lock()
	_, taken := c.owners[id]
	c.mu.Unlock()
	if taken {
		return new(big.Int), fault.New("test", fault.Conflict, "token %s exists", id)
	}
	return c.send(approve, sent, func() { c.owners[id] = to })
}

func (c *chain) OwnerOf(_ context.Context, _ model.Address, id string) (model.Address, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if w, ok := c.owners[id]; ok {
		return w, nil
	}
	return model.Address{}, fault.New("test", fault.Conflict, "no such token")
}

// rows is a store in memory, for passes and for the budget.
type rows struct {
	mu  sync.Mutex // guards all
	all map[string][]byte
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

func (r *rows) PutTTL(key, value []byte, _ time.Duration) error {
	return r.Put(append([]byte("budget "), key...), value)
}

func (r *rows) Get(key []byte) ([]byte, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if v, ok := r.all["budget "+string(key)]; ok {
		return v, nil
	}
	return nil, fault.New("test", fault.NotFound, "no such row")
}

func (r *rows) Scan(_, _ []byte, fn func(key, value []byte) (bool, error)) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, k := range slices.Sorted(maps.Keys(r.all)) {
		if strings.HasPrefix(k, "budget ") {
			continue
		}
		if more, err := fn([]byte(k), r.all[k]); err != nil || !more {
			return err
		}
	}
	return nil
}

// run runs a Service until stop is called.
func run(t *testing.T, c *chain, db *rows, daily int64) (s *passes.Service, stop func()) {
	t.Helper()
	budget, err := sponsor.NewBudget(db, map[model.ChainID]*big.Int{5: big.NewInt(daily)})
	if err != nil {
		t.Fatal(err)
	}
	s, err = passes.New(passes.Config{Payers: map[model.ChainID]passes.Payer{5: c}, Chains: []model.ChainID{5}, Budget: budget, Store: db, Log: zap.NewNop()})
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
		made, err := s.Create(t.Context(), passes.NewCollection{Name: " Yard  Crew 2026", Supply: 30, By: "ann"})
		if err != nil || made.Name != "Yard Crew 2026" || made.Symbol != "YC" || made.Contract.IsZero() {
			t.Fatalf("%+v, %v", made, err)
		}
		if n, err := s.Give(made.Contract, append(crowd(0, 20), crowd(5, 10)...)); n != 20 || err != nil {
			t.Errorf("giving %d, %v", n, err)
		}
		if _, err := s.Give(made.Contract, crowd(20, 31)); fault.KindOf(err) != fault.Conflict {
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
		if n, _ := s.Give(made.Contract, crowd(15, 22)); n != 2 {
			t.Errorf("%d new wallets", n)
		}
		time.Sleep(48 * time.Hour)
		if now := s.List()[0]; now.Given.Done != 22 || now.Given.Failed != 0 {
			t.Errorf("minted without a word: %+v", now)
		}
	})
}

// A transaction may get into a block after the wait for it has ended. The next one is then refused.
func TestLateTransactionsCount(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := &chain{owners: map[string]model.Wallet{}, late: true}
		s, stop := run(t, c, &rows{all: map[string][]byte{}}, 1000)
		defer stop()
		made, err := s.Create(t.Context(), passes.NewCollection{Name: "Late"})
		if err != nil {
			t.Fatal(err)
		}
		if n, err := s.Give(made.Contract, crowd(0, 1)); n != 1 || err != nil {
			t.Errorf("giving %d, %v", n, err)
		}
		time.Sleep(time.Hour)
		if now := s.List()[0]; now.State != passes.Done || now.Given.Done != 1 || c.deployed != 1 {
			t.Errorf("%+v, %d deployed", now, c.deployed)
		}
	})
}

func TestNobodyGetsPassesThatCouldNotBeMade(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, stop := run(t, &chain{refuses: true}, &rows{all: map[string][]byte{}}, 60)
		defer stop()
		made, err := s.Create(t.Context(), passes.NewCollection{Name: "Never"})
		if err != nil {
			t.Fatal(err)
		}
		time.Sleep(time.Minute)
		if n, err := s.Give(made.Contract, crowd(0, 1)); n != 0 || fault.KindOf(err) != fault.Conflict || !strings.Contains(err.Error(), "no deployer") {
			t.Errorf("giving %d, %v", n, err)
		}
	})
}

func TestNamesOfPassesAreChecked(t *testing.T) {
	s, stop := run(t, &chain{owners: map[string]model.Wallet{}, down: true}, &rows{all: map[string][]byte{}}, 60)
	defer stop()
	for field, n := range map[string]passes.NewCollection{"/name": {Name: " "}, "/symbol": {Name: "A", Symbol: "no way"}, "/supply": {Name: "A", Supply: 1 << 40}, "/chain": {Name: "A", Chain: 7}} {
		if _, err := s.Create(t.Context(), n); fault.KindOf(err) != fault.Invalid || fault.FieldOf(err) != field {
			t.Errorf("%+v: %v", n, err)
		}
	}
	if _, err := s.Give(model.Address{9}, crowd(0, 1)); fault.KindOf(err) != fault.NotFound {
		t.Errorf("another contract: %v", err)
	}
}
