package checks

import (
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model/check"
	"github.com/streamgate/streamgate/origin/events/webhook"
)

func TestWebhookThatMissesEventsFailsACheck(t *testing.T) {
	on := webhook.Webhook{Enabled: true}
	for name, c := range map[string]struct {
		hook   webhook.Health
		state  check.State
		detail string
	}{
		"working":     {webhook.Health{Webhook: on}, check.OK, ""},
		"disabled":    {webhook.Health{Webhook: webhook.Webhook{Reason: "the receiver answered 410 Gone"}}, check.Failing, "410 Gone"},
		"suspended":   {webhook.Health{Webhook: webhook.Webhook{Enabled: true, Suspended: true}}, check.Failing, "suspended"},
		"recent loss": {webhook.Health{Webhook: on, Lost: webhook.Loss{Events: 2, LastAt: now.Add(-time.Hour)}}, check.Failing, "lost 2 events"},
		"old loss":    {webhook.Health{Webhook: on, Lost: webhook.Loss{Events: 2, LastAt: now.Add(-lossLasts)}}, check.OK, ""},
	} {
		f := healthy()
		f.webhooks = []webhook.Health{c.hook}

		all := f.judge()
		if got := all[len(all)-1]; got.Name != check.Webhooks || got.State != c.state || !strings.Contains(got.Detail, c.detail) {
			t.Errorf("%s: %+v", name, got)
		}
	}
}
