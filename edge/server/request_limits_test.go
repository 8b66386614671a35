package server

import (
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/net/fairshare"
)

func ask(s *Server, r *http.Request) *httptest.ResponseRecorder {
	w := httptest.NewRecorder()
	s.handler.ServeHTTP(w, r)
	return w
}

func TestSessionWithTooManyRequestsIsRefused(t *testing.T) {
	const aSecond, burst = 2, 20
	s, r := withSegment(t, func(c *Config, _ *Parts) { c.PerSession = aSecond })
	for i := range burst {
		if code := ask(s, r).Code; code != http.StatusOK {
			t.Fatalf("request %d: status %d", i, code)
		}
	}
	code := http.StatusOK
	for i := 0; code == http.StatusOK && i < 1000; i++ { // on a slow machine, some more are allowed
		code = ask(s, r).Code
	}
	if code != http.StatusTooManyRequests {
		t.Fatalf("after a thousand more: status %d", code)
	}
}

func TestSlowReadersHaveADeadline(t *testing.T) {
	s, r := withSegment(t, nil)
	left := func() time.Duration {
		w := &discard{header: http.Header{}}
		s.handler.ServeHTTP(w, r)
		return time.Until(w.deadline)
	}
	if got := left(); got < 2*time.Minute || got > 3*time.Minute {
		t.Errorf("a segment may take %v", got)
	}
	for range 8192 {
		s.requests.Enter()
	}
	if got := left(); got < 15*time.Second || got > 20*time.Second {
		t.Errorf("with many requests under way, it may take %v", got)
	}
}

func TestAddressWithItsShareOfRequestsIsRefused(t *testing.T) {
	s, r := withSegment(t, nil)
	s.slots = fairshare.New(8, 0)
	s.handler = s.routes()
	client := fairshare.Client(r.RemoteAddr)
	for range 2 {
		if err := s.slots.Enter(client); err != nil {
			t.Fatal(err)
		}
	}
	if w := ask(s, r); w.Code != http.StatusTooManyRequests || w.Body.Len() > 0 || w.Header().Get("Retry-After") == "" {
		t.Errorf("with a quarter of the slots taken: %d %q", w.Code, w.Body)
	}
	other := r.Clone(r.Context())
	other.RemoteAddr = "198.51.100.7:443"
	if w := ask(s, other); w.Code != http.StatusOK {
		t.Errorf("another address: %d", w.Code)
	}
	s.slots.Leave(client)
	for range 3 { // each request frees its slot
		if w := ask(s, r); w.Code != http.StatusOK {
			t.Errorf("with a free slot: %d", w.Code)
		}
	}
}
