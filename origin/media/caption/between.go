package caption

import "time"

// Between returns the captions that are shown between two times, cut to them and counted from the first.
func Between(cues []Cue, from, to time.Duration) (kept []Cue) {
	for _, c := range cues {
		c.From = (max(c.From, from) - from).Round(time.Millisecond)
		c.To = (min(c.To, to) - from).Round(time.Millisecond)
		if c.To > c.From {
			kept = append(kept, c)
		}
	}
	return kept
}
