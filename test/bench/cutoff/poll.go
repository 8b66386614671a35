package main

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"time"
)

// pollEvery is the pause between a response and the next request: far below the aim for the
// refusal, but long enough not to slow down the edge.
const pollEvery = 2 * time.Millisecond

// maxResets limits the reset requests per loss. More indicate a fault.
const maxResets = 10

// get sends a request, reads the whole response and returns the time of its headers.
func get(ctx context.Context, rt http.RoundTripper, url string) (status int, bytes int64, headers time.Time, err error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return 0, 0, time.Time{}, err
	}
	resp, err := rt.RoundTrip(req)
	headers = time.Now()
	if err != nil {
		return 0, 0, headers, err
	}
	defer resp.Body.Close()
	bytes, err = io.Copy(io.Discard, resp.Body)
	return resp.StatusCode, bytes, headers, err
}

// refusal is the result of polling.
type refusal struct {
	at      time.Time // headers of the first refusal after the last success
	stopped time.Time // when the first request after the last success was sent; it may have been held
	status  int       // status of that refusal
	gap     time.Duration
	polls   int
	resets  int // requests that were reset before the headers
}

// untilRefused requests a small file until the status is 403. If the edge first refuses with
// another status, while it decides, that refusal counts if no success follows.
func untilRefused(ctx context.Context, rt http.RoundTripper, url string) (refusal, error) {
	var r refusal
	served := time.Now()
	for {
		if r.stopped.IsZero() {
			r.stopped = time.Now()
		}
		status, _, at, err := get(ctx, rt, url)
		r.polls++
		switch {
		case status == 0 && err != nil:
			// An open request was reset. The next response counts.
			if r.resets++; r.resets > maxResets {
				return r, fmt.Errorf("poll %d: %w", r.polls, err)
			}
		case status == http.StatusOK:
			r.at, r.stopped, served = time.Time{}, time.Time{}, at
		case r.at.IsZero():
			r.at, r.status, r.gap = at, status, at.Sub(served)
		}
		if status == http.StatusForbidden {
			return r, nil
		}
		select {
		case <-ctx.Done():
			return r, fmt.Errorf("no refusal, last status %d: %w", status, context.Cause(ctx))
		case <-time.After(pollEvery):
		}
	}
}
