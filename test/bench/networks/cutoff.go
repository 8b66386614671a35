package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/test/bench/stats"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/viewer"
	"github.com/streamgate/streamgate/test/harness/wait"
)

const (
	cutOffAim = 100 * time.Millisecond // beyond the one-way trip
	pollEvery = 4 * time.Millisecond
)

var oneWay = netlab.Intercontinental.RoundTrip / 2

// cutOff measures the time from the block of a sale until the edge serves the seller no more.
func (b *bench) cutOff(ctx context.Context) error {
	b.Link(netlab.Intercontinental)
	edges := []*harness.Node{b.Edge, b.SecondEdge}
	for _, n := range edges {
		defer func(usual conf.Config) { n.Config = usual }(n.Config)
		// With less cache than a segment, and no peer, each request crosses the link.
		n.Config.Edge.MemoryBytes, n.Config.Edge.DiskBytes = 1<<20, 1<<20
		n.Config.Node.Region = n.Name
	}
	if err := b.ColdStart(ctx, netlab.Cubic, edges...); err != nil {
		return err
	}

	fmt.Printf("\nCut-off behind the intercontinental link, %v one way, %d sales:\n\n", oneWay, 3*b.rounds)
	fmt.Print("| link | carries | median | slowest |\n|---|---|---|---|\n")
	if _, err := b.sales(ctx, "idle"); err != nil {
		return err
	}

	if err := b.salesAmidFetches(ctx, "one edge fetches", edges[:1]); err != nil {
		return err
	}
	return b.salesAmidFetches(ctx, "two edges fetch", edges)
}

func (b *bench) salesAmidFetches(ctx context.Context, row string, edges []*harness.Node) error {
	stop, err := b.fillLink(ctx, edges)
	if err != nil {
		return err
	}

	median, err := b.sales(ctx, row)
	if median > oneWay+cutOffAim {
		b.missed = append(b.missed, fmt.Errorf("%s: the cut-off takes %v longer than the one-way trip", row, median-oneWay))
	}
	return errors.Join(err, stop())
}

// fillLink requests all segments of the best rendition at once, again and again.
func (b *bench) fillLink(ctx context.Context, edges []*harness.Node) (stop func() error, err error) {
	v := b.ViewerAt(b.Neighbour)
	s, list, err := b.open(ctx, v)
	if err != nil {
		return nil, err
	}

	ctx, cancel := context.WithCancel(ctx)
	var viewers errgroup.Group
	for i, segment := range list.Segments {
		viewers.Go(func() error {
			_, err := download(ctx, v, s.At(edges[i%len(edges)].Base), []viewer.Segment{segment})
			return err
		})
	}
	time.Sleep(4 * time.Second) // slow start

	return func() error {
		cancel()
		return viewers.Wait()
	}, nil
}

// sales prints a row of the table.
func (b *bench) sales(ctx context.Context, row string) (median time.Duration, err error) {
	v := b.ViewerAt(b.Neighbour)
	s, err := v.Watch(ctx, b.Edge.Base, b.Holders[1], string(b.film))
	if err != nil {
		return 0, err
	}

	begun, before := time.Now(), b.BytesToEdges()
	var times []time.Duration
	for range 3 * b.rounds {
		took, err := b.sale(ctx, v, s)
		if err != nil {
			return 0, err
		}
		times = append(times, took)
	}

	fmt.Printf("| %s | %.0f Mbit/s | %s |\n", row, mbits(b.BytesToEdges()-before, time.Since(begun)), medianAndMost(times))
	return stats.Quantile(times, 0.5), v.Close(ctx, s)
}

// sale takes the pass away, and returns it.
func (b *bench) sale(ctx context.Context, v viewer.Client, s viewer.Session) (time.Duration, error) {
	ctx, cancel := context.WithTimeout(ctx, wait.HangBound)
	defer cancel()
	if err := v.Served(ctx, s.HLS); err != nil {
		return 0, err
	}

	var refused time.Time
	var polling errgroup.Group
	polling.Go(func() (err error) {
		refused, err = firstRefusal(ctx, v, s.HLS)
		return err
	})
	block, err := b.Chain.Take(ctx, b.Holders[1])
	if err != nil {
		return 0, err
	}
	mined, err := b.Chain.Heads.At(ctx, block.Number)
	if err != nil {
		return 0, err
	}
	if err := polling.Wait(); err != nil {
		return 0, err
	}

	if _, err := b.Chain.Give(ctx, b.Holders[1]); err != nil {
		return 0, err
	}
	return refused.Sub(mined), wait.For(ctx, "the session resumes", func(ctx context.Context) error { return v.Served(ctx, s.HLS) })
}

// firstRefusal polls until the answer is 403, and returns when that arrived.
func firstRefusal(ctx context.Context, v viewer.Client, url string) (time.Time, error) {
	for ctx.Err() == nil {
		answer, _ := v.Get(ctx, url) // the cut-off resets a response that is under way
		if answer.Status == http.StatusForbidden {
			return time.Now(), nil
		}
		time.Sleep(pollEvery)
	}
	return time.Time{}, fmt.Errorf("no refusal: %w", ctx.Err())
}
