package passes

import (
	"cmp"
	"context"
	"fmt"
	"strconv"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/due"
	"github.com/streamgate/streamgate/origin/shop/sponsor"
)

// otherKey is why a collection fails whose address belongs to an earlier key.
const otherKey = "only the key that the operator had when this pass was created can deploy it: create another"

// code returns the creation code of a collection. Needs s.mu once the collection is in the registry.
func (c *collection) code() []byte {
	if c.profile == nil {
		return c.payer.OlderPassCode(c.Name, c.Symbol)
	}
	return c.payer.PassCode(c.Name, c.Symbol, Profile{}.onChain(c.profile.FirstPage, 0))
}

// deploy makes a collection.
func (s worker) deploy(ctx context.Context, c *collection) due.Result {
	s.mu.Lock()
	w, was := s.newWork(c), c.Collection
	code, isClone := c.code(), c.profile != nil
	s.mu.Unlock()
	job := sponsor.Job{Key: jobKey(c.Contract, 0), Chain: c.Chain}
	out, err := s.cfg.Ledger.Pay(ctx, job, func(tx string) { w.noteDeployment(Sent, "", tx) }, func(log model.PaymentLog) error {
		if w.c.payer.AddressOf(c.Salt, code) != c.Contract { // the code names its admin
			return fault.New("origin/shop/passes.deploy", fault.Conflict, otherKey)
		}
		if !isClone {
			return w.c.payer.Deploy(ctx, c.Salt, code, log)
		}

		implementation := func(log model.PaymentLog) error { return c.payer.DeployImplementation(ctx, log) }
		if err := s.deployShared(ctx, c.Chain, "implementation", implementation); err != nil {
			return err
		}
		return w.c.payer.DeployClone(ctx, c.Salt, code, log)
	})
	if isFinal(err) {
		err = cmp.Or(w.tell(ctx, failure(job.Key, "deploy", err)), err)
	}
	if err != nil && ctx.Err() != nil {
		return due.Blocked // it stays as it is
	}
	state, detail := w.after("deploy", was.Detail, out, err)
	if !w.noteDeployment(state, detail, out.Transaction) || state.open() {
		return due.Idle
	}
	if state == Done {
		s.cfg.Log.Info("collection deployed", zap.Stringer("contract", c.Contract), zap.Uint64("chain", uint64(c.Chain)))
	}
	return due.Advanced
}

// noteDeployment commits how far a collection is, and reports whether that worked.
func (w work) noteDeployment(state State, detail, transaction string) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return !w.outdated() && w.stored(w.c, w.setState(w.c, state, detail, transaction))
}

// setState stores the state of a collection, and only then makes it the current one. Needs s.mu.
func (s *registry) setState(c *collection, state State, detail, transaction string) error {
	next := c.Collection
	next.State, next.Detail, next.Transaction = state, detail, cmp.Or(transaction, c.Transaction)
	if err := saveCollection(s.cfg.Store, next); err != nil {
		return err
	}
	c.State, c.Detail, c.Transaction = next.State, next.Detail, next.Transaction
	return nil
}

// writeProfile takes the wanted profile of a collection to the chain.
func (s worker) writeProfile(ctx context.Context, c *collection) due.Result {
	s.mu.Lock()
	w, was := s.newWork(c), *c.profile
	s.mu.Unlock()
	err := s.pay(ctx, c.Chain, profileJob+"/"+c.Contract.String()+"/"+strconv.Itoa(was.Version), func(log model.PaymentLog) error {
		return w.c.payer.SetProfile(ctx, c.Contract, was.onChain(s.pageOf(c), was.Version), log)
	})
	if ctx.Err() != nil {
		return due.Blocked
	}
	next := was
	next.State, next.Detail = w.after("profile", was.Detail, model.Outcome{}, err)
	if next.State == Done {
		next.LastPage = s.pageOf(c)
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	if *c.profile != was || w.outdated() {
		return due.Advanced // it was changed or reopened meanwhile
	}
	if next == was || !s.stored(c, s.commit(c, &next)) || next.State.open() {
		return due.Idle
	}
	return due.Advanced
}

const factoryJob = "passkeys"

// deployFactory puts the factory of passkey accounts on a chain. Our nodes need none, but anybody else who checks
// such a login does.
func (s worker) deployFactory(ctx context.Context, chain model.ChainID) due.Result {
	payer := s.cfg.Payers[chain]
	err := s.pay(ctx, chain, fmt.Sprintf("%s/%d", factoryJob, chain), func(log model.PaymentLog) error {
		return payer.Deploy(ctx, model.Hash{}, payer.FactoryCode(), log)
	})
	if err != nil {
		s.cfg.Log.Warn("factory of passkey accounts not deployed yet", zap.Uint64("chain", uint64(chain)),
			zap.String("reason", fault.Public(err)))
		return due.Idle
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.factories[chain] = Done
	return due.Advanced
}
