package main

import (
	"context"
	"fmt"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/browser"
)

// chromium controls one browser per protocol through first_frame.mjs.
type chromium struct{ *browser.Script }

// load is a page load, in ms after the navigation started.
type load struct {
	Frame    float64   `json:"frame_ms"` // first frame on screen
	Height   int       `json:"height"`   // height of that frame
	Load     float64   `json:"load_ms"`  // end of the load event
	Protocol string    `json:"protocol"` // protocol of the page
	Requests []request `json:"requests"`
	Again    *load     `json:"again,omitempty"` // second load with the browser's caches
	// The cache counters of the edge during the load.
	Hits   float64 `json:"hits"`
	Misses float64 `json:"misses"`
}

// request is a request of the page.
type request struct {
	Path     string   `json:"path"`
	Protocol string   `json:"protocol"`
	Begun    float64  `json:"begun_ms"`
	Sent     float64  `json:"sent_ms"`
	Answered float64  `json:"answered_ms"`
	Done     float64  `json:"done_ms"`
	Bytes    int      `json:"bytes"`
	Server   []timing `json:"server"`
}

// timing is an entry of the Server-Timing header.
type timing struct {
	Name string  `json:"name"`
	Desc string  `json:"desc"`
	MS   float64 `json:"ms"`
}

func startBrowser(ctx context.Context, demo *harness.Cluster) (*chromium, error) {
	s, err := browser.Start(ctx, "test/bench/startup/first_frame.mjs",
		map[string]any{"ca": demo.CA, "edges": demo.Edges, "video": demo.Video, "chain_id": demo.ChainID, "wallet": demo.Wallets[0]})
	if err != nil {
		return nil, err
	}
	return &chromium{s}, nil
}

// login signs alice in and returns her token.
func (b *chromium) login(play string) (string, error) {
	var answer struct {
		Token string `json:"token"`
	}
	err := b.Do(map[string]any{"do": "login", "url": play, "wallet": "alice"}, &answer)
	return answer.Token, err
}

// site returns the origin of the customer's site.
func (b *chromium) site() (string, error) {
	var answer struct {
		URL string `json:"url"`
	}
	err := b.Do(map[string]any{"do": "site"}, &answer)
	return answer.URL, err
}

// embed signs alice in on the pages of the customer's site.
func (b *chromium) embed() error {
	return b.Do(map[string]any{"do": "embed"}, &struct{}{})
}

// page is what the browser loads: a URL, or a page of the customer's site that embeds the video of
// an edge.
type page struct {
	url            string
	embedded, edge string
}

// load loads a page. The browser limits the time.
func (b *chromium) load(p page, protocol string, again, tab bool) (l load, err error) {
	order := map[string]any{"do": "load", "protocol": protocol, "again": again, "tab": tab}
	if p.embedded != "" {
		order["embedded"], order["edge"] = p.embedded, p.edge
	} else {
		order["url"] = p.url
	}
	err = b.Do(order, &l)
	if err == nil && l.Protocol != protocol {
		err = fmt.Errorf("%+v was loaded over %s, want %s", p, l.Protocol, protocol)
	}
	return l, err
}
