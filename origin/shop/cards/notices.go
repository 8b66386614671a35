package cards

import (
	"context"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/cards/entitlement"
	"github.com/streamgate/streamgate/origin/shop/mail"
)

// This file tells members in advance that they will be charged: before their trial ends, and once a year.

const (
	yearlyLead = 30 * 24 * time.Hour
	// trialLead is halved for a trial of less than two weeks, so that its notice does not follow right after its start.
	trialLead = 7 * 24 * time.Hour
)

// notice is one that an order is due for, unless it has had one since that time.
type notice struct {
	kind  mail.NewsKind
	since time.Time
}

// noticeAt returns zero if no notice applies.
func (o order) noticeAt(now time.Time, isYearlyOn bool) notice {
	m := o.Subscription.Standing(now)
	isInOrder := m.State == model.MembershipActive && m.PaidUntil.After(now)
	isFirstTrial := o.Trial != "" && o.Subscription.Status == entitlement.Trialing && !o.Subscription.IsRenewal

	var due notice
	switch {
	case !isInOrder || o.isReversed():
	case isFirstTrial:
		due = notice{mail.TrialEnds, m.PaidUntil.Add(-min(trialLead, m.PaidUntil.Sub(o.PaidAt)/2))}
	case !isYearlyOn:
	case o.Every == "year":
		due = notice{mail.YearlyNotice, o.Subscription.PeriodEnd.Add(-yearlyLead)}
	default:
		due = notice{mail.YearlyNotice, lastAnniversary(o.PaidAt, now.Add(yearlyLead)).Add(-yearlyLead)}
	}

	if due.since.Before(o.PaidAt) || due.since.After(now) {
		return notice{}
	}
	return due
}

// lastAnniversary returns start itself during the first year.
func lastAnniversary(start, until time.Time) time.Time {
	years := until.Year() - start.Year()
	if start.AddDate(years, 0, 0).After(until) {
		years--
	}
	return start.AddDate(years, 0, 0)
}

// sendNotices sends those that are due. One that an outage has delayed is sent late, unless its payment is over.
func (s *Service) sendNotices(ctx context.Context) error {
	if !s.sendsMail() || !s.knowsAllOrders() {
		return nil
	}

	now, isYearlyOn := s.now(), s.currentOptions().YearlyNotice
	isDue := func(o order) bool {
		return s.isRenewing(o) && !s.stops[o.ID] && s.noticedAt[o.ID].Before(o.noticeAt(now, isYearlyOn).since)
	}
	for _, o := range s.selectOrders(isDue) {
		if ctx.Err() != nil {
			return nil
		}
		if err := s.sendNotice(o, o.noticeAt(now, isYearlyOn), now); err != nil {
			s.cfg.Log.Warn("notice to a member not sent yet", zap.String("order", o.ID), zap.Error(err))
			return err
		}
	}
	return nil
}

// sendNotice can be repeated after a crash, because the outbox knows the news by its time.
func (s *Service) sendNotice(o order, n notice, now time.Time) error {
	if err := s.sendNews(o, mail.News{Kind: n.kind, At: n.since, NextAt: o.Subscription.PeriodEnd}); err != nil {
		return err
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	if err := s.put(noticeRows+o.ID, now); err != nil {
		return err
	}
	s.noticedAt[o.ID] = now
	return nil
}
