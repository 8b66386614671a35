package checks

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/model/check"
	"github.com/streamgate/streamgate/internal/model/paystatus"
	"github.com/streamgate/streamgate/origin/events/alert"
	"github.com/streamgate/streamgate/origin/events/webhook"
)

// lossLasts is how long lost events fail the check, unless somebody acknowledges them.
const lossLasts = 7 * 24 * time.Hour

// checkWebhooks returns nothing for a site without webhooks. It names no URL, because those often hold credentials.
func (f facts) checkWebhooks() []alert.Finding {
	if len(f.webhooks) == 0 {
		return nil
	}
	slices.SortFunc(f.webhooks, func(a, b webhook.Health) int { return cmp.Compare(a.ID, b.ID) })

	var problems []problem
	for _, w := range f.webhooks {
		name := "the webhook " + w.ID
		switch {
		case w.Suspended:
			problems = append(problems, problem{name + " is suspended, because its creator was removed or demoted",
				"an owner adopts or deletes it under People in the studio"})
		case !w.Enabled:
			problems = append(problems, problem{fmt.Sprintf("%s is disabled (%s)", name, cmp.Or(w.Reason, "somebody has switched it off")),
				"repair its receiver and switch it on again under People in the studio, or delete it"})
		}

		if f.now.Sub(w.Lost.LastAt) < lossLasts {
			problems = append(problems, problem{
				fmt.Sprintf("%s has lost %s, the last at %s", name, paystatus.Count(w.Lost.Events, "event"), moment(w.Lost.LastAt)),
				"resend its failed deliveries, and compare your records with the orders. This ends after a week, " +
					`or when you send {"enabled": true} to PATCH /v1/webhooks/` + w.ID})
		}
	}

	if len(problems) > 0 {
		return []alert.Finding{finding(check.Webhooks, check.Failing, "a webhook misses events", problems...)}
	}
	return []alert.Finding{ok(check.Webhooks, "webhooks are switched on", "no webhook is disabled or has lost events")}
}
