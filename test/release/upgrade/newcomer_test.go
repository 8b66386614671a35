package upgrade

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/streamgate/streamgate/origin/media/crypt"
	"github.com/streamgate/streamgate/test/harness"
)

// arrivals is the time between two viewers who arrive at an edge for the same reason.
const arrivals = 100 * time.Millisecond

// newcomers are viewers who arrive all the time, and do what needs an origin. Nobody of them tries again.
type newcomers struct {
	site  *site
	leave func()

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
	n := &newcomers{site: s, seen: map[string]*waited{}}
	ctx, stop := context.WithCancel(t.Context())
	var all sync.WaitGroup
	for _, edge := range s.Edges {
		login := s.Login(t, edge, s.guest)
		for what, arrive := range map[string]func(context.Context) error{
			"a new session with its first key": func(ctx context.Context) error { return n.watch(ctx, edge, login) },
			"a login":                          func(ctx context.Context) error { return n.signIn(t, ctx, edge) },
			"a page of an unknown video": func(ctx context.Context) error {
				return n.call(ctx, http.MethodGet, edge+"/v1/videos/unknown"+fmt.Sprint(time.Now().UnixNano()), "", nil, http.StatusNotFound, nil)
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
		if w.longest > limit {
			t.Errorf("%s: %s took %v, want at most %v", step, what, w.longest, limit)
		}
	}
	for _, f := range n.failed {
		t.Errorf("%s: %s", step, f)
	}
	n.seen, n.failed = map[string]*waited{}, nil
}

// watch opens a session and gets the key that its player needs first.
func (n *newcomers) watch(ctx context.Context, edge, login string) error {
	var session harness.Session
	if err := n.call(ctx, http.MethodPost, edge+"/v1/videos/"+n.site.gated+"/sessions", login, nil, http.StatusCreated, &session); err != nil {
		return fmt.Errorf("session: %w", err)
	}
	a, err := n.site.Get(ctx, strings.TrimSuffix(session.HLS, "master.m3u8")+"key/0")
	if err == nil && (a.Status != http.StatusOK || len(a.Body) != crypt.KeyBytes) {
		err = fmt.Errorf("key: %d %s: %s", a.Status, a.Problem, a.Detail)
	}
	return err
}

// signIn signs a wallet in, for which an origin must use up a nonce.
func (n *newcomers) signIn(t *testing.T, ctx context.Context, edge string) error {
	var ch harness.Challenge
	in := map[string]any{"address": n.site.guest.Address, "chain_id": n.site.ChainID}
	if err := n.call(ctx, http.MethodPost, edge+"/v1/auth/nonce", "", in, http.StatusOK, &ch); err != nil {
		return fmt.Errorf("nonce: %w", err)
	}
	proof := map[string]string{"message": ch.Message, "signature": harness.Sign(t, n.site.guest, ch.Message)}
	return n.call(ctx, http.MethodPost, edge+"/v1/auth/verify", "", proof, http.StatusOK, nil)
}

// call sends a request once.
func (n *newcomers) call(ctx context.Context, method, url, token string, in any, want int, out any) error {
	var body []byte
	if in != nil {
		var err error
		if body, err = json.Marshal(in); err != nil {
			return err
		}
	}
	req, err := http.NewRequestWithContext(ctx, method, url, bytes.NewReader(body))
	if err != nil {
		return err
	}
	req.Header.Set("Content-Type", "application/json")
	if token != "" {
		req.Header.Set("Authorization", "Bearer "+token)
	}
	resp, err := n.site.HTTP().Do(req)
	if err != nil {
		return err
	}
	a, err := harness.ReadAnswer(resp)
	if err == nil && a.Status != want {
		err = fmt.Errorf("%d %s: %s", a.Status, a.Problem, a.Detail)
	}
	if err == nil && out != nil {
		err = json.Unmarshal(a.Body, out)
	}
	return err
}
