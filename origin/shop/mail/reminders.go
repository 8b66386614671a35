package mail

import (
	"cmp"
	"context"
	"slices"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/due"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

const (
	// remindWithin is how long before the end of a pass its holder is reminded.
	remindWithin = 5 * 24 * time.Hour
	// shortestMembership keeps reminders from rentals and day passes.
	shortestMembership = 14 * 24 * time.Hour
	// Each look reads all expiring passes from the chain. After a failure, the next comes sooner.
	remindEvery, remindAgain = 6 * time.Hour, time.Minute
)

// Endings finds the passes that are about to expire; passes.Holders implements it.
type Endings interface {
	Endings(ctx context.Context, within, lastsAtLeast time.Duration) ([]passes.Ending, error)
}

// RunReminders reminds members, until ctx ends.
func (o *Outbox) RunReminders(ctx context.Context, of Endings) error {
	due.Repeat(ctx, due.Backoff{Min: remindAgain, Max: remindEvery}, nil, func(ctx context.Context) error {
		err := o.Remind(ctx, of)
		if err != nil && ctx.Err() == nil {
			o.cfg.Log.Warn("members not reminded yet", zap.Error(err))
		}
		return err
	})
	return nil
}

// Remind writes to the holders of passes that end soon and do not renew themselves, once for each end.
func (o *Outbox) Remind(ctx context.Context, of Endings) error {
	if !o.IsOn() {
		return nil
	}

	endings, unread := of.Endings(ctx, remindWithin, shortestMembership)
	endings = slices.DeleteFunc(endings, func(e passes.Ending) bool {
		order, found := o.cfg.Buyers.Purchase(e.Order)
		return !found || o.needsNoReminder(order)
	})
	o.mu.Lock()
	defer o.mu.Unlock()
	var added []entry
	for _, ending := range endings {
		e := newEntry(reminderKind, ending.Order, o.now())
		e.EndsAt = ending.At
		if !o.entries[e.key()].EndsAt.Equal(e.EndsAt) {
			added = append(added, e)
		}
	}
	return cmp.Or(o.store(added...), unread)
}

func (o *Outbox) needsNoReminder(p passes.Purchase) bool {
	m := o.cfg.Membership(p.Order)
	if p.Withheld || p.IsCancelled() || p.Renewing {
		return true
	}
	if m == nil {
		return false
	}
	return m.State == model.MembershipActive || m.Reason == model.ReasonReplaced
}

func (l *letter) writeReminder(p passes.Purchase, endsAt time.Time, m *model.Membership) {
	l.subject = l.say("Your pass ends soon: {pass}", "{pass}", p.PassName)
	l.add("Your pass “{pass}” ends on {time}.", "{pass}", p.PassName, "{time}", l.language.Time(endsAt))

	switch {
	case m != nil && m.Reason != model.ReasonPaymentFailed && m.InvoiceURL != "":
		l.addLink(m.InvoiceURL, "An invoice is waiting for you. To keep watching, pay or confirm it:")
	case m != nil && m.State == model.MembershipPastDue && m.Reason == model.ReasonPaymentFailed && m.PortalURL != "":
		l.addLink(m.PortalURL, "Your last payment failed. To keep watching, update your card:")
	case m != nil && m.State == model.MembershipEnding && m.PortalURL != "":
		l.addLink(m.PortalURL, "Your membership is cancelled, and you will not be charged again. "+
			"If you change your mind, you can continue it here:")
	case m == nil:
		l.add("If you have a subscription for it with one of our shops, there is nothing to do.")
	}

	l.addLink(l.linkOf(p), "This link leads to your videos, and shows how to continue:")
	l.add("This is the only reminder that we send.")
}
