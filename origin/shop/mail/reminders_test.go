package mail_test

import (
	"context"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

type endings []passes.Ending

func (e endings) Endings(context.Context, time.Duration, time.Duration) ([]passes.Ending, error) {
	return slices.Clone(e), nil
}

func TestAMemberGetsOneReminderForEachEndUnlessThePassRenewsItself(t *testing.T) {
	o := open(t, 100)
	const portal = "https://portal.example"
	memberships := map[string]*model.Membership{
		"renews":   {State: model.MembershipActive, PortalURL: portal},
		"failed":   {State: model.MembershipPastDue, Reason: model.ReasonPaymentFailed, PortalURL: portal},
		"left":     {State: model.MembershipEnding, PortalURL: portal},
		"upgraded": {State: model.MembershipEnding, Reason: model.ReasonReplaced, PortalURL: portal},
	}
	o.cfg.Membership = func(order passes.Order) *model.Membership { return memberships[order.ID] }

	var soon endings
	for _, id := range []string{"renews", "failed", "left", "listed", "upgraded"} {
		number, err := strconv.ParseInt(o.order(id, id+"@yard.example").Token, 10, 64)
		must(t, err)
		soon = append(soon, passes.Ending{Order: passes.OrderRef{Contract: course, Number: number}, At: o.now.Add(96 * time.Hour)})
	}
	for range 3 {
		o.restart()
		must(t, o.Remind(t.Context(), soon))
		if n := o.sendFor(6 * time.Hour); n != 3 {
			t.Fatalf("%d reminders", n)
		}
	}
	says := map[string]string{"failed": "update your card:\nhttps://portal.example", "left": "will not be charged again", "listed": "/claim#"}
	for _, m := range o.box.Messages() {
		id, _, _ := strings.Cut(m.To[0], "@")
		if text := strings.ReplaceAll(m.Text, "\r", ""); says[id] == "" || !strings.Contains(text, says[id]) || !strings.Contains(text, "5 January 2027") {
			t.Errorf("to %s: %s", id, text)
		}
	}

	// A list has renewed one for a month.
	soon[3].At = soon[3].At.AddDate(0, 1, 0)
	must(t, o.Remind(t.Context(), soon))
	if n := o.sendFor(time.Hour); n != 4 {
		t.Errorf("%d reminders after the next end", n)
	}
}
