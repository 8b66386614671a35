package postgres

import (
	"context"
	"fmt"
	"time"

	"github.com/streamgate/streamgate/internal/storage/kv"
)

const (
	// exportTimeout bounds ViewAll. A snapshot keeps PostgreSQL from cleaning up rows that were changed since.
	exportTimeout = 12 * time.Hour
	// exportIdle is how long the caller of ViewAll may be busy with what it has read.
	exportIdle = 15 * time.Minute
)

// ViewAll implements kv.Engine. Each query has a timeout, at the server and here.
func (e *Engine) ViewAll(fn func(kv.Reader) error) error {
	ctx, cancel := context.WithTimeout(context.Background(), exportTimeout)
	defer cancel()
	begin := fmt.Sprintf("BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY; SET LOCAL statement_timeout = %d; SET LOCAL idle_in_transaction_session_timeout = %d; SELECT %s",
		e.limit.Milliseconds(), exportIdle.Milliseconds(), anyEpoch)
	return e.begin(ctx, begin, func(t *txn) error { return fn(t) })
}
