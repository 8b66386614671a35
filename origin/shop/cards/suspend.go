package cards

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/cards/entitlement"
	"github.com/streamgate/streamgate/origin/shop/cards/stripe"
	"github.com/streamgate/streamgate/origin/shop/mail"
)

// This file suspends the payments of members who have nothing to watch. The subscription's metadata says that the pause
// is the origin's and not the seller's, so it is resumed even after a restore.

const (
	suspendedLabel, coveredLabel = keyPrefix + "suspended_at", keyPrefix + "covered_until"
	// gapCheck is how often the videos are looked at, which reads only memory.
	gapCheck = 500 * time.Millisecond
	// resumeNotice is how long before a payment a member learns that it has been moved.
	resumeNotice = 3 * 24 * time.Hour
)

// gaps is what the last look at the videos has found.
type gaps struct {
	at    time.Time                   // by Stripe's clock; zero before the first look
	since map[model.Address]time.Time // for each sold collection that opens nothing, the last look before that
	// unplayable is like since, but a scheduled video does not count. Only this is stored: a restored since could refund
	// every later payment at once.
	unplayable map[model.Address]time.Time
}

// findGaps has the orders reconciled for which a gap has begun or ended.
func (s *Service) findGaps(context.Context) error {
	if !s.hasPolled.Load() { // Stripe's time is not known yet
		return nil
	}

	now := s.now()
	s.mu.Lock()
	was, sold := s.gaps, slices.Collect(maps.Keys(s.sold))
	s.mu.Unlock()

	next := gaps{at: now, since: map[model.Address]time.Time{}, unplayable: map[model.Address]time.Time{}}
	for _, contract := range sold {
		plays, hasAny, err := s.cfg.VideosOf(s.passRefOf(contract))
		if err != nil {
			return err
		}
		if !plays {
			next.unplayable[contract] = earliestOf(was.unplayable[contract], was.at, now)
		}
		if !hasAny {
			next.since[contract] = earliestOf(was.since[contract], was.at, now)
		}
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	if !maps.Equal(was.unplayable, next.unplayable) {
		if err := s.put(unplayableRow, next.unplayable); err != nil {
			return err
		}
	}
	s.gaps = next
	if !was.at.IsZero() && maps.Equal(was.since, next.since) {
		return nil
	}

	for id, o := range s.orders {
		_, isEmpty := next.since[o.Contract]
		isChargedInGap := isEmpty && o.Money.ChargedAt.After(next.unplayable[o.Contract])
		lacksVideos := isEmpty || (o.Subscription.Runs() && s.isStranded(o))
		if isChargedInGap || (lacksVideos && o.Subscription.NeedsSuspending()) || (!lacksVideos && o.Subscription.IsSuspended()) {
			s.rechecks[id] = true
		}
	}
	s.stopper.Wake()
	return nil
}

// earliestOf ignores zero times.
func earliestOf(times ...time.Time) (out time.Time) {
	for _, t := range times {
		if out.IsZero() || (!t.IsZero() && t.Before(out)) {
			out = t
		}
	}
	return out
}

// emptySince returns zero if the pass of an order opens a video.
func (s *Service) emptySince(o order) (_ time.Time, isKnown bool) {
	s.mu.Lock()
	defer s.mu.Unlock()

	since, isEmpty := s.gaps.since[o.Contract]
	if isEmpty {
		since = earliestOf(since, o.Subscription.SuspendedAt) // the gap may have begun before this process
	}
	return since, !s.gaps.at.IsZero()
}

// unplayableSince returns zero if the pass of an order opens a playable video.
func (s *Service) unplayableSince(o order) time.Time {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.gaps.unplayable[o.Contract]
}

// warnOfRefunds gives the team time to announce a cancelled show again.
func (r *reconciliation) warnOfRefunds(o order, at time.Time) {
	if at.IsZero() {
		return
	}
	r.tellTeam(fmt.Sprint("presale ", o.Contract, at.Format(time.DateOnly)), "Buyers will be refunded, unless their pass gets a video", fmt.Sprintf(
		"%s opens no published or scheduled video, and some of its buyers have had nothing to watch since they paid. "+
			"They will be refunded on %s, unless you publish or schedule one.\n\nThe pass:\n%s\n", r.nameOf(o), at.Format(time.DateOnly), r.pageOf(o)))
}

// isStranded reports whether the pass of an order is on a passkey that a change of domain has made useless.
func (s *Service) isStranded(o order) bool {
	if !s.cfg.Passes.Buyers.HasStranded() {
		return false
	}
	pass, _ := s.cfg.Passes.Holders.OfOrder(o.Contract, o.PassOrder)
	return s.cfg.Passes.Buyers.StrandedAt(pass.Wallet) != ""
}

// suspensionStep returns what the subscription of an order needs; nil if nothing.
func (s *Service) suspensionStep(o order) func(context.Context, *stripe.Client, order) error {
	since, isKnown := s.emptySince(o)
	canWatch := since.IsZero() && !s.isStranded(o)
	switch {
	case isKnown && canWatch && o.Subscription.IsSuspended():
		return s.unsuspend
	case isKnown && !canWatch && o.Subscription.NeedsSuspending() && s.willBeCharged(o):
		return s.suspend
	}
	return nil
}

// followGap suspends or resumes the subscriptions of the pass.
func (r *reconciliation) followGap(ctx context.Context) error {
	for _, o := range r.paid[r.passOrder] {
		if r.suspensionStep(o) == nil {
			continue
		}
		if err := r.changeSuspension(ctx, o.ID); err != nil {
			return fault.New("origin/shop/cards", fault.KindOf(err), "the payments of order %s could not be paused or resumed: %s", o.ID, fault.Public(err))
		}
		r.decide(ctx)
	}
	return nil
}

// changeSuspension needs the order's pass to be locked.
func (s *Service) changeSuspension(ctx context.Context, id string) error {
	api, err := s.stripe()
	if err != nil {
		return err
	}
	if err := s.read(ctx, id, ""); err != nil {
		return err
	}

	o, _ := s.orderWith(id)
	step := s.suspensionStep(o)
	if step == nil {
		return nil
	}
	if err := step(ctx, api, o); err != nil {
		return err
	}
	return s.read(ctx, id, "")
}

func (s *Service) suspend(ctx context.Context, api *stripe.Client, o order) error {
	since, _ := s.emptySince(o)
	labels := map[string]string{
		suspendedLabel: strconv.FormatInt(earliestOf(since, api.Now()).Unix(), 10),
		coveredLabel:   strconv.FormatInt(o.Subscription.End(api.Now()).Unix(), 10),
	}
	return api.PauseCollection(ctx, o.Subscription.ID, labels)
}

// unsuspend begins a new period if the present one was not charged. Otherwise a gap of a day could give a year away.
func (s *Service) unsuspend(ctx context.Context, api *stripe.Client, o order) error {
	sub := o.Subscription
	var movedTo time.Time
	if sub.HasSkippedPayment() {
		movedTo = api.Now().Add(resumeNotice)
	}

	if o.isGapWorthTelling(api.Now()) || !movedTo.IsZero() {
		news := mail.News{Kind: mail.Resumed, At: sub.SuspendedAt, NextAt: cmp.Or(movedTo, sub.PeriodEnd)}
		if err := s.sendNews(o, news); err != nil {
			return err
		}
	}
	return api.ResumeCollection(ctx, sub.ID, movedTo, map[string]string{suspendedLabel: "", coveredLabel: ""})
}

func (o order) isGapWorthTelling(now time.Time) bool {
	sub := o.Subscription
	return sub.IsSuspended() && !sub.IsEnding && now.Sub(sub.SuspendedAt) >= entitlement.GapTolerance
}

// upholdSuspension tells of one that has lasted, and voids the invoices from before it, which Stripe would still collect.
func (r *reconciliation) upholdSuspension(ctx context.Context, o order) error {
	if !o.isGapWorthTelling(r.decidedAt) || r.suspensionStep(o) != nil {
		return nil
	}
	if bill := o.Subscription.Bill; bill != "" && bill != entitlement.Waived {
		r.voidUnpaidInvoices(ctx, o)
	}

	if since, _ := r.emptySince(o); !since.IsZero() {
		r.tellTeam(fmt.Sprint("gap ", o.Contract, since.Format(time.DateOnly)), "Members are not charged, because their pass opens no video",
			fmt.Sprintf("%s opens no published or scheduled video, so its members pay nothing. They have been told. "+
				"Payments resume by themselves once it opens one.\n\nThe pass:\n%s\n", r.nameOf(o), r.pageOf(o)))
	}
	return r.sendNews(o, mail.News{Kind: mail.Suspended, At: o.Subscription.SuspendedAt})
}

// timeOfLabel returns zero if the metadata has no such time.
func timeOfLabel(metadata map[string]string, key string) time.Time {
	seconds, _ := strconv.ParseInt(metadata[key], 10, 64) // 0 stands for none
	return stripe.Time(seconds).UTC()
}
