// Command gateway serves the blocks of CAR files with the gateway handler of our nodes. It lets
// the conformance suite of the IPFS project test that handler with its own fixtures, which an
// origin would not accept as videos.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/signal"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/ipld/go-car/v2"
	"github.com/prometheus/client_golang/prometheus"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/net/ipfsgateway"
)

// blocks are the blocks of the files, by CID.
type blocks map[string][]byte

// Block implements internal/net/ipfsgateway.Blocks.
func (b blocks) Block(_ context.Context, cid string) ([]byte, error) {
	if data, ok := b[cid]; ok {
		return data, nil
	}
	return nil, fault.New("gateway", fault.NotFound, "no block %s", cid)
}

// Has implements internal/net/ipfsgateway.Blocks.
func (b blocks) Has(_ context.Context, cid string) (bool, error) {
	_, ok := b[cid]
	return ok, nil
}

func main() {
	listen := flag.String("listen", "127.0.0.1:0", "address to serve on")
	flag.Usage = func() {
		fmt.Fprintln(os.Stderr, "usage: gateway [-listen HOST:PORT] FILE.car...")
		flag.PrintDefaults()
	}
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := run(ctx, *listen, flag.Args()); err != nil {
		fmt.Fprintln(os.Stderr, "gateway:", err)
		os.Exit(1)
	}
}

// run serves the blocks of the files until ctx ends. The first line that it prints is its URL.
func run(ctx context.Context, listen string, files []string) error {
	all := blocks{}
	for _, name := range files {
		if err := all.read(name); err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
	}
	g, err := ipfsgateway.New(ipfsgateway.Config{MaxRequests: 64, MaxResponseBytes: 64 << 20, BytesPerSecond: 1 << 30, Timeout: 10 * time.Second},
		all, ipfsgateway.NewMetrics(prometheus.NewRegistry()))
	if err != nil {
		return err
	}
	l, err := (&net.ListenConfig{}).Listen(ctx, "tcp", listen)
	if err != nil {
		return err
	}
	srv := &http.Server{Handler: strangers(g), ReadHeaderTimeout: 10 * time.Second}
	defer context.AfterFunc(ctx, func() { _ = srv.Close() })()
	fmt.Printf("http://%s\n", l.Addr())
	fmt.Fprintf(os.Stderr, "%d blocks of %d files\n", len(all), len(files))
	if err := srv.Serve(l); !errors.Is(err, http.ErrServerClosed) {
		return err
	}
	return nil
}

// strangers gives each request its own client address, because the suite exceeds the limit per
// address.
func strangers(next http.Handler) http.Handler {
	var n atomic.Uint32
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		i := n.Add(1)
		r.RemoteAddr = fmt.Sprintf("10.%d.%d.%d:1", byte(i>>16), byte(i>>8), byte(i))
		next.ServeHTTP(w, r)
	})
}

// read loads the blocks of a file.
func (b blocks) read(name string) error {
	f, err := os.Open(name)
	if err != nil {
		return err
	}
	defer func() { _ = f.Close() }() // opened for reading only
	r, err := car.NewBlockReader(f)
	if err != nil {
		return err
	}
	for {
		block, err := r.Next()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
		b[block.Cid().String()] = block.RawData()
	}
}
