package bbr

import (
	"math/rand/v2"
	"time"
)

type phase int

const (
	startup   phase = iota // doubles the rate each round, until the path delivers no more
	drain                  // empties the queue that this has built
	cruise                 // sends at the estimated rate
	probeUp                // tries a quarter more for a round
	probeDown              // empties the queue that this has built
	backOff                // keeps to the rate that the path carried during heavy loss
	probeRTT               // holds back, to measure the round trip without a queue
)

// gains multiply the estimated bandwidth to give the pace, and the bandwidth-delay product to give the window.
var gains = [...]struct{ pace, window float64 }{
	startup:   {2.77, 2.77},
	drain:     {0.35, 2},
	cruise:    {0.99, 2},
	probeUp:   {1.25, 2},
	probeDown: {0.75, 2},
	backOff:   {0.99, 2},
	probeRTT:  {1, 2},
}

const (
	// Startup ends after flatRounds in which the bandwidth has not grown by startupGrowth.
	startupGrowth = 1.25
	flatRounds    = 3
	// drainRounds ends a drain that cannot succeed, because the queue is somebody else's.
	drainRounds = 3
	// probeGrowth is the gain at which a probe has found free bandwidth.
	probeGrowth = 1.15
	// A cruise takes this many round trips, and up to as many again.
	cruiseTrips  = 4
	backOffTime  = 2 * time.Second
	probeRTTTime = 200 * time.Millisecond
)

// machine is the state of the phases.
type machine struct {
	phase       phase
	until       time.Duration // the planned end of the phase, or 0
	rounds      int           // that have ended in the phase
	lostInPhase bool

	foundLimit bool // startup is over
	baseline   rate // the bandwidth that startup, or the latest probe, tries to exceed
	flat       int  // rounds in which startup has failed to
	random     rand.PCG
}

func (m *machine) enter(p phase, until time.Duration) {
	m.phase = p
	m.until = until
	m.rounds = 0
	m.lostInPhase = false
}

// advance moves to the next phase if the current one is done.
func (c *Controller) advance(now time.Duration, s sample, inFlight int64) {
	if s.endsRound {
		c.rounds++
	}
	if c.phase != probeRTT && c.rtt.needsProbe(now) {
		c.enter(probeRTT, 0)
	}

	switch c.phase {
	case startup:
		if s.endsFullRound && c.stoppedGrowing() {
			c.endStartup()
		}

	case drain:
		if inFlight <= c.pipe(1) || c.rounds > drainRounds {
			c.startCruise(now)
		}

	case cruise:
		if now >= c.until || c.foundRoom(s) {
			c.baseline = c.bandwidth.best
			c.enter(probeUp, now+c.roundTrip())
		}

	case probeUp:
		if now >= c.until && (c.lostInPhase || inFlight+s.acked >= c.pipe(gains[probeUp].pace)) {
			c.enter(probeDown, now+c.roundTrip())
		}

	case probeDown:
		if now >= c.until || inFlight <= c.pipe(1) {
			c.startCruise(now)
		}

	case backOff:
		c.bandwidth.limit(c.baseline) // a policer lets short bursts through at any rate
		if now >= c.until {
			c.enter(probeUp, now+c.roundTrip())
		}

	case probeRTT:
		c.advanceProbeRTT(now, inFlight)
	}
}

func (c *Controller) stoppedGrowing() bool {
	c.flat++
	if c.bandwidth.best >= startupGrowth*c.baseline {
		c.baseline, c.flat = c.bandwidth.best, 0
	}
	return c.flat >= flatRounds
}

func (c *Controller) endStartup() {
	c.foundLimit, c.baseline = true, c.bandwidth.best
	c.enter(drain, 0)
}

// foundRoom reports whether the latest probe got more without a queue, and so took it from nobody.
func (c *Controller) foundRoom(s sample) bool {
	return c.bandwidth.best >= probeGrowth*c.baseline && s.rtt < c.roundTrip()*9/8 && !c.rtt.includesQueue()
}

func (c *Controller) startCruise(now time.Duration) {
	trips := cruiseTrips + c.random.Uint64()%(cruiseTrips+1)
	if c.rtt.includesQueue() { // whatever a probe gains is taken from others
		trips = 2 * cruiseTrips
	}
	c.enter(cruise, now+time.Duration(trips)*c.roundTrip())
}

// advanceProbeRTT waits until the queue has drained, and then for probeRTTTime and a round.
func (c *Controller) advanceProbeRTT(now time.Duration, inFlight int64) {
	if c.until == 0 && inFlight <= c.drainedWindow() {
		c.enter(probeRTT, now+probeRTTTime)
		c.sampler.startRound(now)
	}
	if c.until == 0 || now < c.until || c.rounds == 0 {
		return
	}

	c.rtt.renew(now)
	if c.foundLimit {
		c.startCruise(now)
	} else {
		c.enter(startup, 0)
	}
}

func (m *machine) toleratedLoss() float64 {
	if m.phase == backOff {
		return stillHeavyLoss
	}
	return heavyLoss
}

// answerHeavyLoss lowers the estimate to what the path has carried meanwhile.
func (c *Controller) answerHeavyLoss(now time.Duration, carried rate) {
	c.bandwidth.limit(carried)
	c.baseline, c.bunching = c.bandwidth.best, bunching{}

	switch c.phase {
	case startup: // it overshoots by design
		c.endStartup()
	case cruise, probeUp, probeDown, backOff:
		c.enter(backOff, now+backOffTime)
	}
}
