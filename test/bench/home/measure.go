package main

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/process/machine"
	"github.com/streamgate/streamgate/test/bench/stats"
	"github.com/streamgate/streamgate/test/harness/fleet"
	"github.com/streamgate/streamgate/test/harness/viewer"
)

// bench is the state of the benchmark.
type bench struct {
	o      options
	fleet  *fleet.Fleet
	chains *chains

	tokens []string // of the viewers; the first holds passes

	asked []time.Duration // until the edge had answered
	shown []time.Duration // until the page showed the answer
	calls []int64         // requests to providers for each answer
}

func (b *bench) signIn(ctx context.Context, viewers []viewer.Wallet) error {
	say("signing in %d viewers", len(viewers))
	for i, w := range viewers {
		c := b.fleet.Client(i)
		token, err := c.Login(ctx, b.fleet.Edges()[0].Base, w)
		c.HTTP.CloseIdleConnections()
		if err != nil {
			return err
		}
		b.tokens = append(b.tokens, token)
	}
	return nil
}

func (b *bench) client(token string) (*client.Client, error) {
	return client.New(client.Config{Base: b.fleet.Edges()[0].Base, Token: token, CAFile: b.fleet.CA})
}

// ask asks the edge for the list, the videos that a wallet unlocks and its library, concurrently.
func (b *bench) ask(ctx context.Context) error {
	say("asking the edge")
	for i, token := range b.tokens[:len(b.tokens)/2] {
		c, err := b.client(token)
		if err != nil {
			return err
		}
		var list struct {
			Videos []struct{ ID string }
		}
		var opened struct {
			Videos []struct{ Opens string }
		}
		before, begun := b.chains.calls.Load(), time.Now()
		all, asking := errgroup.WithContext(ctx)
		all.Go(func() error { return c.Call(asking, "GET", "/v1/videos?page_size=200", nil, &list) })
		all.Go(func() error { return c.Call(asking, "GET", "/v1/videos:opened", nil, &opened) })
		all.Go(func() error { return b.readLibrary(asking, c) })
		err = all.Wait()
		took, calls := time.Since(begun), b.chains.calls.Load()-before
		c.CloseIdle()
		if err != nil {
			return err
		}
		counts := map[string]int{}
		for _, v := range opened.Videos {
			counts[v.Opens]++
		}
		want := 0
		if i == 0 {
			want = b.chains.opens(b.o.videos)
		}
		if len(list.Videos) != min(b.o.videos, 200) || counts["yes"] != want || counts["unknown"] > 0 {
			return fmt.Errorf("viewer %d: %d videos, answers %v, want %d with yes and none unknown", i, len(list.Videos), counts, want)
		}
		b.asked, b.calls = append(b.asked, took), append(b.calls, calls)
	}
	return nil
}

// browse opens the home page in Chromium for the viewers who have not asked yet.
func (b *bench) browse(ctx context.Context) error {
	say("opening the page in Chromium")
	arg, err := json.Marshal(map[string]any{"home": b.fleet.Edges()[0].Base + "/", "tokens": b.tokens[len(b.tokens)/2:]})
	if err != nil {
		return err
	}
	cmd := exec.CommandContext(ctx, "node", "test/bench/home/page.mjs", string(arg))
	cmd.Stderr = os.Stderr
	out, err := cmd.Output()
	if err != nil {
		return fmt.Errorf("page: %w", err)
	}
	var ms []float64
	if err := json.Unmarshal(out, &ms); err != nil || len(ms) == 0 {
		return fmt.Errorf("page: %d times, %v", len(ms), err)
	}
	for _, t := range ms {
		b.shown = append(b.shown, time.Duration(t*float64(time.Millisecond)))
	}
	return nil
}

func (b *bench) print() {
	fmt.Printf("%d videos, %d chains, providers answer after %v, load average %.1f\n\n| ms | p50 | p95 | max |\n|---|---|---|---|\n",
		b.o.videos, b.o.chains, b.o.delay, machine.Load())
	for _, row := range []struct {
		what string
		took []time.Duration
	}{{"the edge has answered", b.asked}, {"the page marks the unlocked videos", b.shown}} {
		fmt.Printf("| %s | %d | %d | %d |\n", row.what, stats.Quantile(row.took, .5).Milliseconds(), stats.Quantile(row.took, .95).Milliseconds(), stats.Quantile(row.took, 1).Milliseconds())
	}
	met := map[bool]string{true: "met", false: "NOT MET"}[stats.Quantile(b.shown, .95) <= aim]
	fmt.Printf("\nrequests to providers for each answer: %d, at most %d\np95 ≤ %v: %s\n", stats.Quantile(b.calls, .5), stats.Quantile(b.calls, 1), aim, met)
}
