package outbox

import "context"

// SendOld sends the events that wait, and returns true if none is left.
func (o *Outbox) SendOld(ctx context.Context) bool {
	var at uint64
	return o.sendOld(ctx, &at)
}
