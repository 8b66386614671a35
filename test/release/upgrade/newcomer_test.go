package upgrade

import (
	"context"
	"fmt"
	"net/http"
	"sync"
	"testing"
	"time"

	"github.com/streamgate/streamgate/origin/media/crypt"
	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/viewer"
)

// arrivals is the time between two viewers who arrive at an edge for the same reason.
const arrivals = 100 * time.Millisecond

// newcomers are viewers who arrive all the time, and do what needs an origin. None of them retries.
type newcomers struct {
	site   *site
	client viewer.Client
	leave  func()

	mu     sync.Mutex // guards the rest
	seen   map[string]*waited
	failed []string
}

// waited is how long newcomers waited for an answer.
type waited struct {
	count   int
	longest time.Duration
}

// newcomers lets viewers arrive at all edges until leave is called.
func (s *site) newcomers(t *testing.T) *newcomers {
	t.Helper()
	n := &newcomers{site: s, client: s.Cluster.Viewer(), seen: map[string]*waited{}}
	ctx, stop := context.WithCancel(t.Context())
	var all sync.WaitGroup
	for _, edge := range s.Edges {
		login := s.Login(t, edge, s.guest)
		for what, arrive := range map[string]func(context.Context) error{
			"a new session with its first key": func(ctx context.Context) error { return n.watch(ctx, edge, login) },
			"a login": func(ctx context.Context) error { // an origin must consume its nonce
				_, err := n.client.Login(ctx, edge, s.guest)
				return err
			},
			"a page of an unknown video": func(ctx context.Context) error {
				return n.client.Call(ctx, http.MethodGet, edge+"/v1/videos/unknown"+fmt.Sprint(time.Now().UnixNano()), "", nil, http.StatusNotFound, nil)
			},
		} {
			all.Go(func() { n.repeat(ctx, what+" at "+edge, arrive) })
		}
	}
	n.leave = func() { stop(); all.Wait() }
	t.Cleanup(n.leave)
	return n
}

// repeat lets one viewer arrive after another.
func (n *newcomers) repeat(ctx context.Context, what string, arrive func(context.Context) error) {
	tick := time.NewTicker(arrivals)
	defer tick.Stop()
	for ctx.Err() == nil {
		began := time.Now()
		err := arrive(ctx)
		if ctx.Err() != nil {
			return
		}
		n.note(what, time.Since(began), err)
		select {
		case <-ctx.Done():
		case <-tick.C:
		}
	}
}

func (n *newcomers) note(what string, took time.Duration, err error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	w := n.seen[what]
	if w == nil {
		w = &waited{}
		n.seen[what] = w
	}
	w.count++
	w.longest = max(w.longest, took)
	if err != nil {
		n.failed = append(n.failed, fmt.Sprintf("%s, after %v: %v", what, took.Round(time.Millisecond), err))
	}
}

// check fails if anybody was turned away since the last call, or had to wait for longer than a limit.
func (n *newcomers) check(t *testing.T, step string, limit time.Duration) {
	t.Helper()
	n.mu.Lock()
	defer n.mu.Unlock()
	for what, w := range n.seen {
		t.Logf("%s: %s: %d times, longest wait %v", step, what, w.count, w.longest.Round(time.Millisecond))
		tier.Within(t, step+": "+what, w.longest, limit)
	}
	for _, f := range n.failed {
		t.Errorf("%s: %s", step, f)
	}
	n.seen, n.failed = map[string]*waited{}, nil
}

// watch opens a session and gets the key that its player needs first.
func (n *newcomers) watch(ctx context.Context, edge, login string) error {
	session, err := n.client.Open(ctx, edge, login, n.site.gated)
	if err != nil {
		return fmt.Errorf("session: %w", err)
	}
	key, err := n.client.Fetch(ctx, session.URL("key/0"))
	if err == nil && len(key) != crypt.KeyBytes {
		err = fmt.Errorf("key of %d bytes", len(key))
	}
	return err
}
