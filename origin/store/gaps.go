package store

import (
	"context"
	"slices"
	"time"

	"go.uber.org/zap"
)

const (
	// freshFor is the greatest age of the mark at which an origin begins to store an object.
	freshFor = 10 * time.Second
	// gapAfter is how much newer than the mark such an object can be, with the retries of its PUT.
	gapAfter = 30 * time.Second
	// keptGaps limits the gaps that await a sweep. Further ones extend the last.
	keptGaps = 16
)

// gap is a period in which nobody advanced the mark. Only an older release stores objects then, so the mark does not
// show that the database is recent enough to know them.
type gap struct {
	From  time.Time `json:"from"`
	Until time.Time `json:"until"`
}

func inGap(gaps []gap, t time.Time) bool {
	return slices.ContainsFunc(gaps, func(g gap) bool { return t.After(g.From) && t.Before(g.Until) })
}

// noteGap records the time since the last mark, before a new mark hides it. The record survives restarts until a sweep
// has checked it.
func (o *Objects) noteGap(ctx context.Context, c comparison) error {
	if c.mark == "" {
		return nil
	}
	owner, err := o.objects.Head(ctx, OwnerObject)
	if err != nil {
		return retryable(err)
	}
	g := gap{From: owner.Modified.Add(gapAfter).UTC(), Until: o.History.now().UTC()}
	if !g.From.Before(g.Until) {
		return nil
	}
	return o.History.update(func(r *marksRow) {
		if last := len(r.Gaps) - 1; last >= 0 && (len(r.Gaps) >= keptGaps || r.Gaps[last].From.Equal(g.From)) {
			r.Gaps[last].Until = g.Until
		} else {
			r.Gaps = append(r.Gaps, g)
		}
	})
}

// freshen advances an old mark before objects are stored, so that those which a crash strands are in no gap.
func (h *History) freshen(ctx context.Context) {
	if !h.serving {
		return
	}
	h.freshening.Lock()
	defer h.freshening.Unlock()
	if at := h.advanced.Load(); at != nil && time.Since(*at) < freshFor {
		return
	}
	h.commits.changes.Add(1)
	if err := h.Sync(ctx); err != nil { // at worst, a crash causes a needless hold
		h.log.Debug("mark not advanced before storing content", zap.Error(err))
	}
	now := time.Now()
	h.advanced.Store(&now)
}
