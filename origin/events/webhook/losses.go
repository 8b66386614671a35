package webhook

import (
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/events/event"
)

// Loss counts the events that a webhook has not received and will not be sent, since it was last switched on.
type Loss struct {
	Events int       `json:"events"`
	LastAt time.Time `json:"last_at"`
}

// Health is what the site's checks need to know about a webhook.
type Health struct {
	Webhook
	Lost Loss
}

// Health returns that of all webhooks, in no order.
func (h *Hooks) Health() (all []Health) {
	h.each(func(s *sender) {
		s.expire()
		all = append(all, Health{s.record.Webhook, s.at.Lost})
	})
	return all
}

// IsUnsent reports whether any webhook still waits for an event, even one that is disabled.
func (h *Hooks) IsUnsent(e model.Event) (is bool) {
	h.each(func(s *sender) { is = is || s.awaits(e) })
	return is
}

// NoteExpiring records the losses of webhooks that still wait for events which are being deleted.
func (h *Hooks) NoteExpiring(events []model.Event) {
	h.each(func(s *sender) {
		before := s.at.Lost.Events
		for _, e := range events {
			if s.awaits(e) {
				s.noteLoss()
			}
		}
		if s.at.Lost.Events == before {
			return
		}

		if err := s.save(); err != nil { // the deletion goes on, because it may be what frees the disk
			h.cfg.Log.Warn("loss of events not stored", zap.String("webhook", s.record.ID), zap.Error(err))
		}
	})
}

// each calls visit with every sender, and holds that sender's lock meanwhile.
func (h *Hooks) each(visit func(*sender)) {
	h.mu.Lock()
	defer h.mu.Unlock()

	for _, s := range h.senders {
		s.mu.Lock()
		visit(s)
		s.mu.Unlock()
	}
}

// awaits needs s.mu.
func (s *sender) awaits(e model.Event) bool {
	_, isRetried := s.retries[e.ID]
	isAhead := e.ID > s.at.After && event.Filter{Types: s.record.Types}.Matches(e)
	return isRetried || isAhead
}

// noteLoss needs s.mu.
func (s *sender) noteLoss() {
	s.at.Lost = Loss{Events: s.at.Lost.Events + 1, LastAt: s.hooks.cfg.Now()}
}
