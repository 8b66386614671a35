package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"github.com/streamgate/streamgate/test/bench/edge/lines"
)

// order is a command to a load generator, one JSON object per line.
type order struct {
	Proto string   // protocol of the connections to open, h3 or h2; empty to run
	Bases []string // base URLs of the objects, used in turn by the connections
	CA    string   // file
	Conns int

	// Line is for viewers behind emulated internet connections: the number of this load generator.
	// 0 is for loopback.
	Line int

	Size     string // name of the object to request
	Each     time.Duration
	Inflight int
	Paced    bool          // one request per connection, spread over Each, instead of one after the other
	Skip     time.Duration // of Each, for paced requests
}

// result is the answer to an order.
type result struct {
	Requests, Bytes, Errors int64
	Error                   string // first error

	Took  []float64 // milliseconds of each paced request
	Lines lines.Stats
}

// openTogether is the number of connections opened at once.
const openTogether = 32

// generator requests objects over persistent connections.
type generator struct {
	conns []conn
	lines *lines.Lines // nil for loopback
	close func()
}

// conn is a connection and the URLs that it requests.
type conn struct {
	client *http.Client
	base   string
}

// generate executes orders until its input ends.
func generate(ctx context.Context, in io.Reader, out io.Writer) error {
	var g generator
	defer func() { g.stop() }()
	orders, answers := json.NewDecoder(in), json.NewEncoder(out)
	for {
		var o order
		if err := orders.Decode(&o); err != nil {
			return nil // end of the benchmark
		}
		var r result
		if o.Proto != "" {
			if err := g.open(ctx, o); err != nil {
				r.Error, r.Errors = err.Error(), 1
			}
		} else {
			r = g.run(ctx, o)
		}
		if g.lines != nil {
			g.lines.Active(false)
		}
		if err := answers.Encode(r); err != nil {
			return err
		}
	}
}

func (g *generator) stop() {
	if g.close != nil {
		g.close()
	}
	g.conns, g.lines, g.close = nil, nil, nil
}

// open replaces all connections and requests each object once, so that later requests find it in
// memory.
func (g *generator) open(ctx context.Context, o order) error {
	g.stop()
	clients, way, shut, err := dial(o)
	if err != nil {
		return err
	}
	g.lines, g.close = way, shut
	for i, c := range clients {
		g.conns = append(g.conns, conn{c, o.Bases[i%len(o.Bases)]})
	}
	for name := range sizes {
		if err := g.conns[0].check(ctx, name); err != nil {
			return err
		}
	}
	failed := make(chan error, len(g.conns))
	var opening sync.WaitGroup
	slots := make(chan struct{}, openTogether)
	for _, c := range g.conns {
		slots <- struct{}{}
		opening.Go(func() {
			_, err := c.get(ctx, "2k", io.Discard)
			failed <- err
			<-slots
		})
	}
	opening.Wait()
	close(failed)
	var all error
	for err := range failed {
		all = errors.Join(all, err)
	}
	return all
}

// check compares every byte.
func (c conn) check(ctx context.Context, name string) error {
	var got bytes.Buffer
	if _, err := c.get(ctx, name, &got); err != nil {
		return err
	}
	if !bytes.Equal(got.Bytes(), content(name)) {
		return fmt.Errorf("%s%s: %d wrong bytes", c.base, path(name), got.Len())
	}
	return nil
}

// askWithin limits a request. With 200 concurrent requests of 1 MiB on two cores, one can take
// seconds.
const askWithin = time.Minute

func (c conn) get(ctx context.Context, name string, into io.Writer) (int64, error) {
	ctx, cancel := context.WithTimeout(ctx, askWithin)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, c.base+path(name), nil)
	if err != nil {
		return 0, err
	}
	req.Header.Set("Authorization", secret)
	resp, err := c.client.Do(req)
	if err != nil {
		return 0, err
	}
	defer resp.Body.Close()
	n, err := copyBody(into, resp.Body)
	if err == nil && (resp.StatusCode != http.StatusOK || n != int64(sizes[name])) {
		err = fmt.Errorf("%s: status %d, %d bytes", path(name), resp.StatusCode, n)
	}
	return n, err
}

// Large buffers reduce the client's work, which is not measured but uses the same cores.
var buffers = sync.Pool{New: func() any { b := make([]byte, 64<<10); return &b }}

func copyBody(into io.Writer, from io.Reader) (int64, error) {
	b := buffers.Get().(*[]byte)
	defer buffers.Put(b)
	return io.CopyBuffer(struct{ io.Writer }{into}, from, *b) // hides io.Discard's own small buffers
}

// run requests one object for a while, with one request at a time per connection.
func (g *generator) run(ctx context.Context, o order) result {
	if o.Paced {
		return g.paced(ctx, o)
	}
	var requests, sum, errs atomic.Int64
	var first atomic.Pointer[string]
	workers := min(len(g.conns), o.Inflight)
	until := time.Now().Add(o.Each)
	var running sync.WaitGroup
	for w := range workers {
		running.Go(func() {
			for i := w; time.Now().Before(until); i += workers {
				if i >= len(g.conns) {
					i = w
				}
				n, err := g.conns[i].get(ctx, o.Size, io.Discard)
				sum.Add(n)
				if err != nil {
					errs.Add(1)
					text := err.Error()
					first.CompareAndSwap(nil, &text)
					continue
				}
				requests.Add(1)
			}
		})
	}
	running.Wait()
	r := result{Requests: requests.Load(), Bytes: sum.Load(), Errors: errs.Load()}
	if text := first.Load(); text != nil {
		r.Error = *text
	}
	return r
}
