package dns

import (
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
)

const (
	// maxChallenges is far above what a cluster needs: a node has one or two at a time.
	maxChallenges = 1000
	// maxChallengeValue is the longest string in a TXT record. ACME's values have 43 bytes.
	maxChallengeValue = 255
	// challengeTTL bounds how long a record stays that nobody deletes, because its node failed.
	challengeTTL = time.Hour
)

// Challenges has the TXT records by which nodes prove to a certificate authority that they control
// a name (RFC 8555, 8.4). Names are those of the records, such as
// _acme-challenge.watch.video.example.org, in any case and with or without the dot at the end. A
// name can have several values, because several nodes can order a certificate for it at the same
// time. The zero value is empty and ready to use. Safe for concurrent use.
type Challenges struct {
	mu      sync.Mutex
	records []challenge // guarded by mu
}

type challenge struct {
	name, value string
	ends        time.Time
}

// Set adds a value to a name. Servers answer with it as soon as Set returns. Without Delete it is
// removed after an hour.
func (c *Challenges) Set(name, value string) error {
	if value == "" || len(value) > maxChallengeValue {
		return fault.New("edge/dns.Set", fault.Invalid, "challenge has %d bytes, want 1 to %d", len(value), maxChallengeValue)
	}
	name = recordName(name)
	c.mu.Lock()
	defer c.mu.Unlock()
	now := time.Now()
	c.remove(func(r challenge) bool { return r.name == name && r.value == value || !r.ends.After(now) })
	if len(c.records) >= maxChallenges {
		return fault.New("edge/dns.Set", fault.Unavailable, "too many challenges (%d)", maxChallenges)
	}
	c.records = append(c.records, challenge{name, value, now.Add(challengeTTL)})
	return nil
}

// Delete removes a value from a name. Deleting a value that is not there does nothing.
func (c *Challenges) Delete(name, value string) {
	name = recordName(name)
	c.mu.Lock()
	defer c.mu.Unlock()
	c.remove(func(r challenge) bool { return r.name == name && r.value == value })
}

// Lookup returns the values of a name, oldest first.
func (c *Challenges) Lookup(name string) []string {
	name = recordName(name)
	c.mu.Lock()
	defer c.mu.Unlock()
	var out []string
	for now, i := time.Now(), 0; i < len(c.records); i++ {
		if r := c.records[i]; r.name == name && r.ends.After(now) {
			out = append(out, r.value)
		}
	}
	return out
}

// remove deletes records; c.mu is held.
func (c *Challenges) remove(which func(challenge) bool) {
	c.records = slices.DeleteFunc(c.records, which)
}

func recordName(name string) string { return strings.ToLower(strings.TrimSuffix(name, ".")) }
