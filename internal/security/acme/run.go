package acme

import (
	"context"
	"crypto/x509"
	"time"

	"github.com/cenkalti/backoff/v5"
	"go.uber.org/zap"
)

const (
	// Pauses after failed orders: a minute, then three times as long each time. Authorities allow
	// few failures an hour; Let's Encrypt allows five for a name.
	firstRetry, retryFactor, lastRetry = time.Minute, 3, 6 * time.Hour
	// limitedRetry is the shortest pause after the authority has said that a limit is reached.
	limitedRetry = time.Hour
	// maxRest bounds the pause between two certificates, see Renewer.order.
	maxRest = 24 * time.Hour
)

// schedule is what Run has planned.
type schedule struct {
	renewal renewal
	rest    time.Time // no order before
	revoke  time.Time // no revocation before
	wake    time.Time // when there is something to do

	failures int // orders in a row that failed
	pauses   *backoff.ExponentialBackOff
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
	if err := k.condemn(k.current()); err != nil {
		return err
	}
	return k.runNow(ctx)
}

// Retire revokes the certificate in use and gets no other, because this node was removed from the
// cluster. If the authority does not answer, the Renewer goes on trying.
func (k *Renewer) Retire(ctx context.Context) error {
	k.retired.Store(true)
	if err := k.condemn(k.current()); err != nil {
		return err
	}
	return k.runNow(ctx)
}

// runNow lets Run do what is due, and returns the outcome.
func (k *Renewer) runNow(ctx context.Context) error {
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
	leaf := k.current()
	if leaf != nil && !time.Now().Before(s.renewal.ask) {
		s.renewal = k.planRenewal(ctx, leaf, s.renewal)
	}
	due := s.renewal.at
	if leaf == nil || !k.covers(leaf) || k.isCondemned(leaf) {
		due = time.Time{}
	}
	if due = later(due, s.rest); !time.Now().Before(due) {
		if err := k.order(ctx, s); err != nil {
			s.wake = s.rest
			return err
		}
		s.renewal = k.planRenewal(ctx, k.current(), renewal{})
		due = later(s.renewal.at, s.rest)
	}
	s.wake = due
	if k.current() != nil && s.renewal.ask.Before(s.wake) {
		s.wake = s.renewal.ask
	}
	return k.revokeCondemned(ctx, s)
}

// order gets a certificate, and decides when the next order may follow.
func (k *Renewer) order(ctx context.Context, s *schedule) error {
	leaf, err := k.obtain(ctx, s.failures)
	now := time.Now()
	if err == nil {
		// If the authority wrongly says that each new certificate has to be renewed at once, this
		// pause keeps the node below its limits.
		s.rest = now.Add(min(life(leaf)/10, maxRest))
		s.failures = 0
		s.pauses.Reset()
		k.set(leaf, nil)
		k.metrics.orders.WithLabelValues("issued").Inc()
		k.Log.Info("certificate issued", zap.Strings("names", leaf.DNSNames), zap.Time("expires", leaf.NotAfter))
		return nil
	}
	if ctx.Err() != nil {
		return err
	}
	s.failures++
	s.rest = now.Add(s.pauses.NextBackOff())
	if isLimit(err) {
		s.rest = later(s.rest, now.Add(limitedRetry))
	}
	t := k.explain(err)
	t.Retry = s.rest
	k.set(k.current(), &t)
	k.metrics.orders.WithLabelValues("failed").Inc()
	k.Log.Warn("no certificate from the authority", zap.String("reason", t.Says), zap.String("fix", t.Fix), zap.Time("retry", s.rest), zap.Error(err))
	return err
}

func (k *Renewer) current() *x509.Certificate {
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
