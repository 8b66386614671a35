package viewer

import (
	"context"
	"errors"
	"net/http"
	"time"
)

// OpenEarly opens a session that waits for an announced video.
func (c Client) OpenEarly(ctx context.Context, edge, token, video string) (s Session, err error) {
	err = c.Call(ctx, http.MethodPost, SessionsURL(edge, video)+"?early=session", token, nil, http.StatusCreated, &s)
	return s, err
}

// AwaitStart requests the master playlist until the session's video has started, or ctx ends.
func (c Client) AwaitStart(ctx context.Context, s Session) error {
	for {
		a, err := c.Get(ctx, s.HLS)
		if err != nil {
			return err
		}
		if a.Problem != "upcoming" {
			return a.Expect(http.StatusOK)
		}
	}
}

// Enter opens a session as the watch page does if it has only one edge: after a 503, it returns when the edge says,
// until ctx ends. It also returns how often it was refused.
func (c Client) Enter(ctx context.Context, edge, token, video string) (s Session, refusals int, err error) {
	for ; ; refusals++ {
		s, err = c.Open(ctx, edge, token, video)
		refusal, ok := errors.AsType[*StatusError](err)
		if !ok || refusal.Status != http.StatusServiceUnavailable {
			return s, refusals, err
		}
		after, malformed := time.ParseDuration(refusal.Header.Get("Retry-After") + "s")
		if malformed != nil {
			return s, refusals, errors.Join(err, malformed)
		}
		select {
		case <-ctx.Done():
			return s, refusals, err
		case <-time.After(after):
		}
	}
}
