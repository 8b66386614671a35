package main

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/streamgate/streamgate/cluster/placement"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/bench/stats"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/wait"
)

const (
	regions = 5
	// showWindow is the length of each measurement, and settleTime that of the pause before it.
	showWindow = 20 * time.Second
	settleTime = 10 * time.Second
	// The aims: for the origin's bytes, for a relay's delay in ms, and for the delay of a part when it fails, which is
	// a player's buffer.
	maxGrowth     = 1.5
	maxRelayDelay = 50.0
	playerBuffer  = 1000.0
)

func regionOf(edge int) string { return fmt.Sprint("region-", edge%regions+1) }

// measureShow fails if an aim is missed, or an edge misses a part.
func measureShow(t *testing.T, o options) {
	c := newCluster(t, o, "show")
	link := c.addFarOrigin()
	c.check(c.Start(c.ctx))
	t.Cleanup(c.stopEdges)
	show := c.startShow()

	c.addEdges(regions)
	all := c.watchShow(show, c.edges)
	sleep(c.ctx, settleTime)
	toFive := c.sentDuring(link, showWindow)

	// The first five go on watching, and most of them cease to be relays.
	c.addEdges(o.edges)
	var toAll, toIdle float64
	var w window
	withoutCollections(func() {
		sleep(c.ctx, settleTime)
		toIdle = c.sentDuring(link, showWindow/2)
		all.add(c.edges[regions:])
		sleep(c.ctx, settleTime)
		all.reset()
		c.check(errors.Join(w.before.readCPU(c), c.countWork(&w.before)))
		toAll = c.sentDuring(link, showWindow)
		c.check(errors.Join(w.after.readCPU(c), c.countWork(&w.after)))
	})
	crowded := all.stop()

	fmt.Printf("the origin sends %.1f Mbit/s to %d edges, and %.1f to %d: %.2f times as much (aim %.1f)\n",
		toFive, regions, toAll, o.edges, toAll/toFive, maxGrowth)
	fmt.Printf("… and %.1f while the others have no viewers; failed requests: %v; cores of the origin %.2f, the edges %.2f\n",
		toIdle, w.failed(), w.cores(origin), w.cores(edges))
	fmt.Printf("a part reaches an edge after the first one, all regions on this machine: %s\n", describe(crowded))
	if toAll/toFive > maxGrowth {
		t.Error("the origin's traffic grows with the edges")
	}
	c.failRelays(show)
}

// startShow runs the encoder beside the origin.
func (c *cluster) startShow() model.VideoID {
	show, err := c.NewShow(c.ctx, []byte(`{"public":true}`))
	c.check(err)

	// A recorded file spares the processors the encoding.
	file := c.Path("camera.flv")
	c.check(harness.FFmpeg(c.ctx, harness.Camera("1280x720", "-vf", "noise=alls=20:allf=t", "-b:v", "3M", "-maxrate", "3M",
		"-bufsize", "1M", "-t", "10", file)...))
	encoder, err := harness.Program{Path: "ffmpeg", Host: c.origin.Program.Host}.Start(filepath.Join(c.Logs, "encoder.log"),
		"-nostdin", "-v", "error", "-re", "-stream_loop", "-1", "-i", file, "-c", "copy", "-f", "flv", show.RTMP)
	c.check(err)
	c.t.Cleanup(encoder.Kill)

	_, err = c.AwaitShow(c.ctx, show.ID, model.ShowLive, 4)
	c.check(err)
	return show.ID
}

// failRelays lets only the first region watch, and one edge of the second for comparison.
func (c *cluster) failRelays(show model.VideoID) {
	relays := c.addRelays(show, 3)
	watching := slices.DeleteFunc(slices.Clone(c.edges), func(e *edge) bool { return e.base.Conf.Node.Region != regionOf(0) })
	followers := len(watching)
	watching = append(watching, c.relayIn(regionOf(1), show))

	faults := []struct {
		name  string
		cause func() error
	}{
		{"works", func() error { return nil }},
		{"is killed", func() error { relays[0].Kill(); return nil }},
		{"is frozen", relays[1].Freeze},
		{"drains and stops", relays[2].Stop},
	}
	withoutCollections(func() {
		w := c.watchShow(show, watching)
		defer w.stop()
		sleep(c.ctx, 2*settleTime)

		for i, fault := range faults {
			w.reset()
			c.check(fault.cause())
			sleep(c.ctx, showWindow)

			delays := w.delays()
			fmt.Printf("… at %d edges whose relay %s: %s\n", followers, fault.name, describe(delays))
			if slices.Max(delays) > playerBuffer || (i == 0 && stats.Quantile(delays, .95) > maxRelayDelay) {
				c.t.Errorf("parts are late when the relay %s", fault.name)
			}
		}
	})
	relays[1].Kill()
}

// addRelays starts edges of the first region that rank above all others for a show, the highest first.
func (c *cluster) addRelays(show model.VideoID, count int) (relays []*harness.Node) {
	var candidates []model.Node
	for i := range 100 * c.o.edges {
		candidates = append(candidates, model.Node{Name: model.NodeName(fmt.Sprint("relay-", i)), Roles: []model.Role{model.EdgeRole}})
	}

	for _, first := range placement.Ranked(candidates, model.EdgeRole, string(show))[:count] {
		n := c.add(string(first.Name), model.EdgeRole)
		n.Config.Node.Region = regionOf(0)
		c.check(c.Launch(n))
		c.check(n.AwaitReady(c.ctx))
		relays = append(relays, n)
	}

	for _, e := range c.edges {
		c.check(wait.For(c.ctx, "the edges see the relays", func(context.Context) error { return e.ready(len(c.edges) + len(c.Nodes)) }))
	}
	if before := c.relayIn(regionOf(0), show); before != nil {
		c.t.Fatalf("%s ranks above the relays: run it again", before.base.Conf.Node.Name)
	}
	return relays
}

// relayIn returns the first edge of a region for a show, or nil if that is a process of its own.
func (c *cluster) relayIn(region string, show model.VideoID) *edge {
	for _, e := range c.edges {
		if e.base.Conf.Node.Region == region && len(e.base.Neighbours.Before(string(show))) == 0 {
			return e
		}
	}
	return nil
}

func describe(ms []float64) string {
	return fmt.Sprintf("p50 %.0f ms, p95 %.0f, at most %.0f (%d parts)", stats.Quantile(ms, .5), stats.Quantile(ms, .95), slices.Max(ms), len(ms))
}
