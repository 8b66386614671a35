package bbr

import "time"

const (
	// Loss is heavy if it exceeds this share, by more than chance. The draft's 2 % would take a bad radio link for
	// congestion.
	heavyLoss   = 0.10
	chanceBytes = 5 * smallestPacket
	// During backOff, the share must be higher. Loss that stays when we slow down is not of our making.
	stillHeavyLoss = 0.20
	// It must also show in this many acknowledgements. A fade or a tunnel loses many packets, but all in a row.
	heavyGaps = 6
	// stretchBytes must have been sent to conclude that loss is not heavy.
	stretchBytes = 200 * smallestPacket
)

// losses tell an overflowing queue or a policer from random loss. They are counted in stretches of whole rounds.
type losses struct {
	since time.Duration // of the last verdict of heavy loss, which has dealt with all earlier packets

	acked, lost int64
	gaps        int
	inGap       bool
	rates       rate // the sum of the delivery rates that were sampled at the gaps
}

func (l *losses) add(sent time.Duration, bytes int64) {
	if sent >= l.since {
		l.lost, l.inGap = l.lost+bytes, true
	}
}

// judge reports whether a stretch of heavy loss has ended with this sample, and which rate the path has carried.
func (l *losses) judge(now time.Duration, s sample, estimate rate, tolerated float64) (carried rate, heavy bool) {
	if s.sent < l.since {
		return 0, false
	}
	l.acked += s.acked
	if l.inGap {
		l.gaps++
		l.rates += s.rate
		l.inGap = false
	}
	if !s.endsRound {
		return 0, false
	}

	all := l.acked + l.lost
	if l.gaps >= heavyGaps && float64(l.lost-chanceBytes) > tolerated*float64(all) {
		// Samples are too low after a pause, so they are believed only as far as the loss bears them out.
		arrived := rate(l.acked) / rate(all)
		carried = max(l.rates/rate(l.gaps), estimate*arrived*arrived)
		*l = losses{since: now}
		return carried, true
	}
	if l.lost == 0 || all >= stretchBytes {
		*l = losses{since: l.since}
	}
	return 0, false
}
