package statistics

import (
	"time"

	"github.com/streamgate/streamgate/internal/fault"
)

// TimeZone is where days begin.
const TimeZone = "UTC"

const oneDay = 24 * time.Hour

// Period is a run of days. Make one with LastDays or Between.
type Period struct{ first, last time.Time }

func dayOf(at time.Time) time.Time { return at.UTC().Truncate(oneDay) }

// oldestDay is the first day that is kept.
func (s *Store) oldestDay() time.Time { return s.LastDays(MaxDays).first }

// LastDays returns the period of 1 to MaxDays days that ends with today.
func (s *Store) LastDays(days int) Period {
	today := dayOf(s.now())
	return Period{today.AddDate(0, 0, 1-days), today}
}

// Between returns the period from one day to another, both written like 2027-01-31. It ends with today if to is
// empty or later. It fails with Invalid if it begins on a day that is not kept.
func (s *Store) Between(from, to string) (p Period, err error) {
	const op = "origin/events/statistics.Between"
	kept := s.LastDays(MaxDays)
	if p.first, err = time.Parse(time.DateOnly, from); err != nil {
		return p, fault.At(op, fault.Invalid, "from", "%.20q: want a day, such as 2027-01-31", from)
	}
	if p.last = kept.last; to != "" {
		if p.last, err = time.Parse(time.DateOnly, to); err != nil {
			return p, fault.At(op, fault.Invalid, "to", "%.20q: want a day, such as 2027-01-31", to)
		}
	}
	switch {
	case p.first.Before(kept.first):
		return p, fault.At(op, fault.Invalid, "from", "statistics are kept for %d days: choose %s or later", MaxDays, kept.from())
	case p.first.After(kept.last):
		return p, fault.At(op, fault.Invalid, "from", "%s has not begun yet in %s", from, TimeZone)
	case p.last.Before(p.first):
		return p, fault.At(op, fault.Invalid, "to", "the period ends before it begins on %s", from)
	case p.last.After(kept.last):
		p.last = kept.last
	}
	return p, nil
}

func (p Period) from() string { return p.first.Format(time.DateOnly) }
func (p Period) to() string   { return p.last.Format(time.DateOnly) }

// span is the day or the month that a row covers.
type span struct {
	first time.Time
	name  string // in keys: 20270131 or 202701
	end   time.Time
}

const dayFormat, monthFormat = "20060102", "200601"

func daySpan(day time.Time) span { return span{day, day.Format(dayFormat), day.Add(oneDay)} }

func monthSpan(day time.Time) span {
	first := day.AddDate(0, 0, 1-day.Day())
	return span{first, first.Format(monthFormat), first.AddDate(0, 1, 0)}
}

// spanNamed returns the span with a name.
func spanNamed(name string) (span, error) {
	if day, err := time.Parse(dayFormat, name); err == nil {
		return daySpan(day), nil
	}
	first, err := time.Parse(monthFormat, name)
	return monthSpan(first), err
}

func namesOf(spans []span) []string {
	names := make([]string, len(spans))
	for i, of := range spans {
		names[i] = of.name
	}
	return names
}

// days returns each day of the period.
func (p Period) days() (out []span) {
	for day := p.first; !day.After(p.last); day = day.Add(oneDay) {
		out = append(out, daySpan(day))
	}
	return out
}

// spans returns the fewest days and months that make up a period: 42 at most for the last year.
func (s *Store) spans(p Period) (out []span) {
	toDate := !p.last.Before(dayOf(s.now())) // the rest of this month is empty
	for day := p.first; !day.After(p.last); day = out[len(out)-1].end {
		if month := monthSpan(day); day.Day() == 1 && (toDate || !month.end.After(p.last.Add(oneDay))) {
			out = append(out, month)
		} else {
			out = append(out, daySpan(day))
		}
	}
	return out
}
