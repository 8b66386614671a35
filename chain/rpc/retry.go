package rpc

import (
	"context"
	"time"

	"github.com/cenkalti/backoff/v7"
)

// Behind a load balancer, one node reports a head and the next request may reach another node that
// does not have it yet. So a request for a block that must exist is repeated up to maxRetries
// times, after retryPause, doubled each time. Without these retries, if two nodes alternate, every
// request about the head could reach the lagging one.
const (
	maxRetries = 2
	retryPause = 25 * time.Millisecond
)

// retryIfBehind repeats a request while the error says that the node lags.
func retryIfBehind[T any](ctx context.Context, ask func() (T, error), isBehind func(error) bool) (T, error) {
	out, err := ask()
	pauses := backoff.ExponentialBackOff{InitialInterval: retryPause, Multiplier: 2, MaxInterval: retryPause << maxRetries}
	for try := 0; try < maxRetries && err != nil && isBehind(err); try++ {
		select {
		case <-ctx.Done():
			return out, err
		case <-time.After(pauses.NextBackOff()):
		}
		out, err = ask()
	}
	return out, err
}
