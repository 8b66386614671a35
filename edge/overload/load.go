package overload

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"github.com/streamgate/streamgate/internal/process/processors"
	"github.com/streamgate/streamgate/internal/process/sharedtick"
)

// These constants decide when an edge stops taking new viewers, and when it takes them again. It
// continues to serve its existing viewers, who get the remaining capacity.
const (
	// fullCPU is the share of the available processors that this process may use. Above it,
	// responses begin to wait for each other.
	fullCPU = 0.9
	// fullDelay is a 95th percentile of the scheduling delay. It matters if this process wants
	// more than fullCPU, but other processes take a part of that: at fullDelay, the edge is full.
	// The delay is below 2 ms until all processors are busy, and then exceeds 60 ms within seconds
	// (doc.go).
	fullDelay = 5 * time.Millisecond
	// maxWaits limits how much waiting for a processor counts, as a multiple of the processor time
	// used. If other processes keep a machine busy, every wake-up waits for a moment, even on an
	// idle edge.
	maxWaits = 3
	// lastingDelay is the 95th percentile of the scheduling delay that an edge can bear for a long time. Above
	// it, all processors are busy, and the next garbage collection would delay responses by seconds: those
	// that wait are requested again, which takes even more time.
	lastingDelay = 2 * time.Millisecond
	// lastingSmoothing averages over about 16 s, so that garbage collections hardly count.
	lastingSmoothing = 1. / 16
	// crowded is the average wait, as a share of lastingDelay, at which an edge is full.
	crowded = 0.8
	// lateSmoothing averages the share of late packets over about a minute, which spans two garbage collections.
	lateSmoothing = 1. / 64
	// oftenLate is the average share of late packets at which an edge has no room for its peaks. Its audience then
	// grows at a quarter of the pace, and only while the average wait is below crowded/2.
	oftenLate = manyLatePackets / 2
	// peakFading gives Load.peak a half-life of three minutes, because one garbage collection without late packets
	// does not show that there is room for more viewers.
	peakFading = 1. / 256
	// fullEgress is the share of the network bandwidth that may be used.
	fullEgress = 0.9
	// notFull is the share of these limits below which a full edge takes new viewers again.
	notFull = 0.85

	sampleInterval = time.Second
	// smoothing is the weight of each new sample. A change takes about 5 s to have its full
	// effect, so that a burst of new viewers does not make the edge refuse others.
	smoothing = 0.25
	// notableChange is the change, in percent, that is reported to other nodes. Each report
	// creates a new view of the cluster, so there must be few.
	notableChange = 25
)

// Load measures the used share of an edge's capacity: processor time of this process, and bytes
// sent. Other processes count only as far as they delay this one. It also decides how fast new viewers
// are let in. Safe for concurrent use. Until Run runs, the edge is never full.
type Load struct {
	maxEgress atomic.Int64 // bytes a second; 0 for no limit
	pace      *pace

	mu       sync.Mutex // guards the rest
	used     float64    // 1 is full
	wait     float64    // average, as a share of lastingDelay
	late     float64    // average share of late packets
	peak     float64    // the highest recent value of late, as a share of oftenLate; at most 1
	headroom recent[headroom]
	full     bool
	reported int // Percent when changed was last closed
	changed  chan struct{}
}

// NewLoad returns a Load for a network bandwidth in bytes a second; 0 means no limit.
func NewLoad(maxEgress int64) *Load {
	l := &Load{changed: make(chan struct{}), pace: newPace()}
	l.SetMaxEgress(maxEgress)
	idle := usage{processors: processors.Available()}
	l.headroom.add(headroom{fit: viewersThatFit(sampleInterval, idle, maxEgress)})
	return l
}

// SetMaxEgress changes the bandwidth of NewLoad.
func (l *Load) SetMaxEgress(bytes int64) { l.maxEgress.Store(bytes) }

// Enter lets a new viewer in. If many arrive while processors or watchers are busy, they wait in order. It returns
// false if that takes too long, or if ctx ends: the viewer should go to another edge, or return later. After true, call
// Entered.
func (l *Load) Enter(ctx context.Context, a Arrival) bool { return l.pace.enter(ctx, a) }

// Entered reports that a viewer whom Enter let in has a session, or a refusal.
func (l *Load) Entered() { l.pace.entered() }

// Late notes that no watcher answered in time for a new viewer. It reports whether the reason may be
// that too many arrive.
func (l *Load) Late() bool { return l.pace.wasLate() }

// Refuse notes that a new viewer is refused, and returns after how long to try again: later if many are.
func (l *Load) Refuse() time.Duration { return l.pace.refuse() }

// Percent returns the used share. It is 100 if and only if Full returns true.
func (l *Load) Percent() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.percent()
}

// percent implements Percent. The caller holds l.mu.
func (l *Load) percent() int {
	if l.full {
		return 100
	}
	return min(int(l.used*100), 99)
}

// Full reports whether new viewers should go to other edges.
func (l *Load) Full() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.full
}

// Changed returns a channel that is closed when Percent has changed enough to tell other nodes.
// Call it before Percent, or you may miss a change in between.
func (l *Load) Changed() <-chan struct{} {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.changed
}

// sample adds the usage of a period.
func (l *Load) sample(period time.Duration, u usage) {
	used := u.load(period)
	if limit := l.maxEgress.Load(); limit > 0 {
		used = max(used, float64(u.sent)/period.Seconds()/float64(limit)/fullEgress)
	}
	fit := viewersThatFit(period, u, l.maxEgress.Load())
	spare := max(0, 1-max(used, u.wanted(period))/relaxed) // 1 on an idle edge, 0 unless it is relaxed
	l.mu.Lock()
	defer l.mu.Unlock()
	l.headroom.add(headroom{fit, u.waitingViewers})
	l.used += smoothing * (used - l.used)
	// Admitting a crowd saturates the processors on purpose, for a few seconds. Those delays do not predict the steady load.
	admitsCrowd := l.pace.admitsCrowd()
	if !admitsCrowd {
		l.wait += lastingSmoothing * (min(u.waiting(period, lastingDelay), 1) - l.wait)
		l.late += lateSmoothing * (u.late*min(u.wanted(period), 1) - l.late) // on a nearly idle edge, a single burst is most of the packets
	}
	l.peak = max(l.peak*(1-peakFading), min(l.late/oftenLate, 1))
	was, most := l.full, max(l.used, l.wait/crowded)
	fills := most >= 1 && !admitsCrowd
	l.full = fills || (l.full && most >= notFull)
	l.pace.adapt(second{
		waiting:    u.waiting(period, fullDelay),
		least:      slowest * u.processors * max(1-l.used, 0.05),
		most:       fastest * u.processors * l.room(),
		processors: u.processors,
		full:       l.full,
		relaxed:    spare > 0,
		surelyFit:  max(0, int(spare*float64(fit))-u.waitingViewers),
	})
	if p := l.percent(); l.full != was || p >= l.reported+notableChange || p <= l.reported-notableChange {
		l.reported = p
		close(l.changed)
		l.changed = make(chan struct{})
	}
}

// room returns the share of the fastest pace at which the audience may grow; 0 or less if it must not. The caller
// holds l.mu.
func (l *Load) room() float64 {
	return (1 - l.wait/(crowded*(1-l.peak/2))) * (1 - l.peak*3/4)
}

// Traffic tells what the edge sends, receives and expects. Its functions must not block.
type Traffic struct {
	Sent    func() int64   // bytes so far
	Late    func() float64 // share of the packets that had to wait since the last call
	Backlog func() int     // connections whose packets wait now
	Waiting func() int     // viewers who wait for a start
}

// Run measures until ctx ends. It calls report with each new Percent.
func (l *Load) Run(ctx context.Context, t Traffic, report func(percent int)) {
	l.pace.mu.Lock()
	l.pace.backlog = t.Backlog
	l.pace.mu.Unlock()
	tick := sharedtick.Ticker(sampleInterval)
	defer tick.Stop()
	m, was := newMeter(), t.Sent()
	for {
		select {
		case <-ctx.Done():
			return
		case now := <-tick.C:
			period, u := m.read(now)
			all := t.Sent()
			u.sent, was = all-was, all
			u.late, u.waitingViewers = t.Late(), t.Waiting()
			l.sample(period, u)
			report(l.Percent())
		}
	}
}
