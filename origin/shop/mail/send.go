package mail

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/origin/shop/due"
	"github.com/streamgate/streamgate/origin/shop/mail/relay"
)

const (
	// perConnection is below what servers allow in one session. It is also how many links an urgent message waits for.
	perConnection = 20
	// probes is how many messages are tried after each pause: the most urgent one, and one of the others in turn.
	probes = 2
)

// Run sends messages until ctx ends.
func (o *Outbox) Run(ctx context.Context) error {
	var sending sync.WaitGroup
	defer sending.Wait()

	sending.Go(func() { o.sender.Run(ctx) })
	return o.takeRequests(ctx)
}

// tasks lists the waiting messages, the most urgent first. Those beyond the day's limit are due tomorrow.
func (o *Outbox) tasks(yield func(due.Task[entryKey]) bool) {
	o.mu.Lock()
	defer o.mu.Unlock()

	o.forgetNotices()
	if o.cfg.Relay == nil {
		return
	}

	all := o.byUrgency()
	batchSize := perConnection
	if o.isPaused() {
		batchSize = probes
		o.rotateProbe(all)
	}

	now := o.now()
	count := *o.today()
	for _, e := range all {
		at := slices.MaxFunc([]time.Time{e.NextAt, o.nextTry}, time.Time.Compare)
		if !o.fits(*e, count) {
			at = now.Truncate(24 * time.Hour).Add(24 * time.Hour)
		} else if !at.After(now) {
			count.add(e.rank(), 1)
		}

		if !yield(due.Task[entryKey]{ID: e.key(), NotBefore: at, BatchSize: batchSize}) {
			return
		}
	}
}

// byUrgency returns the waiting messages. It needs o.mu.
func (o *Outbox) byUrgency() []*entry {
	var byRank [ranks][]*entry
	for key := range o.waiting {
		e := o.entries[key]
		byRank[e.rank()] = append(byRank[e.rank()], &e)
	}

	for _, some := range byRank {
		slices.SortFunc(some, func(a, b *entry) int {
			return cmp.Or(cmp.Compare(a.Notice.Sequence, b.Notice.Sequence), a.NextAt.Compare(b.NextAt), a.At.Compare(b.At),
				cmp.Compare(a.Order.Number, b.Order.Number))
		})
	}
	return slices.Concat(byRank[:]...)
}

// rotateProbe moves the least recently tried message behind the most urgent one that is due. So a few messages that
// the server never accepts cannot keep the outbox paused. It needs o.mu.
func (o *Outbox) rotateProbe(all []*entry) {
	now, count := o.now(), *o.today()
	isDue := func(e *entry) bool { return !e.NextAt.After(now) && o.fits(*e, count) }

	second := slices.IndexFunc(all, isDue) + 1
	if second == 0 || second == len(all) {
		return
	}

	chosen := second
	for i := second; i < len(all); i++ {
		if isDue(all[i]) && (!isDue(all[chosen]) || all[i].TriedAt.Before(all[chosen].TriedAt)) {
			chosen = i
		}
	}

	probe := all[chosen]
	copy(all[second+1:], all[second:chosen])
	all[second] = probe
}

// sendBatch never asks the scheduler for a pause: the outbox keeps its own, and tasks lists them.
func (o *Outbox) sendBatch(ctx context.Context, batch []entryKey) []due.Result {
	if err := o.send(ctx, batch); err != nil && ctx.Err() == nil {
		o.cfg.Log.Warn("state of emails not stored", zap.Error(err))

		o.mu.Lock()
		o.nextTry = o.now().Add(maxPause)
		o.mu.Unlock()
	}
	return slices.Repeat([]due.Result{due.Advanced}, len(batch))
}

// send gives some messages to the server, and stops if that pauses the outbox. It fails if the database does.
func (o *Outbox) send(ctx context.Context, batch []entryKey) error {
	server := o.relay()
	if server == nil {
		return nil
	}

	var conn *relay.Connection
	hangUp := func() {
		if conn != nil {
			conn.Close()
			conn = nil
		}
	}
	defer hangUp()

	for _, key := range batch {
		o.mu.Lock()
		e := o.entries[key]
		isProbe := o.isPaused()
		isReplaced := o.cfg.Relay != server
		o.mu.Unlock()
		if isReplaced {
			return nil
		}
		if e.State != Waiting { // it has expired
			continue
		}

		message, obsolete := o.compose(e)
		if obsolete != "" {
			if err := o.skip(e, obsolete); err != nil {
				return err
			}
			continue
		}

		if conn == nil {
			var err error
			if conn, err = server.Connect(ctx); err != nil {
				if o.relay() != server { // its failure must not pause the new one
					return nil
				}
				return o.recordNoConnection(ctx, err)
			}
		}

		failure, failed := errors.AsType[*relay.Failure](conn.Send(message))
		if failed && ctx.Err() != nil { // the origin stops, which says nothing about the server
			return nil
		}

		isPaused, err := o.record(e, failure)
		if err != nil {
			return err
		}

		// After a pause has begun or ended, tasks must choose the next messages.
		if isPaused != isProbe {
			return nil
		}
		if failed && failure.EndsSession {
			hangUp()
		}
	}
	return nil
}
