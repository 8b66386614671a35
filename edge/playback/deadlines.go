package playback

import (
	"net/http"
	"time"
)

// Limits on how long a viewer may take to read a response. A blocked writer holds a goroutine and
// its buffers, so a client that requests many responses and reads none must not keep them.
const (
	// ResponseTimeout is the limit for all responses outside of /play, and the minimum for those
	// under it.
	ResponseTimeout = time.Minute
	// minRate is below the bitrate of the smallest rendition. A paused player reads nothing: its
	// response is cut, and it requests the rest when it resumes.
	minRate = 8 << 10 // bytes a second
	// crowd is the number of requests under way above which shorter limits apply.
	crowd          = 8192
	crowdedTimeout = 10 * time.Second
	crowdedMinRate = 64 << 10 // bytes a second
)

// responseTime is how long a response of the given size may take.
func responseTime(size int64, underWay int) time.Duration {
	if underWay > crowd {
		return crowdedTimeout + time.Duration(size)*time.Second/crowdedMinRate
	}
	return ResponseTimeout + time.Duration(size)*time.Second/minRate
}

// Deadline is when a response of the given size must be complete.
func (a *answer) Deadline(size int64) time.Time {
	return time.Now().Add(responseTime(size, a.UnderWay()-int(a.blocked.Load())))
}

// limitTime sets the deadline. It must be called before bind, because a cut sets a deadline in
// the past and the later call wins.
func (a *answer) limitTime(size int64) {
	_ = http.NewResponseController(a.w).SetWriteDeadline(a.Deadline(size)) // fails only when the connection has ended
}
