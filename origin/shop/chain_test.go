package shop_test

import (
	"context"
	"crypto/rand"
	"maps"
	"math/big"
	"slices"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/passes"
	"github.com/streamgate/streamgate/origin/shop/sponsor"
)

const blockTime = 2 * time.Second

// mintCost is what every transaction costs, in wei.
const mintCost = 10

// chain simulates one collection. It is a passes.Payer and a sponsor.Sender.
type chain struct {
	passes.Payer // it has no sales, and sets no profiles
	sponsor.Sender
	now  func() time.Time
	sent sync.Map // by raw transaction: a function that mines it once, and returns its outcome

	mu      sync.Mutex // guards the rest
	block   uint64
	tokens  map[string]model.PassState
	minted  map[string]model.Wallet
	refusal error // of all transactions
	outage  error // of all reads
	reads   int
	burnt   []string
	profile *model.PassProfile // nil unless a test sets one
	running bool
	resumed []func() // report outcomes once it runs
}

// set changes the chain, as somebody other than the origin does.
func (c *chain) set(change func()) {
	c.mu.Lock()
	defer c.mu.Unlock()
	change()
}

// passesOf returns the passes in a wallet.
func (c *chain) passesOf(w model.Wallet) []model.PassState {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.DeleteFunc(slices.Collect(maps.Values(c.tokens)), func(p model.PassState) bool { return p.Owner != w })
}

// send changes a token with the next block.
func (c *chain) send(log model.PaymentLog, id string, change func(*model.PassState)) (err error) {
	c.set(func() { err = c.refusal })
	if err != nil {
		return err
	}

	raw := rand.Text()
	if err := log.Signed(model.SignedTransaction{Raw: []byte(raw), MaxCost: big.NewInt(mintCost)}); err != nil {
		return err
	}
	log.Sent("0xaa")

	c.sent.Store(raw, sync.OnceValue(func() model.Outcome { return c.mine(id, change) }))
	return c.Resume([][]byte{[]byte(raw)}, log)
}

// Resume tells the log nothing before the sender runs, like the real one.
func (c *chain) Resume(signed [][]byte, log model.PaymentLog) error {
	mine, _ := c.sent.Load(string(signed[0]))
	report := func() { _ = log.Changed(mine.(func() model.Outcome)()) } // the Ledger's store fails only in a crash

	c.mu.Lock()
	defer c.mu.Unlock()
	if c.running {
		time.AfterFunc(blockTime, report)
	} else {
		c.resumed = append(c.resumed, report)
	}
	return nil
}

// start stands for the beginning of the sender's Run.
func (c *chain) start() {
	c.mu.Lock()
	defer c.mu.Unlock()

	for _, report := range c.resumed {
		time.AfterFunc(blockTime, report)
	}
	c.running, c.resumed = true, nil
}

func (c *chain) token(id string) model.PassState {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.tokens[id]
}

func (c *chain) mine(id string, change func(*model.PassState)) model.Outcome {
	c.mu.Lock()
	defer c.mu.Unlock()

	token := c.tokens[id]
	from := token.Owner
	change(&token)
	c.tokens[id] = token
	c.block++

	return model.Outcome{State: model.PaymentMined, Cost: big.NewInt(mintCost), Transaction: "0xaa", Block: c.block,
		Transfers: []model.PassTransfer{{ID: id, From: from, To: token.Owner}}}
}

func (c *chain) Mint(_ context.Context, at model.PassAt, as model.PassState, log model.PaymentLog) error {
	if !c.token(at.ID).Owner.IsZero() {
		return fault.New("test", fault.Conflict, "the token exists")
	}
	return c.send(log, at.ID, func(p *model.PassState) {
		*p = as
		c.minted[at.ID] = as.Owner
	})
}

func (c *chain) Burn(_ context.Context, at model.PassAt, log model.PaymentLog) error {
	return c.send(log, at.ID, func(p *model.PassState) {
		*p = model.PassState{}
		c.burnt = append(c.burnt, at.ID)
	})
}

func (c *chain) BurnToMove(ctx context.Context, at model.PassAt, log model.PaymentLog) error {
	return c.Burn(ctx, at, log)
}

func (c *chain) MintAgain(ctx context.Context, at model.PassAt, as model.PassState, log model.PaymentLog) error {
	return c.Mint(ctx, at, as, log)
}

func (c *chain) Renew(_ context.Context, at model.PassAt, by time.Duration, log model.PaymentLog) error {
	return c.send(log, at.ID, func(p *model.PassState) {
		p.Expires = slices.MaxFunc([]time.Time{p.Expires, c.now()}, time.Time.Compare).Add(by)
	})
}

func (c *chain) States(_ context.Context, _ model.Address, ids ...string) (all []model.PassState, _ model.BlockRef, _ error) {
	c.mu.Lock()
	defer c.mu.Unlock()

	c.reads++
	for _, id := range ids {
		all = append(all, c.tokens[id])
	}
	return all, model.BlockRef{Number: c.block, Time: c.now()}, c.outage
}

func (c *chain) Recipient(_ context.Context, at model.PassAt, _ uint64) (model.Wallet, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.minted[at.ID], nil
}

func (*chain) Funds() model.Funds {
	return model.Funds{Balance: big.NewInt(1e18), Reserve: new(big.Int), MintCost: big.NewInt(mintCost), ReadAt: time.Now()}
}

func (c *chain) Roles(_ context.Context, _ model.Address, all ...model.Address) (map[model.Address]model.PassRoles, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return map[model.Address]model.PassRoles{all[0]: {Profile: c.profile}}, nil
}

func (c *chain) History(context.Context, model.Address, string, model.BlockRef) (model.PassHistory, error) {
	c.mu.Lock()
	defer c.mu.Unlock()

	past := model.PassHistory{Burnt: map[string]bool{}}
	for _, id := range c.burnt {
		past.Burnt[id] = true
	}
	return past, nil
}

func (*chain) DeployMinter(context.Context, model.Address, model.PaymentLog) error {
	return fault.New("test", fault.Unsupported, "no batches")
}

func (*chain) BlockTime() time.Duration                                                { return blockTime }
func (*chain) DeployImplementation(context.Context, model.PaymentLog) error            { return nil }
func (*chain) DeployClone(context.Context, model.Hash, []byte, model.PaymentLog) error { return nil }
func (*chain) FactoryCode() []byte                                                     { return nil }
func (*chain) Deploy(context.Context, model.Hash, []byte, model.PaymentLog) error      { return nil }

// PassCode tells only the bundle from other collections.
func (*chain) PassCode(name, _ string, _ model.PassProfile) []byte {
	if name == "Bundle" {
		return []byte(name)
	}
	return nil
}

func (*chain) AddressOf(_ model.Hash, code []byte) model.Address {
	if string(code) == "Bundle" {
		return bundle
	}
	return course
}
