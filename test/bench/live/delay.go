package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"time"

	"github.com/streamgate/streamgate/test/bench/stats"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/browser"
)

const (
	mostDelay = 2000 // ms
	mostDrift = 100  // ms
	// mostGrowth is how much a node's heap may grow, in bytes: under half a minute of the show.
	mostGrowth = 10e6
	// settling is left out of each visit, because players catch up after their start.
	settling = 5 * time.Second
)

// screen is a page, and what it has shown.
type screen struct {
	name, url string
	browser   *browser.Script
	delays    []float64 // ms
	buffer    float64   // the most that it kept of what was watched, in seconds
	stalls    int
	small     int // of the delays, those of the small rendition
}

func (c *screen) open() error {
	command := map[string]any{"do": "open", "name": c.name, "url": c.url, "skip": settling.Milliseconds()}
	return c.browser.Do(command, &struct{}{})
}

func (c *screen) close() error {
	var seen struct {
		Delays        []float64
		Stalls, Small int
		Buffer        float64
	}
	err := c.browser.Do(map[string]any{"do": "close", "name": c.name}, &seen)
	if err == nil && len(seen.Delays) == 0 {
		err = fmt.Errorf("%s showed no picture", c.name)
	}
	c.delays, c.stalls, c.small = append(c.delays, seen.Delays...), c.stalls+seen.Stalls, c.small+seen.Small
	c.buffer = max(c.buffer, seen.Buffer)
	return err
}

func (c *screen) median() float64 { return stats.Quantile(c.delays, 0.5) }

// watchPage starts a browser next to an edge.
func (s *stage) watchPage(ctx context.Context, edge *harness.Node) (*screen, error) {
	c := &screen{name: s.nameOf(edge), url: edge.Base + "/watch/" + string(s.show)}
	return c, edge.Program.Host.Inside(func() (err error) {
		c.browser, err = browser.Start(ctx, "test/bench/live/screen.mjs",
			map[string]any{"ca": s.Authority.CAFile(), "edges": s.Edges, "login": s.logins[0]})
		return err
	})
}

func (s *stage) delay(ctx context.Context) error {
	near, nearErr := s.watchPage(ctx, s.near)
	far, farErr := s.watchPage(ctx, s.far)
	if err := errors.Join(nearErr, farErr); err != nil {
		return err
	}
	defer near.browser.Close()
	defer far.browser.Close()
	peer := &screen{name: "mediamtx", url: "http://" + peerHLS + "/show/", browser: near.browser}
	stays := &screen{name: "near edge, throughout", url: near.url, browser: near.browser}
	if err := stays.open(); err != nil {
		return err
	}
	load := stats.WatchLoad()
	defer load()
	memory := map[*harness.Node][]harness.Memory{}
	for begun := time.Now(); time.Since(begun) < s.length; {
		for _, c := range []*screen{near, peer, far} { // each begins anywhere between two key frames
			if err := errors.Join(pause(ctx, rand.N(2*time.Second)), c.open(), pause(ctx, s.visit), c.close()); err != nil {
				return err
			}
		}
		for _, n := range []*harness.Node{s.origin, s.near} {
			m, err := n.Memory(ctx)
			if err != nil {
				return err
			}
			memory[n] = append(memory[n], m)
		}
	}
	if err := stays.close(); err != nil {
		return err
	}
	printDelays(peer, near, far, stays)
	fmt.Printf("load average %.1f; the browser kept at most %.0f s\n", load().Mean, stays.buffer)
	printDrift(stays.delays)
	printMemory("origin", memory[s.origin])
	printMemory("edge", memory[s.near])
	if !aim(max(near.median(), far.median()) <= min(mostDelay, peer.median()), "at most 2 s, and no later than mediamtx") {
		return errors.New("the picture is late")
	}
	return nil
}

func printDelays(peer *screen, ours ...*screen) {
	w := table("camera to screen, ms", "p5", "median", "p95", "÷ mediamtx", "stalls", "pictures", "of them 360p")
	defer w.Flush()
	for _, c := range append(ours, peer) {
		fmt.Fprintf(w, "%s\t%.0f\t%.0f\t%.0f\t%.2f\t%d\t%d\t%d\n", c.name, stats.Quantile(c.delays, 0.05), c.median(),
			stats.Quantile(c.delays, 0.95), c.median()/peer.median(), c.stalls, len(c.delays), c.small)
	}
}

func printDrift(delays []float64) {
	var tenths [10]float64
	for i := range tenths {
		tenths[i] = stats.Quantile(delays[i*len(delays)/10:(i+1)*len(delays)/10], 0.5)
	}
	aim(tenths[9] <= tenths[0]+mostDrift, "no drift; median of each tenth %.0f ms", tenths)
}

func printMemory(node string, rounds []harness.Memory) {
	var heap, resident []float64
	for _, m := range rounds {
		heap, resident = append(heap, m.Live/1e6), append(resident, m.RSS/1e6)
	}
	aim(rounds[len(rounds)-1].Live <= rounds[0].Live+mostGrowth,
		"flat memory of the %s; heap after each round %.0f MB, resident %.0f MB", node, heap, resident)
}
