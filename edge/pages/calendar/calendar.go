// Package calendar writes the start of a video as an iCalendar file (RFC 5545).
//
// Times are in UTC, because calendars disagree about the names of time zones.
package calendar

import (
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"
)

const (
	// usualLength is the length of the event. That of a show is not known before its end.
	usualLength = time.Hour
	maxLine     = 75 // bytes
	timeFormat  = "20060102T150405Z"
)

// Event is the start of a video. All texts are plain.
type Event struct {
	UID                     string // the same in each file for this video
	Title, Description, URL string
	Start                   time.Time
}

// File returns the event with a reminder. A file made later replaces an earlier one in calendars, if the start has moved.
func (e Event) File(now time.Time) []byte {
	var b strings.Builder
	for _, line := range []string{
		"BEGIN:VCALENDAR", "VERSION:2.0", "PRODID:-//StreamGate//EN", "METHOD:PUBLISH",
		"BEGIN:VEVENT",
		"UID:" + escape(e.UID),
		"DTSTAMP:" + now.UTC().Format(timeFormat),
		"SEQUENCE:" + strconv.FormatInt(now.Unix()/60, 10), // minutes, because it must fit in 31 bits
		"DTSTART:" + e.Start.UTC().Format(timeFormat),
		"DTEND:" + e.Start.Add(usualLength).UTC().Format(timeFormat),
		"SUMMARY:" + escape(e.Title),
		"DESCRIPTION:" + escape(strings.TrimSpace(e.URL+"\n\n"+e.Description)), // some calendars do not show the URL
		"LOCATION:" + escape(e.URL),
		"URL:" + e.URL,
		"BEGIN:VALARM", "ACTION:DISPLAY", "TRIGGER:-PT10M", "DESCRIPTION:" + escape(e.Title), "END:VALARM",
		"END:VEVENT", "END:VCALENDAR",
	} {
		fold(&b, line)
	}
	return []byte(b.String())
}

func escape(text string) string {
	text = strings.NewReplacer(`\`, `\\`, ";", `\;`, ",", `\,`, "\r\n", `\n`, "\n", `\n`, "\r", `\n`).Replace(text)
	return strings.Map(func(r rune) rune {
		if unicode.IsControl(r) {
			return ' '
		}
		return r
	}, text)
}

// fold writes a line in pieces that split no character.
func fold(b *strings.Builder, line string) {
	length := 0
	for _, r := range line {
		if length+utf8.RuneLen(r) > maxLine {
			b.WriteString("\r\n ")
			length = 1
		}
		b.WriteRune(r)
		length += utf8.RuneLen(r)
	}
	b.WriteString("\r\n")
}
