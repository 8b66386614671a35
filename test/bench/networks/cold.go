package main

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/internal/net/tcptune"
	"github.com/streamgate/streamgate/test/bench/stats"
	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/viewer"
)

const coldAim = 1.5

// firstFiles are what a player needs for its first frame. It requests those of each step together.
var firstFiles = [][]string{{viewer.Master}, {"1080p/index.m3u8"}, {"key/0", "1080p/init.mp4", "1080p/0.m4s"}}

// coldStart compares a viewer beside a cold edge with one who downloads the same files from a plain server beside the
// origin. The first also has to open a session, and the second a connection.
func (b *bench) coldStart(ctx context.Context) error {
	b.Link(netlab.Intercontinental)
	var edge, plain []time.Duration
	var bytes int
	for range b.rounds {
		took, files, err := b.fromColdEdge(ctx)
		if err != nil {
			return err
		}
		edge, bytes = append(edge, took), len(files["1080p/0.m4s"])

		if took, err = b.fromPlainServer(ctx, files); err != nil {
			return err
		}
		plain = append(plain, took)
	}

	fmt.Printf("\nFirst segment (%.1f MB) over the intercontinental link, %d rounds:\n\n", float64(bytes)/1e6, b.rounds)
	fmt.Print("| from | median | slowest |\n|---|---|---|\n")
	fmt.Printf("| a cold edge | %s |\n| a plain server with BBR | %s |\n", medianAndMost(edge), medianAndMost(plain))

	ratio := float64(stats.Quantile(edge, 0.5)) / float64(stats.Quantile(plain, 0.5))
	fmt.Printf("\nRatio: %.2f (aim: %.1f)\n", ratio, coldAim)
	if ratio > coldAim {
		b.missed = append(b.missed, fmt.Errorf("the first segment takes %.2f times a plain download", ratio))
	}
	return nil
}

func medianAndMost(times []time.Duration) string {
	return fmt.Sprintf("%d ms | %d ms", stats.Quantile(times, 0.5).Milliseconds(), stats.Quantile(times, 1).Milliseconds())
}

func (b *bench) fromColdEdge(ctx context.Context) (time.Duration, map[string][]byte, error) {
	if err := b.ColdStart(ctx, netlab.Cubic, b.Edge); err != nil {
		return 0, nil, err
	}
	v := b.ViewerAt(b.Neighbour)
	defer v.HTTP.CloseIdleConnections()
	login, err := v.Login(ctx, b.Edge.Base, b.Holders[0])
	if err != nil {
		return 0, nil, err
	}

	begun := time.Now()
	s, err := v.Open(ctx, b.Edge.Base, login, string(b.film))
	if err != nil {
		return 0, nil, err
	}
	files, err := fetchFirstFiles(ctx, v, s.URL(""))
	return time.Since(begun), files, err
}

func (b *bench) fromPlainServer(ctx context.Context, files map[string][]byte) (time.Duration, error) {
	const noLimit = 1 << 30
	ln, err := net.Listen("tcp", net.JoinHostPort(b.OriginHost.Addr, "0"))
	if err != nil {
		return 0, err
	}
	server := &http.Server{Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, _ = w.Write(files[strings.TrimPrefix(r.URL.Path, "/")]) // the client reports errors
	})}
	defer server.Close()
	pair := b.OriginNode.Config.Origin.TLS
	go server.ServeTLS(tcptune.Listener(ln, noLimit), pair.Cert, pair.Key)

	begun := time.Now()
	_, err = fetchFirstFiles(ctx, b.ViewerAt(b.Neighbour), "https://"+ln.Addr().String()+"/")
	return time.Since(begun), err
}

func fetchFirstFiles(ctx context.Context, v viewer.Client, base string) (map[string][]byte, error) {
	files := map[string][]byte{}
	for _, step := range firstFiles {
		bodies := make([][]byte, len(step))
		var requests errgroup.Group
		for i, name := range step {
			requests.Go(func() (err error) {
				bodies[i], err = v.Fetch(ctx, base+name)
				return err
			})
		}
		if err := requests.Wait(); err != nil {
			return nil, err
		}

		for i, name := range step {
			files[name] = bodies[i]
		}
	}
	return files, nil
}
