package server

import "time"

// Patient raises a server's timeouts for busy machines, in tests of other things than timeouts.
func Patient(c *Config) {
	c.firstFilesTimeout, c.prefetchTime, c.stopTimeout = time.Minute, time.Minute, time.Minute
}

// WaitingForVerdict sets how long requests wait for the verdict on a new release.
func WaitingForVerdict(d time.Duration) func(*Config) { return func(c *Config) { c.verdictWait = d } }
