package main

import (
	"context"
	"crypto/tls"
	"math/rand/v2"
	"net/http"
	"sync"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/viewer"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// tally counts requests by outcome.
type tally struct {
	served, refused, stale, gone, failed, cut, opened, adopted, logins int
	bytes                                                              int64
}

func (t *tally) add(o tally) {
	t.served, t.refused, t.stale, t.gone, t.failed = t.served+o.served, t.refused+o.refused, t.stale+o.stale, t.gone+o.gone, t.failed+o.failed
	t.cut, t.opened, t.adopted, t.logins, t.bytes = t.cut+o.cut, t.opened+o.opened, t.adopted+o.adopted, t.logins+o.logins, t.bytes+o.bytes
}

// crowd is the set of all viewers.
type crowd struct {
	nodes   *nodes
	trust   *tls.Config
	viewers []*player
	done    sync.WaitGroup
	stop    context.CancelFunc

	mu       sync.Mutex // guards the fields below
	tokens   []string   // bearer tokens by wallet
	issued   []string   // all that are not signed out
	received []received
	tally    tally
	files    *files
}

// files are the paths that viewers request in a session.
type files struct {
	small, large []string
	keys         int
}

// newCrowd starts a viewer for each wallet at each edge. They run until stopped.
func newCrowd(ctx context.Context, n *nodes, trust *tls.Config) (*crowd, error) {
	c := &crowd{nodes: n, trust: trust, tokens: make([]string, wallets)}
	for w := range wallets {
		for e := range edgeNames() {
			tr := harness.BrowserTransport(trust)
			tr.ResponseHeaderTimeout, tr.TLSHandshakeTimeout = answerWithin, answerWithin
			c.viewers = append(c.viewers, &player{crowd: c, wallet: w, edge: e, client: viewer.Client{HTTP: &http.Client{Transport: tr, CheckRedirect: stay}, ChainID: harness.ChainID}})
		}
	}
	// The first session reads the playlists for all viewers.
	err := wait.For(ctx, "the first session", func(ctx context.Context) error {
		h, _ := n.chain.truth.head()
		v := c.viewers[h.owners[0]*len(edgeNames())]
		if err := v.open(ctx); err != nil {
			return err
		}
		f, err := v.readPlaylists(ctx)
		c.files = f
		return err
	})
	if err != nil {
		return nil, err
	}
	c.start(ctx)
	return c, nil
}

// start lets the viewers watch until close.
func (c *crowd) start(ctx context.Context) {
	ctx, c.stop = context.WithCancel(ctx)
	for _, v := range c.viewers {
		c.done.Go(func() { v.watch(ctx) })
		c.done.Go(func() { v.trickle(ctx) })
	}
}

// stay follows no redirects, because the response of another edge must not count as this one's.
func stay(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }

// elsewhere returns the wallet's session at another edge, with its URLs at this edge.
func (c *crowd) elsewhere(wallet, edge int) (s viewer.Session, ok bool) {
	for _, i := range rand.Perm(len(c.viewers)) {
		o := c.viewers[i]
		if s := o.session(); o.wallet == wallet && o.edge != edge && s.HLS != "" {
			return s.At(c.nodes.Edges[edge]), true
		}
	}
	return s, false
}

func (c *crowd) close() {
	c.stop()
	c.done.Wait()
}

// take returns what was received since the last call.
func (c *crowd) take() ([]received, tally) {
	c.mu.Lock()
	defer c.mu.Unlock()
	got, t := c.received, c.tally
	c.received, c.tally = nil, tally{}
	return got, t
}

func (c *crowd) count(f func(*tally)) {
	c.mu.Lock()
	defer c.mu.Unlock()
	f(&c.tally)
}
