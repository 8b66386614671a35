package viewer

import (
	"bytes"
	"cmp"
	"io"
	"net/http"
	"strings"
	"time"
)

const (
	// patience bounds the retries of one request, so that a lasting suspension fails its test.
	patience = time.Minute
	// retryEvery keeps the retries below the limit of 100 requests per second and session.
	retryEvery = 50 * time.Millisecond
)

// Patient returns a client that retries a request while the edge has no decision: its chain is
// stale, or the edge is at capacity. Both happen briefly on a starved machine, and neither
// grants nor denies access. Every other answer, and every connection error, is returned at once.
func (c Client) Patient() Client {
	client := *c.HTTP
	client.Transport = patient{cmp.Or(client.Transport, http.DefaultTransport)}
	c.HTTP = &client
	return c
}

type patient struct{ next http.RoundTripper }

// RoundTrip implements http.RoundTripper.
func (p patient) RoundTrip(req *http.Request) (*http.Response, error) {
	for until := time.Now().Add(patience); ; {
		resp, err := p.next.RoundTrip(req)
		if err != nil || resp.StatusCode != http.StatusServiceUnavailable {
			return resp, err
		}
		a, err := ReadAnswer(resp)
		if err != nil {
			return nil, err
		}

		canRepeat := req.Body == nil || req.GetBody != nil
		if !isUndecided(a) || !canRepeat || time.Now().After(until) {
			resp.Body = io.NopCloser(bytes.NewReader(a.Body))
			return resp, nil
		}
		select {
		case <-req.Context().Done():
			return nil, req.Context().Err()
		case <-time.After(retryEvery):
		}
		if req.Body != nil {
			req = req.Clone(req.Context())
			if req.Body, err = req.GetBody(); err != nil {
				return nil, err
			}
		}
	}
}

func isUndecided(a Answer) bool {
	isSuspended := a.Problem == "chain-stale"
	refusesNewViewers := strings.Contains(a.Detail, "(not ready: chain-stale)") || strings.Contains(a.Detail, "this edge is at capacity")
	return isSuspended || refusesNewViewers
}

// CloseIdleConnections lets http.Client.CloseIdleConnections reach the wrapped transport.
func (p patient) CloseIdleConnections() { (&http.Client{Transport: p.next}).CloseIdleConnections() }
