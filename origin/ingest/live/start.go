package live

import (
	"time"

	"github.com/streamgate/streamgate/origin/ingest/encoder"
)

// cue tracks the end of a show's rehearsing.
type cue struct {
	rehearses bool
	at        time.Time // when the origin saw it end; zero if it never did
}

// updateCue reads from the catalog whether the show still rehearses.
func (sh *show) updateCue() cue {
	sh.mu.Lock()
	defer sh.mu.Unlock()
	v, exists := sh.shows.Videos.ShowSchedule(sh.id)
	rehearses := !exists || v.Rehearses()
	if sh.cue.rehearses && !rehearses {
		sh.cue.at = time.Now()
	}
	sh.cue.rehearses = rehearses
	return sh.cue
}

// isRehearsal reports whether a frame belongs to a rehearsal.
func (b *broadcast) isRehearsal(f received) bool {
	if b.conn.BandwidthTest {
		return true
	}
	if begun(b.show.current()) {
		return false
	}
	cue := b.show.updateCue()
	return cue.rehearses || f.sentAt.Before(cue.at)
}

// backlog estimates how long frames have been on their way. After a stall of the uplink, frames of the rehearsal can
// arrive long after the start of the show.
type backlog struct {
	arrived time.Time     // of the latest frame
	at      time.Duration // the latest time on the encoder's clock
	behind  time.Duration
}

// sentAt takes a frame that arrives now, and returns when the encoder sent it.
func (b *backlog) sentAt(f encoder.Frame, now time.Time) time.Time {
	// Picture and sound are interleaved, so small steps back are normal.
	const clockReset = 2 * time.Second
	if b.arrived.IsZero() || f.At < b.at-clockReset {
		*b = backlog{arrived: now, at: f.At}
	}
	passed := now.Sub(b.arrived)
	played := max(0, f.At-b.at)
	// An encoder that has paused never catches up. So a delay that stays the same is slowly forgotten.
	forgotten := min(passed, played) / 10
	b.behind = min(max(0, b.behind+passed-played-forgotten), encoder.MaxSilence)
	b.arrived = now
	b.at += played
	return now.Add(-b.behind)
}
