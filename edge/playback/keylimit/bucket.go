package keylimit

import "time"

// bucket is a token bucket. A caller may take a token that is not there yet, and must then wait
// for it. Unlike the limiter of x/time/rate, a bucket also takes back a token whose time has come.
// That is necessary because a wallet's token may be reserved while the session still has to wait
// for its own.
type bucket struct {
	aSecond, most float64
	mostReserved  float64

	tokens   float64 // negative if callers are waiting
	reserved float64 // tokens that take does not hand out
	at       time.Time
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

// payFromReserve replaces a token that was taken by a reserved one. It returns false if there is none.
func (b *bucket) payFromReserve(now time.Time) bool {
	b.fill(now)
	if b.reserved < 1 {
		return false
	}

	b.reserved--
	b.giveBack(now)
	return true
}

func (b *bucket) fill(now time.Time) {
	if b.at.IsZero() {
		b.tokens = b.most
		b.reserved = b.mostReserved
		b.at = now
	}
	took := now.Sub(b.at)
	if took <= 0 { // another caller read the clock later
		return
	}

	// One token stays at hand for playback. Beyond that, the reserve fills first.
	tokens := b.tokens + took.Seconds()*b.aSecond
	saved := min(max(0, tokens-1), b.mostReserved-b.reserved)
	b.reserved += saved
	b.tokens = min(tokens-saved, b.most)
	b.at = now
}
