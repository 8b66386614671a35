package soak

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
)

const (
	wallets  = 50
	askEvery = 5 * time.Second
	// sessionTTL is short, so that soon as many sessions end as begin.
	sessionTTL = 2 * time.Minute
	// settled is how long after the start nothing of the first sessions is needed any more: they have
	// expired, and what the nodes keep of ended sessions is forgotten.
	settled = 2*sessionTTL + time.Minute
	// calm is the time after a change of a pass until viewers must get the new answer. It detects
	// hangs, it does not measure speed.
	calm = 5 * time.Second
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
	demo, err := harness.Start()
	if err != nil {
		t.Fatal(err)
	}
	defer func() {
		if err := demo.Stop(); err != nil {
			t.Error(err)
		}
	}()
	s := newSoak(t, demo)
	s.openAll(t, viewers)
	ctx, cancel := context.WithTimeout(t.Context(), length)
	defer cancel()
	var busy sync.WaitGroup
	for _, v := range s.viewers {
		busy.Go(func() { v.watch(ctx, s) })
	}
	busy.Go(func() { s.churn(ctx) })
	busy.Go(func() { s.come(ctx) })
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
	viewers []*viewer
	served  atomic.Int64
	refused atomic.Int64
	changes atomic.Int64
	joins   atomic.Int64

	mu       sync.Mutex // guards mistakes
	mistakes []string
}

// holder is a wallet with its own pass.
type holder struct {
	wallet harness.Wallet
	id     string
	api    [2]*client.Client // signed in, one per edge

	mu      sync.RWMutex // guards the fields below
	holds   bool
	changed time.Time // start of the last change
}

// expects returns the status that a viewer must get, or 0 if either is correct.
func (h *holder) expects(asked time.Time) int {
	h.mu.RLock()
	defer h.mu.RUnlock()
	switch {
	case asked.Sub(h.changed) < calm:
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

// viewer is an open session.
type viewer struct {
	of   *holder
	edge int

	mu  sync.Mutex // guards the fields below
	url string
	at  time.Time
	id  model.SessionID
}

func (v *viewer) now() (string, time.Time) {
	v.mu.Lock()
	defer v.mu.Unlock()
	return v.url, v.at
}

func (v *viewer) open(ctx context.Context, s *soak) error {
	var out harness.Session
	var asked time.Time // the session lasts sessionTTL from here, at the earliest
	err := patiently(ctx, func() error {
		asked = time.Now()
		return v.of.api[v.edge].Call(ctx, "POST", "/v1/videos/"+s.demo.Video+"/sessions", nil, &out)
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
	return v.of.api[v.edge].Call(ctx, "DELETE", "/v1/sessions/"+string(old), nil, nil)
}

// patiently repeats a request that was refused by the limit per address.
func patiently(ctx context.Context, do func() error) error {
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
func (v *viewer) watch(ctx context.Context, s *soak) {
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
			s.mistake(fmt.Errorf("%s at edge %d: %w", v.of.wallet.Name, v.edge, err))
		case a.Status == 200:
			s.served.Add(1)
		case a.Status == 403:
			s.refused.Add(1)
		case a.Status == 401 && time.Since(opened) >= sessionTTL: // expired on the way
			continue
		}
		if again, _ := v.now(); err == nil && again == url && before == after && before != 0 && time.Since(opened) > calm && a.Status != before {
			s.mistake(fmt.Errorf("%s at edge %d: %d %s, want %d", v.of.wallet.Name, v.edge, a.Status, a.Problem, before))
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
			s.mistake(fmt.Errorf("pass %s: %w", h.id, err))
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
func (s *soak) renew(ctx context.Context, v *viewer) {
	before := v.of.expects(time.Now())
	err := v.open(ctx, s)
	after := v.of.expects(time.Now())
	switch {
	case ctx.Err() != nil:
	case err == nil:
		s.joins.Add(1)
	case before == 200 && after == 200:
		s.mistake(fmt.Errorf("%s was refused a session: %w", v.of.wallet.Name, err))
	default:
		s.refused.Add(1)
	}
}

// come closes sessions and opens new ones.
func (s *soak) come(ctx context.Context) {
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

// maxMistakes limits the errors that are reported.
const maxMistakes = 20

func (s *soak) mistake(err error) {
	if errors.Is(err, context.Canceled) || errors.Is(err, context.DeadlineExceeded) {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.mistakes) < maxMistakes {
		s.mistakes = append(s.mistakes, time.Now().Format("15:04:05.000 ")+err.Error())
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
				var err error
				err = patiently(ctx, func() error {
					h.api[i], err = s.login(ctx, t, edge, h.wallet)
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
		v := &viewer{of: s.holders[i%wallets], edge: i / wallets % len(s.demo.Edges)}
		s.viewers = append(s.viewers, v)
		group.Go(func() error { return v.open(ctx, s) })
	}
	if err := group.Wait(); err != nil {
		t.Fatal(err)
	}
}
