package acme

import (
	"context"
	"crypto/x509"
	"time"

	"github.com/cenkalti/backoff/v7"
	"go.uber.org/zap"
)

const (
	// Pauses after failed orders: a minute, then three times as long each time. Authorities allow
	// few failures an hour; Let's Encrypt allows five for a name.
	firstRetry, retryFactor, lastRetry = time.Minute, 3, 6 * time.Hour
	// limitedRetry is the shortest pause after the authority has said that a limit is reached.
	limitedRetry = time.Hour
	// While a name is new, its records may arrive at any moment. So the first day's pauses are at most eagerRetry.
	eagerRetry, eagerOrders = 15 * time.Minute, 100
	// maxRest bounds the pause between two certificates, see Renewer.order.
	maxRest = 24 * time.Hour
)

// schedule is what Run has planned.
type schedule struct {
	renewal renewal
	rest    time.Time // no order before
	fresh   time.Time // no renewal before
	revoke  time.Time // no revocation before
	wake    time.Time // when there is something to do

	failures int // orders in a row that failed
	pauses   *backoff.ExponentialBackOff
	// onlyOptional says that those orders were only to add optional names, so they do not hold up a renewal.
	onlyOptional bool
}

func (s *schedule) forgetFailures() {
	s.failures, s.onlyOptional = 0, false
	s.pauses.Reset()
}

// Run gets a certificate if there is none, and renews it until ctx ends.
func (k *Renewer) Run(ctx context.Context) error {
	s := &schedule{pauses: &backoff.ExponentialBackOff{InitialInterval: firstRetry, Multiplier: retryFactor, MaxInterval: lastRetry, RandomizationFactor: 0.2}}
	s.pauses.Reset()
	var asked chan<- error // by Replace, which waits for the outcome
	for {
		err := k.step(ctx, s)
		if asked != nil {
			asked <- err
			asked = nil
		}
		pause := time.NewTimer(time.Until(s.wake))
		select {
		case <-ctx.Done():
		case done := <-k.replace:
			asked, s.rest, s.revoke = done, time.Time{}, time.Time{}
		case <-pause.C:
		}
		pause.Stop()
		if ctx.Err() != nil {
			return nil
		}
	}
}

// Replace gets a certificate with a new key and then revokes the one in use, because others may know
// its key. Listeners use the new one before the old one is revoked. If Replace fails, the Renewer
// goes on trying, also after a restart.
func (k *Renewer) Replace(ctx context.Context) error {
	if err := k.condemn(k.Current()); err != nil {
		return err
	}
	return k.RunNow(ctx)
}

// Retire revokes the certificate in use and gets no other, because this node was removed from the
// cluster. If the authority does not answer, the Renewer goes on trying.
func (k *Renewer) Retire(ctx context.Context) error {
	k.retired.Store(true)
	if err := k.condemn(k.Current()); err != nil {
		return err
	}
	return k.RunNow(ctx)
}

// RunNow ends the pause after a failed order, lets Run do what is due, and returns the outcome.
func (k *Renewer) RunNow(ctx context.Context) error {
	done := make(chan error, 1)
	select {
	case k.replace <- done:
	case <-ctx.Done():
		return ctx.Err()
	}
	select {
	case err := <-done:
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
}

// step does what is due, and sets s.wake.
func (k *Renewer) step(ctx context.Context, s *schedule) error {
	if k.retired.Load() {
		s.wake = time.Now().Add(maxRest)
		return k.revokeCondemned(ctx, s)
	}
	leaf := k.Current()
	if leaf != nil && !time.Now().Before(s.renewal.ask) {
		s.renewal = k.planRenewal(ctx, leaf, s.renewal)
	}
	if !time.Now().Before(k.nextOrder(s)) {
		if err := k.order(ctx, s); err != nil {
			s.wake = k.nextOrder(s)
			return err
		}
		if k.Current() != leaf {
			s.renewal = k.planRenewal(ctx, k.Current(), renewal{})
		}
	}

	s.wake = k.nextOrder(s)
	if k.Current() != nil && s.renewal.ask.Before(s.wake) {
		s.wake = s.renewal.ask
	}
	return k.revokeCondemned(ctx, s)
}

// renewalDue returns when the certificate in use is to be replaced, even by one with the same names.
func (k *Renewer) renewalDue(s *schedule) time.Time {
	if leaf := k.Current(); leaf == nil || k.isCondemned(leaf) {
		return time.Time{}
	}
	return later(s.renewal.at, s.fresh)
}

func (k *Renewer) nextOrder(s *schedule) time.Time {
	due := k.renewalDue(s)
	switch {
	case s.onlyOptional && due.Before(s.rest):
		return due
	case !Covers(k.Current(), k.allNames()...):
		return s.rest
	}
	return later(due, s.rest)
}

// order gets a certificate, and decides when the next order may follow. Missing optional names are no error.
func (k *Renewer) order(ctx context.Context, s *schedule) error {
	isDue := !time.Now().Before(k.renewalDue(s))
	if isDue && s.onlyOptional {
		s.forgetFailures()
	}

	leaf, err := k.obtainMost(isDue, func(names []string) (*x509.Certificate, error) { return k.obtain(ctx, names, s.failures) })
	if leaf != nil && leaf != k.Current() {
		// If the authority wrongly says that each new certificate has to be renewed at once, this
		// pause keeps the node below its limits.
		s.fresh = time.Now().Add(min(life(leaf)/10, maxRest))
		k.set(leaf, nil)
		k.metrics.orders.WithLabelValues("issued").Inc()
		k.Log.Info("certificate issued", zap.Strings("names", leaf.DNSNames), zap.Time("expires", leaf.NotAfter))
	}

	if err == nil {
		s.rest = s.fresh
		s.forgetFailures()
	} else if ctx.Err() == nil {
		k.noteFailure(s, err)
	}

	if leaf != nil {
		return nil
	}
	return err
}

func (k *Renewer) noteFailure(s *schedule, err error) {
	s.failures++
	pause := s.pauses.NextBackOff()
	awaitsRecords := k.Relay != nil && !Covers(k.Current(), k.allNames()...)
	// A site that is restored from an old backup gets its records only when it runs, and is down until then.
	hasExpired := k.Current() != nil && time.Now().After(k.Current().NotAfter)
	if (awaitsRecords || hasExpired) && s.failures <= eagerOrders {
		pause = min(pause, eagerRetry)
	}
	if isLimit(err) {
		pause = max(pause, limitedRetry)
	}
	s.rest = time.Now().Add(pause)
	s.onlyOptional = Covers(k.Current(), k.Names...) && time.Now().Before(k.renewalDue(s))

	t := k.explain(err)
	t.Retry, t.OnlyOptional = s.rest, s.onlyOptional
	k.set(k.Current(), &t)
	k.metrics.orders.WithLabelValues("failed").Inc()
	k.Log.Warn("no certificate from the authority", zap.String("reason", t.Says), zap.String("fix", t.Fix), zap.Time("retry", s.rest), zap.Error(err))
}

// Current returns the certificate in File, nil if there is none.
func (k *Renewer) Current() *x509.Certificate {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.leaf
}

func (k *Renewer) set(leaf *x509.Certificate, t *Failure) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.leaf, k.trouble = leaf, t
}

func life(leaf *x509.Certificate) time.Duration { return leaf.NotAfter.Sub(leaf.NotBefore) }

func later(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}
