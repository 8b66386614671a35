package upstream

import (
	"net/http"
	"time"
)

// SetMinHedgeDelay sets the minimum time to wait for a node before another one is asked too. No
// call may be under way.
func (c *Client) SetMinHedgeDelay(d time.Duration) { c.minHedgeDelay = d }

// ExtendTimeouts adds d to every timeout. No call may be under way.
func (c *Client) ExtendTimeouts(d time.Duration) {
	c.extraTime = d
	c.Renew()
}

// StarvedTimeout returns how long a request for a segment may get nothing while another edge sends other things.
func StarvedTimeout(r *http.Request) time.Duration {
	return new(Client).timeouts(peerBlocks, r).Starved
}

// SetAvoidTime sets how long a node that failed is avoided. No call may be under way.
func (c *Client) SetAvoidTime(d time.Duration) { c.health.avoidTime = d }

// SetRestartTime sets how long requests wait for an origin. No call may be under way.
func (c *Client) SetRestartTime(d time.Duration) { c.restarts.limit = d }

// RestartTime is the default.
const RestartTime = restartTime

// MaxAwaitingBlocks is how many blocks wait for an origin.
const MaxAwaitingBlocks = maxAwaitingBlocks

// Awaiting returns how many requests wait for an origin that is away.
func (c *Client) Awaiting() int {
	c.restarts.mu.Lock()
	defer c.restarts.mu.Unlock()
	return c.restarts.requests.waiting + c.restarts.blocks.waiting
}

// Waiting returns how many requests for keys wait for a batch.
func (c *Client) Waiting() int {
	c.keys.mu.Lock()
	defer c.keys.mu.Unlock()
	return len(c.keys.waiting)
}

// Calls returns how many calls for keys are under way.
func (c *Client) Calls() int {
	c.keys.mu.Lock()
	defer c.keys.mu.Unlock()
	return c.keys.calls
}
