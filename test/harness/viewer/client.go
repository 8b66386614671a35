// Package viewer is the viewer of all tests and benchmarks. It signs in with a wallet, opens and
// follows sessions, reads playlists and decrypts segments, using only the public routes of an edge.
//
// A Client works over any http.Client and does not know how the cluster was started. It sends each
// request once: retries, timeouts and failover are left to the caller.
package viewer

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"path"

	"github.com/streamgate/streamgate/internal/fault"
)

// Client calls edges, each given by its base URL (https://host:port). It is safe for concurrent use.
type Client struct {
	HTTP    *http.Client
	ChainID uint64 // the chain that login messages name
}

// Answer is a response that has been read completely.
type Answer struct {
	Status  int
	Problem string // last part of the problem type, if the response is a problem
	Detail  string // detail of the problem
	Body    []byte
	Header  http.Header
	Request *http.Request // the last request, after redirects
}

// ReadAnswer reads and closes a response.
func ReadAnswer(resp *http.Response) (Answer, error) {
	defer resp.Body.Close()
	a := Answer{Status: resp.StatusCode, Header: resp.Header, Request: resp.Request}
	var err error
	if a.Body, err = io.ReadAll(resp.Body); err != nil {
		return a, err
	}
	if resp.Header.Get("Content-Type") == "application/problem+json" {
		var p fault.Problem
		if err := json.Unmarshal(a.Body, &p); err != nil {
			return a, err
		}
		a.Problem, a.Detail = path.Base(p.Type), p.Detail
	}
	return a, nil
}

// Expect returns a *StatusError unless the answer has the given status.
func (a Answer) Expect(status int) error {
	if a.Status != status {
		return &StatusError{a}
	}
	return nil
}

// StatusError is a response with an unexpected status. It wraps the server's problem, so
// fault.KindOf works on it.
type StatusError struct{ Answer }

// Error names the status and the problem. It omits the URL's directory, which may hold a ticket.
func (e *StatusError) Error() string { return fmt.Sprintf("status %d: %v", e.Status, e.Unwrap()) }

// Unwrap returns the problem as a fault.
func (e *StatusError) Unwrap() error {
	op := "request"
	if e.Request != nil {
		op = e.Request.Method + " " + path.Base(e.Request.URL.Path)
	}
	text := fmt.Sprintf("%s %.200s", http.StatusText(e.Status), e.Body) // for bodies that are not problems
	return fault.FromResponse(op, &http.Response{StatusCode: e.Status, Status: text, Body: io.NopCloser(bytes.NewReader(e.Body))})
}

// Status returns the HTTP status of a *StatusError in err's chain, or 0 if there is none.
func Status(err error) int {
	if e, ok := errors.AsType[*StatusError](err); ok {
		return e.Status
	}
	return 0
}

// NewRequest builds a request with an optional bearer token and, unless in is nil, a JSON body.
func NewRequest(ctx context.Context, method, url, token string, in any) (*http.Request, error) {
	var body io.Reader
	if in != nil {
		b, err := json.Marshal(in)
		if err != nil {
			return nil, err
		}
		body = bytes.NewReader(b)
	}
	req, err := http.NewRequestWithContext(ctx, method, url, body)
	if err != nil {
		return nil, err
	}
	if in != nil {
		req.Header.Set("Content-Type", "application/json")
	}
	if token != "" {
		req.Header.Set("Authorization", "Bearer "+token)
	}
	return req, nil
}

// Do sends the request that NewRequest builds. The caller closes the body of the response.
func (c Client) Do(ctx context.Context, method, url, token string, in any) (*http.Response, error) {
	req, err := NewRequest(ctx, method, url, token, in)
	if err != nil {
		return nil, err
	}
	return c.HTTP.Do(req)
}

// Call sends a request, expects the status want, and decodes the JSON response into out unless it is nil.
func (c Client) Call(ctx context.Context, method, url, token string, in any, want int, out any) error {
	resp, err := c.Do(ctx, method, url, token, in)
	if err != nil {
		return err
	}
	a, err := ReadAnswer(resp)
	if err != nil {
		return err
	}
	if err := a.Expect(want); err != nil || out == nil {
		return err
	}
	return json.Unmarshal(a.Body, out)
}

// Get fetches a URL. No status counts as an error.
func (c Client) Get(ctx context.Context, url string) (Answer, error) {
	resp, err := c.Do(ctx, http.MethodGet, url, "", nil)
	if err != nil {
		return Answer{}, err
	}
	return ReadAnswer(resp)
}

// Fetch returns the body at a URL. Any status but 200 is a *StatusError.
func (c Client) Fetch(ctx context.Context, url string) ([]byte, error) {
	a, err := c.Get(ctx, url)
	if err == nil {
		err = a.Expect(http.StatusOK)
	}
	if err != nil {
		return nil, err
	}
	return a.Body, nil
}

// Refused returns nil if url answers with this status and problem.
func (c Client) Refused(ctx context.Context, url string, status int, problem string) error {
	a, err := c.Get(ctx, url)
	if err != nil {
		return err
	}
	if a.Status != status || a.Problem != problem {
		return fmt.Errorf("%d %s (%s), want %d %s", a.Status, a.Problem, a.Detail, status, problem)
	}
	return nil
}

// Served returns nil if url answers 200.
func (c Client) Served(ctx context.Context, url string) error {
	return c.Refused(ctx, url, http.StatusOK, "")
}
