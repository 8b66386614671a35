package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/streamgate/streamgate/edge/content/upstream"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/test/bench/stats"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/viewer"
	"github.com/streamgate/streamgate/test/harness/wait"
)

const (
	// A million viewers who stay for 30 minutes close closingsPerCall sessions every closingEvery.
	closingsPerCall = 5
	closingEvery    = 9 * time.Millisecond
	closedFor       = 80 * time.Minute
	// purgeWindow is longer than the time between two purges.
	purgeWindow = 70 * time.Second
	signOuts    = 20
	closedVideo = "video00000000000000000000"

	// The aims. The bound of a sign-out is the shortest that a gate can have.
	signOutBound = 3 * time.Second
	maxLiveBytes = 200e6
	maxWaitMS    = 10.0
)

// measureClosed fails if an aim is missed.
func measureClosed(t *testing.T, o options) {
	c := newCluster(t, o, "closed")
	link := c.addFarOrigin()
	c.seedClosed()
	c.check(c.Start(c.ctx))
	t.Cleanup(c.stopEdges)
	c.background("closing sessions", c.keepClosing)

	edges := []*harness.Node{c.add("edge-1", model.EdgeRole), c.add("edge-2", model.EdgeRole)}
	for _, n := range edges {
		n.Config.Edge.Domains = []string{edges[0].Config.Edge.Addr, edges[1].Config.Edge.Addr}
	}

	session := c.ticketFrom(edges[0])
	for _, n := range edges {
		cpu, sent, begun := c.originCPU(), link.Delivered(originSide, edgeSide), time.Now()
		c.check(errors.Join(c.Launch(n), n.AwaitReady(c.ctx)))
		c.awaitList(n, session)
		fmt.Printf("%s has read %d closed sessions after %.1f s: %.0f MB, and %.1f CPU seconds at the origin\n", n.Name, o.closed,
			time.Since(begun).Seconds(), float64(link.Delivered(originSide, edgeSide)-sent)/1e6, (c.originCPU() - cpu).Seconds())
	}

	c.measureSignOuts("", edges)
	c.measurePurge(edges[1])

	memory, err := edges[1].Memory(c.ctx)
	c.check(err)
	fmt.Printf("an edge's live heap: %.0f MB (aim %.0f); resident: %.0f MB\n", memory.Live/1e6, maxLiveBytes/1e6, memory.RSS/1e6)
	if memory.Live > maxLiveBytes {
		t.Error("the closed sessions take too much memory")
	}

	sent := link.Delivered(originSide, edgeSide)
	c.check(errors.Join(c.origin.Stop(), c.Start(c.ctx)))
	c.measureSignOuts(" after the origin's restart", edges)
	fmt.Printf("the restart and these sign-outs took %.1f MB\n", float64(link.Delivered(originSide, edgeSide)-sent)/1e6)
}

func closedSession(until time.Time) model.Closing {
	return model.Closing{ID: string(model.NewSessionID("")), Wallet: model.Wallet{1}, Until: until}
}

// seedClosed stores sessions that were closed at an even rate. They begin to expire during the run.
func (c *cluster) seedClosed() {
	db, err := c.openCatalog()
	c.check(err)
	videos, err := catalog.Open(catalog.Config{}, db)
	c.check(err)

	_, err = videos.Create(c.ctx, model.Video{ID: closedVideo, Title: "Lecture", Creator: "admin", State: model.Published, Publish: true,
		Gate: []byte(`{"public":true}`), Manifest: manifest(closedVideo)})
	c.check(err)

	first := time.Now().Add(time.Minute)
	batch := make([]model.Closing, 0, model.MaxClosings)
	for i := range c.o.closed {
		batch = append(batch, closedSession(first.Add(closedFor/time.Duration(c.o.closed)*time.Duration(i))))
		if len(batch) == cap(batch) || i == c.o.closed-1 {
			c.check(videos.KeepClosings(c.ctx, batch))
			batch = batch[:0]
		}
	}
	c.check(db.Close())
}

// onlyOrigin is the cluster of keepClosing.
type onlyOrigin model.Node

func (o onlyOrigin) Origins() []model.Node { return []model.Node{model.Node(o)} }

// keepClosing does what the other edges of a million viewers would.
func (c *cluster) keepClosing() error {
	files, err := c.Authority.Node("edge-others", []model.Role{model.EdgeRole})
	if err != nil {
		return err
	}
	certs, err := tlsutil.Load(files)
	if err != nil {
		return err
	}
	origin := onlyOrigin{Name: model.NodeName(c.origin.Name), PeerURL: "https://" + c.origin.Config.Cluster.PeerAddr}
	client, err := upstream.New(upstream.Config{Origin: certs.ClientOf(model.OriginRole)}, origin, nil, upstream.NewMetrics(prometheus.NewRegistry()))
	if err != nil {
		return err
	}

	for tick := time.Tick(closingEvery); c.ctx.Err() == nil; <-tick {
		var batch []model.Closing
		for range closingsPerCall {
			batch = append(batch, closedSession(time.Now().Add(closedFor)))
		}
		c.tasks.Go(func() { _ = client.KeepClosings(c.ctx, batch) }) // it fails while the origin restarts
	}
	return nil
}

func (c *cluster) originCPU() time.Duration {
	used, err := harness.CPU(c.origin.PID())
	c.check(err)
	return used
}

func (c *cluster) login(edge *harness.Node) string {
	wallet, err := viewer.NewWallet("viewer")
	c.check(err)
	token, err := c.Viewer().Patient().Login(c.ctx, edge.Base, wallet)
	c.check(err)
	return token
}

// ticketFrom opens a session at an edge, and stops that.
func (c *cluster) ticketFrom(edge *harness.Node) viewer.Session {
	c.check(errors.Join(c.Launch(edge), edge.AwaitReady(c.ctx)))
	session, err := c.Viewer().Patient().Open(c.ctx, edge.Base, "", closedVideo)
	c.check(errors.Join(err, edge.Stop()))
	return session
}

// awaitList waits until an edge accepts another process's ticket, which it does only after the whole list.
func (c *cluster) awaitList(edge *harness.Node, session viewer.Session) {
	c.check(wait.Within(c.ctx, drainBound, "the edge accepts a ticket", func(ctx context.Context) error {
		_, err := c.Viewer().Info(ctx, session.At(edge.Base))
		return err
	}))
}

// askAbout returns the status with which an edge answers a question about a login.
func (c *cluster) askAbout(edge *harness.Node, token string) int {
	answer, err := c.Viewer().Do(c.ctx, http.MethodGet, edge.Base+"/v1/auth/login", token, nil)
	c.check(err)
	c.check(answer.Body.Close())
	return answer.StatusCode
}

// measureSignOuts signs out at one edge, and waits until the other refuses the login.
func (c *cluster) measureSignOuts(when string, edges []*harness.Node) {
	var took []float64
	for range signOuts {
		token := c.login(edges[0])
		if status := c.askAbout(edges[1], token); status != http.StatusNoContent {
			c.t.Fatalf("a new login gets %d", status)
		}

		begun := time.Now()
		c.check(c.Viewer().Call(c.ctx, http.MethodPost, edges[0].Base+"/v1/auth/logout", token, nil, http.StatusNoContent, nil))
		for c.askAbout(edges[1], token) != http.StatusUnauthorized && time.Since(begun) <= signOutBound {
			sleep(c.ctx, 5*time.Millisecond)
		}
		took = append(took, time.Since(begun).Seconds()*1000)
	}

	fmt.Printf("a sign-out%s reaches the other edge after %.0f ms (p50), at most %.0f (bound %v)\n",
		when, stats.Quantile(took, .5), slices.Max(took), signOutBound)
	if slices.Max(took) > signOutBound.Seconds()*1000 {
		c.t.Error("a sign-out was late")
	}
}

// measurePurge makes requests that look a login up, while the edge purges.
func (c *cluster) measurePurge(edge *harness.Node) {
	token := c.login(edge)
	var took []float64
	for end := time.Now().Add(purgeWindow); time.Now().Before(end) && sleep(c.ctx, time.Millisecond); {
		begun := time.Now()
		c.askAbout(edge, token)
		took = append(took, time.Since(begun).Seconds()*1000)
	}

	fmt.Printf("%d requests around a purge take %.1f ms (p50), %.1f (p99.9), at most %.1f (aim %.0f)\n",
		len(took), stats.Quantile(took, .5), stats.Quantile(took, .999), slices.Max(took), maxWaitMS)
	if slices.Max(took) > maxWaitMS {
		c.t.Error("a request had to wait")
	}
}
