package chapterlist

import (
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
)

// form is how a time is written.
type form int

const (
	clock      form = iota // 1:30, 1:02:03.5, 1m30s
	timecode               // 00:01:30:12, with frames
	dotted                 // 1.30: minutes and seconds, or seconds with a fraction
	number                 // 90, 12.5
	impossible             // 1:75
)

// stamp is a time in a file. The seconds of a dotted one are provisional until resolveDots.
type stamp struct {
	text    string
	seconds float64
	form    form
}

// The patterns of times, with the digits of any script.
const (
	digits       = `\p{Nd}+`
	colon        = `[:：∶]`
	clockPattern = `\d\d(?:;\d\d){3}|` + digits + `(?:` + colon + digits + `){1,3}(?:;\p{Nd}{2}\b|\.` + digits + `|,\d{3}\b)?`

	hours   = digits + `(?:h|時間|小时|小時|시간)`
	minutes = digits + `(?:min|m|分|분|['′’])`
	seconds = digits + `(?:\.` + digits + `)?(?:sec|s|秒|초|''|["″”])`
	// After minutes, the unit of the seconds may be missing, as in 1m30 and 1'30.
	unitsPattern = `(?:` + hours + ` ?)?` + minutes + `(?: ?` + seconds + `|\p{Nd}{2})|` + hours + ` ?(?:` + minutes + `|` + seconds + `)`
	// A single unit could be a word, as in "80s".
	numberPattern = hours + `|` + minutes + `|` + seconds + `|` + digits + `(?:[.,．]` + digits + `){0,2}`

	// plainTime is a time wherever it stands. A numberPattern is one only in a list.
	plainTime = `(?:` + clockPattern + `|` + unitsPattern + `)`
)

var (
	wholePlainTime = regexp.MustCompile(`^` + plainTime + `$`)
	wholeNumber    = regexp.MustCompile(`^(?:` + numberPattern + `)$`)
	withUnit       = regexp.MustCompile(`([\d.]+)([^\d. ]*)`)
	twoDecimals    = regexp.MustCompile(`^\d+\.[0-5]\d$`)
)

// Seconds reads a single time such as 1:30, 1:02:03.5, 1m30s or 90.25, which is 90 and a quarter seconds.
func Seconds(text string) (float64, bool) {
	s, ok := parseTime(strings.TrimSpace(text))
	return s.seconds, ok && s.form != timecode && s.form != impossible && !math.IsInf(s.seconds, 0)
}

// Ambiguous reports whether a time such as 1.30 or 1,30 may mean minutes and seconds, although Seconds reads it as a
// fraction. It then returns a clear spelling of each meaning: 1:30 and 1.3s. Nobody writes 1:50 as 1.5.
func Ambiguous(text string) (asMinutes, asSeconds string, is bool) {
	s, ok := parseTime(strings.TrimSpace(text))
	if !ok || s.form != dotted || s.seconds == 0 {
		return "", "", false
	}

	asMinutes = strings.Replace(strings.Map(toASCII, s.text), ".", ":", 1)
	return asMinutes, strconv.FormatFloat(s.seconds, 'f', -1, 64) + "s", true
}

// parseTime reads a text that is nothing but a time.
func parseTime(text string) (stamp, bool) {
	if !wholePlainTime.MatchString(text) && !wholeNumber.MatchString(text) {
		return stamp{}, false
	}
	s, ascii := stamp{text: text}, strings.Map(toASCII, text)
	switch {
	case strings.Count(ascii, ":") == 3:
		at := strings.LastIndexByte(ascii, ':')
		if s.seconds, s.form = sexagesimal(ascii[:at]); s.form == clock && strings.Trim(ascii[at+1:], "0") != "" {
			s.form = timecode
		}
	case strings.Contains(ascii, ":"):
		s.seconds, s.form = sexagesimal(ascii)
	case strings.Trim(ascii, "0123456789.") != "":
		s.seconds = sumOfUnits(ascii)
	case strings.Count(ascii, ".") == 2:
		s.seconds, s.form = sexagesimal(strings.ReplaceAll(ascii, ".", ":"))
	default:
		s.seconds, _ = strconv.ParseFloat(ascii, 64) // too many digits give infinity, which is refused later
		if s.form = number; twoDecimals.MatchString(ascii) {
			s.form = dotted
		}
	}
	return s, true
}

var (
	startsAtZero = regexp.MustCompile(`(?m)^0?0(?:;| ?: ?)00\s`)
	brokenColon  = regexp.MustCompile(`(?m)^(\d\d?)(?:;| : ?|: )([0-5]\d\s)`)
)

// mendColons corrects 1;30 and 1 : 30 in a list that starts at 0:00.
func (r *reader) mendColons(text string) string {
	at := brokenColon.FindStringIndex(text)
	if at == nil || !startsAtZero.MatchString(text) {
		return text
	}
	r.notes.Changed(1+strings.Count(text[:at[0]], "\n"), text[at[0]:at[1]], "such times were read as minutes and seconds")
	return brokenColon.ReplaceAllString(text, "$1:$2")
}

// toASCII converts the digits and the punctuation of a time.
func toASCII(r rune) rune {
	switch {
	case strings.ContainsRune("：∶;", r):
		return ':'
	case r == ',' || r == '．':
		return '.'
	case r > unicode.MaxASCII && unicode.IsDigit(r):
		zero := r // Unicode has digits in runs from 0 to 9
		for unicode.IsDigit(zero - 1) {
			zero--
		}
		return '0' + (r-zero)%10
	}
	return r
}

// sexagesimal reads 1:30 or 1:02:03.5.
func sexagesimal(ascii string) (float64, form) {
	sum := 0.0
	for i, part := range strings.Split(ascii, ":") {
		n, err := strconv.ParseFloat(part, 64)
		if err != nil || i > 0 && n >= 60 || i > 2 {
			return 0, impossible
		}
		sum = sum*60 + n
	}
	return sum, clock
}

// sumOfUnits reads 1h2m3s.
func sumOfUnits(ascii string) (sum float64) {
	for _, m := range withUnit.FindAllStringSubmatch(ascii, -1) {
		n, _ := strconv.ParseFloat(m[1], 64) // the pattern allows only numbers
		switch m[2] {
		case "h", "時間", "小时", "小時", "시간":
			n *= hour
		case "min", "m", "分", "분", "'", "′", "’":
			n *= 60
		}
		sum += n
	}
	return sum
}

// resolveDots decides for the whole file whether 1.30 is a minute and a half or 1.3 seconds, and notes the choice.
// They are minutes unless the file has other fractions, or only seconds fit into the video.
func (r *reader) resolveDots() {
	asMinutes := func(s stamp) float64 {
		whole := math.Floor(s.seconds)
		return whole*60 + math.Round((s.seconds-whole)*100)
	}
	var all []*candidate
	inSeconds := false
	for i, c := range r.found {
		switch {
		case c.start.form == dotted:
			all = append(all, &r.found[i])
		case c.start.form == number && strings.ContainsAny(c.start.text, ".,"):
			inSeconds = true
		}
	}
	if r.length > 0 && !inSeconds {
		inSeconds = slices.ContainsFunc(all, func(c *candidate) bool { return asMinutes(c.start) >= r.length })
		for i, c := range all { // nobody makes a chapter of less than a second
			if at := c.start.seconds; at >= r.length || at > 0 && at < 1 || i > 0 && math.Abs(at-all[i-1].start.seconds) < 1 {
				inSeconds = false
			}
		}
	}
	at := slices.IndexFunc(all, func(c *candidate) bool { return c.start.seconds > 0 })
	if at < 0 {
		return
	}
	example := all[at]
	if inSeconds {
		r.changed(example.line, "times such as %s were read as seconds; write minutes and seconds with a colon", example.start.text)
		return
	}
	for _, c := range all {
		c.start.seconds = asMinutes(c.start)
		c.end = asMinutes(stamp{seconds: c.end})
	}
	r.changed(example.line, "times such as %s were read as minutes and seconds (%s)", example.start.text, Clock(example.start.seconds))
}

// RoundedClock is Clock in whole seconds.
func RoundedClock(seconds float64) string { return Clock(math.Round(seconds)) }

// Clock writes seconds as 1:30 or 1:02:03.5, which Read understands.
func Clock(seconds float64) string {
	ms := int64(math.Round(seconds * 1000))
	s := ms / 1000
	text := fmt.Sprintf("%d:%02d", s/60, s%60)
	if s >= hour {
		text = fmt.Sprintf("%d:%02d:%02d", s/hour, s/60%60, s%60)
	}
	if ms%1000 != 0 {
		text += strings.TrimRight(fmt.Sprintf(".%03d", ms%1000), "0")
	}
	return text
}
