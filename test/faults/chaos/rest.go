package main

import (
	"context"
	"fmt"
	"math/rand/v2"
	"net/http"
	"time"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// chainRest is the watchers' node.chain_rest. A partition can outlast it, so they also rest during faults.
const chainRest = 2 * time.Second

// rest sends all viewers away until both watchers rest, changes the holders, and lets the viewers return. Whoever has
// lost a pass by then must get nothing at all.
func (w world) rest(ctx context.Context, seed uint64) (violations []violation, err error) {
	rng := rand.New(rand.NewPCG(seed, 0))
	w.crowd.close()
	if err := w.crowd.renewLogins(ctx); err != nil {
		return nil, fmt.Errorf("test failure: %w", err)
	}
	if err := w.awaitRest(ctx); err != nil {
		violations = append(violations, violation{time.Now(), err.Error()})
	}

	if err := w.changeHolders(ctx, rng); err != nil {
		return nil, fmt.Errorf("test failure: transfers during the rest: %w", err)
	}
	w.crowd.take()
	returned := time.Now()
	w.crowd.start(ctx)
	late, _ := w.settle(ctx, returned)

	head, _ := w.chain.truth.head()
	got, _ := w.crowd.take()
	for _, r := range got {
		if !head.has(r.wallet) {
			late = append(late, violation{r.at, fmt.Sprintf("%s holds no pass but was served by %s", w.wallet(r.wallet), w.edge(r.edge))})
		}
	}
	for _, v := range late {
		violations = append(violations, violation{v.at, "after a rest: " + v.text})
	}
	return violations, nil
}

// awaitRest waits until both watchers rest and all nodes are ready.
func (w world) awaitRest(ctx context.Context) error {
	return wait.For(ctx, "resting watchers in a cluster without viewers", func(ctx context.Context) error {
		if resting, err := harness.Sum(ctx, w.nodes.Nodes, "streamgate_chain_resting"); err != nil || resting != 2 {
			return fmt.Errorf("%v of 2 rest: %w", resting, err)
		}
		return w.nodes.AwaitReady(ctx)
	})
}

// changeHolders transfers passes, in half of the rests with a reorg in between.
func (w world) changeHolders(ctx context.Context, rng *rand.Rand) error {
	draw := func() []int {
		owners := make([]int, passes)
		for i := range owners {
			owners[i] = rng.IntN(wallets)
		}
		return owners
	}

	if rng.IntN(2) == 0 {
		if _, err := w.chain.assign(ctx, draw(), chainRest/passes); err != nil {
			return err
		}
		s := &storm{chain: w.chain}
		if _, err := s.reorg(ctx, action{Depth: 1 + rng.IntN(5), Grow: 6}); err != nil {
			return err
		}
	}
	_, err := w.chain.assign(ctx, draw(), 0)
	return err
}

// renewLogins signs all wallets out, which ends their sessions, and in again. So it is a session that wakes the chain.
func (c *crowd) renewLogins(ctx context.Context) error {
	for _, token := range c.issued {
		err := wait.For(ctx, "a sign-out", func(ctx context.Context) error {
			return c.nodes.Viewer().Call(ctx, http.MethodPost, c.nodes.Edges[0]+"/v1/auth/logout", token, nil, http.StatusNoContent, nil)
		})
		if err != nil {
			return err
		}
	}
	c.issued = nil
	clear(c.tokens)

	for _, v := range c.viewers {
		v.leave()
		if err := wait.For(ctx, "a sign-in", func(ctx context.Context) error { _, err := v.login(ctx); return err }); err != nil {
			return err
		}
	}
	return nil
}
