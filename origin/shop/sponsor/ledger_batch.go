package sponsor

import (
	"context"

	"github.com/streamgate/streamgate/internal/model"
)

// A batch is one payment for several jobs, its parts. Its record names them, so that each part finds the payment after
// a restart, and is reopened after a reorg.

// AwaitBatches waits for the batches that a job is a part of, and returns the outcomes of those that are mined. The
// errors are those of Await.
func (l *Ledger) AwaitBatches(ctx context.Context, part string) (mined []model.Outcome, err error) {
	for _, key := range l.batchesWith(part) {
		out, err := l.Await(ctx, key, func(string) {})
		switch {
		case err != nil:
			return nil, err
		case out.State == model.PaymentVoid:
			l.forgetBatch(key) // its record may never have been written
		default:
			mined = append(mined, out)
		}
	}
	return mined, nil
}

func (l *Ledger) batchesWith(part string) (keys []string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for key, parts := range l.batches {
		if parts[part] {
			keys = append(keys, key)
		}
	}
	return keys
}

// noteBatch makes a job known to its parts, if it has any.
func (l *Ledger) noteBatch(job Job) {
	if len(job.Parts) == 0 {
		return
	}
	parts := map[string]bool{}
	for _, part := range job.Parts {
		parts[part] = true
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.batches[job.Key] = parts
}

func (l *Ledger) forgetBatch(key string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	delete(l.batches, key)
}

// reopen tells of a reorg that has touched a job's payment.
func (l *Ledger) reopen(job Job) error {
	if len(job.Parts) == 0 {
		return l.undone(job.Key)
	}
	for _, part := range job.Parts {
		if err := l.undone(part); err != nil {
			return err
		}
	}
	return nil
}
