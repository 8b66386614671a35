package soak

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"os"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/viewer"
)

const (
	wallets  = 50
	askEvery = 5 * time.Second
	// sessionTTL is short, so that soon as many sessions end as begin.
	sessionTTL = 2 * time.Minute
	// settled is the time to the steady state: the first sessions have expired, and the nodes have
	// dropped their records of them.
	settled = 2*sessionTTL + time.Minute
	// propagation is how long viewers may get the old answer after a pass has changed. It detects
	// hangs and does not measure speed.
	propagation = 5 * time.Second
	// requestBound limits a login, and opening or closing a session.
	requestBound = 30 * time.Second
)

func TestClusterDoesNotGrow(t *testing.T) {
	length, err := time.ParseDuration(os.Getenv("SOAK"))
	if err != nil {
		t.Skip("SOAK is not set: run 'make soak T=10m'")
	}
	if length < settled+minWindow {
		t.Fatalf("SOAK is %v, want at least %v: sessions must end as fast as they begin before growth can be seen", length, settled+minWindow)
	}
	viewers := 1_000
	if n := os.Getenv("VIEWERS"); n != "" {
		if viewers, err = strconv.Atoi(n); err != nil || viewers < 2*wallets || viewers > 16*wallets*2 {
			t.Fatalf("VIEWERS is %q, want %d to %d", n, 2*wallets, 16*wallets*2)
		}
	}
	t.Setenv("STREAMGATE_EDGE_SESSION_TTL", sessionTTL.String())
	s := newSoak(t, harness.Demo(t))
	s.openAll(t, viewers)
	ctx, cancel := context.WithTimeout(t.Context(), length)
	defer cancel()
	var busy sync.WaitGroup
	for _, v := range s.viewers {
		busy.Go(func() { v.watch(ctx, s) })
	}
	busy.Go(func() { s.churn(ctx) })
	busy.Go(func() { s.reopen(ctx) })
	var heaps map[string][]heap
	busy.Go(func() { heaps = s.measureHeaps(ctx) })
	samples := s.sample(ctx, t)
	busy.Wait()
	s.report(t, samples, length)
	s.checkHeaps(t, heaps)
}

// soak is a demo with many holders of passes.
type soak struct {
	demo    *harness.Cluster
	minter  minter
	holders []*holder
	viewers []*player
	served  atomic.Int64
	refused atomic.Int64
	changes atomic.Int64
	joins   atomic.Int64

	mu       sync.Mutex // guards failures
	failures []string
}

// holder is a wallet with its own pass.
type holder struct {
	wallet viewer.Wallet
	id     string
	logins [2]login // one per edge

	mu      sync.RWMutex // guards the fields below
	holds   bool
	changed time.Time // start of the last change
}

// login is a bearer token with the connection that obtained it.
type login struct {
	viewer.Client
	token string
}

// expects returns the status that a viewer must get, or 0 if either is correct.
func (h *holder) expects(asked time.Time) int {
	h.mu.RLock()
	defer h.mu.RUnlock()
	switch {
	case asked.Sub(h.changed) < propagation:
		return 0
	case h.holds:
		return 200
	}
	return 403
}

func (h *holder) set(holds bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.holds, h.changed = holds, time.Now()
}

// player is a viewer with an open session.
type player struct {
	of   *holder
	edge int

	mu  sync.Mutex // guards the fields below
	url string
	at  time.Time
	id  model.SessionID
}

func (v *player) now() (string, time.Time) {
	v.mu.Lock()
	defer v.mu.Unlock()
	return v.url, v.at
}

func (v *player) open(ctx context.Context, s *soak) error {
	edge, at := s.demo.Edges[v.edge], v.of.logins[v.edge]
	var out viewer.Session
	var asked time.Time // the session lasts sessionTTL from here, at the earliest
	err := retryRateLimited(ctx, func() (err error) {
		asked = time.Now()
		out, err = at.Open(ctx, edge, at.token, s.demo.Video)
		return err
	})
	if err != nil {
		return err
	}
	v.mu.Lock()
	old := v.id
	v.url, v.at, v.id = out.HLS, asked, out.Session
	v.mu.Unlock()
	if old == "" {
		return nil
	}
	return at.Call(ctx, http.MethodDelete, edge+"/v1/sessions/"+string(old), at.token, nil, http.StatusNoContent, nil)
}

// retryRateLimited retries a request that was rejected by the per-address rate limit.
func retryRateLimited(ctx context.Context, do func() error) error {
	for {
		err := do()
		if fault.KindOf(err) != fault.TooMany {
			return err
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(200*time.Millisecond + rand.N(200*time.Millisecond)):
		}
	}
}

// watch requests a small file at intervals.
func (v *player) watch(ctx context.Context, s *soak) {
	wait := rand.N(askEvery)
	for {
		select {
		case <-ctx.Done():
			return
		case <-time.After(wait):
		}
		wait = askEvery/2 + rand.N(askEvery)
		url, opened := v.now()
		if time.Since(opened) > sessionTTL {
			s.renew(ctx, v)
			continue
		}
		asked := time.Now()
		before := v.of.expects(asked)
		a, err := s.demo.Get(ctx, url)
		after := v.of.expects(time.Now())
		switch {
		case ctx.Err() != nil:
			return
		case err != nil:
			// The response is cut if the pass was taken, or the session has expired or was closed.
			if now, _ := v.now(); before != 200 || after != 200 || now != url || time.Since(opened) >= sessionTTL {
				continue
			}
			s.fail(fmt.Errorf("%s at edge %d: %w", v.of.wallet.Name, v.edge, err))
		case a.Status == 200:
			s.served.Add(1)
		case a.Status == 403:
			s.refused.Add(1)
		case a.Status == 401 && time.Since(opened) >= sessionTTL: // expired on the way
			continue
		}
		if again, _ := v.now(); err == nil && again == url && before == after && before != 0 && time.Since(opened) > propagation && a.Status != before {
			s.fail(fmt.Errorf("%s at edge %d: %d %s, want %d", v.of.wallet.Name, v.edge, a.Status, a.Problem, before))
		}
	}
}

// churn revokes and returns passes at random.
func (s *soak) churn(ctx context.Context) {
	for ctx.Err() == nil {
		h := s.holders[rand.N(len(s.holders))]
		h.mu.RLock()
		holds := h.holds
		h.mu.RUnlock()
		h.set(!holds)
		err := s.give(ctx, h, !holds)
		if ctx.Err() != nil {
			return
		}
		if err != nil {
			s.fail(fmt.Errorf("pass %s: %w", h.id, err))
			h.set(holds)
		}
		s.changes.Add(1)
		select {
		case <-ctx.Done():
		case <-time.After(rand.N(time.Second)):
		}
	}
}

// renew opens a new session, as players do when theirs has expired. A viewer without a pass is refused and
// asks again later.
func (s *soak) renew(ctx context.Context, v *player) {
	before := v.of.expects(time.Now())
	err := v.open(ctx, s)
	after := v.of.expects(time.Now())
	switch {
	case ctx.Err() != nil:
	case err == nil:
		s.joins.Add(1)
	case before == 200 && after == 200:
		s.fail(fmt.Errorf("%s was refused a session: %w", v.of.wallet.Name, err))
	default:
		s.refused.Add(1)
	}
}

// reopen closes sessions and opens new ones.
func (s *soak) reopen(ctx context.Context) {
	for ctx.Err() == nil {
		if v := s.viewers[rand.N(len(s.viewers))]; v.of.expects(time.Now()) == 200 {
			s.renew(ctx, v)
		}
		select {
		case <-ctx.Done():
		case <-time.After(rand.N(400 * time.Millisecond)):
		}
	}
}

// maxFailures limits the errors that are reported.
const maxFailures = 20

func (s *soak) fail(err error) {
	if errors.Is(err, context.Canceled) || errors.Is(err, context.DeadlineExceeded) {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.failures) < maxFailures {
		s.failures = append(s.failures, time.Now().Format("15:04:05.000 ")+err.Error())
	}
}

// openAll signs in all holders and opens their sessions, a few at a time.
func (s *soak) openAll(t *testing.T, viewers int) {
	t.Helper()
	group, ctx := errgroup.WithContext(t.Context())
	group.SetLimit(8)
	for _, h := range s.holders {
		group.Go(func() error {
			for i, edge := range s.demo.Edges {
				at := &h.logins[i]
				at.Client = s.demo.NewViewer()
				at.HTTP.Timeout = requestBound
				t.Cleanup(at.HTTP.CloseIdleConnections)
				err := retryRateLimited(ctx, func() (err error) {
					at.token, err = at.Login(ctx, edge, h.wallet)
					return err
				})
				if err != nil {
					return err
				}
			}
			return nil
		})
	}
	if err := group.Wait(); err != nil {
		t.Fatal(err)
	}
	group, ctx = errgroup.WithContext(t.Context())
	group.SetLimit(4)
	for i := range viewers {
		v := &player{of: s.holders[i%wallets], edge: i / wallets % len(s.demo.Edges)}
		s.viewers = append(s.viewers, v)
		group.Go(func() error { return v.open(ctx, s) })
	}
	if err := group.Wait(); err != nil {
		t.Fatal(err)
	}
}
