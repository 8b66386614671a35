package server_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// keyWindows changes the video to the given number of key windows, each with the given playing
// time.
func (h *harness) keyWindows(n int, each time.Duration) {
	h.changeVideo(func(v *model.PublicVideo) { v.Manifest.KeyWindows, v.Manifest.Duration = n, time.Duration(n)*each })
}

func TestEarlyKeyIsHeldAndThenSent(t *testing.T) {
	h := start(t)
	h.keyWindows(30, time.Second)
	c := h.client("h3")
	held := func() bool {
		return h.metric(`streamgate_edge_requests_total{object="key",outcome="held",proto="h3"}`) > 0
	}
	for w := 0; w < 6 || !held(); w++ { // on a busy machine, keys may be due when they are requested
		got := h.do(c, "GET", play(fmt.Sprintf("key/%d", w)), "")
		if got.status != 200 || got.body != strings.Repeat(string(rune(w)), 16) || got.header.Get("Cache-Control") != "no-store" {
			t.Fatalf("window %d: status %d, %q", w, got.status, got.body)
		}
	}
}

func TestServerTimingShowsTheTimeOfAKey(t *testing.T) {
	h := start(t)
	got := h.do(h.client("h3"), "GET", play("key/0"), "")
	var decide, key float64
	timing := strings.Join(got.header.Values("Server-Timing"), ", ")
	if _, err := fmt.Sscanf(timing, "decide;dur=%f, key;dur=%f", &decide, &key); err != nil || key < decide {
		t.Errorf("status %d, Server-Timing %q: %v", got.status, timing, err)
	}
}

func TestKeyFarAheadIsRefused(t *testing.T) {
	h := start(t)
	h.keyWindows(1000, 72*time.Second)
	c := h.client("h3")
	const far = 40
	var got response
	for w := range far {
		timeout := 50 * time.Millisecond // so that the client does not wait for held keys
		if w == far-1 {
			timeout = testTimeout // on a busy machine, the refusal takes longer
		}
		ctx, cancel := context.WithTimeout(t.Context(), timeout)
		got, _ = h.try(ctx, c, "GET", play(fmt.Sprintf("key/%d", w)), "")
		cancel()
		if got.status == 429 {
			break
		}
	}
	if got.status != 429 || got.header.Get("Retry-After") == "" {
		t.Errorf("status %d", got.status)
	}
}

func TestLostRightEndsTheWaitForAKey(t *testing.T) {
	h := start(t)
	c := h.client("h2")
	for w := range 4 {
		if got := h.do(c, "GET", play(fmt.Sprintf("key/%d", w)), ""); got.status != 200 {
			t.Fatalf("window %d: status %d", w, got.status)
		}
	}
	ended := make(chan error, 1)
	go func() {
		_, err := h.try(t.Context(), c, "GET", play("key/9"), "")
		ended <- err
	}()
	select {
	case err := <-ended:
		t.Fatalf("the key was not held: %v", err)
	case <-time.After(100 * time.Millisecond): // it would be held for seconds
	}
	h.revoke()
	select {
	case err := <-ended:
		if err == nil {
			t.Fatal("the request was answered")
		}
	case <-time.After(testTimeout):
		t.Fatal("the request was not cut")
	}
}

// Otherwise, a viewer could open one session after another to get all keys of a video at once.
func TestSessionsOfAWalletShareALimitOfKeys(t *testing.T) {
	h := start(t)
	h.keyWindows(1000, 12*time.Minute) // the next keys would be due in minutes, so no request is held
	c := h.client("h3")
	given, refused := 0, false
	for i := range 20 {
		for w := 4 * i; w < 4*i+4 && !refused; w++ {
			got := h.do(c, "GET", play(fmt.Sprintf("key/%d", w)), "")
			refused = got.status == 429 && got.header.Get("Retry-After") != ""
			if got.status == 200 {
				given++
			}
		}
		h.newSession()
	}
	if !refused || given != 24 {
		t.Fatalf("20 sessions got %d keys, refused: %v", given, refused)
	}
	// A reloaded page gets the keys that the wallet already has.
	for w := range 3 {
		if got := h.do(c, "GET", play(fmt.Sprintf("key/%d", w)), ""); got.status != 200 {
			t.Errorf("window %d again: status %d", w, got.status)
		}
	}
}

func TestUrgentAndPublicKeysAreNotHeld(t *testing.T) {
	for name, tc := range map[string]struct {
		query  string
		public bool
		keys   int
	}{"urgent": {"?urgent", false, 16}, "public": {"", true, 40}} {
		t.Run(name, func(t *testing.T) {
			h := start(t)
			h.keyWindows(100, 50*time.Second)
			grant := *h.grant.Load()
			grant.Public = tc.public
			h.grant.Store(&grant)

			c := h.client("h2")
			for w := range tc.keys {
				got := h.do(c, "GET", play(fmt.Sprintf("key/%d%s", w, tc.query)), "")
				held := h.metric(`streamgate_edge_requests_total{object="key",outcome="held",proto="h2"}`)
				if got.status != 200 || held > 0 {
					t.Fatalf("window %d: status %d, %v held", w, got.status, held)
				}
			}
		})
	}
}
