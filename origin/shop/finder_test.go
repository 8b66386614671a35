package shop_test

import (
	"context"
	"encoding/hex"
	"slices"
	"sync"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/passes"
	"github.com/streamgate/streamgate/origin/shop/passes/adoption"
)

// finder is an adoption.Finder whose provider searches 10 blocks at a time. Change it only while the shop is stopped.
type finder struct {
	contract    *model.PassContract // what every address has; nil for no code
	deployments map[uint64]model.PassDeployment
	nonce, head uint64
	passes      *chain // nil if it has none

	mu       sync.Mutex // guards the rest
	outage   error
	requests int
}

var (
	payingKey = model.Address{0x0a}
	errNoSuch = fault.New("test", fault.NotFound, "not on this chain")
)

func (f *finder) ask(requests int) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.requests += requests
	return f.outage
}

func (f *finder) setOutage(err error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.outage = err
}

// takeRequests returns how many there were since the last call.
func (f *finder) takeRequests() (n int) {
	f.mu.Lock()
	defer f.mu.Unlock()
	n, f.requests = f.requests, 0
	return n
}

func (f *finder) NextNonce(context.Context) (uint64, model.BlockRef, error) {
	return f.nonce, model.BlockRef{Number: f.head}, f.ask(1)
}

func (f *finder) States(ctx context.Context, pass model.Address, ids ...string) ([]model.PassState, model.BlockRef, error) {
	if f.passes == nil {
		return make([]model.PassState, len(ids)), model.BlockRef{}, nil
	}
	return f.passes.States(ctx, pass, ids...)
}

func (*finder) Account() model.Address { return payingKey }

func (*finder) NonceOf([]byte) (uint64, bool) { return 0, false }

func (f *finder) Describe(context.Context, model.Address) (model.PassContract, error) {
	if err := f.ask(1); err != nil {
		return model.PassContract{}, err
	}
	if f.contract == nil {
		return model.PassContract{}, errNoSuch
	}
	return *f.contract, nil
}

func (f *finder) DeploymentLogs(_ context.Context, s model.DeploymentSearch) (found []model.DeploymentLog, reached uint64, _ error) {
	blocks := min(s.Until+1-s.Since, uint64(10*s.MaxRequests))
	reached = s.Until + 1 - blocks
	for block, d := range f.deployments {
		if block >= reached && block <= s.Until && slices.Contains([]model.Address{{}, d.Contract}, s.Contract) {
			found = append(found, model.DeploymentLog{Contract: d.Contract, Block: block})
		}
	}
	return found, reached, f.ask(int(blocks+9) / 10)
}

func (f *finder) DeploymentOf(_ context.Context, l model.DeploymentLog) (model.PassDeployment, error) {
	return f.deployments[l.Block], f.ask(1)
}

func (f *finder) Deployment(_ context.Context, transaction string) (model.PassDeployment, error) {
	for _, d := range f.deployments {
		if d.Transaction == transaction {
			return d, f.ask(1)
		}
	}
	return model.PassDeployment{}, errNoSuch
}

// lost is a collection that the database no longer has.
type lost struct {
	passes.Collection
	*finder
	page string
}

// loseCollection stops the shop, and leaves it a database from before any collection, with these rows of cards.
func (w *world) loseCollection(cardRows *rows) lost {
	c, err := w.passes.Collections.Get(course)
	w.must(err)
	w.stop()
	w.wait(blockTime)

	page := "https://localhost" + passes.PagePath + hex.EncodeToString(c.Salt[:8])
	profile := &model.PassProfile{Description: "All lessons", Link: page, Image: page + "/picture?v=3", Owner: model.Address{9}, RoyaltyBps: 500}
	w.chain.set(func() { w.chain.profile = profile })
	f := &finder{passes: w.chain, contract: &model.PassContract{Name: c.Name, Symbol: c.Symbol, Profile: profile}}

	w.finders = map[model.ChainID]adoption.Finder{chainID: f}
	w.passRows, w.recordRows = newRows(), newRows()
	w.cardRows = cardRows
	w.openLedger(newRows())
	return lost{c, f, page}
}

func (w *world) wantCollections(want int) []passes.Collection {
	w.t.Helper()
	all := w.passes.Collections.List()
	if len(all) != want {
		w.t.Fatalf("%d collections, want %d: %+v", len(all), want, all)
	}
	return all
}
