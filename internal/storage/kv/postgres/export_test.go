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

// SetIdleTimeout sets how long the server lets a reading transaction wait for this process.
func (e *Engine) SetIdleTimeout(d time.Duration) { e.idle = d }

// CreateViews creates the views if they are missing, as Run does.
func (e *Engine) CreateViews(ctx context.Context) error { return e.createViews(ctx) }
