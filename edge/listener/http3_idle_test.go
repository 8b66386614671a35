package listener

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quic-go/quic-go"
	"github.com/quic-go/quic-go/http3"
)

func TestConnectionIsIdleFromTheEndOfItsLastRequest(t *testing.T) {
	type request struct{ at, takes, retryAfter time.Duration }
	const s = time.Second
	for name, c := range map[string]struct {
		requests []request
		want     time.Duration
	}{
		"none":                    {nil, 25 * s},
		"short":                   {[]request{{3 * s, 0, 0}, {27 * s, s, 0}}, 53 * s},
		"push stream":             {[]request{{s, 100 * s, 0}, {2 * s, s, 0}}, 126 * s},
		"refused for a moment":    {[]request{{s, s, 24 * s}}, 27 * s},
		"refused for long":        {[]request{{s, s, 25 * s}}, 7 * s},
		"refused, but still used": {[]request{{s, s, 60 * s}, {6 * s, 0, 0}}, 31 * s},
		"refused beside a stream": {[]request{{s, 9 * s, 0}, {2 * s, s, 60 * s}}, 35 * s},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				closer, begun, ended := idleCloser{timeout: 25 * s}, time.Now(), make(chan struct{})
				ctx := closer.watch(t.Context(), func() { close(ended) })
				for _, r := range c.requests {
					h := noteActivity(http.HandlerFunc(func(_ http.ResponseWriter, req *http.Request) {
						ExpectPause(req, r.retryAfter)
						time.Sleep(r.takes)
					}))
					time.AfterFunc(r.at, func() { h.ServeHTTP(nil, httptest.NewRequestWithContext(ctx, http.MethodGet, "/", nil)) })
				}
				<-ended
				if got := time.Since(begun); got != c.want {
					t.Errorf("closed after %v, want %v", got, c.want)
				}
			})
		})
	}
}

func TestEndedConnectionIsNoLongerWatched(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		closer := idleCloser{timeout: time.Second}
		ctx, end := context.WithCancel(t.Context())
		closer.watch(ctx, func() { t.Error("closed again") })
		end()
		time.Sleep(time.Minute)
	})
}

func TestIdleHTTP3ConnectionIsClosedWithoutAnError(t *testing.T) {
	h := serve(t, func(c *Config) { c.HTTP3IdleTimeout = 200 * time.Millisecond })
	q := h.dialQUIC()
	select {
	case <-q.Context().Done():
	case <-time.After(testTimeout):
		t.Fatal("the connection is still open")
	}
	cause := context.Cause(q.Context())
	if closed, ok := errors.AsType[*quic.ApplicationError](cause); !ok || !closed.Remote || http3.ErrCode(closed.ErrorCode) != http3.ErrCodeNoError {
		t.Errorf("the connection ended with %v, want H3_NO_ERROR from the edge", cause)
	}
}
