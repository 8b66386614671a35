// Package fakestripe stands in for Stripe in the demo and in tests. It has one account, with Checkout, refunds, disputes,
// subscriptions, a customer portal, events and signed webhooks, and a clock that can be moved. No money is paid.
//
// It follows Stripe's documentation and knows only the calls that origin/shop/cards makes. `make test-cards` compares
// their requests and its answers with Stripe's published schema.
package fakestripe

import (
	"bytes"
	"context"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"slices"
	"strings"
	"sync"
	"time"
)

// Key is a key that works. So does any other test key.
const Key = "rk_test_demo"

const (
	// maxSessions limits the state, which is all in memory.
	maxSessions = 20_000
	eventsKept  = 30 * 24 * time.Hour
	// maxQueued limits the webhooks that wait for Run. Further ones are lost, as Stripe's may be.
	maxQueued = 10_000
)

// Config configures a Server. Only URL is required.
type Config struct {
	URL    string       // its own address
	Client *http.Client // for webhooks
	Hosts  []string     // to which webhooks may go, besides this machine
	File   string       // keeps the state from one run to the next
	Live   bool         // it takes live keys instead of test keys
	// Skipping is called before a button moves the clock, so that a chain's can follow.
	Skipping func(ctx context.Context, to time.Time) error
}

// Server is the stand-in. Safe for concurrent use.
type Server struct {
	cfg    Config
	queued chan Event

	mu sync.Mutex // guards the rest
	state
	replies map[string]reply // by Idempotency-Key
}

// state has the oldest of everything first.
type state struct {
	Ahead         time.Duration // of the real time
	Settings      Settings
	Portals       []string
	Products      map[string]string // the names of those that were made by themselves, by id
	Sessions      []*session
	Payments      []*Payment
	Subscriptions []*Subscription
	Invoices      []*Invoice
	Endpoints     []*endpoint
	Events        []Event
}

// Event is what a webhook gets.
type Event struct {
	ID, Type string
	Created  time.Time
	Body     json.RawMessage
}

// New reads Config.File, if that exists.
func New(cfg Config) (*Server, error) {
	s := &Server{cfg: cfg, queued: make(chan Event, maxQueued), replies: map[string]reply{}}
	raw, err := os.ReadFile(cfg.File)
	if cfg.File == "" || errors.Is(err, fs.ErrNotExist) {
		return s, nil
	}
	if err != nil {
		return nil, err
	}
	return s, s.load(raw)
}

// change runs fn with the lock, and saves the state.
func (s *Server) change(fn func() error) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.catchUp()
	if err := fn(); err != nil || s.cfg.File == "" {
		return err
	}
	raw, _ := json.Marshal(s.state) // cannot fail
	if err := os.WriteFile(s.cfg.File+".new", raw, 0o600); err != nil {
		return err
	}
	return os.Rename(s.cfg.File+".new", s.cfg.File)
}

func (s *Server) now() time.Time { return time.Now().Add(s.Ahead).UTC().Truncate(time.Second) }

// Now returns the time by its clock.
func (s *Server) Now() time.Time {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.now()
}

// Advance moves the clock. Sessions expire and subscriptions are billed as that time passes.
func (s *Server) Advance(by time.Duration) error {
	return s.change(func() error {
		for ; by > 0; by -= time.Hour {
			s.Ahead += min(by, time.Hour)
			s.catchUp()
		}
		return nil
	})
}

// ResetClock goes back to the real time, and returns how far ahead it was. A test with simulated time then sleeps that long.
func (s *Server) ResetClock() (ahead time.Duration) {
	s.mu.Lock()
	defer s.mu.Unlock()
	ahead, s.Ahead = s.Ahead, 0
	return ahead
}

// catchUp does what is due. Needs s.mu.
func (s *Server) catchUp() {
	now := s.now()
	for _, one := range s.Sessions {
		if one.Status == "open" && !one.ExpiresAt.After(now) {
			one.Status = "expired"
		}
	}
	for _, sub := range s.Subscriptions {
		s.bill(sub, now)
	}
	if len(s.Events) > 0 && now.Sub(s.Events[0].Created) > eventsKept {
		s.Events = slices.DeleteFunc(s.Events, func(e Event) bool { return now.Sub(e.Created) > eventsKept })
	}
}

func newID(prefix string) string { return prefix + "_" + strings.ToLower(rand.Text()) }

// find returns nil if nothing matches.
func find[T any](all []*T, matches func(*T) bool) *T {
	if i := slices.IndexFunc(all, matches); i >= 0 {
		return all[i]
	}
	return nil
}

// emit needs s.mu.
func (s *Server) emit(kind string, about object) {
	e := Event{ID: newID("evt"), Type: kind, Created: s.now()}
	e.Body, _ = json.Marshal(s.eventObject(e, object{"object": about})) // cannot fail
	s.Events = append(s.Events, e)
	select {
	case s.queued <- e:
	default:
	}
}

// Queued has the events that are to be delivered. A test that reads it instead of calling Run decides their fate.
func (s *Server) Queued() <-chan Event { return s.queued }

// Run delivers each event once, until ctx ends. The origin's poll makes up for a delivery that fails.
func (s *Server) Run(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case e := <-s.queued:
			_ = s.Deliver(ctx, e)
		}
	}
}

// Signature returns the header Stripe-Signature.
func Signature(secret string, at time.Time, body []byte) string {
	mac := hmac.New(sha256.New, []byte(secret))
	fmt.Fprintf(mac, "%d.%s", at.Unix(), body)
	return fmt.Sprintf("t=%d,v1=%x", at.Unix(), mac.Sum(nil))
}

// WebhookSecrets returns the secret of each endpoint, by its URL.
func (s *Server) WebhookSecrets() map[string]string {
	s.mu.Lock()
	defer s.mu.Unlock()
	out := map[string]string{}
	for _, e := range s.Endpoints {
		out[e.URL] = e.Secret
	}
	return out
}

func (s *Server) endpointsFor(kind string) (out []endpoint) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, e := range s.Endpoints {
		if e.wants(kind) {
			out = append(out, *e)
		}
	}
	return out
}

// Deliver sends an event to the endpoints that have enabled it. It signs with the real time, as Stripe does with a test clock.
func (s *Server) Deliver(ctx context.Context, e Event) error {
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	for _, to := range s.endpointsFor(e.Type) {
		req, err := http.NewRequestWithContext(ctx, http.MethodPost, to.URL, bytes.NewReader(e.Body))
		if err != nil {
			return err
		}
		req.Header.Set("Content-Type", "application/json; charset=utf-8")
		req.Header.Set("Stripe-Signature", Signature(to.Secret, time.Now(), e.Body))
		resp, err := s.cfg.Client.Do(req)
		if err != nil {
			return err
		}
		_ = resp.Body.Close()
		if resp.StatusCode >= http.StatusMultipleChoices {
			return fmt.Errorf("the webhook answers %s", resp.Status)
		}
	}
	return nil
}
