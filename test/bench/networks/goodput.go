package main

import (
	"context"
	"crypto/tls"
	"fmt"
	"io"
	"net"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/quic-go/quic-go"
	"github.com/quic-go/quic-go/http3"

	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/viewer"
)

// lines are the viewers' connections.
var lines = slices.Concat([]netlab.Profile{
	line(40, 0, 0), line(200, 0, 0), line(40, 0.5, 0), line(100, 0.1, 0), line(100, 1, 0), line(100, 1, 5), line(200, 2, 0),
}, netlab.Profiles)

// line has 20 Mbit/s, and a queue of one round trip, but at least 100 ms.
func line(milliseconds int, lossPercent, burst float64) netlab.Profile {
	name := fmt.Sprintf("%d ms, %g %%", milliseconds, lossPercent)
	if burst > 0 {
		name += fmt.Sprintf(" in bursts of %g", burst)
	}

	roundTrip := time.Duration(milliseconds) * time.Millisecond
	queue := max(roundTrip, 100*time.Millisecond)
	return netlab.Profile{Name: name, Mbits: 20, RoundTrip: roundTrip, Queue: queue, Loss: lossPercent / 100, Burst: burst}
}

// goodput measures how fast a viewer gets cached segments, one after the other, on a new connection.
func (b *bench) goodput(ctx context.Context) error {
	b.Link(netlab.Profile{})
	if err := b.ColdStart(ctx, netlab.Cubic, b.Edge); err != nil {
		return err
	}
	near := b.ViewerAt(b.Neighbour)
	s, list, err := b.open(ctx, near)
	if err != nil {
		return err
	}
	for _, segment := range list.Segments {
		if err := near.Served(ctx, s.URL(segment.Path)); err != nil {
			return err
		}
	}

	fmt.Printf("\nGoodput in Mbit/s, for %v each:\n\n", b.each)
	fmt.Print("| connection | HTTP/3 | HTTP/2, cubic | HTTP/2, BBR | HTTP/3 ÷ BBR |\n|---|---|---|---|---|\n")
	for _, p := range lines {
		if !strings.Contains(p.Name, b.lines) {
			continue
		}
		if err := b.goodputOn(ctx, p, run{s, list.Segments, b.each}); err != nil {
			return fmt.Errorf("%s: %w", p.Name, err)
		}
	}
	return nil
}

func (b *bench) goodputOn(ctx context.Context, p netlab.Profile, r run) error {
	h3, err := b.overQUIC(ctx, p, r)
	if err != nil {
		return err
	}
	cubic, err := b.overTCP(ctx, p, r, netlab.OnlyCubic, "cubic")
	if err != nil {
		return err
	}
	bbr, err := b.overTCP(ctx, p, r, netlab.Cubic, "bbr")
	if err != nil {
		return err
	}

	fmt.Printf("| %s | %.1f | %.1f | %.1f | %.2f |\n", p.Name, h3, cubic, bbr, h3/bbr)
	return nil
}

// overTCP also checks that the edge's socket has the controller.
func (b *bench) overTCP(ctx context.Context, p netlab.Profile, r run, allowed netlab.Congestion, controller string) (float64, error) {
	if err := b.EdgeHost.SetCongestion(allowed); err != nil {
		return 0, err
	}
	b.LastMile(p)
	conn, err := b.Home.Dial(ctx, "tcp", b.Edge.Config.Edge.Addr)
	if err != nil {
		return 0, err
	}
	defer conn.Close()

	dial := func(context.Context, string, string) (net.Conn, error) { return conn, nil }
	rate, err := r.measure(ctx, &http.Transport{TLSClientConfig: b.TLS(), ForceAttemptHTTP2: true, DialContext: dial})
	if err != nil {
		return 0, err
	}

	sockets, err := b.EdgeHost.Sockets(ctx, b.Home)
	if err != nil {
		return 0, err
	}
	isRight := func(s netlab.Socket) bool { return s.Remote == conn.LocalAddr().String() && s.Controller == controller }
	if !slices.ContainsFunc(sockets, isRight) {
		return 0, fmt.Errorf("the edge has the sockets %+v, want one with %s", sockets, controller)
	}
	return rate, nil
}

func (b *bench) overQUIC(ctx context.Context, p netlab.Profile, r run) (float64, error) {
	b.LastMile(p)
	socket, err := b.Home.ListenUDP()
	if err != nil {
		return 0, err
	}
	defer socket.Close()

	transport := &http3.Transport{
		TLSClientConfig: b.TLS(),
		QUICConfig:      &quic.Config{InitialStreamReceiveWindow: 6 << 20, InitialConnectionReceiveWindow: 15 << 20}, // as in Chromium
		Dial: func(ctx context.Context, addr string, trust *tls.Config, cfg *quic.Config) (*quic.Conn, error) {
			edge, err := net.ResolveUDPAddr("udp", addr)
			if err != nil {
				return nil, err
			}
			return quic.Dial(ctx, socket, edge, trust, cfg)
		},
	}
	defer transport.Close()
	return r.measure(ctx, transport)
}

// run is what each protocol downloads.
type run struct {
	session  viewer.Session
	segments []viewer.Segment
	length   time.Duration
}

// measure returns Mbit/s, without the time of the handshake.
func (r run) measure(ctx context.Context, transport http.RoundTripper) (float64, error) {
	v := viewer.Client{HTTP: &http.Client{Transport: transport}}
	if err := v.Served(ctx, r.session.HLS); err != nil {
		return 0, err
	}

	ctx, cancel := context.WithTimeout(ctx, r.length)
	defer cancel()
	bytes, err := download(ctx, v, r.session, r.segments)
	return mbits(bytes, r.length), err
}

// open opens a session, and reads the playlist of the best rendition.
func (b *bench) open(ctx context.Context, v viewer.Client) (viewer.Session, viewer.Playlist, error) {
	s, err := v.Watch(ctx, b.Edge.Base, b.Holders[0], string(b.film))
	if err != nil {
		return s, viewer.Playlist{}, err
	}
	list, err := v.Playlist(ctx, s)
	return s, list, err
}

// download requests the segments in a circle until ctx ends.
func download(ctx context.Context, v viewer.Client, s viewer.Session, segments []viewer.Segment) (bytes int64, err error) {
	for i := 0; err == nil; i++ {
		var n int64
		n, err = discard(ctx, v, s.URL(segments[i%len(segments)].Path))
		bytes += n
	}

	if ctx.Err() != nil {
		return bytes, nil
	}
	return bytes, err
}

func discard(ctx context.Context, v viewer.Client, url string) (int64, error) {
	resp, err := v.Do(ctx, http.MethodGet, url, "", nil)
	if err != nil {
		return 0, err
	}
	defer resp.Body.Close()

	if resp.StatusCode != http.StatusOK {
		return 0, fmt.Errorf("a segment has the status %d", resp.StatusCode)
	}
	return io.Copy(io.Discard, resp.Body)
}
