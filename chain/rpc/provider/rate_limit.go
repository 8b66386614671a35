package provider

import (
	"slices"
	"time"

	"github.com/streamgate/streamgate/chain/rpc"
)

var _ rpc.PatientMeter = (*endpoint)(nil)

// WaitsOut implements rpc.PatientMeter. Failing over is faster than waiting, but only if another provider does better.
// Otherwise each new connection would run into the same limit.
func (s *endpoint) WaitsOut(err error) bool {
	now := time.Now()
	if slices.ContainsFunc(s.all(), func(other *endpoint) bool { return other != s && other.isSpare(now) }) {
		return false
	}

	s.record(Limited, Abandoned, err)
	return true
}

// isSpare reports whether a provider is not in use, and has not failed lately.
func (s *endpoint) isSpare(now time.Time) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.users == 0 && s.breaker.state == Closed && now.Sub(s.errAt) >= lostRecently
}
