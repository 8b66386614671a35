package main

import (
	"context"
	"time"

	"github.com/streamgate/streamgate/test/harness/browser"
	"github.com/streamgate/streamgate/test/harness/distant"
)

// device is a browser that plays one address, in a home of its own.
type device struct {
	distant.Home
	*browser.Script
	url string
}

// picture is the first one after a navigation or a skip.
type picture struct {
	MS       float64
	Height   int
	Protocol string
	Unplayed []string // first segments that were requested in other renditions
}

type watched struct {
	Stalled float64         // seconds
	Buffer  float64         // the most seconds that were loaded ahead
	Seconds map[int]float64 // played, by height
	Height  int             // at the end
	Stalls  int
	// Beginnings are samples of the Unix time less the position, in ms.
	Beginnings []float64
}

func (b *bench) startDevice(ctx context.Context, home distant.Home, url string) (*device, error) {
	d := &device{Home: home, url: url}
	site := map[string]any{"ca": b.CA, "edges": []string{b.Edge.Base}, "login": b.login}
	err := home.Inside(func() (err error) {
		d.Script, err = browser.Start(ctx, "test/bench/playback/device.mjs", site)
		return err
	})
	return d, err
}

func (b *bench) ours(ctx context.Context) (*device, error) {
	return b.startDevice(ctx, b.Homes[0], b.Edge.Base+"/watch/"+string(b.film))
}

// withBoth runs do with a device for the watch page, and one for the peer's page.
func (b *bench) withBoth(ctx context.Context, do func(ours, peer *device) error) error {
	ours, err := b.ours(ctx)
	if err != nil {
		return err
	}
	defer ours.Close()

	peer, err := b.startDevice(ctx, b.Homes[1], b.peerURL)
	if err != nil {
		return err
	}
	defer peer.Close()

	return do(ours, peer)
}

// open navigates in a new profile, which has only the login cookie.
func (d *device) open(query string) (p picture, err error) {
	err = d.Do(map[string]any{"do": "open", "url": d.url + query}, &p)
	return p, err
}

func (d *device) skip(by time.Duration) (p picture, err error) {
	err = d.Do(map[string]any{"do": "skip", "seconds": by.Seconds()}, &p)
	return p, err
}

// watch waits, and returns what was shown since the first frame or the last call.
func (d *device) watch(length time.Duration) (w watched, err error) {
	err = d.Do(map[string]any{"do": "watch", "ms": length.Milliseconds()}, &w)
	return w, err
}

func (d *device) openAndWatch(length time.Duration) (watched, error) {
	// Without t=0, the watch page would resume at the position that the edge has stored for this wallet.
	if _, err := d.open("?t=0"); err != nil {
		return watched{}, err
	}
	return d.watch(length)
}

func (d *device) leave() error { return d.Do(map[string]any{"do": "leave"}, &struct{}{}) }
