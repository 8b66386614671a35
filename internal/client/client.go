// Package client calls the creators' API of an origin and the viewers' API of an edge. It
// turns problem+json into faults, and resumes interrupted uploads, downloads and imports.
// The command line and the demo use it.
package client

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/net/weburl"
	"github.com/streamgate/streamgate/internal/textfile"
)

// Limits of a call. Transfers have no overall time limit; they end when no byte moves for
// a while (stall) or the caller's context ends.
const (
	callTimeout  = 30 * time.Second
	maxBodyBytes = 64 << 20
)

// Config of a client.
type Config struct {
	Base   string // https://host:port, no path
	Token  string // bearer token, may be empty
	CAFile string // PEM file of the only CA to trust; empty for those of the system
	// SystemCAs adds the CAs of the system to the one in CAFile.
	SystemCAs bool
	// Connect is the host:port of a server on this machine, for which Base is the public URL.
	Connect string
	// Conditional makes each write depend on what the client has read of its record before. It is for one command.
	Conditional bool
}

// Client calls one server. Safe for concurrent use.
type Client struct {
	base   string
	token  string
	caFile string
	http   *http.Client
	reads  *reads // nil unless Config.Conditional is set
}

// New makes a client. It fails on a bad URL or an unreadable CA file.
func New(cfg Config) (*Client, error) {
	cfg.Base = weburl.Complete(cfg.Base)
	u, err := url.Parse(cfg.Base)
	if err != nil || u.Scheme != "https" || u.Host == "" {
		return nil, fault.New("internal/client.New", fault.Invalid, "server address %q: want https://host:port", cfg.Base)
	}
	tr := &http.Transport{
		ForceAttemptHTTP2: true, TLSHandshakeTimeout: 10 * time.Second, IdleConnTimeout: time.Minute,
		ResponseHeaderTimeout: callTimeout, Proxy: http.ProxyFromEnvironment,
		TLSClientConfig: &tls.Config{MinVersion: tls.VersionTLS12},
		// Only whole frames can be read, so larger ones would look like a stall on a slow connection.
		HTTP2: &http.HTTP2Config{MaxReadFrameSize: 16 << 10},
	}
	if cfg.CAFile != "" {
		pem, err := textfile.ReadFile(cfg.CAFile)
		if err != nil {
			return nil, fault.New("internal/client.New", fault.Invalid, "CA file: %w", err)
		}
		pool := x509.NewCertPool()
		if system, err := x509.SystemCertPool(); err == nil && cfg.SystemCAs {
			pool = system
		}
		if !pool.AppendCertsFromPEM(pem) {
			return nil, fault.New("internal/client.New", fault.Invalid, "%s contains no PEM certificate", cfg.CAFile)
		}
		tr.TLSClientConfig.RootCAs = pool
	}
	if cfg.Connect != "" {
		dialer := &net.Dialer{Timeout: 10 * time.Second}
		tr.Proxy = nil
		tr.DialContext = func(ctx context.Context, network, _ string) (net.Conn, error) {
			return dialer.DialContext(ctx, network, cfg.Connect)
		}
	}

	c := &Client{base: strings.TrimRight(cfg.Base, "/"), token: cfg.Token, caFile: cfg.CAFile, http: &http.Client{Transport: tr}}
	if cfg.Conditional {
		c.reads = &reads{}
	}
	return c, nil
}

// CloseIdle closes idle connections; call it when done.
func (c *Client) CloseIdle() { c.http.CloseIdleConnections() }

// Call sends in as JSON (nil for no body) and decodes the answer into out (nil to discard
// it). An error answer becomes a fault with the server's detail.
func (c *Client) Call(ctx context.Context, method, path string, in, out any) error {
	if in == nil {
		return c.Send(ctx, method, path, "", nil, out)
	}
	b, err := json.Marshal(in)
	if err != nil {
		return fault.As("internal/client.Call", fault.Invalid, err)
	}
	return c.Send(ctx, method, path, "application/json", b, out)
}

// Send is Call with a body of any content type, nil for none.
func (c *Client) Send(ctx context.Context, method, path, kind string, body []byte, out any) error {
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	var from io.Reader
	if body != nil {
		from = bytes.NewReader(body)
	}
	req, err := c.request(ctx, method, path, from)
	if err != nil {
		return err
	}
	if kind != "" {
		req.Header.Set("Content-Type", kind)
	}
	resp, err := c.do(req)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	if out == nil || resp.StatusCode == http.StatusNoContent {
		return nil
	}
	if err := json.NewDecoder(io.LimitReader(resp.Body, maxBodyBytes)).Decode(out); err != nil {
		return fault.As("internal/client.Call", fault.Unavailable, fmt.Errorf("%s %s: cannot decode the answer: %w", method, path, err))
	}
	return nil
}

// Stream sends a GET and returns the open body, for server-sent events. The caller closes it.
func (c *Client) Stream(ctx context.Context, path string) (io.ReadCloser, error) {
	req, err := c.request(ctx, http.MethodGet, path, nil)
	if err != nil {
		return nil, err
	}
	req.Header.Set("Accept", "text/event-stream")
	resp, err := c.do(req)
	if err != nil {
		return nil, err
	}
	return resp.Body, nil
}

func (c *Client) request(ctx context.Context, method, path string, body io.Reader) (*http.Request, error) {
	target := path
	if !strings.HasPrefix(path, "https://") {
		target = c.base + path
	}
	req, err := http.NewRequestWithContext(ctx, method, target, body)
	if err != nil {
		return nil, fault.As("internal/client.Call", fault.Invalid, err)
	}
	if c.token != "" && strings.HasPrefix(target, c.base+"/") { // never send the token to another host
		req.Header.Set("Authorization", "Bearer "+c.token)
	}
	return req, nil
}

// UnreachableError means that a server did not answer.
type UnreachableError struct {
	Server string
	CAFile string // the client's
	Err    error
}

// Error names the server and the cause.
func (e *UnreachableError) Error() string {
	return "no answer from " + e.Server + " (" + e.Err.Error() + ")"
}

// Unwrap returns the cause.
func (e *UnreachableError) Unwrap() error { return e.Err }

// do sends a request. A status of 400 or above becomes a fault, and the body is closed.
func (c *Client) do(req *http.Request) (*http.Response, error) {
	c.reads.addCondition(req)
	resp, err := c.http.Do(req)
	if err != nil {
		if call, ok := errors.AsType[*url.Error](err); ok { // leave out its URL: it may have a ticket in it, and is long
			err = call.Err
		}
		return nil, fault.As("internal/client.Call", fault.Unavailable, &UnreachableError{Server: req.URL.Scheme + "://" + req.URL.Host, CAFile: c.caFile, Err: err})
	}
	c.reads.remember(req, resp)
	if resp.StatusCode < 400 {
		return resp, nil
	}
	defer resp.Body.Close()
	err = fault.FromResponse(req.Method+" "+req.URL.Path, resp)
	switch {
	case resp.Header.Get("Content-Type") == "application/problem+json":
	case resp.StatusCode == http.StatusRequestEntityTooLarge:
		err = fault.New("internal/client.Call", fault.TooLarge, "a proxy in front of %s refused the request as too large: raise its limit on request bodies (client_max_body_size in nginx) to at least %d MiB",
			req.URL.Host, (max(req.ContentLength, patchBytes)+1<<20-1)>>20)
	case resp.StatusCode >= http.StatusBadGateway:
		err = fault.As("internal/client.Call", fault.Unavailable, err) // a proxy answers for a server that is down
	}
	return nil, err
}
