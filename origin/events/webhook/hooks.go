package webhook

import (
	"cmp"
	"context"
	"encoding/json"
	"net/http"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/weburl"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/events/event"
	"github.com/streamgate/streamgate/origin/media/crypt"
)

const (
	maxWebhooks    = 50
	maxDescription = 500
)

// Events reads the stream of events; *event.Stream implements it.
type Events interface {
	After(id string, f event.Filter, limit int) (events []model.Event, next string, err error)
	Get(id string) (model.Event, error)
	Last() string
	Changed() <-chan struct{}
}

// Team knows who may read events; *account.Accounts implements it.
type Team interface {
	// Responsible returns the member who answers for a member or key; empty if there is none.
	Responsible(actor string) string
	// May reports whether a member has a scope now. It is true for the empty member.
	May(member, scope string) bool
}

// Config configures Hooks. DB, Events, Secrets and Team are required.
type Config struct {
	DB      *kv.DB // must sync its writes
	Events  Events
	Secrets *crypt.Sealer
	Team    Team
	// Networks are private networks to which events may be sent.
	Networks []netip.Prefix
	Now      func() time.Time // nil for time.Now
	Log      *zap.Logger
}

// Webhook is a server that gets events.
type Webhook struct {
	ID          string            `json:"id"`
	URL         string            `json:"url"`
	Types       []model.EventType `json:"types"` // empty for all
	Description string            `json:"description,omitempty"`
	Enabled     bool              `json:"enabled"`
	Reason      string            `json:"reason,omitempty"` // why it was switched off
	PublicKey   string            `json:"public_key"`       // for ed25519 signatures
	CreatedAt   time.Time         `json:"created_at"`
	// CreatedBy is who chose its address, or renewed it. It is empty for webhooks of an early release.
	CreatedBy string `json:"created_by,omitempty"`
	// Suspended is true while the member behind CreatedBy may not read its events. It gets none then, and they wait.
	Suspended bool `json:"suspended,omitempty"`
	// ExpiresAt is when the key that made it expires. The webhook is disabled then.
	ExpiresAt time.Time `json:"expires_at,omitzero"`
	// PreviousSecretExpiresAt is until when requests are also signed with a replaced secret.
	PreviousSecretExpiresAt time.Time `json:"previous_secret_expires_at,omitzero"`
}

// Change is what a PATCH changes. Nil fields stay as they are.
type Change struct {
	URL         *string            `json:"url"`
	Types       *[]model.EventType `json:"types"`
	Description *string            `json:"description"`
	Enabled     *bool              `json:"enabled"`
	By          Author             `json:"-"`
}

// Author is who makes a Change. An author who creates, redirects or renews a webhook becomes its maker.
type Author struct {
	Actor     string
	ExpiresAt time.Time // zero for never
	// Allow may refuse the change; nil allows all. For a new webhook, was has no URL.
	Allow func(was, next Webhook) error
}

// Extends reports whether the webhook goes to another address than an earlier version, or gets other events too.
func (w Webhook) Extends(was Webhook) bool {
	added := slices.ContainsFunc(w.Types, func(t model.EventType) bool { return !slices.Contains(was.Types, t) })
	return w.URL != was.URL || len(was.Types) > 0 && (added || len(w.Types) == 0)
}

// Scope returns the least scope that covers the webhook's events. sessions:read covers all.
func (w Webhook) Scope() string {
	aboutViewers := len(w.Types) == 0 || slices.ContainsFunc(w.Types, func(t model.EventType) bool {
		subject, _, _ := strings.Cut(string(t), ".")
		return !slices.Contains([]string{"video", "upload", "gate"}, subject)
	})
	if aboutViewers {
		return account.SessionsRead
	}
	return account.VideosRead
}

func (w Webhook) expired(now time.Time) bool {
	return !w.ExpiresAt.IsZero() && !now.Before(w.ExpiresAt)
}

// outlasts reports whether the first expiry is later than the second. Zero stands for never.
func outlasts(a, b time.Time) bool { return !b.IsZero() && (a.IsZero() || a.After(b)) }

// record is a webhook as stored.
type record struct {
	Webhook
	// Member answers for CreatedBy. It is stored because a webhook outlasts the rotation of its key, and that key's record.
	Member   string           `json:"member,omitempty"`
	Sealed   []byte           `json:"sealed"`                     // its keys
	Replaced []replacedSecret `json:"replaced_secrets,omitempty"` // oldest first
}

// Hooks are the webhooks of an origin. Safe for concurrent use.
type Hooks struct {
	cfg        Config
	hooks      *kv.Bucket // id -> record
	positions  *kv.Bucket // id -> position
	deliveries *kv.Bucket // id, ^number of the event -> Delivery
	client     *http.Client

	mu      sync.Mutex // guards senders
	senders map[string]*sender
	added   chan struct{} // capacity 1
}

// Open opens the webhooks in cfg.DB.
func Open(cfg Config) (*Hooks, error) {
	const op = "origin/events/webhook.Open"
	if cfg.DB == nil || cfg.Events == nil || cfg.Secrets == nil || cfg.Team == nil {
		return nil, fault.New(op, fault.Invalid, "a field of Config is missing")
	}
	if cfg.Now == nil {
		cfg.Now = time.Now
	}
	if cfg.Log == nil {
		cfg.Log = zap.NewNop()
	}
	cfg.Log = cfg.Log.Named("webhook")
	h := &Hooks{cfg: cfg, hooks: cfg.DB.Bucket("webhook"), positions: cfg.DB.Bucket("webhook_position"), deliveries: cfg.DB.Bucket("webhook_delivery"),
		client: newClient(cfg.Networks), senders: map[string]*sender{}, added: make(chan struct{}, 1)}
	err := h.hooks.Scan(nil, nil, func(_, value []byte) (bool, error) {
		var r record
		if err := json.Unmarshal(value, &r); err != nil {
			return false, fault.As(op, fault.Corrupt, err)
		}
		r.Member = cmp.Or(r.Member, cfg.Team.Responsible(r.CreatedBy))
		s, err := h.newSender(r)
		if err != nil {
			return false, err
		}
		h.senders[r.ID] = s
		return true, nil
	})
	return h, fault.Wrap(op, err)
}

// Run sends events until ctx ends.
func (h *Hooks) Run(ctx context.Context) error {
	var tasks sync.WaitGroup
	defer tasks.Wait()
	for {
		h.mu.Lock()
		for _, s := range h.senders {
			if !s.running {
				s.running = true
				tasks.Go(func() { s.run(ctx) })
			}
		}
		h.mu.Unlock()
		select {
		case <-h.added:
		case <-ctx.Done():
			return nil
		}
	}
}

// Create adds a webhook for all events from now on. It returns the secret, which cannot be read again.
func (h *Hooks) Create(c Change) (w Webhook, secret string, err error) {
	const op = "origin/events/webhook.Create"
	k := newKeys()
	r := record{Webhook: Webhook{ID: event.Random(), Enabled: true, PublicKey: k.public(), CreatedAt: h.cfg.Now().UTC().Truncate(time.Millisecond)}}
	if c.URL == nil {
		return w, "", fault.At(op, fault.Invalid, "/url", "missing, want an address such as https://example.com/hooks")
	}
	if err := h.apply(&r, c); err != nil {
		return w, "", err
	}
	r.Sealed = h.cfg.Secrets.Seal(k, "webhook "+r.ID)
	h.mu.Lock()
	defer h.mu.Unlock()
	if len(h.senders) >= maxWebhooks {
		return w, "", fault.New(op, fault.TooMany, "the limit of %d webhooks is reached: delete one", maxWebhooks)
	}
	s := &sender{hooks: h, record: r, keys: k, at: position{After: h.cfg.Events.Last()}, retries: map[string]Delivery{}, wake: make(chan struct{}, 1), gone: make(chan struct{})}
	if err := s.save(); err != nil {
		return w, "", fault.Wrap(op, err)
	}
	h.senders[r.ID] = s
	wake(h.added)
	return r.Webhook, k.secret(), nil
}

// apply changes a record after checking the new values.
func (h *Hooks) apply(r *record, c Change) error {
	const op = "origin/events/webhook.apply"
	was := r.Webhook
	if c.URL != nil {
		address := weburl.Complete(*c.URL)
		if err := h.checkURL(address); err != nil {
			return err
		}
		r.URL = address
	}
	if c.Types != nil {
		for i, t := range *c.Types {
			if !slices.Contains(model.EventTypes, t) {
				return fault.At(op, fault.Invalid, "/types", "no. %d: %.40q is not an event type", i+1, string(t))
			}
		}
		r.Types = slices.Compact(slices.Sorted(slices.Values(*c.Types)))
	}
	if r.Types == nil {
		r.Types = []model.EventType{}
	}
	if c.Description != nil {
		if len(*c.Description) > maxDescription {
			return fault.At(op, fault.Invalid, "/description", "%d bytes, limit %d", len(*c.Description), maxDescription)
		}
		r.Description = *c.Description
	}
	if c.Enabled != nil {
		r.Enabled, r.Reason = *c.Enabled, ""
	}
	switch renewed := c.Enabled != nil && r.Enabled && outlasts(c.By.ExpiresAt, was.ExpiresAt); {
	case r.URL != was.URL || renewed:
		if was.Suspended { // its earlier creator knows the secret
			return errSuspended(was.ID)
		}
		h.assign(r, c.By)
	case r.Extends(was) && outlasts(was.ExpiresAt, c.By.ExpiresAt):
		return fault.At(op, fault.Forbidden, "/types", "this key expires before the webhook, so it cannot add types: use another key, or create another webhook")
	}
	if c.By.Allow != nil {
		return c.By.Allow(was, r.Webhook)
	}
	return nil
}

// assign makes an author the maker of a webhook.
func (h *Hooks) assign(r *record, by Author) {
	r.CreatedBy = by.Actor
	r.ExpiresAt = by.ExpiresAt
	r.Member = h.cfg.Team.Responsible(by.Actor)
	r.Suspended = false
}

func errSuspended(id string) error {
	return fault.New("origin/events/webhook", fault.Conflict,
		"the webhook is suspended, because its creator was removed or demoted: an owner can adopt it (streamgate grant adopt webhook %s)", id)
}

// Change changes a webhook. One that is switched on again goes on where it stopped.
func (h *Hooks) Change(id string, c Change) (Webhook, error) {
	s, err := h.find(id)
	if err != nil {
		return Webhook{}, err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.expire()
	next := s.record
	if err := h.apply(&next, c); err != nil {
		return Webhook{}, err
	}
	old, at := s.record, s.at
	s.record = next
	if next.URL != old.URL || next.Enabled && !old.Enabled {
		s.at.Failures, s.at.PausedUntil, s.at.DownSince, s.at.UpSince = 0, time.Time{}, time.Time{}, h.cfg.Now()
	}
	if c.Enabled != nil && *c.Enabled {
		s.at.Lost = Loss{}
	}
	if err := s.save(); err != nil {
		s.record, s.at = old, at
		return Webhook{}, err
	}
	wake(s.wake)
	return next.Webhook, nil
}

// Delete removes a webhook. Nobody can read its log any more, and the rows expire.
func (h *Hooks) Delete(id string) error {
	const op = "origin/events/webhook.Delete"
	h.mu.Lock()
	defer h.mu.Unlock()
	s := h.senders[id]
	if s == nil {
		return noWebhook(op, id)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	err := h.cfg.DB.Update(func(t *kv.Txn) error {
		if err := t.Delete(h.positions, []byte(id)); err != nil {
			return err
		}
		return t.Delete(h.hooks, []byte(id))
	})
	if err != nil {
		return fault.Wrap(op, err)
	}
	delete(h.senders, id)
	s.deleted = true
	close(s.gone)
	return nil
}

// List returns all webhooks, in no order.
func (h *Hooks) List() []Webhook {
	h.mu.Lock()
	defer h.mu.Unlock()
	out := []Webhook{}
	for _, s := range h.senders {
		out = append(out, s.show())
	}
	return out
}

// Get returns a webhook.
func (h *Hooks) Get(id string) (Webhook, error) {
	s, err := h.find(id)
	if err != nil {
		return Webhook{}, err
	}
	return s.show(), nil
}

func (h *Hooks) find(id string) (*sender, error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if s := h.senders[id]; s != nil {
		return s, nil
	}
	return nil, noWebhook("origin/events/webhook.find", id)
}

func noWebhook(op, id string) error { return fault.New(op, fault.NotFound, "no webhook %.40q", id) }

func wake(c chan struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}
