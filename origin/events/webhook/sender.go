package webhook

import (
	"cmp"
	"context"
	"encoding/json"
	"math/rand/v2"
	"net/http"
	"slices"
	"sync"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/events/event"
)

const (
	// together is how many requests to a receiver are under way at once.
	together = 8
	// maxRetries is how many refused events of a webhook are sent again. Above it, later ones wait.
	maxRetries = 10_000
	// tolerated is how many requests in a row may fail before the receiver counts as down. Then it gets one
	// request at a time, after a pause.
	tolerated            = 3
	firstPause, maxPause = 5 * time.Second, 15 * time.Minute
	// giveUp is how long an event is sent again, and how long a receiver may be down before its webhook is
	// switched off.
	giveUp = 72 * time.Hour
)

// schedule has the pauses between the attempts to deliver an event. The last one repeats until giveUp.
var schedule = []time.Duration{5 * time.Second, 5 * time.Minute, 30 * time.Minute, 2 * time.Hour, 5 * time.Hour, 10 * time.Hour, 14 * time.Hour, 20 * time.Hour, 20 * time.Hour}

// jittered returns a pause that differs by up to a tenth, so that requests after an outage do not all come at once.
func jittered(d time.Duration) time.Duration {
	return time.Duration(float64(d) * (0.9 + rand.Float64()/5))
}

// position is how far a webhook is.
type position struct {
	After       string    `json:"after"` // id of the last event that was sent at least once
	Failures    int       `json:"failures,omitempty"`
	PausedUntil time.Time `json:"paused_until,omitzero"`
	DownSince   time.Time `json:"down_since,omitzero"`
	UpSince     time.Time `json:"up_since,omitzero"` // what failed before is sent again at once
	Lost        Loss      `json:"lost,omitzero"`
}

// sender sends the events of one webhook.
type sender struct {
	hooks *Hooks
	wake  chan struct{} // capacity 1
	gone  chan struct{} // closed when the webhook is deleted

	running bool // guarded by Hooks.mu

	mu      sync.Mutex // guards the rest; not held during requests
	record  record
	keys    keys
	at      position
	retries map[string]Delivery // events to send again, by id
	deleted bool
}

func (h *Hooks) newSender(r record) (*sender, error) {
	const op = "origin/events/webhook.newSender"
	s := &sender{hooks: h, record: r, retries: map[string]Delivery{}, wake: make(chan struct{}, 1), gone: make(chan struct{})}
	var err error
	if s.keys, err = h.cfg.Secrets.Open(r.Sealed, "webhook "+r.ID); err != nil {
		return nil, fault.Wrap(op, err)
	}
	raw, err := h.positions.Get([]byte(r.ID))
	if err == nil {
		err = fault.As(op, fault.Corrupt, json.Unmarshal(raw, &s.at))
	}
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	err = h.deliveries.Scan(logPrefix(r.ID), nil, func(_, value []byte) (bool, error) {
		var d Delivery
		if err := json.Unmarshal(value, &d); err != nil {
			return false, fault.As(op, fault.Corrupt, err)
		}
		if d.State == Retrying {
			s.retries[d.ID] = d
		}
		return true, nil
	})
	return s, fault.Wrap(op, err)
}

func (s *sender) show() Webhook {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.expire()
	return s.record.Webhook
}

// expire disables the webhook if its time is up, drops replaced secrets whose time is, and suspends it while its member
// may not read its events. The next save stores that. The caller holds s.mu.
func (s *sender) expire() {
	r, now := &s.record, s.hooks.cfg.Now()
	r.Suspended = !s.hooks.cfg.Team.May(r.Member, r.Scope())
	if r.Enabled && r.expired(now) {
		r.Enabled, r.Reason = false, "the API key that created it has expired"
	}
	for len(r.Replaced) > 0 && !now.Before(r.Replaced[0].Until) {
		r.Replaced = r.Replaced[1:]
	}
	if len(r.Replaced) == 0 {
		r.PreviousSecretExpiresAt = time.Time{}
	}
}

// save stores the webhook and deliveries that have changed. The caller holds s.mu, or is the only one
// that knows s.
func (s *sender) save(changed ...Delivery) error {
	if s.deleted {
		return nil // a request was under way
	}
	return s.hooks.cfg.DB.Update(func(t *kv.Txn) error {
		for bucket, v := range map[*kv.Bucket]any{s.hooks.hooks: s.record, s.hooks.positions: s.at} {
			raw, err := json.Marshal(v)
			if err != nil {
				return err
			}
			if err := t.Put(bucket, []byte(s.record.ID), raw); err != nil {
				return err
			}
		}
		for _, d := range changed {
			if err := s.hooks.putDelivery(t, s.record.ID, d); err != nil {
				return err
			}
		}
		return nil
	})
}

// run sends until ctx ends or the webhook is deleted.
func (s *sender) run(ctx context.Context) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	for {
		changed := s.hooks.cfg.Events.Changed()
		next, err := s.work(ctx)
		if err != nil && ctx.Err() == nil {
			s.hooks.cfg.Log.Error("webhook waits", zap.String("webhook", s.show().ID), zap.Error(err))
			next = s.hooks.cfg.Now().Add(firstPause)
		}
		var due <-chan time.Time
		if !next.IsZero() {
			due = time.After(next.Sub(s.hooks.cfg.Now()))
			if next.After(s.hooks.cfg.Now()) && !s.idle() {
				changed = nil // new events do not shorten the pause
			}
		}
		select {
		case <-changed:
		case <-due:
		case <-s.wake:
		case <-s.gone:
			return
		case <-ctx.Done():
			return
		}
	}
}

// idle reports whether a new event is sent at once.
func (s *sender) idle() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return !s.hooks.cfg.Now().Before(s.at.PausedUntil)
}

// work sends up to `together` events that are due. It returns when there is more to do, the zero time
// if only a new event makes a difference.
func (s *sender) work(ctx context.Context) (next time.Time, err error) {
	now := s.hooks.cfg.Now()
	s.mu.Lock()
	s.expire()
	at, on, room := s.at, s.record.Enabled && !s.record.Suspended, maxRetries-len(s.retries)
	filter := event.Filter{Types: s.record.Types}
	due, later := s.due(now)
	s.mu.Unlock()
	switch {
	case !on:
		return time.Time{}, nil
	case now.Before(at.PausedUntil):
		return at.PausedUntil, nil
	}
	limit := together
	if at.Failures >= tolerated {
		limit = 1
	}
	// New events come first: one that the receiver always refuses must not keep others back.
	after := at.After
	var fresh []model.Event
	if room >= together {
		if fresh, after, err = s.hooks.cfg.Events.After(at.After, filter, limit); err != nil {
			return now, err
		}
	}
	attempts := make([]Delivery, 0, limit)
	for _, e := range fresh {
		attempts = append(attempts, Delivery{ID: e.ID, Type: e.Type, Video: e.Video, FirstAt: now})
	}
	for _, d := range due[:min(len(due), limit-len(fresh))] {
		e, gerr := s.hooks.cfg.Events.Get(d.ID)
		if gerr != nil {
			e = model.Event{} // too old: this attempt fails for good
		}
		fresh, attempts = append(fresh, e), append(attempts, d)
	}
	if len(attempts) == 0 {
		if after == at.After {
			return later, nil
		}
		s.mu.Lock() // events of other types
		defer s.mu.Unlock()
		s.at.After = after
		return now, s.save()
	}
	results := make([]result, len(attempts))
	var requests sync.WaitGroup
	for i := range attempts {
		requests.Go(func() { results[i] = s.attempt(ctx, fresh[i]) })
	}
	requests.Wait()
	if ctx.Err() != nil {
		return now, ctx.Err() // unknown results: these events are sent again, with the same ids
	}
	return now, s.settle(after, attempts, results)
}

// due returns the events to send again now, the oldest first, and when the next one is due. The caller holds s.mu.
func (s *sender) due(now time.Time) (due []Delivery, later time.Time) {
	for _, d := range s.retries {
		switch {
		case !d.NextAt.After(now) || d.LastAt.Before(s.at.UpSince):
			due = append(due, d)
		case later.IsZero() || d.NextAt.Before(later):
			later = d.NextAt
		}
	}
	slices.SortFunc(due, func(a, b Delivery) int { return cmp.Compare(a.ID, b.ID) })
	return due, later
}

// settle records the results of requests. After is the new position.
func (s *sender) settle(after string, attempts []Delivery, results []result) error {
	now := s.hooks.cfg.Now()
	s.mu.Lock()
	defer s.mu.Unlock()
	s.at.After = after
	failed, wait, down := 0, time.Duration(0), s.at.Failures >= tolerated
	off := "" // why the webhook is switched off
	for i := range attempts {
		d, r := &attempts[i], results[i]
		d.record(r, now, down)
		if d.State == Retrying {
			s.retries[d.ID] = *d
		} else {
			delete(s.retries, d.ID)
		}
		if d.State == Failed && !r.missing { // a missing event was erased, or counted when it expired
			s.noteLoss()
		}
		if !r.ok() {
			failed, wait = failed+1, max(wait, r.retryAfter)
		}
		if r.status == http.StatusGone {
			off = "the receiver answered 410 Gone"
		}
	}
	if failed < len(attempts) {
		if s.at.Failures >= tolerated {
			s.at.UpSince = now
		}
		s.at.Failures, s.at.DownSince, s.at.PausedUntil = 0, time.Time{}, time.Time{}
	} else {
		if s.at.Failures == 0 {
			s.at.DownSince = now
		}
		s.at.Failures += failed
		if over := s.at.Failures - tolerated; over >= 0 {
			s.at.PausedUntil = now.Add(max(wait, jittered(min(firstPause<<min(over, 20), maxPause))))
		}
		if now.Sub(s.at.DownSince) > giveUp && off == "" {
			off = "no request has succeeded for three days. The last one: " + attempts[0].Error
		}
	}
	if off != "" && s.record.Enabled { // its owner may have switched it off during the requests
		s.record.Enabled, s.record.Reason = false, off
		s.hooks.cfg.Log.Warn("webhook disabled", zap.String("webhook", s.record.ID), zap.String("reason", off))
	}
	return s.save(attempts...)
}
