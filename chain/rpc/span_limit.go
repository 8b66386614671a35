package rpc

import (
	"context"
	"time"
)

const (
	// LongestRange tries a refused range again after rangeRetryAfter, because plans change. Without that, the limit is
	// forgotten after rangeForgetAfter.
	rangeRetryAfter, rangeForgetAfter = time.Hour, 2 * time.Hour
	// rangePrecision ends the search when the limit is known to within this fraction.
	rangePrecision = 16
)

// rangeLimit is a binary search for the longest range of blocks that a provider accepts in a log query. It is pure.
type rangeLimit struct {
	accepted  uint64 // the longest range that worked
	refused   uint64 // the shortest that did not; 0 for none
	refusedAt time.Time
}

func (r *rangeLimit) note(blocks uint64, worked bool, now time.Time) {
	switch {
	case worked && blocks >= r.refused:
		*r = rangeLimit{accepted: max(blocks, r.accepted)}
	case worked:
		r.accepted = max(blocks, r.accepted)
	case blocks == 1: // the length is not the reason
		*r = rangeLimit{}
	case blocks <= r.accepted:
		*r = rangeLimit{refused: blocks, refusedAt: now}
	default:
		r.refused, r.refusedAt = blocks, now
	}
}

// next returns the length of ranges for so many blocks. If isTrial is set, try that length first, and ask again.
func (r rangeLimit) next(blocks uint64) (size uint64, isTrial bool) {
	switch {
	case r.refused == 0 || blocks <= r.accepted:
		return blocks, false
	case r.refused-r.accepted <= 1+r.accepted/rangePrecision:
		return r.accepted, false
	}
	return min(blocks, (r.accepted+r.refused)/2), true
}

func (l *Limits) rangeLimit() rangeLimit {
	l.mu.Lock()
	defer l.mu.Unlock()

	if l.ranges.refused > 0 && time.Since(l.ranges.refusedAt) > rangeForgetAfter {
		l.ranges.refused = 0
	}
	return l.ranges
}

// LogRange returns the longest range of a span that the provider accepts; 0 if it has refused none.
func (l *Limits) LogRange() uint64 {
	if known := l.rangeLimit(); known.refused > 0 {
		return known.accepted
	}
	return 0
}

// LongestRange returns how many of a span's blocks fit into one log query. It asks the provider if that is unknown, so
// that a later ReadSpan need not.
func (c *Client) LongestRange(ctx context.Context, s Span) (uint64, error) {
	known, wanted := c.limits.rangeLimit(), c.configuredRange(s)

	var err error
	switch {
	case len(s.Filter.Contracts) == 0 || wanted <= known.accepted:
	case known.refused == 0:
		err = c.tryRange(ctx, s, wanted)
	case time.Since(known.refusedAt) > rangeRetryAfter:
		err = c.tryRange(ctx, s, min(wanted, known.refused))
	}
	if err != nil {
		return 0, err
	}
	return c.rangeSize(ctx, s)
}

// configuredRange returns the length of a span, or the operator's log_range if that is less.
func (c *Client) configuredRange(s Span) uint64 {
	if limit := c.chain.Budget(c.provider).LogRange; limit > 0 {
		return min(limit, s.blocks())
	}
	return s.blocks()
}

// rangeSize returns the length of a span's ranges. After a refusal, it first finds the provider's limit.
func (c *Client) rangeSize(ctx context.Context, s Span) (uint64, error) {
	if len(s.Filter.Contracts) == 0 {
		return s.blocks(), nil // no log is requested
	}

	for { // each trial halves what is unknown, or shows that the whole span fits
		size, isTrial := c.limits.rangeLimit().next(c.configuredRange(s))
		if !isTrial {
			return size, nil
		}
		if err := c.tryRange(ctx, s, size); err != nil {
			return 0, err
		}
	}
}

// tryRange records whether the provider accepts a query for the first blocks of a span. It returns only errors that a
// shorter range would not avoid.
func (c *Client) tryRange(ctx context.Context, s Span, blocks uint64) error {
	_, err := withParts(c, s.Filter, func(parts []Filter) ([]Log, error) {
		if len(parts) == 0 {
			return nil, nil
		}
		return c.logs(ctx, max(logsTimeout, c.timeout), parts[0].rangeQuery(s.From, s.From+blocks-1))
	})
	if err != nil && !mayBeAboutRange(err) {
		return err
	}

	c.limits.mu.Lock()
	defer c.limits.mu.Unlock()
	c.limits.ranges.note(blocks, err == nil, time.Now())
	if blocks == 1 {
		return err
	}
	return nil
}

// mayBeAboutRange reports whether a shorter log query might succeed. Providers have no common error for this.
func mayBeAboutRange(err error) bool {
	if err == nil || IsRefused(err) || IsBlockMissing(err) || IsBlockUnavailable(err) {
		return false
	}
	return IsAnswer(err) || IsRangeTooLarge(err)
}
