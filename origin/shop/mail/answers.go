package mail

import (
	"cmp"
	"context"
	"errors"
	"time"

	"github.com/streamgate/streamgate/origin/shop/due"
	"github.com/streamgate/streamgate/origin/shop/mail/relay"
)

// This file decides what an answer of the server means for its message, and for the others.

const (
	// retryFor is how long a message is retried if the failure is its own.
	retryFor = 3 * 24 * time.Hour
	// maxMessagePause is the longest pause between those attempts.
	maxMessagePause = time.Hour
	// keepFor is how long a message waits for a server that refuses the sender, or cannot be used.
	keepFor = 30 * 24 * time.Hour
	// maxUnexplained refusals in a row pause the outbox.
	maxUnexplained = 3
)

// record stores the server's answer to a message. failure is nil if it was accepted.
func (o *Outbox) record(e entry, failure *relay.Failure) (isPaused bool, err error) {
	o.mu.Lock()
	defer o.mu.Unlock()

	switch {
	case failure == nil:
		o.resume()
		o.today().add(e.rank(), 1)
		err = o.update(e.settled(Sent, "", o.now()))
	case failure.Cause == relay.RecipientRefused:
		o.today().add(e.rank(), 1)
		err = o.update(e.settled(Refused, failure.Reason, o.now()))
	case failure.Cause == relay.RecipientDeferred:
		err = o.update(o.deferred(e, failure))
	case failure.Cause == relay.Unexplained:
		err = o.recordUnexplained(e, failure)
	default:
		err = errors.Join(o.update(o.held(e, failure)), o.pause(failure))
	}
	return o.isPaused(), err
}

// recordUnexplained blames the message if the server has accepted others since it first refused this one, and the
// sender if it refuses several in a row. It needs o.mu.
func (o *Outbox) recordUnexplained(e entry, failure *relay.Failure) error {
	if o.isSingledOut(e) && !o.isPaused() {
		return o.update(o.deferred(e, failure))
	}

	o.unexplained++
	e = o.held(e, failure)
	if o.unexplained >= maxUnexplained || o.isPaused() {
		return errors.Join(o.update(e), o.pause(failure))
	}

	e.NextAt = o.now().Add(minPause)
	return o.update(e)
}

func (o *Outbox) recordNoConnection(ctx context.Context, err error) error {
	failure, isServers := errors.AsType[*relay.Failure](err)
	if !isServers || ctx.Err() != nil {
		return err
	}

	o.mu.Lock()
	defer o.mu.Unlock()
	return o.pause(failure)
}

// skip stores that a message is obsolete.
func (o *Outbox) skip(e entry, reason string) error {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.update(e.settled(Skipped, reason, o.now()))
}

// isSingledOut reports whether the server has accepted another message since it first failed this one. It needs o.mu.
func (o *Outbox) isSingledOut(e entry) bool {
	return e.FirstFailedAs != 0 && o.server.Accepted >= e.FirstFailedAs
}

// held returns an entry after a failure that seems to concern all messages. It needs o.mu.
func (o *Outbox) held(e entry, failure *relay.Failure) entry {
	now := o.now()
	e.Detail = failure.Reason
	e.TriedAt = now
	if !o.isSingledOut(e) {
		e.FirstFailedAs = o.server.Accepted + 1
		return e
	}

	isRepeated := !e.FailingSince.IsZero()
	e.FailingSince = cmp.Or(e.FailingSince, now)
	lasted := now.Sub(e.FailingSince)
	if lasted >= keepFor {
		return e.settled(Refused, "given up after 30 days: "+failure.Reason, now)
	}

	// A message that begins a pause again and again is probably its cause, so it lets the others pass.
	if isRepeated && !o.isPaused() {
		e.NextAt = now.Add(due.Backoff{Min: 2 * minPause, Max: maxPause}.AfterFailing(lasted))
	}
	return e
}

// deferred returns an entry after a failure of its own that may pass. It needs o.mu.
func (o *Outbox) deferred(e entry, failure *relay.Failure) entry {
	now := o.now()
	e.Detail = failure.Reason
	e.TriedAt = now
	e.FailingSince = cmp.Or(e.FailingSince, now)

	lasted := now.Sub(e.FailingSince)
	isSurelyItsOwn := failure.Cause == relay.RecipientDeferred || o.server.LastSent.After(e.FailingSince)
	switch {
	case lasted >= keepFor:
		return e.settled(Refused, "given up after 30 days: "+failure.Reason, now)
	case lasted >= retryFor && isSurelyItsOwn:
		return e.settled(Refused, "given up after three days: "+failure.Reason, now)
	}

	e.NextAt = now.Add(due.Backoff{Min: minPause, Max: maxMessagePause}.AfterFailing(lasted))
	return e
}

// settled returns an entry at its end.
func (e entry) settled(state State, detail string, now time.Time) entry {
	e.Status = Status{State: state, Detail: detail, At: now}
	e.attempts = attempts{}
	e.Notice = noticeContent{}
	e.Language = ""
	e.Payment = Payment{At: e.Payment.At}
	e.News = News{Kind: e.News.Kind, At: e.News.At, Order: e.News.Order}
	return e
}

// update stores an entry after an attempt, unless it was replaced meanwhile. It needs o.mu.
func (o *Outbox) update(e entry) error {
	current := o.entries[e.key()]
	if current.MessageID != e.MessageID {
		return o.store()
	}
	e.ForBuyer = current.ForBuyer // it may have been promoted meanwhile

	err := o.store(e)
	if err != nil {
		o.keep(e) // or it would be sent again and again while the disk is full
	}
	return err
}
