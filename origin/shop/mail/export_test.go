package mail

import (
	"context"
	"time"

	"github.com/streamgate/streamgate/internal/model/locale"
)

// TakeRequests handles the requests of buyers that wait, as Run would.
func (o *Outbox) TakeRequests() (err error) {
	for err == nil && len(o.requests) > 0 {
		err = o.queueLinks(<-o.requests)
	}
	return err
}

// SendDue sends what is due by Config.Now, as Run would, and returns when to call it again.
func (o *Outbox) SendDue(ctx context.Context) time.Time {
	next := o.sender.Step(ctx, o.now())
	for o.sender.Wait() {
		next = o.sender.Step(ctx, o.now())
	}
	return next
}

// Translations returns the phrases of each language but English.
func Translations() map[locale.Language]map[string]string { return translations() }

// RefOf names an order.
var RefOf = refOf
