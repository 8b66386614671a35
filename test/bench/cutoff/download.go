package main

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net/http"
	"sync"
	"time"

	"github.com/streamgate/streamgate/test/harness"
)

// A slow viewer reads slowWindow bytes every slowEvery by flow control. The response stays open
// for long, and nothing is buffered on the client, so bytes are seen when they arrive.
const (
	slowWindow = 4096
	slowEvery  = 10 * time.Millisecond
)

// download describes how an open response ended.
type download struct {
	last  time.Time // last media byte
	ended time.Time // reset or refused
	bytes int64
	reset bool // false if the next request was refused instead
}

// slow downloads url slowly and repeatedly until the edge resets or refuses it. It calls started
// with the first bytes.
func slow(ctx context.Context, proto string, trust *tls.Config, rt http.RoundTripper, url string, started func()) (download, error) {
	var d download
	once := sync.OnceFunc(started)
	took := func(n int) {
		d.last = time.Now()
		d.bytes += int64(n)
		once()
	}
	for {
		var whole bool
		var err error
		if proto == h2 {
			whole, err = harness.Trickle{TLS: trust, Window: slowWindow, Every: slowEvery}.Get(ctx, url, took)
		} else {
			whole, err = slowH3(ctx, rt, url, took)
		}
		if whole {
			continue
		}
		d.ended = time.Now()
		switch {
		case ctx.Err() != nil:
			return d, fmt.Errorf("the open response was not cut: %w", context.Cause(ctx))
		case errors.Is(err, harness.ErrRefused):
			return d, nil
		case errors.Is(err, harness.ErrReset):
			d.reset = true
			return d, nil
		}
		return d, err
	}
}

func slowH3(ctx context.Context, rt http.RoundTripper, url string, took func(int)) (whole bool, err error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return false, err
	}
	resp, err := rt.RoundTrip(req)
	if err != nil {
		return false, err
	}
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusOK {
		return false, fmt.Errorf("%w: status %d", harness.ErrRefused, resp.StatusCode)
	}
	buf := make([]byte, slowWindow)
	for {
		n, err := resp.Body.Read(buf)
		if n > 0 {
			took(n)
		}
		if errors.Is(err, io.EOF) {
			return true, nil
		}
		if err != nil {
			return false, fmt.Errorf("%w: %w", harness.ErrReset, err)
		}
		time.Sleep(slowEvery)
	}
}
