package webhook_test

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/events/webhook"
)

// team has Ada, who has made the key "shop".
type team struct{ adaHasLeft, keyIsForgotten atomic.Bool }

func (m *team) Responsible(actor string) string {
	if actor == "key:shop" && !m.keyIsForgotten.Load() {
		return "member:ada"
	}
	return ""
}

func (m *team) May(member, _ string) bool { return member != "member:ada" || !m.adaHasLeft.Load() }

func TestEventsWaitWhileTheMemberIsGoneAndFollowAnAdoption(t *testing.T) {
	h := newFixture(t, loopback)
	signatures := make(chan string, 8)
	s := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { signatures <- r.Header.Get("Webhook-Signature") }))
	defer s.Close()
	hook, first, err := h.Create(webhook.Change{URL: &s.URL, By: webhook.Author{Actor: "key:shop"}})
	if err != nil {
		t.Fatal(err)
	}

	h.team.keyIsForgotten.Store(true)
	h.restart(loopback)
	h.team.adaHasLeft.Store(true)
	h.happen(model.EventTypes[0])
	h.pass(0)
	if d, err := h.Test(t.Context(), hook.ID); err != nil || d.State != webhook.Failed || len(signatures) > 0 {
		t.Fatalf("%d requests; the test: %+v, %v", len(signatures), d, err)
	}
	if _, err := h.Change(hook.ID, webhook.Change{URL: new(s.URL + "/other"), By: webhook.Author{Actor: "admin"}}); fault.KindOf(err) != fault.Conflict {
		t.Errorf("taken over with its old secret: %v", err)
	}

	hook, second, err := h.Adopt(hook.ID, webhook.Author{Actor: "admin"})
	if err != nil || second == first || hook.Suspended || hook.CreatedBy != "admin" {
		t.Fatalf("%+v, %v", hook, err)
	}
	h.pass(0)
	if len(signatures) != 1 || strings.Count(<-signatures, "v1,") != 1 {
		t.Error("want the event that has waited, signed with one secret")
	}
}
