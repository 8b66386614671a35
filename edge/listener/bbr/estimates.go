package bbr

import (
	"slices"
	"time"
)

// rate is in bytes a second.
type rate float64

const (
	minRate rate = 4e3
	maxRate rate = 5e9
)

func rateOf(bytes int64, d time.Duration) rate {
	return min(rate(bytes)*rate(time.Second)/rate(d), maxRate)
}

func (r rate) bytesIn(d time.Duration) int64 { return int64(r * rate(d) / rate(time.Second)) }

func (r rate) timeFor(bytes int64) time.Duration {
	return time.Duration(rate(bytes) * rate(time.Second) / r)
}

const (
	// memoryRounds covers a whole cycle of cruising and probing.
	memoryRounds = 10
	// slumpRounds in a row at less than half of the bandwidth mean that the path has changed. Rounds are long then.
	slumpRounds = 3
)

// bandwidth is the highest delivery rate of the last rounds. Only full rounds count, so it survives any pause.
type bandwidth struct {
	best   rate
	rounds [memoryRounds]rate // the current one first
}

func (b *bandwidth) add(s sample) {
	b.rounds[0] = max(b.rounds[0], s.rate)
	b.best = max(b.best, s.rate)
	if !s.endsFullRound {
		return
	}

	if recent := slices.Max(b.rounds[:slumpRounds]); recent < b.best/2 {
		b.limit(recent)
	}
	b.best = slices.Max(b.rounds[:])
	copy(b.rounds[1:], b.rounds[:])
	b.rounds[0] = 0
}

// limit forgets higher rates.
func (b *bandwidth) limit(to rate) {
	b.best = min(b.best, to)
	for i, r := range b.rounds {
		b.rounds[i] = min(r, to)
	}
}

// rttPeriod is how often the round trip must be measured without a queue of our own.
const rttPeriod = 5 * time.Second

// minRTT is the shortest round trip of this period and the one before.
type minRTT struct {
	current, previous time.Duration // 0 before the first sample
	latest, ever      time.Duration
	since             time.Duration
	sawNoQueue        bool // in this period, thanks to a pause
}

func (m *minRTT) least() time.Duration { return min(m.current, m.previous) }

func (m *minRTT) add(now time.Duration, s sample) {
	if m.current == 0 {
		m.current = s.rtt
		m.previous = s.rtt
		m.ever = s.rtt
		m.since = now
	}
	// Another flow may just have drained its queue. Counting from now, the next probes of both fall together.
	if s.rtt < m.least()*15/16 {
		m.since = now
	}

	m.current = min(m.current, s.rtt)
	m.ever = min(m.ever, s.rtt)
	m.latest = s.rtt
	m.sawNoQueue = m.sawNoQueue || s.unqueued
	if m.sawNoQueue && m.needsProbe(now) {
		m.renew(now)
	}
}

// includesQueue reports that the round trip has grown by more than a new route would explain: others keep a queue full.
func (m *minRTT) includesQueue() bool { return m.least() > 4*max(m.ever, shortestRound) }

func (m *minRTT) needsProbe(now time.Duration) bool { return now-m.since > rttPeriod }

func (m *minRTT) renew(now time.Duration) {
	m.previous = m.current
	m.current = m.latest
	m.since = now
	m.sawNoQueue = false
}

// longestBunch limits the silence between acknowledgements that the window bridges.
const longestBunch = 100 * time.Millisecond

// bunching is by how much acknowledgements have recently run ahead of the bandwidth. Wi-Fi and mobile networks deliver
// them in bunches, and the sender needs that much more window to go on in between.
type bunching struct {
	start             time.Duration // of the current bunch
	acked             int64
	current, previous int64 // the largest excess, in each half of memoryRounds
	rounds            int
}

func (b *bunching) restart(now time.Duration) { b.start, b.acked = now, 0 }

func (b *bunching) add(now time.Duration, s sample, bandwidth rate) {
	if s.endsFullRound {
		b.rounds++
	}
	if b.rounds == memoryRounds/2 {
		b.previous = b.current
		b.current = 0
		b.rounds = 0
	}

	if b.acked <= bandwidth.bytesIn(now-b.start) {
		b.restart(now)
	}
	b.acked += s.acked
	b.current = max(b.current, b.acked-bandwidth.bytesIn(now-b.start))
}

func (b *bunching) allowance(bandwidth rate) int64 {
	return min(max(b.current, b.previous), bandwidth.bytesIn(longestBunch))
}
