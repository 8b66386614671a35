package worker

import (
	"bytes"
	"context"
	"crypto/tls"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync/atomic"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/net/tcptune"
	"github.com/streamgate/streamgate/origin/media/encode"
	"github.com/streamgate/streamgate/origin/workers/dispatch"
)

const (
	dialTimeout = 2 * time.Second
	// callTimeout is for small requests, and added to the time that a question may wait.
	callTimeout = 5 * time.Second
	// maxTask limits the description of a chunk.
	maxTask = 4 << 20
)

// Client makes the HTTP client of a worker. Conf has the worker's certificate and verifies that the other side is an
// origin; it is cloned.
func Client(conf *tls.Config) *http.Client {
	return &http.Client{
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
		Transport:     connections{small: newTransport(conf), media: newTransport(conf)},
	}
}

func newTransport(conf *tls.Config) *http.Transport {
	return &http.Transport{
		DialContext:     tcptune.Dialer(dialTimeout),
		TLSClientConfig: conf.Clone(), ForceAttemptHTTP2: true, TLSHandshakeTimeout: dialTimeout,
		IdleConnTimeout: 90 * time.Second, DisableCompression: true,
		// Without pings, requests would go on using the connection to a machine that has vanished.
		// Only a whole frame postpones them, so frames are as small as HTTP/2 allows.
		HTTP2: &http.HTTP2Config{SendPingTimeout: 5 * time.Second, PingTimeout: 3 * time.Second, MaxReadFrameSize: 16 << 10},
	}
}

// connections keeps sources and chunks apart from the reports, which would wait behind them until the lease has ended.
type connections struct{ small, media *http.Transport }

// RoundTrip implements http.RoundTripper.
func (c connections) RoundTrip(req *http.Request) (*http.Response, error) {
	if req.Method == http.MethodPut || strings.HasSuffix(req.URL.Path, "/source") {
		return c.media.RoundTrip(req)
	}
	return c.small.RoundTrip(req)
}

// CloseIdleConnections is for http.Client.
func (c connections) CloseIdleConnections() {
	c.small.CloseIdleConnections()
	c.media.CloseIdleConnections()
}

// calls are the requests of a worker. Their errors have the Kind of the origin's answer, or Unavailable without one.
type calls struct{ http *http.Client }

// ask waits for a chunk. The task is nil if there was none.
func (c calls) ask(ctx context.Context, origin string, q dispatch.TaskRequest) (*dispatch.Task, error) {
	ctx, cancel := context.WithTimeout(ctx, time.Duration(q.Wait*float64(time.Second))+callTimeout)
	defer cancel()
	resp, err := c.post(ctx, origin, "", q)
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	if resp.StatusCode == http.StatusNoContent {
		return nil, nil
	}
	t := &dispatch.Task{}
	if err := json.NewDecoder(io.LimitReader(resp.Body, maxTask)).Decode(t); err != nil {
		return nil, fault.As("origin/workers/worker.ask", fault.Unavailable, err)
	}
	return t, nil
}

func (c calls) report(ctx context.Context, t *task, r dispatch.Report) error {
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	resp, err := c.post(ctx, t.origin, "/"+t.Lease+"/report", r)
	if err != nil {
		return err
	}
	return resp.Body.Close()
}

// fail tells why there will be no chunk.
func (c calls) fail(ctx context.Context, t *task, why error) error {
	p := fault.ProblemOf(why)
	p.Detail = fault.Detail(why) // also for internal errors: the origin's log needs it
	resp, err := c.post(ctx, t.origin, "/"+t.Lease+"/failure", p)
	if err != nil {
		return err
	}
	return resp.Body.Close()
}

// source reads a range of the uploaded file.
func (c calls) source(ctx context.Context, t *task, want span[int64]) (io.ReadCloser, error) {
	const op = "origin/workers/worker.source"
	req, err := request(ctx, http.MethodGet, t.origin, "/"+t.Lease+"/source", nil)
	if err != nil {
		return nil, err
	}
	req.Header.Set("Range", fmt.Sprintf("bytes=%d-%d", want.from, want.to-1))
	resp, err := c.do(req)
	if err != nil {
		return nil, err
	}
	wanted := fmt.Sprintf("bytes %d-%d/%d", want.from, want.to-1, t.Bytes)
	if got := resp.Header.Get("Content-Range"); resp.StatusCode != http.StatusPartialContent || got != wanted {
		_ = resp.Body.Close()
		return nil, fault.New(op, fault.Unavailable, "%s with %q instead of %q", resp.Status, got, wanted)
	}
	return resp.Body, nil
}

// send sends a finished chunk and counts its bytes.
func (c calls) send(ctx context.Context, t *task, j encode.Job, sent *atomic.Int64) error {
	r, w := io.Pipe()
	written := make(chan struct{})
	go func() {
		defer close(written)
		w.CloseWithError(encode.Send(counter{w, sent}, j))
	}()
	defer func() {
		_ = r.Close() // ends the goroutine if the origin did not read everything
		<-written
	}()
	req, err := request(ctx, http.MethodPut, t.origin, "/"+t.Lease, r)
	if err != nil {
		return err
	}
	resp, err := c.do(req)
	if err != nil {
		return err
	}
	return resp.Body.Close()
}

func (c calls) post(ctx context.Context, origin, path string, body any) (*http.Response, error) {
	raw, err := json.Marshal(body)
	if err != nil {
		return nil, fault.Wrap("origin/workers/worker.post", err)
	}
	req, err := request(ctx, http.MethodPost, origin, path, bytes.NewReader(raw))
	if err != nil {
		return nil, err
	}
	req.Header.Set("Content-Type", "application/json")
	return c.do(req)
}

func request(ctx context.Context, method, origin, path string, body io.Reader) (*http.Request, error) {
	req, err := http.NewRequestWithContext(ctx, method, "https://"+origin+"/chunks"+path, body)
	return req, fault.As("origin/workers/worker.request", fault.Invalid, err)
}

func (c calls) do(req *http.Request) (*http.Response, error) {
	const op = "origin/workers/worker.call"
	resp, err := c.http.Do(req)
	if err != nil {
		return nil, fault.As(op, fault.Unavailable, err)
	}
	if resp.StatusCode >= http.StatusMultipleChoices {
		defer resp.Body.Close()
		return nil, fault.FromResponse(op, resp)
	}
	return resp, nil
}

// counter counts what is written.
type counter struct {
	io.Writer
	n *atomic.Int64
}

// Write implements io.Writer.
func (c counter) Write(b []byte) (int, error) {
	n, err := c.Writer.Write(b)
	c.n.Add(int64(n))
	return n, err
}
