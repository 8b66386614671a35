package siwe

import (
	"strings"
	"time"
)

// DateTime is an RFC 3339 date-time as it was written: an instant has many notations, and a
// signature covers one of them. The zero value means none.
type DateTime struct {
	text string
	at   time.Time
}

// At formats an instant as we do: whole seconds in UTC.
func At(t time.Time) DateTime {
	t = t.UTC().Truncate(time.Second)
	return DateTime{text: t.Format(time.RFC3339), at: t}
}

// Time returns the instant. A leap second counts as the second after it.
func (d DateTime) Time() time.Time { return d.at }

// IsZero reports whether the date-time is missing.
func (d DateTime) IsZero() bool { return d.text == "" }

// String returns the date-time as it was written.
func (d DateTime) String() string { return d.text }

// parseTime parses RFC 3339, 5.6, strictly; time.Parse accepts more.
//
//	date-time = YYYY-MM-DD "T" hh:mm:ss [ "." 1*DIGIT ] ( "Z" / ( "+" / "-" ) hh:mm )
func parseTime(s string) (DateTime, bool) {
	const dateTime = "0000-00-00T00:00:00"
	if len(s) < len(dateTime)+1 || !matchesForm(strings.ToUpper(s[:len(dateTime)]), dateTime) {
		return DateTime{}, false
	}
	year, month, day := number(s[:4]), number(s[5:7]), number(s[8:10])
	hour, minute, second := number(s[11:13]), number(s[14:16]), number(s[17:19])
	rest := s[len(dateTime):]
	nanos := 0
	if fraction, ok := strings.CutPrefix(rest, "."); ok {
		n := 0
		for n < len(fraction) && digit(fraction[n]) {
			n++
		}
		if n == 0 {
			return DateTime{}, false
		}
		nanos = number((fraction[:n] + "000000000")[:9])
		rest = fraction[n:]
	}
	offset, ok := parseOffset(rest)
	if !ok || month < 1 || month > 12 || day < 1 || day > daysIn(year, month) || hour > 23 || minute > 59 || second > 60 {
		return DateTime{}, false
	}
	at := time.Date(year, time.Month(month), day, hour, minute, second, nanos, time.UTC).Add(-offset)
	if second == 60 && !isLeapSecond(at.Truncate(time.Second)) {
		return DateTime{}, false
	}
	return DateTime{text: s, at: at}, true
}

// parseOffset parses time-offset. "T" and "Z" may be lower case (5.6, note).
func parseOffset(s string) (time.Duration, bool) {
	if s == "Z" || s == "z" {
		return 0, true
	}
	if len(s) != len("+00:00") || s[0] != '+' && s[0] != '-' || !matchesForm(s[1:], "00:00") {
		return 0, false
	}
	hour, minute := number(s[1:3]), number(s[4:6])
	offset := time.Duration(hour)*time.Hour + time.Duration(minute)*time.Minute
	if s[0] == '-' {
		offset = -offset
	}
	return offset, hour <= 23 && minute <= 59
}

// isLeapSecond reports whether the second before at may be a leap second: the last of June or
// December in UTC (5.7).
func isLeapSecond(at time.Time) bool {
	return at.Hour() == 0 && at.Minute() == 0 && at.Second() == 0 && at.Day() == 1 && (at.Month() == time.July || at.Month() == time.January)
}

func daysIn(year, month int) int {
	return time.Date(year, time.Month(month)+1, 0, 0, 0, 0, 0, time.UTC).Day()
}

// matchesForm reports whether s has the given form, in which 0 stands for any digit.
func matchesForm(s, form string) bool {
	if len(s) != len(form) {
		return false
	}
	for i := range len(s) {
		if form[i] == '0' && !digit(s[i]) || form[i] != '0' && s[i] != form[i] {
			return false
		}
	}
	return true
}

// number converts digits.
func number(s string) (n int) {
	for i := range len(s) {
		n = 10*n + int(s[i]-'0')
	}
	return n
}
