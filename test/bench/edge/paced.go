package main

import (
	"context"
	"fmt"
	"io"
	"net/netip"
	"sync"
	"time"

	"github.com/streamgate/streamgate/test/bench/edge/lines"
)

// The emulated internet connection of each viewer.
const (
	lineRate      = 20_000_000 // bits per second
	lineRoundTrip = 50 * time.Millisecond
	lineQueue     = 100 * time.Millisecond
	// lineEvery is the time between two requests of a viewer, like a player's for segments.
	lineEvery = 4 * time.Second
	// lineLeadIn is how long viewers watch before a turn is measured. Contenders are idle between their
	// turns, but an edge with an audience is not.
	lineLeadIn = 2 * time.Second
	// lineRest is after how long the viewers of a contender that waits for its turn make a small request.
	// An edge closes connections after 25 s without one, and its next turn would measure handshakes.
	lineRest = 12 * time.Second
)

// lineOf returns the lines of a load generator. Each has its own part of the addresses reserved for
// benchmarks (RFC 2544).
func lineOf(number, viewers int) lines.Config {
	return lines.Config{Device: fmt.Sprintf("viewers%d", number), Subnet: netip.PrefixFrom(netip.AddrFrom4([4]byte{198, 18, byte(number * 16), 0}), 20),
		Viewers: viewers, Rate: lineRate, RoundTrip: lineRoundTrip, Queue: lineQueue}
}

// maxLines is the number of viewers that fit into the addresses of a load generator.
const maxLines = 4000

// paced makes one request per connection, evenly spread over a period. Connections whose time is in the
// skipped part make none.
func (g *generator) paced(ctx context.Context, o order) (r result) {
	g.lines.Active(true)
	g.lines.Stats() // forget keep-alives
	var mu sync.Mutex
	var running sync.WaitGroup
	for i, c := range g.conns {
		due := o.Each*time.Duration(i)/time.Duration(len(g.conns)) - o.Skip
		if due < 0 {
			continue
		}
		running.Go(func() {
			select {
			case <-time.After(due):
			case <-ctx.Done():
				return
			}
			begun := time.Now()
			n, err := c.get(ctx, o.Size, io.Discard)
			took := time.Since(begun)
			mu.Lock()
			defer mu.Unlock()
			r.Bytes += n
			if err != nil {
				if r.Errors++; r.Error == "" {
					r.Error = err.Error()
				}
				return
			}
			r.Requests++
			r.Took = append(r.Took, float64(took)/float64(time.Millisecond))
		})
	}
	running.Wait()
	r.Lines = g.lines.Stats()
	return r
}
