package upgrade

import (
	"context"
	"fmt"
	"net/http"
	"sync"
	"testing"
	"time"

	"github.com/streamgate/streamgate/test/harness/tier"
)

// arrivals is the time between two viewers who arrive at an edge for the same reason.
const arrivals = 100 * time.Millisecond

// newcomers lets viewers arrive at all edges, and do what needs an origin, until stop is called. None of them retries,
// and the test fails if one is turned away.
func (s *site) newcomers(t *testing.T) (stop func()) {
	t.Helper()
	ctx, cancel := context.WithCancel(t.Context())
	client := s.Cluster.Viewer()

	var all sync.WaitGroup
	for _, edge := range s.Edges {
		login := s.Login(t, edge, s.guest)
		for what, arrive := range map[string]func() error{
			"a new session with its first key": func() error {
				session, err := client.Open(ctx, edge, login, s.gated)
				if err != nil {
					return err
				}
				return client.Served(ctx, session.URL("key/0"))
			},
			"a login": func() error { // an origin must consume its nonce
				_, err := client.Login(ctx, edge, s.guest)
				return err
			},
			"a page of an unknown video": func() error {
				url := fmt.Sprint(edge, "/v1/videos/unknown", time.Now().UnixNano())
				return client.Call(ctx, http.MethodGet, url, "", nil, http.StatusNotFound, nil)
			},
		} {
			all.Go(func() { repeat(ctx, t, what+" at "+edge, arrive) })
		}
	}

	stop = func() { cancel(); all.Wait() }
	t.Cleanup(stop)
	return stop
}

// repeat lets one viewer arrive after another.
func repeat(ctx context.Context, t *testing.T, what string, arrive func() error) {
	for tick := time.Tick(arrivals); ; <-tick {
		began := time.Now()
		err := arrive()
		if ctx.Err() != nil {
			return
		}

		if err != nil {
			t.Errorf("%s, after %v: %v", what, time.Since(began), err)
		}
		tier.Within(t, what, time.Since(began), awayTime)
	}
}
