package playback

import (
	"hash/maphash"
	"math/big"
	"sync"
	"time"

	"golang.org/x/time/rate"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// defaultPerSession is in requests a second. It is ten times what the busiest players need.
	defaultPerSession = 100
	// defaultPerWallet equals the default limit of sessions for each wallet.
	defaultPerWallet = 16
	// burstSeconds is how many seconds' worth of requests may come at once, as they do when a
	// viewer seeks.
	burstSeconds = 10
	// rateShards reduce lock contention between sessions.
	rateShards = 64
	// rateIdle is how long an idle session is remembered. Its bucket is full again by then, so
	// forgetting it does not allow more requests.
	rateIdle = time.Minute
	// firstRateSweep is the number of sessions in a shard at which idle ones are first removed.
	firstRateSweep = 64
)

var errTooManyRequests = fault.New("edge/playback", fault.TooMany, "this session sends too many requests: slow down")

// sessionRates limits the requests of each session. Safe for concurrent use.
type sessionRates struct {
	aSecond int
	seed    maphash.Seed
	shards  [rateShards]rateShard
}

type rateShard struct {
	mu       sync.Mutex // guards the rest
	sessions map[model.SessionID]*sessionRate
	sweepAt  int
}

type sessionRate struct {
	limit *rate.Limiter
	used  time.Time
	// windows has a bit for each key window that was counted for the statistics.
	windows big.Int
}

func newSessionRates(aSecond int) *sessionRates {
	r := &sessionRates{aSecond: aSecond, seed: maphash.MakeSeed()}
	for i := range r.shards {
		r.shards[i].sessions, r.shards[i].sweepAt = map[model.SessionID]*sessionRate{}, firstRateSweep
	}
	return r
}

// allow reports whether a session may make one more request now.
func (r *sessionRates) allow(id model.SessionID, now time.Time) bool {
	s := &r.shards[maphash.String(r.seed, string(id))%rateShards]
	s.mu.Lock()
	defer s.mu.Unlock()
	e := s.sessions[id]
	if e == nil {
		if len(s.sessions) >= s.sweepAt {
			s.sweep(now)
		}
		e = &sessionRate{limit: rate.NewLimiter(rate.Limit(r.aSecond), r.aSecond*burstSeconds)}
		s.sessions[id] = e
	}
	e.used = now
	return e.limit.AllowN(now, 1)
}

// firstUse reports whether a session gets the key of a window for the first time. The first window
// of its file is 0.
func (r *sessionRates) firstUse(id model.SessionID, window int) bool {
	s := &r.shards[maphash.String(r.seed, string(id))%rateShards]
	s.mu.Lock()
	defer s.mu.Unlock()
	e := s.sessions[id]
	if e == nil { // swept while the request waited
		return true
	}
	first := e.windows.Bit(window) == 0
	e.windows.SetBit(&e.windows, window, 1)
	return first
}

// sweep removes idle sessions. The caller holds s.mu. The next sweep follows when the shard has
// doubled, so the cost per session is small.
func (s *rateShard) sweep(now time.Time) {
	for id, e := range s.sessions {
		if now.Sub(e.used) > rateIdle {
			delete(s.sessions, id)
		}
	}
	s.sweepAt = max(firstRateSweep, 2*len(s.sessions))
}
