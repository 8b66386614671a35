package main

import (
	"context"
	"fmt"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
)

// contender is a page and the state of its edge, with a protocol and its loads.
type contender struct {
	Name     string `json:"name"`
	Protocol string `json:"protocol"`
	Cold     bool   `json:"cold,omitempty"`
	Loads    []load `json:"loads"`
	ours     bool
	embedded string // how a page of another site shows the video: "player", "frame", or not
}

// bench is the state of the benchmark.
type bench struct {
	o          options
	demo       *harness.Cluster
	dir        string
	browser    *chromium
	nginx      *nginx
	titles     []model.VideoID // one for each cold load of a pair of edges
	contenders []*contender
}

// setUp publishes the videos, mirrors them, starts nginx and signs alice in.
func (b *bench) setUp(ctx context.Context, sample string) (err error) {
	if b.o.cold {
		say("publishing %d more videos from the same file", b.o.loads)
		if b.titles, err = b.publish(ctx, sample, b.o.loads); err != nil {
			return err
		}
	}
	if b.browser, err = startBrowser(ctx, b.demo); err != nil {
		return err
	}
	token, err := b.browser.login(b.demo.Play)
	if err != nil {
		return err
	}
	if b.nginx, err = b.startNginx(ctx, token); err != nil {
		return err
	}
	if err := b.signInElsewhere(ctx); err != nil {
		return err
	}
	b.contenders = []*contender{
		{Name: "nginx", Protocol: "h2"},
		{Name: "edge, warm", Protocol: "h3", ours: true},
		{Name: "edge, warm", Protocol: "h2", ours: true},
		{Name: "player on another site", Protocol: "h3", ours: true, embedded: "player"},
		{Name: "player on another site", Protocol: "h2", ours: true, embedded: "player"},
		{Name: "frame on another site", Protocol: "h3", ours: true, embedded: "frame"},
		{Name: "frame on another site", Protocol: "h2", ours: true, embedded: "frame"},
	}
	if b.o.cold {
		b.contenders = append(b.contenders, &contender{Name: "edge, cold", Protocol: "h3", ours: true, Cold: true},
			&contender{Name: "edge, cold", Protocol: "h2", ours: true, Cold: true})
	}
	for _, c := range b.contenders { // warms up edges and browsers
		if c.Cold {
			continue
		}
		for edge := range b.demo.Edges {
			if _, err := b.browser.load(b.page(c, 0, edge), c.Protocol, false, false); err != nil {
				return fmt.Errorf("%s over %s: %w", c.Name, c.Protocol, err)
			}
		}
	}
	return nil
}

// signInElsewhere allows a customer's site to show the video, and signs alice in on its pages.
func (b *bench) signInElsewhere(ctx context.Context) error {
	site, err := b.browser.site()
	if err != nil {
		return err
	}
	c, err := b.demo.AdminClient()
	if err != nil {
		return err
	}
	defer c.CloseIdle()
	if err := c.Call(ctx, "PUT", "/v1/videos/"+b.demo.Video+"/sites", map[string]any{"sites": []string{site}}, nil); err != nil {
		return err
	}
	return b.browser.embed()
}

// round loads each contender's page once. The order rotates with the rounds, and so do the edges:
// of a video that is new to both, each serves one cold load.
func (b *bench) round(ctx context.Context, n int) error {
	for i := range b.contenders {
		c := b.contenders[(i+n)%len(b.contenders)]
		edge := n % 2
		if c.Protocol == "h2" {
			edge = 1 - edge
		}
		before, err := b.lookups(ctx, edge)
		if err != nil {
			return err
		}
		l, err := b.browser.load(b.page(c, n, edge), c.Protocol, b.o.again, b.o.tab)
		if err != nil {
			return fmt.Errorf("%s over %s: %w", c.Name, c.Protocol, err)
		}
		after, err := b.lookups(ctx, edge)
		if err != nil {
			return err
		}
		if c.ours {
			l.Hits, l.Misses = after.hits-before.hits, after.misses-before.misses
		}
		if c.Cold == (l.Misses == 0) {
			return fmt.Errorf("%s over %s: %v segments and playlists were not in the cache", c.Name, c.Protocol, l.Misses)
		}
		c.Loads = append(c.Loads, l)
	}
	return nil
}

// page returns a contender's page in round n.
func (b *bench) page(c *contender, n, edge int) page {
	switch {
	case !c.ours:
		return page{url: b.nginx.url}
	case c.embedded != "":
		return page{embedded: c.embedded, edge: b.demo.Edges[edge]}
	case c.Cold:
		return page{url: b.demo.Edges[edge] + "/watch/" + string(b.titles[n])}
	}
	return page{url: b.demo.Edges[edge] + "/watch/" + b.demo.Video}
}

func (b *bench) close() {
	if b.browser != nil {
		b.browser.Close()
	}
	if b.nginx != nil {
		b.nginx.close()
	}
}
