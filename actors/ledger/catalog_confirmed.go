package ledger

import "time"

// CatalogConfirmed returns a moment before which the origins in the view made no change that is still unreported, zero if
// there is none. During Sessions.CatalogChanged and CatalogGap, it is a moment before the change.
func (l *Ledger) CatalogConfirmed() time.Time {
	if at := l.catalogAt.Load(); at != nil {
		return *at
	}
	return time.Time{}
}

// catalogConfirmed is the earliest catalogAt of the origins. Only pulls move it, because a push may be delayed.
func (s *State) catalogConfirmed() (earliest time.Time) {
	first := true
	for _, n := range s.nodes {
		if n.feeds[CatalogFeed] != nil && (first || n.catalogAt.Before(earliest)) {
			earliest, first = n.catalogAt, false
		}
	}
	return earliest
}
