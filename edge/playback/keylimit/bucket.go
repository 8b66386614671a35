package keylimit

import "time"

// bucket is a token bucket. A caller may take a token that is not there yet, and must then wait
// for it. Unlike the limiter of x/time/rate, a bucket also takes back a token whose time has come.
// That is necessary because a wallet's token may be reserved while the session still has to wait
// for its own.
type bucket struct {
	aSecond, most float64

	tokens float64 // negative if callers are waiting
	at     time.Time
}

// take takes a token and returns how long to wait for it.
func (b *bucket) take(now time.Time) time.Duration {
	b.fill(now)
	b.tokens--
	return time.Duration(max(0, -b.tokens) / b.aSecond * float64(time.Second))
}

// giveBack returns a token. The bucket is never fuller than if the token had not been taken.
func (b *bucket) giveBack(now time.Time) {
	b.fill(now)
	b.tokens = min(b.tokens+1, b.most)
}

func (b *bucket) fill(now time.Time) {
	if b.at.IsZero() {
		b.tokens, b.at = b.most, now
	}
	if took := now.Sub(b.at); took > 0 { // negative if another caller read the clock later
		b.tokens, b.at = min(b.tokens+took.Seconds()*b.aSecond, b.most), now
	}
}
