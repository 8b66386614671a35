package acme

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"math/rand/v2"
	"time"

	"github.com/caddyserver/certmagic"
	"github.com/mholt/acmez/v3/acme"
	"go.uber.org/zap"
)

const (
	// askEvery is how often the authority is asked when to renew, unless it says how often.
	askEvery = 6 * time.Hour
	minAsk   = time.Minute
	maxAsk   = 24 * time.Hour
	// askTimeout bounds that question.
	askTimeout = 30 * time.Second
)

// renewal says when to renew a certificate, and when to ask the authority again.
type renewal struct {
	at, ask time.Time
	info    acme.RenewalInfo // what the authority said; empty if it has no opinion
}

// planRenewal asks the authority when to renew a certificate (RFC 9773). Was is the last plan.
func (k *Renewer) planRenewal(ctx context.Context, leaf *x509.Certificate, was renewal) renewal {
	ctx, cancel := context.WithTimeout(ctx, askTimeout)
	defer cancel()
	now := time.Now()
	next := renewal{ask: now.Add(askEvery)}
	info, err := k.issuer.GetRenewalInfo(ctx, certmagic.Certificate{Certificate: tls.Certificate{Leaf: leaf}})
	switch {
	case err != nil:
		k.Log.Debug("authority did not say when to renew", zap.Error(err))
		info = was.info
	case info.SameWindow(was.info):
		info.SelectedTime = was.info.SelectedTime // it is random
	}
	if err == nil && info.RetryAfter != nil {
		next.ask = now.Add(min(max(info.RetryAfter.Sub(now), minAsk), maxAsk))
	}
	next.info = info
	if next.at = renewAt(leaf, info.SelectedTime); info.SelectedTime.IsZero() && !was.at.IsZero() {
		next.at = was.at
	}
	return next
}

// renewAt returns when to renew a certificate: at the time that the authority suggests, else after
// two thirds of its life, at a random time so that the nodes of a cluster do not order together. A
// sixth of its life is always left for retries.
func renewAt(leaf *x509.Certificate, suggested time.Time) time.Time {
	total := life(leaf)
	if suggested.IsZero() {
		suggested = leaf.NotAfter.Add(-total/3 - rand.N(total/30+1))
	}
	if last := leaf.NotAfter.Add(-total / 6); suggested.After(last) {
		return last
	}
	return suggested
}
