package playback

import (
	"net/http"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/edge/content/cache"
)

// serverTiming tells the player, and anyone who debugs it, how long the access decision took, and
// whether the bytes were in the cache or how long they took to arrive. It reveals nothing that the
// response time does not.
const serverTiming = "Server-Timing"

// hitTiming is the entry of nearly all responses.
var hitTiming = `cache;desc="` + string(cache.Hit) + `"`

// timeDecision adds how long it took to decide that a request may be served.
func timeDecision(h http.Header, took time.Duration) {
	h[serverTiming] = []string{timingEntry("decide", "", took)}
}

// timeCache adds where the bytes came from and, if not from memory, the time to the first byte.
func timeCache(h http.Header, source cache.Outcome, took time.Duration) {
	entry := hitTiming
	if source != cache.Hit {
		entry = timingEntry("cache", string(source), took)
	}
	h[serverTiming] = append(h[serverTiming], entry)
}

// timeKey adds the time from the request until its key was ready, including a wait for the key's turn or for an origin.
func timeKey(h http.Header, took time.Duration) {
	h[serverTiming] = append(h[serverTiming], timingEntry("key", "", took))
}

// timingEntry formats an entry in milliseconds, down to the microsecond.
func timingEntry(name, desc string, took time.Duration) string {
	var buf [64]byte
	b := append(buf[:0], name...)
	if desc != "" {
		b = append(b, `;desc="`...)
		b = append(b, desc...)
		b = append(b, '"')
	}
	b = append(b, ";dur="...)
	return string(strconv.AppendFloat(b, float64(took.Microseconds())/1000, 'f', 3, 64))
}
