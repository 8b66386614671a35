package overload

import (
	"math"
	"sync"
	"time"
)

// A new viewer needs as much processor time at once as in the next 16 to 31 s: for the handshake, the
// decision and the first files. So a crowd that is let in at once delays everybody who watches, long
// before the edge counts as full (doc.go).
const (
	// pressed is the load from waiting for a processor (usage.waiting) in a single second from which
	// fewer new viewers are let in.
	pressed = 0.9
	// slower is the pace, as a share of the last one, after such a second. The second in a row does not
	// count, because the effect takes a moment.
	slower = 0.7
	// faster is the pace after any other second, and back is it until the pace is what it was before
	// responses waited.
	faster = 1.05
	back   = 1.25
	// relaxed is the share of the processors, used or waited for, below which an edge has time to spare. Its pace
	// then doubles each second, whatever happened before.
	relaxed = 0.6
	// slowest is the least pace for each processor if the edge is otherwise idle, in viewers a second:
	// they need a tenth of it. The fuller the edge, the lower it is.
	slowest = 20
	// fastest is the pace for each processor while responses begin to wait. It falls to 0 until the edge is
	// full, so that the effect of new viewers shows before there are too many.
	fastest = 100
	// unhurried is the share of fastest from which there is no such limit.
	unhurried = 0.5
	// trickle is the share of the least pace that is left when the edge is nearly full.
	trickle = 0.1
	// unlimited is the pace from which viewers get in as fast as their sessions open.
	unlimited = 1000
	// manyLate is the share of new viewers for whom no watcher answers in time that lowers the pace too,
	// if there are at least fewLate of them in a second: a single slow decision means nothing.
	manyLate = 0.1
	fewLate  = 3
)

// pace spaces new viewers while responses wait for a processor, or watchers are late. Safe for concurrent
// use.
type pace struct {
	mu            sync.Mutex    // guards the rest
	aSecond       float64       // +Inf without a limit
	processors    float64       // 0 before the first sample
	next          time.Time     // the next turn
	queue         queue         // of those who wait for a turn
	timer         *time.Timer   // runs while somebody does
	before        float64       // the pace before responses waited
	waited        int           // for how many seconds in a row responses have waited
	retrySchedule retrySchedule // of refused viewers
	again         float64       // how many of them may return each second

	admitted, late int // in the last second

	// Each relaxed sample shows room for a number of further viewers. They bypass the pace, and are admitted as fast as
	// their sessions open.
	total    int         // viewers let in so far
	sureUpTo recent[int] // for each sample, the total up to which there is room
	opening  int         // viewers between Enter and Entered
	backlog  func() int  // see Traffic
}

func newPace() *pace {
	p := &pace{aSecond: math.Inf(1), again: returning, backlog: func() int { return 0 }}
	p.timer = time.AfterFunc(maxWait, p.releaseDue)
	p.timer.Stop()
	return p
}

// second is what a pace depends on.
type second struct {
	waiting     float64 // load from waiting for a processor
	least, most float64 // pace; most does not count while it is high
	processors  float64
	full        bool // the edge takes no new viewers
	relaxed     bool // it has time to spare
	surelyFit   int  // more viewers; 0 unless it is relaxed
}

// adapt sets the pace after each second.
func (p *pace) adapt(s second) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.processors = s.processors
	tooLate := p.late >= fewLate && float64(p.late) >= manyLate*float64(p.admitted)
	switch {
	case s.full: // when it has room again, those who were refused return
		p.aSecond = s.least
	case tooLate:
		p.slow(1)
	case s.waiting >= pressed:
		if float64(p.admitted) >= s.least { // fewer cannot be the reason
			p.slow(s.least)
		}
	default:
		p.speedUp(s.relaxed)
	}
	hasTime := s.relaxed && !s.full
	if !hasTime && s.most < unhurried*fastest*s.processors {
		p.aSecond = min(p.aSecond, max(s.most, s.least*trickle))
	}
	if p.again = returning * s.processors; !math.IsInf(p.aSecond, 1) {
		p.again = max(p.again, p.aSecond) // refused viewers return at least as fast as new ones get in
	}
	p.admitted, p.late = 0, 0
	p.sureUpTo.add(p.total + s.surelyFit)
	if s.full || tooLate {
		p.sureUpTo = nil
	}
	if soonest := time.Now().Add(p.interval()); p.next.After(soonest) {
		p.next = soonest
	}
	p.release()
}

// speedUp raises the pace after a second in which no response waited. The caller holds p.mu.
func (p *pace) speedUp(relaxed bool) {
	p.waited = 0
	switch {
	case relaxed:
		p.aSecond *= 2
	case p.aSecond < p.before:
		p.aSecond *= back
	default:
		p.aSecond *= faster
	}
	if p.aSecond >= unlimited {
		p.aSecond = math.Inf(1)
	}
}

// slow lowers the pace, but not below least. The caller holds p.mu.
func (p *pace) slow(least float64) {
	if p.waited++; p.waited != 2 {
		p.before = min(p.aSecond, float64(p.admitted))
		p.aSecond = max(slower*p.before, least)
	}
}

// wasLate notes that no watcher answered in time for a new viewer. It reports whether new viewers are
// already spaced.
func (p *pace) wasLate() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.late++
	return !math.IsInf(p.aSecond, 1)
}

// refuse returns after how long a viewer who is refused should try again.
func (p *pace) refuse() time.Duration {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.retrySchedule.next(time.Now(), p.again)
}
