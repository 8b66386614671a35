package decide

import (
	"cmp"
	"context"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// inTurn asks the watchers one after the other until one answers, or gives an error after which
// the others need not be asked. Each of them has timeout to answer.
func inTurn[T any](ctx context.Context, watchers []model.Node, timeout time.Duration, isFinal func(error) bool, ask func(context.Context, model.Node) (T, error)) (T, error) {
	var answer T
	var err error
	for _, n := range watchers {
		answer, err = func() (T, error) {
			ctx, cancel := context.WithTimeout(ctx, timeout)
			defer cancel()
			return ask(ctx, n)
		}()
		if err == nil || isFinal(err) || ctx.Err() != nil {
			break
		}
	}
	return answer, err
}

// hedged asks the first watcher, and the next one whenever the last one fails or takes longer than
// pause. It returns the first answer or final error.
func hedged[T any](ctx context.Context, pause time.Duration, watchers []model.Node, ask func(context.Context, model.Node) (T, error)) (none T, err error) {
	type result struct {
		answer T
		err    error
	}
	results := make(chan result, len(watchers)) // has room for all, so no goroutine is left blocked
	next := time.NewTimer(0)
	defer next.Stop()
	asked, open := 0, 0
	var last error
	for {
		select {
		case <-ctx.Done():
			return none, fault.As("actors/query/decide.Client", fault.Stale, cmp.Or(last, ctx.Err()))
		case <-next.C:
			if asked < len(watchers) {
				n := watchers[asked]
				asked, open = asked+1, open+1
				go func() { // ends with ctx
					answer, err := ask(ctx, n)
					results <- result{answer, err}
				}()
				next.Reset(pause)
			}
		case r := <-results:
			open--
			if r.err == nil || isFinal(r.err) {
				return r.answer, r.err
			}
			last = r.err
			if asked < len(watchers) {
				next.Reset(0)
			} else if open == 0 {
				return none, last
			}
		}
	}
}

// isFinal reports whether the question itself caused an error, so that other watchers would return
// it too.
func isFinal(err error) bool {
	switch fault.KindOf(err) {
	case fault.Invalid, fault.TooLarge:
		return true
	}
	return false
}
