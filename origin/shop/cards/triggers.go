package cards

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"go.uber.org/zap"
	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/shop/cards/stripe"
)

// A trigger is the id of something at Stripe whose order must be settled, after one of these.
const aboutSession, aboutSubscription, aboutPayment = "session/", "subscription/", "payment/"

const (
	// maxTriggers is above what settling all orders takes.
	maxTriggers = 2 * maxOrders
	// triggersPerRound is how many are taken at a time. A round that fails as a whole pauses all.
	triggersPerRound = 32
	// The pause after a failure doubles between these.
	minPause, maxPause = time.Second, 15 * time.Minute
)

// trigger is stored until its order is settled.
type trigger struct {
	backoff
	since   time.Time
	version int // counts the events for it, so that one during a run is not lost
}

// Run follows payments until ctx ends.
func (s *Service) Run(ctx context.Context) error {
	var all sync.WaitGroup
	all.Go(func() { s.runTriggers(ctx) })
	all.Go(func() { s.runPolls(ctx) })
	all.Go(func() { s.runReviews(ctx) })
	all.Go(func() { s.followOrders(ctx) })
	all.Wait()
	return nil
}

// Webhook takes in an event that Stripe has signed. It only stores which order to settle.
func (s *Service) Webhook(signature string, body []byte) error {
	a, _ := s.connected() // without an account, no signature is right
	e, err := stripe.ReadWebhook(a.webhookSecret, signature, body, time.Now())
	if err != nil {
		return err
	}
	return s.takeEvents([]stripe.Event{e})
}

func (s *Service) takeEvents(events []stripe.Event) error {
	var triggers []string
	s.mu.Lock()
	for _, e := range events {
		about := e.Subject()
		// The account may sell other things too, which are not worth a read. A charge does not say what it is for.
		isOurs := about.Metadata[orderLabel] != "" || s.byRef[cmp.Or(about.Session, about.Subscription)] != ""
		switch _, isSeen := s.seen[e.ID]; {
		case isSeen:
		case about.Payment != "":
			triggers = append(triggers, aboutPayment+about.Payment)
		case about.Session != "" && isOurs:
			triggers = append(triggers, aboutSession+about.Session)
		case about.Subscription != "" && isOurs:
			triggers = append(triggers, aboutSubscription+about.Subscription)
		}
	}
	s.mu.Unlock()
	if err := s.addTriggers(triggers...); err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, e := range events {
		if len(s.seen) < maxTriggers { // it only saves reads
			s.seen[e.ID] = e.Created.UTC()
		}
	}
	return nil
}

func (s *Service) addTriggers(all ...string) error {
	const op = "origin/shop/cards.addTriggers"
	if len(all) == 0 {
		return nil
	}
	defer wake(s.wakeWorker)
	s.mu.Lock()
	defer s.mu.Unlock()
	for some := range slices.Chunk(all, rowsPerChange) {
		if len(s.triggers) >= maxTriggers {
			return fault.New(op, fault.TooMany, "%d events from Stripe are waiting", len(s.triggers))
		}
		keys, values := make([][]byte, len(some)), make([][]byte, len(some))
		for i, about := range some {
			keys[i], values[i] = []byte(triggerRows+about), []byte("{}")
		}
		if err := s.rows.PutAll(keys, values); err != nil {
			return fault.Wrap(op, err)
		}
		for _, about := range some {
			t := cmp.Or(s.triggers[about], &trigger{since: time.Now()})
			t.version++
			s.triggers[about] = t
		}
	}
	return nil
}

func (s *Service) runTriggers(ctx context.Context) {
	var outage backoff
	noteCaughtUp := sync.OnceFunc(func() { close(s.caughtUp) })
	for ctx.Err() == nil {
		hasPolled := s.hasPolled.Load() // first, so that its triggers are among those below
		due, next := s.dueTriggers()
		if hasPolled && len(due) == 0 {
			noteCaughtUp()
		}

		var round errgroup.Group
		var failures atomic.Int32
		round.SetLimit(atOnce)
		for about, version := range due {
			round.Go(func() error {
				err := s.finishTrigger(about, version, s.settleAbout(ctx, about))
				if err != nil {
					failures.Add(1)
				}
				return fault.Wrap("origin/shop/cards.settle "+about, err)
			})
		}
		if err := round.Wait(); len(due) > 0 {
			s.noteResult(ctx, "settle", err)
		}
		switch {
		case failures.Load() == triggersPerRound:
			outage.extend(minPause, time.Minute)
			next = outage.nextAt
		case len(due) > 0:
			outage = backoff{}
			continue
		}
		select {
		case <-ctx.Done():
		case <-s.wakeWorker:
		case <-time.After(time.Until(next)):
		}
	}
}

// dueTriggers returns some triggers with their versions. If none is due, next is when one will be.
func (s *Service) dueTriggers() (due map[string]int, next time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	due, now := map[string]int{}, time.Now()
	next = now.Add(maxPause)
	for about, t := range s.triggers {
		switch {
		case s.account == nil || len(due) == triggersPerRound:
			return due, next
		case !t.nextAt.After(now):
			due[about] = t.version
		case t.nextAt.Before(next):
			next = t.nextAt
		}
	}
	return due, next
}

// settleAbout finds the session that a trigger leads to, and settles it.
func (s *Service) settleAbout(ctx context.Context, about string) error {
	api, err := s.stripe()
	if err != nil {
		return err
	}
	_, id, _ := strings.Cut(about, "/")
	s.mu.Lock()
	session := s.orders[s.byRef[id]].Session
	s.mu.Unlock()
	payment, isPayment := strings.CutPrefix(about, aboutPayment)
	switch {
	case session != "":
	case strings.HasPrefix(about, aboutSession):
		session = id
	case isPayment:
		session, err = api.SessionOfPayment(ctx, id)
	default:
		session, err = api.SessionOfSubscription(ctx, id)
	}
	if err != nil || session == "" {
		return err
	}
	if !isPayment {
		payment = ""
	}
	return s.settle(ctx, session, payment)
}

// finishTrigger removes a trigger, or pauses it after a failure.
func (s *Service) finishTrigger(about string, version int, err error) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	t := s.triggers[about]
	if fault.KindOf(err) == fault.NotFound { // it belongs to an account that was connected earlier
		s.cfg.Log.Warn("event dropped, because Stripe does not know its subject", zap.String("subject", about), zap.Error(err))
		err = nil
	}
	if err == nil && t.version == version {
		if err = s.rows.Delete([]byte(triggerRows + about)); err == nil {
			delete(s.triggers, about)
		}
	}
	if err != nil {
		t.extend(minPause, maxPause)
	}
	return err
}
