package caption

import (
	"bytes"
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
)

const (
	// MaxFileBytes is the largest file of captions that is read.
	MaxFileBytes = 4 << 20
	// timePattern is a time such as 1:02:03,400 or 02:03.4.
	timePattern = `((?:\d+:)?\d{1,2}:\d{1,2}(?:[.,]\d{1,3})?)`
	// maxClock is later than any video lasts, in seconds.
	maxClock = 100_000_000
)

var (
	// timings match the line before the text of a caption: in WebVTT and SubRip, and in YouTube's SBV.
	timings = []*regexp.Regexp{
		regexp.MustCompile(`^\s*` + timePattern + `\s*-+>\s*` + timePattern + `(.*)$`),
		regexp.MustCompile(`^\s*` + timePattern + `,` + timePattern + `()\s*$`),
	}
	// atTop finds the settings of a WebVTT cue in the upper half of the picture.
	atTop = regexp.MustCompile(`\bline:(?:0(?:$|[\s,])|[0-4]?\d(?:\.\d+)?%)`)
	// karaoke are the times of single words in WebVTT.
	karaoke = regexp.MustCompile(`<\d+:[\d:.]+>`)
)

// ParseFile reads a file of captions as people have them: WebVTT, SubRip (.srt), SubStation Alpha (.ass)
// or SBV, in any encoding that is usual for the language, and with the small mistakes that players
// accept, too. Language is a code of ISO 639, empty if unknown.
func ParseFile(data []byte, language string) ([]Cue, error) {
	const op = "origin/media/caption.ParseFile"
	if len(data) > MaxFileBytes {
		return nil, fault.New(op, fault.TooLarge, "the file is %d bytes, limit %d", len(data), MaxFileBytes)
	}
	lines := strings.Split(textOf(data, language), "\n")
	cues := substation(lines)
	for _, timing := range timings {
		if cues == nil {
			cues = timed(lines, timing)
		}
	}
	switch {
	case len(cues) == 0:
		return nil, fault.New(op, fault.Unsupported, "no captions found: want a WebVTT (.vtt), SubRip (.srt), SubStation (.ass) or SBV file")
	case len(cues) > maxCues:
		return nil, fault.New(op, fault.TooLarge, "%d captions, limit %d", len(cues), maxCues)
	}
	slices.SortStableFunc(cues, func(a, b Cue) int { return cmp.Compare(a.From, b.From) })
	return cues, nil
}

// textOf decodes a file, with \n at the end of each line.
func textOf(data []byte, language string) string {
	var text string
	if wide := data[:min(len(data), 4)]; bytes.IndexByte(wide, 0) >= 0 || bytes.HasPrefix(wide, []byte("\xff\xfe")) || bytes.HasPrefix(wide, []byte("\xfe\xff")) {
		text = encodingOf([][]byte{data}, language)(data) // UTF-16
	} else {
		lines := bytes.SplitAfter(data, []byte("\n"))
		decode := encodingOf(lines, language)
		var b strings.Builder
		for _, l := range lines {
			b.WriteString(decode(l))
		}
		text = b.String()
	}
	return strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(text)
}

// timed reads the formats that have a line with the times before each text.
func timed(lines []string, timing *regexp.Regexp) (out []Cue) {
	webvtt := strings.HasPrefix(strings.TrimSpace(lines[0]), "WEBVTT")
	var at []int // lines with times
	for i, l := range lines {
		if timing.MatchString(l) {
			at = append(at, i)
		}
	}
	for n, i := range at {
		end := len(lines)
		if n+1 < len(at) {
			end = withoutName(lines, i+1, at[n+1])
		}
		text := lines[i+1 : max(i+1, end)]
		if empty := slices.IndexFunc(text, func(l string) bool { return strings.TrimSpace(l) == "" }); webvtt && empty >= 0 {
			text = text[:empty] // notes and styles may follow
		}
		m := timing.FindStringSubmatch(lines[i])
		out = appendCue(out, m[1], m[2], karaoke.ReplaceAllString(strings.Join(text, "\n"), ""), atTop.MatchString(m[3]))
	}
	return out
}

// withoutName returns the end of a caption's text, without the number or name of the next one, which is
// in the line before its times.
func withoutName(lines []string, from, next int) int {
	last := next - 1
	if last < from {
		return next
	}
	name := strings.TrimSpace(lines[last])
	_, err := strconv.Atoi(name)
	if err == nil || name != "" && last > from && strings.TrimSpace(lines[last-1]) == "" {
		return last
	}
	return next
}

// substation reads the dialogue of an .ass or .ssa file, nil if it is none.
func substation(lines []string) (out []Cue) {
	start, end, text := 1, 2, 9 // of the usual format
	for _, l := range lines {
		if format, ok := strings.CutPrefix(l, "Format:"); ok {
			names := strings.Split(strings.ReplaceAll(format, " ", ""), ",")
			if s, e, t := slices.Index(names, "Start"), slices.Index(names, "End"), slices.Index(names, "Text"); s >= 0 && e >= 0 && t == len(names)-1 {
				start, end, text = s, e, t
			}
		}
		if dialogue, ok := strings.CutPrefix(l, "Dialogue:"); ok {
			if fields := strings.SplitN(dialogue, ",", text+1); len(fields) == text+1 {
				out = appendCue(out, fields[start], fields[end], fields[text], false)
			}
		}
	}
	return out
}

// appendCue appends a caption, unless it shows nothing.
func appendCue(out []Cue, from, to, text string, top bool) []Cue {
	c := Cue{From: clockTime(from), To: clockTime(to)}
	var raised bool
	c.Text, raised = payload(text)
	if c.Top = top || raised; c.Text == "" || c.To <= c.From {
		return out
	}
	return append(out, c)
}

// clockTime reads a time that matches timePattern, to the millisecond.
func clockTime(text string) time.Duration {
	whole, fraction, _ := strings.Cut(strings.Replace(strings.TrimSpace(text), ",", ".", 1), ".")
	seconds := 0
	for part := range strings.SplitSeq(whole, ":") {
		n, _ := strconv.Atoi(part) // digits; too many of them give a time after the end of any video
		seconds = min(seconds*60+min(n, maxClock), maxClock)
	}
	ms, _ := strconv.Atoi((fraction + "000")[:3])
	return time.Duration(seconds)*time.Second + time.Duration(ms)*time.Millisecond
}

// File writes captions as a WebVTT file, which ParseFile reads back.
func File(cues []Cue) []byte {
	var b strings.Builder
	b.WriteString("WEBVTT\n")
	for _, c := range cues {
		c.write(&b)
	}
	return []byte(b.String())
}
