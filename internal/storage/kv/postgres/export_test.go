package postgres

import (
	"context"
	"time"
)

// Clean deletes expired rows, as Run does.
func (e *Engine) Clean(ctx context.Context) error { return e.clean(ctx) }

// SetQueryTimeout sets how long a query may take.
func (e *Engine) SetQueryTimeout(d time.Duration) { e.limit = d }

// StopRenewing lets the lease expire, as if the process were frozen.
func (e *Engine) StopRenewing() {
	e.stop()
	e.renewal.Wait()
}
