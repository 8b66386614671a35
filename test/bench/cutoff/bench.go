package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/viewer"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// lossBound limits the time of one measurement.
const lossBound = time.Minute

// regainBound limits the wait until a session is served again after the pass has returned.
const regainBound = 30 * time.Second

// person is a wallet that can send the pass.
type person struct {
	wallet  viewer.Wallet
	address model.Address
	op      *operator.Operator
}

// probe is one of alice's sessions, over one protocol and with its own connections.
type probe struct {
	edge    int
	proto   string
	session viewer.Session
	poll    http.RoundTripper
	slow    http.RoundTripper
}

type bench struct {
	demo     *harness.Cluster
	contract model.Address
	alice    *person
	bob      *person
	heads    *harness.Heads
	page     *page
	probes   []*probe
	small    string // requested repeatedly
	large    string // downloaded slowly
	load     *load
}

func newBench(ctx context.Context, demo *harness.Cluster, o options) (b *bench, err error) {
	b = &bench{demo: demo}
	defer func() {
		if err != nil {
			b.close()
		}
	}()
	if b.contract, err = evm.ParseAddress(demo.Contract); err != nil {
		return b, err
	}
	if b.alice, err = newPerson(ctx, demo, "alice"); err != nil {
		return b, err
	}
	if b.bob, err = newPerson(ctx, demo, "bob"); err != nil {
		return b, err
	}
	if b.heads, err = harness.FollowHeads(ctx, demo.RPC); err != nil {
		return b, err
	}
	others, err := b.admit(ctx, o.sessions)
	if err != nil {
		return b, err
	}
	if err := b.openProbes(ctx); err != nil {
		return b, err
	}
	files, largest, err := segmentsOf(ctx, demo.Viewer(), b.probes[0].session)
	if err != nil {
		return b, err
	}
	b.small, b.large = strings.Split(largest, "/")[0]+"/init.mp4", largest
	b.load = startLoad(ctx, others, files, demo.TLS(), o.rate)
	say("starting Chromium")
	b.page, err = startPage(ctx, demo, "cutoffviewer.mjs", "alice")
	return b, err
}

func newPerson(ctx context.Context, demo *harness.Cluster, name string) (*person, error) {
	i := slices.IndexFunc(demo.Wallets, func(w viewer.Wallet) bool { return w.Name == name })
	if i < 0 {
		return nil, fmt.Errorf("the demo has no wallet named %s", name)
	}
	p := &person{wallet: demo.Wallets[i]}
	key, err := operator.KeyFromHex(p.wallet.Key)
	if err != nil {
		return nil, err
	}
	p.address = key.Address()
	p.op, err = operator.New(ctx, demo.RPC, key)
	return p, err
}

// admit lets n wallets watch without the pass and opens a session for each. They are the load.
func (b *bench) admit(ctx context.Context, n int) ([]viewer.Session, error) {
	if n == 0 {
		return nil, nil
	}
	say("opening %d sessions of other viewers", n)
	var wallets []viewer.Wallet
	var addresses []string
	for i := range n {
		w, err := viewer.NewWallet(fmt.Sprintf("viewer-%d", i+1))
		if err != nil {
			return nil, err
		}
		wallets, addresses = append(wallets, w), append(addresses, w.Address)
	}
	rule := map[string]any{"any": []any{
		map[string]any{"erc721": map[string]any{"chain": b.demo.ChainID, "contract": b.demo.Contract, "token_ids": []string{b.demo.TokenID}, "min": 1}},
		map[string]any{"allow": addresses},
	}, "confirmations": map[string]int{fmt.Sprint(b.demo.ChainID): 0}, "max_staleness": "30s"}
	if err := setGate(ctx, b.demo, rule); err != nil {
		return nil, fmt.Errorf("gate: %w", err)
	}
	var sessions []viewer.Session
	for i, w := range wallets {
		s, err := watch(ctx, b.demo, b.demo.Edges[i%len(b.demo.Edges)], w)
		if err != nil {
			return nil, err
		}
		sessions = append(sessions, s)
	}
	return sessions, nil
}

func (b *bench) openProbes(ctx context.Context) error {
	for i, edge := range b.demo.Edges {
		for _, proto := range protocols() {
			s, err := watch(ctx, b.demo, edge, b.alice.wallet)
			if err != nil {
				return err
			}
			b.probes = append(b.probes, &probe{edge: i, proto: proto, session: s,
				poll: connection(proto, b.demo.TLS(), 0), slow: connection(proto, b.demo.TLS(), slowWindow)})
		}
	}
	return nil
}

// lose takes the pass from alice, measures the cut-off, and returns the pass.
func (b *bench) lose(ctx context.Context) (loss, error) {
	ctx, cancel := context.WithTimeout(ctx, lossBound)
	defer cancel()
	if err := b.allServed(ctx); err != nil {
		return loss{}, err
	}
	if _, err := b.page.do("ready"); err != nil {
		return loss{}, err
	}
	m, err := b.measure(ctx)
	if err != nil {
		return loss{}, err
	}
	_, err = b.bob.op.Transfer(ctx, b.contract, b.alice.address, b.demo.TokenID)
	return m.loss(), err
}

// allServed waits until all of alice's sessions are served.
func (b *bench) allServed(ctx context.Context) error {
	for _, p := range b.probes {
		err := wait.Within(ctx, regainBound, fmt.Sprintf("session on edge %d over %s", p.edge+1, p.proto), func(ctx context.Context) error {
			status, _, _, err := get(ctx, p.poll, p.session.URL(b.small))
			if err == nil && status != http.StatusOK {
				err = fmt.Errorf("status %d", status)
			}
			return err
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// measure sends the pass to bob while all sessions are in use.
func (b *bench) measure(ctx context.Context) (*moments, error) {
	m := &moments{refusals: make([]refusal, len(b.probes)), downloads: make([]download, len(b.probes)), decided: make([]time.Time, len(b.probes))}
	group, ctx := errgroup.WithContext(ctx)
	var underWay sync.WaitGroup
	for i, p := range b.probes {
		underWay.Add(1)
		group.Go(func() (err error) {
			m.downloads[i], err = slow(ctx, p.proto, b.demo.TLS(), p.slow, p.session.URL(b.large), underWay.Done)
			return err
		})
		group.Go(func() (err error) {
			m.refusals[i], err = untilRefused(ctx, p.poll, p.session.URL(b.small))
			return err
		})
	}
	group.Go(func() (err error) {
		if err := awaitGroup(ctx, &underWay); err != nil {
			return err
		}
		m.sent = time.Now()
		if m.block, err = b.alice.op.Transfer(ctx, b.contract, b.bob.address, b.demo.TokenID); err != nil {
			return err
		}
		m.seen, err = b.heads.At(ctx, m.block.Number)
		return err
	})
	group.Go(func() (err error) {
		m.page, err = b.page.do("lost")
		return err
	})
	if err := group.Wait(); err != nil {
		return nil, err
	}
	return m, b.receipts(ctx, m)
}

// awaitGroup waits for wg or until ctx ends.
func awaitGroup(ctx context.Context, wg *sync.WaitGroup) error {
	done := make(chan struct{})
	go func() { // ends with the open responses, or with the process
		wg.Wait()
		close(done)
	}()
	select {
	case <-done:
		return nil
	case <-ctx.Done():
		return fmt.Errorf("responses did not start: %w", context.Cause(ctx))
	}
}

// receipts reads the decision time from each edge's receipt and checks the block.
func (b *bench) receipts(ctx context.Context, m *moments) error {
	for i, p := range b.probes {
		info, err := b.demo.Viewer().Info(context.WithoutCancel(ctx), p.session)
		if err != nil {
			return fmt.Errorf("session on edge %d: %w", p.edge+1, err)
		}
		if info.Receipt == nil {
			return fmt.Errorf("session on edge %d has no receipt", p.edge+1)
		}
		if info.Receipt.Decision != model.Revoked || info.Receipt.BlockNumber < m.block.Number {
			return fmt.Errorf("edge %d: the receipt says %s at block %d, the transfer was in block %d", p.edge+1, info.Receipt.Decision, info.Receipt.BlockNumber, m.block.Number)
		}
		m.decided[i] = info.Receipt.DecidedAt
	}
	if !m.page.VideoEmpty {
		return errors.New("the video element still shows a picture")
	}
	return nil
}

func (b *bench) close() {
	if b.page != nil {
		b.page.Close()
	}
	if b.load != nil {
		b.load.close()
	}
	if b.heads != nil {
		b.heads.Close()
	}
	for _, p := range []*person{b.alice, b.bob} {
		if p != nil && p.op != nil {
			p.op.Close()
		}
	}
}
