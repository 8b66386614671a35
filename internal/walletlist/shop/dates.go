package shop

import (
	"regexp"
	"strconv"
	"strings"
	"time"
)

var (
	yearFirst  = regexp.MustCompile(`^(\d{4})[-/.年] ?(\d{1,2})[-/.月] ?(\d{1,2})日?(?:[T ,]+(.*))?$`)
	yearLast   = regexp.MustCompile(`^(\d{1,2})([-/.]) ?(\d{1,2})[-/.] ?(\d{4}|\d{2})(?:[ ,]+(.*))?$`)
	dottedDate = regexp.MustCompile(`^\d{1,4}\.\d{1,2}\.\d{2,4}\b`)
	withMonth  = regexp.MustCompile(`^(?:\pL+, )?(?:(\d{1,2})(?:st|nd|rd|th|\.)?[ -](\pL+)\.?|(\pL+)\.? (\d{1,2})(?:st|nd|rd|th)?),?[ -](\d{4})\b`)
	// A spreadsheet that has lost a date's format shows the days since 1900. Some APIs export Unix time.
	serialDate = regexp.MustCompile(`^([45]\d{4})([.,]\d+)?$`)
	unixTime   = regexp.MustCompile(`^[12]\d{9}$`)

	months = []string{"jan", "feb", "mar|mär", "apr", "may|mai", "jun", "jul", "aug", "sep", "oct|okt", "nov", "dec|dez"}
	// zonedTimes are the times of day that are exact. Any other date counts as a whole day.
	zonedTimes = []string{"15:04:05Z07:00", "15:04:05 Z07:00", "15:04:05 -0700", "15:04:05-0700", "15:04:05 UTC"}
)

// dateColumn is a column of dates, and what the table reveals about the order of day and month.
type dateColumn struct {
	at                   int
	dayFirst, monthFirst bool
}

// newDateColumn looks at the column's own dates, and at those of other columns if these leave the order open.
func newDateColumn(at int, rows []Row) dateColumn {
	c := dateColumn{at: at}
	for _, r := range rows {
		c.learnFrom(r.cell(at))
	}
	if c.dayFirst || c.monthFirst {
		return c
	}
	for _, r := range rows[:min(len(rows), sampleRows)] {
		for _, cell := range r {
			c.learnFrom(cell)
		}
	}
	return c
}

func (c *dateColumn) learnFrom(cell string) {
	if m := yearLast.FindStringSubmatch(cell); m != nil {
		c.dayFirst = c.dayFirst || number(m[1]) > 12 || m[2] == "."
		c.monthFirst = c.monthFirst || number(m[3]) > 12
	}
}

// read returns the two readings of a row's date. They differ for one such as 01/02/2027, unless other dates show which
// number is the day. A date without a time zone lasts until the end of that day in UTC.
func (c *dateColumn) read(r Row) (earliest, latest time.Time, ok bool) {
	cell := r.cell(c.at)
	m := yearLast.FindStringSubmatch(cell)
	if m == nil {
		t := plainDate(cell)
		return t, t, !t.IsZero()
	}
	year := number(m[4])
	if year < 100 {
		year += 2000
	}
	dayFirst := endOfDay(year, number(m[3]), number(m[1]))
	monthFirst := endOfDay(year, number(m[1]), number(m[3]))
	orderIsKnown := c.dayFirst != c.monthFirst
	switch {
	case monthFirst.IsZero():
		return dayFirst, dayFirst, !dayFirst.IsZero()
	case dayFirst.IsZero(), orderIsKnown && c.monthFirst:
		return monthFirst, monthFirst, true
	case orderIsKnown:
		return dayFirst, dayFirst, true
	case dayFirst.After(monthFirst):
		return monthFirst, dayFirst, true
	}
	return dayFirst, monthFirst, true
}

// plainDate reads the forms that have only one reading. It returns the zero time for others.
func plainDate(cell string) time.Time {
	if m := yearFirst.FindStringSubmatch(cell); m != nil {
		day := endOfDay(number(m[1]), number(m[2]), number(m[3]))
		for _, layout := range zonedTimes {
			if exact, err := time.Parse(time.DateOnly+" "+layout, day.Format(time.DateOnly)+" "+m[4]); err == nil && !day.IsZero() {
				return exact.UTC().Truncate(time.Second)
			}
		}
		return day
	}
	if m := withMonth.FindStringSubmatch(cell); m != nil {
		return endOfDay(number(m[5]), monthOf(m[2]+m[3]), number(m[1]+m[4]))
	}
	if m := serialDate.FindStringSubmatch(cell); m != nil {
		return endOfDay(1899, 12, 30).AddDate(0, 0, number(m[1]))
	}
	if unixTime.MatchString(cell) {
		return time.Unix(int64(number(cell)), 0).UTC()
	}
	return time.Time{}
}

// monthOf returns the number of an English or German month; 0 for another word.
func monthOf(name string) int {
	for i, starts := range months {
		for start := range strings.SplitSeq(starts, "|") {
			if strings.HasPrefix(strings.ToLower(name), start) {
				return i + 1
			}
		}
	}
	return 0
}

// endOfDay returns the zero time if there is no such day.
func endOfDay(year, month, day int) time.Time {
	t := time.Date(year, time.Month(month), day, 23, 59, 59, 0, time.UTC)
	if int(t.Month()) != month || t.Day() != day {
		return time.Time{}
	}
	return t
}

// number reads digits that a pattern has matched.
func number(digits string) int {
	n, _ := strconv.Atoi(digits)
	return n
}
