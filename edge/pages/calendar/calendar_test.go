package calendar

import (
	"strings"
	"testing"
	"time"
	"unicode/utf8"
)

func TestFileIsInUTCFoldedAndEscaped(t *testing.T) {
	berlin := time.FixedZone("CEST", 2*3600)
	event := Event{UID: "v1@streamgate", Title: "Boats, oars; \\ and\r\nEND:VEVENT", Description: strings.Repeat("船", 100),
		URL: "https://edge.example/watch/v1", Start: time.Date(2027, 7, 1, 1, 30, 0, 0, berlin)}
	file := string(event.File(time.Unix(1_800_000_000, 0)))
	for line := range strings.Lines(file) {
		text, ends := strings.CutSuffix(line, "\r\n")
		if !ends || len(text) > 75 || !utf8.ValidString(text) {
			t.Errorf("line %q", line)
		}
	}
	unfolded := strings.ReplaceAll(file, "\r\n ", "")
	for _, want := range []string{"DTSTART:20270630T233000Z", "DTEND:20270701T003000Z", "SEQUENCE:30000000",
		`SUMMARY:Boats\, oars\; \\ and\nEND:VEVENT`, `DESCRIPTION:https://edge.example/watch/v1\n\n` + event.Description} {
		if !strings.Contains(unfolded, "\r\n"+want+"\r\n") {
			t.Errorf("no line %s in\n%s", want, unfolded)
		}
	}
}
