package webhook_test

import (
	"net/http"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/events/event"
	"github.com/streamgate/streamgate/origin/events/webhook"
)

const day = 24 * time.Hour

// disabled returns a receiver that has answered a paid order with 410, and works again.
func (h *fixture) disabled(types ...model.EventType) *receiver {
	r := newReceiver(h.t, h.clock)
	h.add(r, types...)
	r.set(func(model.Event) int { return http.StatusGone })
	h.happen(model.OrderPaid)
	h.pass(time.Minute)
	r.set(nil)
	return r
}

func (h *fixture) switchOn(r *receiver) {
	h.t.Helper()
	if _, err := h.Change(r.hook.ID, webhook.Change{Enabled: new(true)}); err != nil {
		h.t.Fatal(err)
	}
	h.pass(time.Minute)
}

// assertLost trims the stream, and restarts the webhooks.
func (h *fixture) assertLost(want int) {
	h.t.Helper()
	if err := h.events.Trim(h.t.Context()); err != nil {
		h.t.Fatal(err)
	}

	h.restart(loopback)
	if got := h.Health()[0].Lost.Events; got != want {
		h.t.Errorf("%d events are lost, want %d", got, want)
	}
}

func TestUnsentOrdersOutlastViewersEventsAndAMonth(t *testing.T) {
	h := newFixture(t, loopback)
	r := h.disabled(model.OrderPaid, model.OrderRefunded, model.PassClaimed)
	h.happen(model.OrderRefunded)
	for range 1200 { // several batches, and four times the stream's limit
		h.happen(model.AccessGranted)
	}
	h.happen(model.PassClaimed)
	h.assertLost(0)

	h.pass(40 * day)
	h.assertLost(0)
	h.switchOn(r)
	if len(r.got) != 3 {
		t.Errorf("the receiver has %d events, want 3", len(r.got))
	}

	h.assertLost(0)
	if left, _, err := h.events.After("", event.Filter{}, 10); err != nil || len(left) != 0 {
		t.Errorf("%d events outlast their delivery: %v", len(left), err)
	}
}

func TestUnsentEventsHaveLimitsAndTheirLossIsCounted(t *testing.T) {
	h := newFixture(t, loopback)
	r := h.disabled()
	h.happen(model.AccessGranted)
	for range 6 {
		h.happen(model.OrderRenewed)
	}

	h.pass(31 * day)
	h.assertLost(3) // the viewer's event, and two of seven orders
	h.pass(event.KeepUnsent)
	h.assertLost(8)

	h.switchOn(r)
	h.assertLost(0)
}

func TestEventThatIsGivenUpCountsAsLost(t *testing.T) {
	h := newFixture(t, loopback)
	r := newReceiver(t, h.clock)
	h.add(r)
	r.set(func(e model.Event) int {
		if e.Type == model.OrderPaid {
			return http.StatusBadRequest
		}
		return http.StatusNoContent
	})

	h.happen(model.OrderPaid)
	for range 80 {
		h.happen(model.VideoReady)
		h.pass(time.Hour)
	}
	h.assertLost(1)
}
