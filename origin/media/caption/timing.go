package caption

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

const (
	// stampPattern is anything that may be a time. Machine translation puts spaces after the colons.
	stampPattern = `(-?\d+(?:(?:[:,] ?|[.;])-?\d+){0,3})`
	sbvPattern   = `(-?(?:\d+:)?\d+:\d+(?:\.\d+)?)`
	// maxClock is later than any video lasts, in seconds.
	maxClock = 100_000_000
	// usualRate stands in for the frame rate of a video that is not probed yet.
	usualRate = 25
)

var (
	arrowTiming = regexp.MustCompile(`^(?:\d+\s+)?\[?` + stampPattern + `\s*((?:[-–—=] ?)+(?:>|&gt;)|[→⟶–—-])\s*` + stampPattern + `(?:\]|\s|$)\s*(.*)$`)
	sbvTiming   = regexp.MustCompile(`^` + sbvPattern + `\s*,\s*` + sbvPattern + `$`)
	sbvStart    = regexp.MustCompile(`(?m)^[ \t]*` + sbvPattern + `[ \t]*,[ \t]*` + sbvPattern + `[ \t]*$`)
	// preciseStamp is a time that nobody would say in a caption, unlike 10:30.
	preciseStamp = regexp.MustCompile(`\d[:.] ?\d+[:.,] ?\d`)
	// damagedSBV is a line of times with a wrong character.
	damagedSBV  = regexp.MustCompile(`^\S*\d:\d\d\.\d{2,3}\S*,\S*$|^\S*,\S*\d:\d\d\.\d{2,3}\S*$`)
	cueSettings = regexp.MustCompile(`^(?:(?i:vertical|line|position|size|align|region|[xy][12]|[adlst]):\S+\s*)*$`)
	stampParts  = regexp.MustCompile(`^(-?)(?:(?:(\d+):)?(\d+):)?(\d+)(?:([.,:;])(\d+))?$`)
	dottedStamp = regexp.MustCompile(`^(-?\d+)[.,](\d+)[.,](\d+[.,]\d+)$`)
	wideMarks   = strings.NewReplacer("：", ":", "，", ",", "．", ".", "\u00a0", " ", "\u200b", "", "\u200e", "", "\u200f", "")
)

// timing is a line with times. They are empty if the line is damaged.
type timing struct {
	from, to string
	settings string // the position of the caption
	text     string // what else follows the times, or all of a damaged line
}

// timingAt reports whether line i has the times of a caption, or was meant to.
func timingAt(lines []string, i int, s syntax) (timing, bool) {
	if !strings.ContainsAny(lines[i], "0123456789") {
		return timing{}, false
	}
	line := strings.TrimSpace(wideMarks.Replace(lines[i]))
	if s == sbv {
		if m := sbvTiming.FindStringSubmatch(line); m != nil {
			return timing{from: m[1], to: m[2]}, true
		}
		return timing{text: line}, damagedSBV.MatchString(line)
	}
	afterBlank := i == 0 || blank(lines[i-1])
	// A caption without a number or a name begins with its times, and its text may look like times too.
	afterName := !afterBlank && (i == 1 || blank(lines[i-2])) && !strings.Contains(lines[i-1], "-->")
	afterNumber := afterName && counter.MatchString(lines[i-1])
	arrow := strings.Contains(line, "-->")
	if m := arrowTiming.FindStringSubmatch(line); m != nil {
		t := timing{from: m[1], to: m[3], settings: m[4]}
		if !cueSettings.MatchString(m[4]) && (s != webVTT || !strings.Contains(m[4], ":")) {
			t.settings, t.text = "", m[4]
		}
		precise := preciseStamp.MatchString(t.from) && preciseStamp.MatchString(t.to)
		isDash := slices.Contains([]string{"-", "–", "—"}, m[2])
		if precise && (arrow || !isDash && t.text == "") || afterNumber || (afterBlank || afterName) && t.text == "" && (precise || arrow) {
			return t, true
		}
		return timing{}, false
	}
	return timing{text: line}, (arrow || afterNumber) && preciseStamp.MatchString(line) || arrow && afterNumber && strings.Contains(line, ":")
}

// fractionDigits returns the lengths that the fractions of seconds have in a file, apart from "1000".
func fractionDigits(all []block) map[int]bool {
	out := map[int]bool{}
	for _, b := range all {
		for _, s := range []string{b.from, b.to} {
			if at := strings.LastIndexAny(s, ".,"); at >= 0 && s[at+1:] != "1000" {
				out[len(strings.TrimSpace(s[at+1:]))] = true
			}
		}
	}
	return out
}

// stamp reads a time such as 1:02:03,400, 02:03.4 or, with frames, 01:02:03:10. Digits are those of fractionDigits.
func (r *reader) stamp(line int, text string, digits map[int]bool) (time.Duration, bool) {
	s := dottedStamp.ReplaceAllString(strings.ReplaceAll(text, " ", ""), "$1:$2:$3")
	if strings.Contains(s, "-") { // some programs write 00:00:00,-400 or 00:00:-1,500
		s = "-" + strings.ReplaceAll(s, "-", "")
	}
	m := stampParts.FindStringSubmatch(s)
	if m == nil {
		return 0, false
	}
	seconds := 3600*number(m[2]) + 60*number(m[3]) + number(m[4])
	switch mark, part := m[5], m[6]; {
	case (mark == ":" || mark == ";") && len(part) <= 2:
		rate := r.rate()
		if rate == 0 {
			rate = usualRate
		}
		seconds += number(part) / max(rate, number(part)+1)
		r.once(changed, line, text, fmt.Sprintf("the last number of a time was read as frames, at %.5g a second", rate))
	case part == "1000" && !digits[4]:
		seconds++
		r.note(changed, line, text, "1000 milliseconds were read as the next full second")
	default:
		seconds += number("0." + part)
		if part != "" && len(part) != 3 && digits[3] {
			r.note(changed, line, text, "the milliseconds do not have three digits, and were read as a decimal fraction")
		}
	}
	if m[1] != "" {
		seconds = -seconds
	}
	return duration(seconds), true
}

// rate returns the frame rate for a file that states none, 0 if it is unknown.
func (r *reader) rate() float64 {
	if r.FrameRate > 0 {
		return r.FrameRate
	}
	return r.VideoRate
}

// number reads digits with an optional fraction. Anything else is 0.
func number(s string) float64 {
	n, _ := strconv.ParseFloat(s, 64)
	if !(n > 0) {
		return 0
	}
	return min(n, 1e18) // TTML counts up to ten million ticks a second
}

// duration converts seconds. Times of damaged files stay far from overflowing.
func duration(seconds float64) time.Duration {
	return time.Duration(max(-maxClock, min(seconds, maxClock)) * float64(time.Second)).Round(time.Microsecond)
}
