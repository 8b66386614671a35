package earnings

import (
	"time"

	"github.com/streamgate/streamgate/internal/fault"
)

const monthLayout = "2006-01"

// Period is a range of calendar months, in UTC.
type Period struct {
	first, last time.Time // the beginnings of two months; first is zero for no limit
}

// ParsePeriod takes months such as 2026-12. Without from, it begins with the first payment. Without to, it ends with the
// month of now.
func ParsePeriod(from, to string, now time.Time) (p Period, err error) {
	p.last = monthOf(now)
	if to != "" {
		p.last, err = parseMonth("to", to)
	}
	if err == nil && from != "" {
		p.first, err = parseMonth("from", from)
	}

	if err == nil && p.first.After(p.last) {
		err = fault.At("origin/shop/cards/earnings", fault.Invalid, "from", "%s is after %s", from, p.Last())
	}
	return p, err
}

func parseMonth(name, text string) (time.Time, error) {
	month, err := time.Parse("2006-1", text)
	if err != nil {
		return month, fault.At("origin/shop/cards/earnings", fault.Invalid, name, "%.20q: want a year and a month, such as 2026-12", text)
	}
	return month, nil
}

func monthOf(t time.Time) time.Time {
	year, month, _ := t.UTC().Date()
	return time.Date(year, month, 1, 0, 0, 0, 0, time.UTC)
}

// Last returns its last month, as in 2026-12.
func (p Period) Last() string { return p.last.Format(monthLayout) }

func (p Period) has(month time.Time) bool { return !month.Before(p.first) && !month.After(p.last) }
