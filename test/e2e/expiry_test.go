package e2e

import (
	"context"
	"errors"
	"net/http"
	"syscall"
	"testing"
	"time"

	"github.com/streamgate/streamgate/chain/devchain"
	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// endIn returns a chain time that is about d away, or more. The dev chain's clock may run ahead,
// because it seals a block for each transaction.
func endIn(d time.Duration) time.Time {
	return time.Now().Add(devchain.DefaultMaxAhead + d).Truncate(time.Second)
}

// lend makes bob the user of alice's pass until endIn(period), and returns that time on our clock.
func (d *site) lend(t *testing.T, alice, bob harness.Wallet, period time.Duration) time.Time {
	t.Helper()
	op := d.acts(t, alice)
	contract, err := evm.ParseAddress(d.Contract)
	if err != nil {
		t.Fatal(err)
	}
	user, err := evm.ParseAddress(bob.Address)
	if err != nil {
		t.Fatal(err)
	}
	until := endIn(period)
	block, err := op.Lend(t.Context(), contract, user, d.TokenID, until)
	if err != nil {
		t.Fatal(err)
	}
	end := ours(until, block)
	d.seen(t, block.Number)
	return end
}

// acts returns an operator that signs with a wallet's key.
func (d *site) acts(t *testing.T, w harness.Wallet) *operator.Operator {
	t.Helper()
	key, err := operator.KeyFromHex(w.Key)
	if err != nil {
		t.Fatal(err)
	}
	op, err := operator.New(t.Context(), d.RPC, key)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(op.Close)
	return op
}

// ours converts a chain time to our clock, right after a block.
func ours(at time.Time, block model.BlockRef) time.Time {
	return at.Add(-max(0, time.Until(block.Time)))
}

// tooLate reports whether a session outlived its right by far more than the promised second.
func tooLate(by time.Duration) bool { return tier.Timed() && by > 10*time.Second }

func TestRentalEndsOnTimeWithoutAnEvent(t *testing.T) {
	slow(t)
	demo := own(t, harness.TinyFilm(t))
	alice, bob := demo.alice, demo.bob
	demo.gated(t, map[string]any{"erc4907_user": map[string]any{"chain": demo.ChainID, "contract": demo.Contract}})
	login := demo.Login(t, demo.Edges[0], bob) // before the rental's time runs
	until := demo.lend(t, alice, bob, 6*time.Second)
	s, err := demo.Open(t, demo.Edges[0], login, demo.Video)
	if err != nil {
		t.Fatal(err)
	}
	events := demo.Events(t, s)
	if err := demo.Served(t.Context(), s.HLS); err != nil {
		t.Fatal(err)
	}
	// An extension before the end does not interrupt the session.
	until = demo.lend(t, alice, bob, time.Until(until)+4*time.Second)
	awaitState(t, events, model.Active)
	info := awaitState(t, events, model.RevokedState)
	late := time.Since(until)
	t.Logf("the session ended %v after the rental", late.Round(time.Millisecond))
	if late < -2*time.Second || tooLate(late) {
		t.Errorf("a rental until %v ended %v later", until, late)
	}
	if info.Reason != "right-lost" || info.Receipt == nil || info.Receipt.Decision != model.Revoked {
		t.Errorf("told %+v", info)
	}
	if err := demo.Refused(t.Context(), s.HLS, http.StatusForbidden, "right-lost"); err != nil {
		t.Error(err)
	}
	// A new rental restores the session, also at an edge that was restarted meanwhile.
	demo.kill(t, "edge-1")
	until = demo.lend(t, alice, bob, 8*time.Second)
	wait.Eventually(t, "return", func(ctx context.Context) error { return demo.Served(ctx, s.HLS) })
	demo.kill(t, "edge-1")
	pace := time.NewTicker(20 * time.Millisecond) // below the limit of 100 requests per second and session
	defer pace.Stop()
	for ; time.Now().Before(until); <-pace.C { // until then the session is served by a process that never saw the rental's event
		if err := demo.Served(t.Context(), s.HLS); err != nil && time.Until(until) > 2*time.Second {
			t.Fatal(err)
		}
	}
	wait.Eventually(t, "end", func(ctx context.Context) error { return demo.Refused(ctx, s.HLS, http.StatusForbidden, "right-lost") })
	if late := time.Since(until); tooLate(late) {
		t.Errorf("ended %v late after a restart", late)
	} else {
		t.Logf("after a restart the session ended %v after the rental", late.Round(time.Millisecond))
	}
}

// Subscription events name no wallet. They reach the holder's session by the token that it rests
// on.
func TestSubscriptionRenewalCancellationAndExpiry(t *testing.T) {
	slow(t)
	demo := own(t, harness.TinyFilm(t))
	alice, bob := demo.alice, demo.bob
	creator, holder := demo.acts(t, alice), demo.acts(t, bob)
	pass, err := creator.DeployAccessPass(t.Context(), "Season", "SEASON")
	if err != nil {
		t.Fatal(err)
	}
	demo.gated(t, map[string]any{"erc5643": map[string]any{"chain": demo.ChainID, "contract": pass.String()}})
	login := demo.Login(t, demo.Edges[0], bob) // before the subscription's time runs
	const id = "7"
	end := endIn(8 * time.Second)
	block, err := creator.MintUntil(t.Context(), pass, holder.Address(), id, end)
	if err != nil {
		t.Fatal(err)
	}
	first := ours(end, block)
	demo.seen(t, block.Number)
	renew := func(by time.Duration) (at time.Time) {
		t.Helper()
		if block, err = creator.Renew(t.Context(), pass, id, by); err != nil {
			t.Fatal(err)
		}
		if block.Time.After(end) {
			end = block.Time
		}
		end = end.Add(by)
		at = ours(end, block)
		demo.seen(t, block.Number)
		return at
	}
	s, err := demo.Open(t, demo.Edges[0], login, demo.Video)
	if err != nil {
		t.Fatal(err)
	}
	events := demo.Events(t, s)
	second := renew(3 * time.Second)
	awaitState(t, events, model.Active)
	info := awaitState(t, events, model.RevokedState)
	late := time.Since(second)
	t.Logf("after a renewal the session ended %v after the subscription", late.Round(time.Millisecond))
	if time.Now().Before(first.Add(time.Second)) || late < -2*time.Second || tooLate(late) {
		t.Errorf("the session ended %v after the subscription, whose first end was %v: %+v", late, first, info)
	}
	renew(time.Hour)
	awaitState(t, events, model.Active)
	if block, err = holder.Cancel(t.Context(), pass, id); err != nil {
		t.Fatal(err)
	}
	end = block.Time
	awaitState(t, events, model.RevokedState)

	last := renew(6 * time.Second)
	awaitState(t, events, model.Active)
	if err := demo.Served(t.Context(), s.HLS); err != nil { // from now on, the edge needs no origin for this file
		t.Fatal(err)
	}
	demo.Signal(t, "origin-1", syscall.SIGKILL) // origin-1 is also the watcher
	wait.Eventually(t, "end", func(ctx context.Context) error {
		err := demo.Cluster.Served(ctx, s.HLS) // without a watcher, the end is a suspension
		if err == nil {
			return errors.New("served")
		}
		if left := time.Until(last); left > 2*time.Second {
			t.Errorf("refused %v before the end: %v", left, err)
		}
		return nil
	})
	late = time.Since(last)
	t.Logf("with the watcher killed, the session ended %v after the subscription", late.Round(time.Millisecond))
	if tooLate(late) {
		t.Errorf("ended %v late", late)
	}
	wait.Eventually(t, "origin", func(ctx context.Context) error { return demo.Served(ctx, demo.Origin+"/readyz") })
	wait.Eventually(t, "refusal", func(ctx context.Context) error { return demo.Refused(ctx, s.HLS, http.StatusForbidden, "right-lost") })
}
