package parent

import (
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/process/handover"
)

func TestWatchdogTellsHungFromSlow(t *testing.T) {
	const s = time.Second
	for name, c := range map[string]struct {
		stored       state
		beatsUntil   time.Duration // 0 for a node that never starts
		passAt       time.Duration
		inconclusive time.Duration // until then
		starved      time.Duration // it gets no CPU until then
		waits        time.Duration // in each second, all the time
		at           time.Duration // of the reversal; 0 for none
		want         string
	}{
		"good":                       {beatsUntil: never, passAt: 2 * s},
		"never starts":               {at: 9 * s, want: "did not start within 9s"},
		"no verdict":                 {beatsUntil: never, passAt: never, at: 9 * s, want: "did not pass its trial"},
		"freezes after passing":      {beatsUntil: 20 * s, passAt: 2 * s, at: 25 * s, want: "no heartbeat"},
		"outage elsewhere":           {beatsUntil: never, inconclusive: 100 * s, passAt: 102 * s},
		"no verdict after an outage": {beatsUntil: never, inconclusive: 30 * s, passAt: never, at: 39 * s, want: "did not pass"},
		"freezes during an outage":   {beatsUntil: 20 * s, inconclusive: never, passAt: never, at: 25 * s, want: "no heartbeat"},
		"busy machine":               {beatsUntil: never, starved: 40 * s, passAt: 42 * s},
		"spins":                      {starved: never, at: 84600 * time.Millisecond, want: "did not start"},
		"hangs beside other work":    {waits: 350 * time.Millisecond, at: 9 * s, want: "did not start"},
		"starts beside other work":   {waits: 800 * time.Millisecond, beatsUntil: never, passAt: 30 * s},
		"always starts slowly":       {stored: state{StartTook: 12 * s}, beatsUntil: never, passAt: 20 * s},
		"slow after a reboot":        {stored: state{Passed: true}, beatsUntil: never, passAt: 60 * s},
	} {
		w := newWatchdog(&c.stored)
		var clock stopwatch
		var at time.Duration
		var reason string
		for now := tickInterval; now < 3*time.Minute && reason == ""; now += tickInterval {
			clock.tick(min(now, c.starved) + now/tickInterval*c.waits/10)
			if now <= c.beatsUntil {
				w.hear(clock.now, handover.Message{Kind: handover.Started})
				w.hear(clock.now, handover.Message{Kind: handover.Beat, Trial: handover.Trial{Passed: now >= c.passAt, Inconclusive: now <= c.inconclusive}})
			}
			if reason, _ = w.judge(clock.now); reason != "" {
				at = now
			}
		}
		if at != c.at || !strings.Contains(reason, c.want) {
			t.Errorf("%s: got %q after %v, want %q after %v", name, reason, at, c.want, c.at)
		}
	}
}
