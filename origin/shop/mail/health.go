package mail

import (
	"maps"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/origin/shop/due"
	"github.com/streamgate/streamgate/origin/shop/mail/relay"
)

const (
	// A pause is as long as the failures have lasted, within these limits.
	minPause, maxPause = 2 * time.Second, time.Minute
	// rateWarningGap keeps a long list, which reaches the rate limit every few seconds, from filling the log.
	rateWarningGap = time.Hour
	// refusalShown ends the warning about an address that nobody can correct.
	refusalShown = 7 * 24 * time.Hour
)

// Health says whether the server accepts messages.
type Health struct {
	// Problem is why the outbox is paused, without addresses or secrets; empty if it is not. It survives a restart, and
	// only a message that the server accepts clears it.
	Problem   string
	Remedy    string    // a sentence without a full stop
	Since     time.Time // when the pause began
	Throttled bool      // the cause is only a rate limit or a quota

	Waiting   int       // emails and notices
	OverLimit int       // of these, held back by the daily limit
	LastSent  time.Time // when the server last accepted one; zero if never
	// RefusedBuyers counts the links of single orders that were refused within refusalShown, and not sent since.
	RefusedBuyers int
	// LacksCodes is true once today's limit leaves new customers no code to sign in with, if any was asked for.
	LacksCodes bool
}

// serverState is the stored part of Health.
type serverState struct {
	Accepted int64     `json:"accepted"` // messages, ever
	LastSent time.Time `json:"last_sent_at,omitzero"`
	Outage   outage    `json:"outage,omitzero"`
}

// outage is a time in which the server accepts no message at all. The outbox is paused, and only sends probes.
type outage struct {
	Since  time.Time   `json:"since"`
	Cause  relay.Cause `json:"cause"`
	Reason string      `json:"reason"`
}

// Health is cheap, however many messages wait.
func (o *Outbox) Health() Health {
	o.mu.Lock()
	defer o.mu.Unlock()

	h := Health{Waiting: len(o.waiting), LastSent: o.server.LastSent}
	if o.isPaused() {
		out := o.server.Outage
		h.Problem = out.Reason
		h.Remedy = out.Cause.Remedy()
		h.Since = out.Since
		h.Throttled = out.Cause.IsThrottling()
	}

	maps.DeleteFunc(o.refusedBuyers, func(_ entryKey, at time.Time) bool { return o.now().Sub(at) > refusalShown })
	h.RefusedBuyers = len(o.refusedBuyers)

	count := *o.today()
	h.LacksCodes = count.Codes > 0 && o.cfg.Relay != nil && !o.hasRoomForCode(false)
	for r := range rank(ranks) {
		fitting := min(o.waitingByRank[r], o.room(r, count))
		count.add(r, fitting)
		h.OverLimit += o.waitingByRank[r] - fitting
	}
	return h
}

// Retry ends the current pause, so that the outbox tries at once. Health changes only with the server's answer.
func (o *Outbox) Retry() {
	o.mu.Lock()
	defer o.mu.Unlock()

	o.nextTry = time.Time{}
	o.sender.Wake()
}

// isPaused needs o.mu.
func (o *Outbox) isPaused() bool { return !o.server.Outage.Since.IsZero() }

// resume notes that the server has accepted a message. It needs o.mu, and the caller must store the state.
func (o *Outbox) resume() {
	o.server = serverState{Accepted: o.server.Accepted + 1, LastSent: o.now()}
	o.nextTry = time.Time{}
	o.unexplained = 0
}

// pause stops sending for a while. It needs o.mu.
func (o *Outbox) pause(failure *relay.Failure) error {
	now := o.now()
	was := o.server.Outage
	out := outage{Since: was.Since, Cause: failure.Cause, Reason: failure.Reason}
	if !o.isPaused() {
		out.Since = now
	}

	o.server.Outage = out
	o.nextTry = now.Add(due.Backoff{Min: minPause, Max: maxPause}.AfterFailing(now.Sub(out.Since)))
	if o.needsWarning(was.Cause, out.Cause) {
		o.warnedAt[out.Cause] = now
		o.cfg.Log.Warn("emails paused", zap.String("reason", out.Reason), zap.String("remedy", out.Cause.Remedy()))
	}
	return o.store(o.expired()...)
}

// needsWarning is true once for each cause of an outage, and again after a restart. It needs o.mu.
func (o *Outbox) needsWarning(was, is relay.Cause) bool {
	last, hasWarned := o.warnedAt[is]
	switch {
	case !hasWarned:
		return true
	case is == was:
		return false
	}
	return is != relay.RateLimited || o.now().Sub(last) >= rateWarningGap
}

// expired gives up on the messages that an outage has held up for keepFor. It needs o.mu.
func (o *Outbox) expired() (all []entry) {
	now, out := o.now(), o.server.Outage
	if now.Sub(out.Since) < keepFor {
		return nil
	}

	for key := range o.waiting {
		if e := o.entries[key]; now.Sub(e.At) >= keepFor {
			all = append(all, e.settled(Refused, "given up after 30 days: "+out.Reason, now))
		}
	}
	return all
}
