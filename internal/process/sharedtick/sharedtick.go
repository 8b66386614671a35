// Package sharedtick aligns the tickers of a node, so that its periodic work shares one wake-up.
// Waking an idle process costs more than most of its checks, so ten aligned checks cost little more
// than one.
package sharedtick

import "time"

// start differs between processes, so that the nodes of a machine do not all wake up together.
var start = time.Now()

// Ticker is time.NewTicker with ticks at whole multiples of d since the process started. The first one
// comes after d to 2 d.
func Ticker(d time.Duration) *time.Ticker {
	t := time.NewTicker(d)
	time.AfterFunc(untilNext(time.Since(start), d), func() { t.Reset(d) }) // harmless after Stop: nobody reads t
	return t
}

// untilNext returns the time from now to the next multiple of d.
func untilNext(now, d time.Duration) time.Duration {
	past := now % d
	if past < 0 {
		past += d
	}
	return d - past
}
