package passes_test

import (
	"cmp"
	"context"
	"maps"
	"math/big"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/passes"
	"github.com/streamgate/streamgate/origin/shop/sponsor"
)

// chain is a passes.Payer and a sponsor.Sender for which a transaction costs up to 10 wei, and 4 in the end.
type chain struct {
	passes.Payer     // node/origin tests the other methods on a real chain
	mostInBatch  int // passes that the node takes in a transaction; 0 if there are no batches

	mu       sync.Mutex // guards the rest
	deployed int
	owners   map[string]model.Wallet
	down     bool
	refuses  bool
	late     bool     // transactions are mined only by mineLate
	pending  []func() // the late ones
	sent     int
	events   []model.Event
}

func (c *chain) Account() model.Address { return model.Address{5} }

func (c *chain) Funds() model.Funds { return model.Funds{BatchSize: 10} }

func (c *chain) BlockTime() time.Duration { return 2 * time.Second }

func (c *chain) PassCode(string, string, model.PassProfile) []byte { return nil }

func (c *chain) OlderPassCode(_, _ string) []byte { return nil }

func (c *chain) DeployImplementation(context.Context, model.PaymentLog) error { return nil }

func (c *chain) DeployClone(ctx context.Context, salt model.Hash, code []byte, log model.PaymentLog) error {
	return c.Deploy(ctx, salt, code, log)
}

func (c *chain) AddressOf(salt model.Hash, _ []byte) model.Address { return model.Address(salt[:20]) }

var mined = model.Outcome{State: model.PaymentMined, Cost: big.NewInt(4), Transaction: "0xaa", Block: 1}

func (c *chain) send(log model.PaymentLog, do func()) error { return c.sendWith(mined, log, do) }

func (c *chain) sendWith(mined model.Outcome, log model.PaymentLog, do func()) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.refuses {
		return fault.New("test", fault.Unsupported, "no deployer")
	}
	if c.down {
		return fault.New("test", fault.Unavailable, "no provider answers")
	}
	if err := log.Signed(model.SignedTransaction{Raw: []byte("signed"), MaxCost: big.NewInt(10)}); err != nil {
		return err
	}
	log.Sent("0xaa")
	c.sent++
	if c.late {
		c.pending = append(c.pending, do, func() { _ = log.Changed(mined) })
		return nil
	}
	do()
	return log.Changed(mined)
}

func (c *chain) mineLate() {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, do := range c.pending {
		do()
	}
	c.pending = nil
}

func (c *chain) Resume(_ [][]byte, log model.PaymentLog) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.pending = append(c.pending, func() { _ = log.Changed(mined) })
	return nil
}

func (c *chain) Run(context.Context, func() model.PaymentLog) error { return nil }

func (c *chain) States(_ context.Context, _ model.Address, ids ...string) (all []model.PassState, _ model.BlockRef, _ error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, id := range ids {
		all = append(all, model.PassState{Owner: c.owners[id]})
	}
	return all, model.BlockRef{Number: mined.Block}, nil
}

func (c *chain) Deploy(_ context.Context, _ model.Hash, _ []byte, log model.PaymentLog) error {
	return c.send(log, func() { c.deployed++ })
}

func (c *chain) Mint(ctx context.Context, t model.PassAt, as model.PassState, log model.PaymentLog) error {
	if owner, _ := c.Recipient(ctx, t, 0); !owner.IsZero() {
		return fault.New("test", fault.Conflict, "token %s exists", t.ID)
	}
	out := mined
	out.Transfers = []model.PassTransfer{{ID: t.ID, To: as.Owner}}
	return c.sendWith(out, log, func() { c.owners[t.ID] = as.Owner })
}

func (c *chain) Burn(_ context.Context, t model.PassAt, log model.PaymentLog) error {
	c.mu.Lock()
	out := mined
	out.Transfers = []model.PassTransfer{{ID: t.ID, From: c.owners[t.ID]}}
	c.mu.Unlock()
	return c.sendWith(out, log, func() { delete(c.owners, t.ID) })
}

func (c *chain) BurnToMove(ctx context.Context, t model.PassAt, log model.PaymentLog) error {
	return c.Burn(ctx, t, log)
}

func (c *chain) MintAgain(ctx context.Context, t model.PassAt, as model.PassState, log model.PaymentLog) error {
	return c.Mint(ctx, t, as, log)
}

func (c *chain) History(context.Context, model.Address, string, model.BlockRef) (model.PassHistory, error) {
	return model.PassHistory{Burnt: map[string]bool{}}, nil
}

func (c *chain) DeployMinter(context.Context, model.Address, model.PaymentLog) error {
	if c.mostInBatch == 0 {
		return fault.New("test", fault.Conflict, "the key is not an admin")
	}
	return nil
}

func (c *chain) GrantMinter(context.Context, model.Address, model.PaymentLog) error { return nil }

func (c *chain) Mintable(_ context.Context, b model.PassBatch) ([]bool, error) {
	// Which of two batches ends first decides how large the next is. So each ends at an instant of its own.
	turn := time.Duration(b.Passes[0].Owner[1])
	time.Sleep(time.Until(time.Now().Truncate(time.Microsecond).Add(time.Microsecond + turn)))

	return slices.Repeat([]bool{true}, len(b.Passes)), nil
}

func (c *chain) MintAll(_ context.Context, b model.PassBatch, log model.PaymentLog) error {
	if len(b.Passes) > c.mostInBatch {
		return fault.As("test", fault.Unavailable, model.ErrRejected)
	}
	out := mined
	for _, p := range b.Passes {
		out.Transfers = append(out.Transfers, model.PassTransfer{ID: p.ID, To: p.Owner})
	}
	return c.sendWith(out, log, func() {
		for _, p := range b.Passes {
			c.owners[p.ID] = p.Owner
		}
	})
}

func (c *chain) Recipient(_ context.Context, t model.PassAt, _ uint64) (model.Wallet, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.owners[t.ID], nil
}

func (c *chain) tell(_ context.Context, events ...model.Event) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.events = append(c.events, events...)
	return nil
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

func (r *rows) ScanAll(fn func(key, value []byte) (bool, error)) error { return r.Scan(nil, nil, fn) }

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
	ledger, err := sponsor.NewLedger(sponsor.LedgerConfig{Store: db, Chains: map[model.ChainID]sponsor.Sender{5: c},
		Daily: map[model.ChainID]*big.Int{5: big.NewInt(daily)}, Log: zap.NewNop()})
	if err != nil {
		t.Fatal(err)
	}
	db.records = cmp.Or(db.records, &rows{all: map[string][]byte{}})
	s, err = passes.New(passes.Config{Payers: map[model.ChainID]passes.Payer{5: c}, Chains: []model.ChainID{5}, Ledger: ledger,
		Limits: sponsor.NewLimits(2, 3),
		Key:    []byte("key"), Tell: c.tell,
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
