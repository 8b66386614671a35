package overload

import (
	"time"

	"github.com/streamgate/streamgate/internal/process/machine"
	"github.com/streamgate/streamgate/internal/process/processors"
)

// quotaInterval is how often the quota of the control groups is read. It rarely changes.
const quotaInterval = 10 * time.Second

// manyLatePackets is the share of late packets that counts like a full scheduling delay, which is a 95th
// percentile too. The scheduling delay does not show them: they wait before any goroutine is woken for them.
const manyLatePackets = 0.05

// usage is what was used during a sample, or since the process started.
type usage struct {
	cpu, waited time.Duration // of all threads
	sent        int64         // bytes
	processors  float64       // available
	delay       time.Duration // 95th percentile of the scheduling delay
	late        float64       // share of the received packets that waited in the listener's backlog

	waitingViewers int // for a start, at the end of the sample
}

// load returns the used share of the processors in a period. From 1 on, responses wait for each other.
func (u usage) load(period time.Duration) float64 {
	return max(u.share(u.cpu, period), u.waiting(period, fullDelay))
}

// waiting returns the load as far as it delays responses. It is 1 if the delay has the given length and other
// processes take what this one lacks.
func (u usage) waiting(period, full time.Duration) float64 {
	return min(u.wanted(period), max(u.delay.Seconds()/full.Seconds(), u.late/manyLatePackets))
}

// wanted returns the share of the processors that the process used or waited for.
func (u usage) wanted(period time.Duration) float64 {
	wanted := u.cpu + min(max(u.waited, 0), maxWaits*u.cpu)
	wanted = min(wanted, time.Duration(u.processors*float64(period))) // more than that is not available, and would make one second count as several
	return u.share(wanted, period)
}

func (u usage) share(cpu, period time.Duration) float64 {
	return cpu.Seconds() / period.Seconds() / u.processors / fullCPU
}

// meter measures what this process uses from one call of read to the next.
type meter struct {
	at, renewed time.Time // of the last sample, and of the quota
	was         usage
	delay       *processors.Delay
}

func newMeter() *meter {
	now := time.Now()
	return &meter{at: now, renewed: now, delay: processors.NewDelay(),
		was: usage{cpu: processors.Used(), waited: machine.CPUWait(), processors: processors.Available()}}
}

// read returns the usage of processors since the last call.
func (m *meter) read(now time.Time) (period time.Duration, u usage) {
	if now.Sub(m.renewed) >= quotaInterval {
		m.was.processors, m.renewed = processors.Available(), now
	}
	all := usage{cpu: processors.Used(), waited: machine.CPUWait(), processors: m.was.processors}
	period, u = now.Sub(m.at), usage{cpu: all.cpu - m.was.cpu, waited: all.waited - m.was.waited, processors: all.processors, delay: m.delay.P95()}
	m.at, m.was = now, all
	return period, u
}
