// Package quota limits how often one client may do something. It counts in memory only, so no network address is stored.
package quota

import (
	"sync"
	"time"
)

// maxClients bounds a Counter. Above it new clients are refused, because they could not be counted.
const maxClients = 100_000

// Day is a window that ends at midnight UTC. Any other begins with its first use.
const Day = 24 * time.Hour

// Counter counts by client, and starts over after each Window. Safe for concurrent use.
type Counter struct {
	Window time.Duration

	mu     sync.Mutex // guards the rest
	since  time.Time
	counts map[string]int
}

// Allows reports whether Take would succeed.
func (c *Counter) Allows(client string, limit int) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.allows(client, limit)
}

// Take counts one more for a client, or returns false if it has reached its limit.
func (c *Counter) Take(client string, limit int) bool {
	c.mu.Lock()
	defer c.mu.Unlock()

	allowed := c.allows(client, limit)
	if allowed {
		c.counts[client]++
	}
	return allowed
}

// allows needs c.mu.
func (c *Counter) allows(client string, limit int) bool {
	if time.Since(c.since) >= c.Window {
		c.counts = map[string]int{}
		c.since = time.Now()
		if c.Window == Day {
			c.since = c.since.Truncate(Day)
		}
	}

	n, isKnown := c.counts[client]
	return n < limit && (isKnown || len(c.counts) < maxClients)
}

// Release undoes a Take.
func (c *Counter) Release(client string) {
	c.mu.Lock()
	defer c.mu.Unlock()

	if c.counts[client] > 1 {
		c.counts[client]--
	} else {
		delete(c.counts, client)
	}
}
