package main

import (
	"context"
	"fmt"
	"time"

	"golang.org/x/sync/errgroup"
	"golang.org/x/sync/semaphore"

	"github.com/streamgate/streamgate/test/harness/distant"
	"github.com/streamgate/streamgate/test/harness/netlab"
)

const (
	// mbitsAtOnce limits the trials that run together, so that two cores are not their bottleneck.
	mbitsAtOnce = 100
	// headStart is how long a flow has its connection to itself before the next one joins.
	headStart = 2 * time.Second
)

// trial is one or more flows on new connections, which share a viewer's line.
type trial struct {
	line    netlab.Profile
	senders []sender
	habit   habit
	adapts  bool // the rendition takes at most half of the line
	length  time.Duration

	mbits   []float64 // of each sender
	traffic netlab.Traffic
}

// runEach runs each trial once, in a home to itself, and fills in the results.
func (b *bench) runEach(ctx context.Context, trials []*trial) error {
	servers, err := b.startServers(ctx)
	if err != nil {
		return err
	}
	defer servers.stop()

	free := make(chan distant.Home, len(b.Homes))
	for _, home := range b.Homes {
		free <- home
	}

	room := semaphore.NewWeighted(mbitsAtOnce)
	group, ctx := errgroup.WithContext(ctx)
	for _, t := range trials {
		if room.Acquire(ctx, t.load()) != nil {
			break // a trial has failed
		}
		home := <-free
		group.Go(func() error {
			defer func() { free <- home; room.Release(t.load()) }()
			if err := t.run(ctx, servers, home); err != nil {
				return fmt.Errorf("%s, %v: %w", t.line.Name, t.senders, err)
			}
			return nil
		})
	}
	return group.Wait()
}

// load is roughly the Mbit/s that a trial carries. Only BBR fills a lossy line.
func (t *trial) load() int64 {
	if first := t.senders[0]; t.line.Loss > 0 && first != ours && first != tcpBBR {
		return int64(min(t.line.Mbits, 10))
	}
	return int64(min(t.line.Mbits, 50))
}

func (t *trial) run(ctx context.Context, s *servers, home distant.Home) error {
	time.Sleep(time.Second) // the queue of the trial before drains
	home.LastMile(t.line)

	var clients []*client
	for _, from := range t.senders {
		c, err := s.connect(ctx, from, home)
		if err != nil && t.line.Burst > 0 { // a burst of losses can outlast a handshake
			c, err = s.connect(ctx, from, home)
		}
		if err != nil {
			return err
		}
		defer c.close()
		if t.adapts {
			c.segments = s.bestWithin(t.line.Mbits / 2)
		}
		clients = append(clients, c)
	}

	t.mbits = make([]float64, len(clients))
	var group errgroup.Group
	for i, c := range clients {
		group.Go(func() (err error) {
			time.Sleep(time.Duration(i) * headStart)
			ctx, cancel := context.WithTimeout(ctx, t.length)
			defer cancel()
			t.mbits[i], err = t.habit(ctx, c)
			return err
		})
	}
	err := group.Wait()
	t.traffic = home.Incoming()
	return err
}
