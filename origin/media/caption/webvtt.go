package caption

import (
	"fmt"
	"strings"
	"time"
)

// Segment writes the WebVTT segment for the time from from to to. It has every caption that is shown in that time, so long
// ones are in several segments (RFC 8216bis, 3.1.4). Times count from the start of the video.
func (t Track) Segment(from, to time.Duration) []byte {
	var b strings.Builder
	b.WriteString("WEBVTT\nX-TIMESTAMP-MAP=MPEGTS:0,LOCAL:00:00:00.000\n")
	for _, c := range t.Cues {
		if c.To <= from {
			continue
		}
		if c.From >= to {
			break // the captions are in the order of time
		}
		c.write(&b)
	}
	return []byte(b.String())
}

func (c Cue) write(b *strings.Builder) {
	fmt.Fprintf(b, "\n%s --> %s", clock(c.From), clock(c.To))
	if c.Top {
		b.WriteString(" line:0")
	}
	b.WriteString("\n" + c.Text + "\n")
}

// clock formats a time for WebVTT.
func clock(d time.Duration) string {
	ms := d.Milliseconds()
	return fmt.Sprintf("%02d:%02d:%02d.%03d", ms/3_600_000, ms/60_000%60, ms/1000%60, ms%1000)
}
