package main

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/process/machine"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/fleet"
)

const (
	// lossBound limits steps that should take milliseconds.
	lossBound = 30 * time.Second
	// settleWithin limits the wait until all sessions use a new gate.
	settleWithin = 6 * time.Minute
)

// part holds the results with or without rechecks.
type part struct {
	took            time.Duration
	refusals        []time.Duration
	calls           float64 // eth_call requests to the provider
	rereads, failed float64 // rechecks of the crowd's rights: answered and failed
	watcher, edges  time.Duration
	load            float64
}

// part sets the crowd's gate, waits until the sessions use it, and measures losses for one and a
// half recheck intervals.
func (b *bench) part(ctx context.Context, recheck time.Duration) (h part, err error) {
	if err := b.regate(ctx, recheck); err != nil {
		return h, err
	}
	before, err := b.costs(ctx)
	if err != nil {
		return h, err
	}
	begun := time.Now()
	pause := 3 * b.o.recheck / 2 / time.Duration(b.o.losses)
	for i := range b.o.losses {
		next := time.After(pause)
		took, err := b.lose(ctx, b.losers[i%len(b.losers)])
		if err != nil {
			return h, fmt.Errorf("loss %d: %w", i+1, err)
		}
		h.refusals = append(h.refusals, took)
		select {
		case <-next:
		case <-ctx.Done():
			return h, context.Cause(ctx)
		}
	}
	after, err := b.costs(ctx)
	if err != nil {
		return h, err
	}
	h.took, h.load = time.Since(begun), machine.Load()
	h.calls, h.rereads, h.failed = after.calls-before.calls, after.rereads-before.rereads, after.failed-before.failed
	h.watcher, h.edges = after.watcher-before.watcher, after.edges-before.edges
	say("recheck %v: %d losses in %v, %.0f rights rechecked with %.0f requests", recheck, len(h.refusals), h.took.Round(time.Second), h.rereads, h.calls)
	return h, nil
}

// regate replaces the gates of the crowd's videos one after another, which makes the edges decide
// each session again.
func (b *bench) regate(ctx context.Context, recheck time.Duration) error {
	if recheck == b.gate {
		return nil
	}
	b.gate = recheck
	ctx, cancel := context.WithTimeout(ctx, settleWithin)
	defer cancel()
	for i, video := range b.fleet.Crowds {
		before, err := b.decided(ctx)
		if err != nil {
			return err
		}
		if err := b.fleet.SetGate(ctx, video, b.fleet.Chain.CrowdGate(recheck)); err != nil {
			return err
		}
		for want := before + float64((b.o.rights+b.o.videos-1-i)/b.o.videos); ; {
			now, err := b.decided(ctx)
			if err == nil && now >= want {
				break
			}
			select {
			case <-time.After(50 * time.Millisecond):
			case <-ctx.Done():
				return fmt.Errorf("%.0f sessions were decided by the new gates, want %.0f: %w", now, want, errors.Join(err, context.Cause(ctx)))
			}
		}
	}
	return nil
}

// decided returns the number of the edges' questions that were answered with a grant.
func (b *bench) decided(ctx context.Context) (float64, error) {
	return harness.Sum(ctx, b.fleet.Edges(), `streamgate_session_decisions_total{outcome="allowed"}`)
}

// costs are totals since the start.
func (b *bench) costs(ctx context.Context) (h part, err error) {
	watcher := b.fleet.Nodes[0]
	m, err := watcher.Metrics(ctx)
	if err != nil {
		return h, err
	}
	for name, v := range m {
		if strings.HasPrefix(name, "streamgate_chain_rpc_seconds_count{") && strings.Contains(name, `method="eth_call"`) {
			h.calls += v
		}
	}
	if h.rereads, err = harness.Sum(ctx, b.fleet.Edges(), "streamgate_session_rereads_total{"); err != nil {
		return h, err
	}
	if h.failed, err = harness.Sum(ctx, b.fleet.Edges(), `streamgate_session_rereads_total{outcome="failed"}`); err != nil {
		return h, err
	}
	if h.watcher, err = harness.CPU(watcher.PID()); err != nil {
		return h, err
	}
	for _, e := range b.fleet.Edges() {
		used, err := harness.CPU(e.PID())
		if err != nil {
			return h, err
		}
		h.edges += used
	}
	return h, nil
}

// lose takes a wallet's pass, measures the loss, and returns the pass.
func (b *bench) lose(ctx context.Context, s loser) (time.Duration, error) {
	ctx, cancel := context.WithTimeout(ctx, lossBound)
	defer cancel()
	states, failed := make(chan model.SessionInfo, 16), make(chan error, 1)
	go func() { // ends with ctx
		failed <- s.Follow(ctx, func(t fleet.Event) {
			select {
			case states <- t.Info:
			case <-ctx.Done():
			}
		})
	}()
	await := func(state model.SessionState) (model.SessionInfo, error) {
		for {
			select {
			case info := <-states:
				if info.State == state {
					return info, nil
				}
			case err := <-failed:
				return model.SessionInfo{}, errors.Join(errors.New("the event stream ended"), err)
			case <-ctx.Done():
				return model.SessionInfo{}, fmt.Errorf("no state %s: %w", state, context.Cause(ctx))
			}
		}
	}
	if _, err := await(model.Active); err != nil {
		return 0, err
	}
	block, err := b.fleet.Chain.Take(ctx, s.wallet)
	if err != nil {
		return 0, fmt.Errorf("transfer: %w", err)
	}
	seen, err := b.fleet.Chain.Heads.At(ctx, block.Number)
	if err != nil {
		return 0, err
	}
	info, err := await(model.RevokedState)
	if err != nil {
		return 0, err
	}
	if info.Receipt == nil {
		return 0, errors.New("revoked without a receipt")
	}
	if _, err := b.fleet.Chain.Give(ctx, s.wallet); err != nil {
		return 0, fmt.Errorf("transfer back: %w", err)
	}
	_, err = await(model.Active)
	return info.Receipt.DecidedAt.Sub(seen), err
}
