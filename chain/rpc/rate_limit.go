package rpc

import (
	"context"
	"errors"
	"slices"
	"time"

	gethrpc "github.com/ethereum/go-ethereum/rpc"
)

const (
	// maxRateRetries is how often in a row a request waits out a rate limit.
	maxRateRetries = 4
	// ratePause is the time in which the providers' free plans allow another call.
	ratePause = 100 * time.Millisecond
)

// PatientMeter is a Meter that may prefer waiting out a rate limit to failing the request.
type PatientMeter interface {
	// WaitsOut is offered a rate limit before End. If it returns true, End is not called, and the calls are repeated.
	WaitsOut(err error) bool
}

// waitedOut marks a rate limit that the meter wants to wait out.
type waitedOut struct{ error }

// Unwrap returns the cause.
func (w waitedOut) Unwrap() error { return w.error }

func isWaitedOut(err error) bool {
	_, is := errors.AsType[waitedOut](err)
	return is
}

// isRateLimit reports whether a provider refuses calls only for a moment.
func isRateLimit(method string, err error) bool {
	return IsRefused(err) && classifyError(method, err) == classRateLimited
}

// waitsOut reports whether a request is to be repeated after its error.
func (c *Client) waitsOut(method string, err error, retries int) bool {
	meter, ok := c.meter.(PatientMeter)
	return ok && retries < maxRateRetries && isRateLimit(method, err) && meter.WaitsOut(err)
}

// toRepeat returns the calls of a request to make again. The header that follows log queries shows that their node does
// not lag, so it counts only in the same request.
func toRepeat(sent, refused []*gethrpc.BatchElem) []*gethrpc.BatchElem {
	header := slices.IndexFunc(sent, func(e *gethrpc.BatchElem) bool { return e.Method != "eth_getLogs" })
	if header > 0 && slices.ContainsFunc(sent[:header+1], func(e *gethrpc.BatchElem) bool { return slices.Contains(refused, e) }) {
		return sent
	}
	return refused
}

// awaitRate waits until the provider probably allows so many calls; false if ctx ends first.
func awaitRate(ctx context.Context, calls, retries int) bool {
	select {
	case <-time.After(max(time.Duration(calls)*ratePause, ratePause<<retries)):
		return true
	case <-ctx.Done():
		return false
	}
}
