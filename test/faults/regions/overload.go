package main

import (
	"context"
	"fmt"
	"sync"
	"time"
)

const (
	// narrow is the network bandwidth of one edge in bytes a second, the least that can be set. Its
	// few viewers need a small part of it.
	narrow = 1 << 20
	// crowdSize sessions download what the edge can send, each within its limit of requests.
	crowdSize = 4
)

// crowd downloads from an edge until the returned function is called, and so fills its bandwidth.
func (w *world) crowd(ctx context.Context, region int) (leave func(), err error) {
	ctx, cancel := context.WithCancel(ctx)
	var all sync.WaitGroup
	leave = func() { cancel(); all.Wait() }
	for n := range crowdSize {
		b, err := newBrowser(w.viewers[region], address(region, resolverHost), true, w.trust)
		if err != nil {
			return leave, err
		}
		v := &player{name: fmt.Sprintf("crowd %d", n), video: w.public}
		v.begin(b)
		if err := v.open(ctx); err != nil {
			b.close()
			return leave, fmt.Errorf("%s: %w", v.name, err)
		}
		all.Go(func() { // ends with ctx
			defer b.close()
			tick := time.NewTicker(100 * ms)
			defer tick.Stop()
			for i := 0; ctx.Err() == nil; i++ {
				if _, err := v.get(ctx, v.segments[i%len(v.segments)].Path, deadAfter); err != nil {
					v.failed(ctx, err)
				}
				select {
				case <-ctx.Done():
				case <-tick.C:
				}
			}
		})
	}
	return leave, nil
}
