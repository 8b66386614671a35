package provider

import "time"

const (
	// paymentShare is the share of a budget's per_second that payments may use.
	paymentShare = 0.5
	// paceBurst is how many seconds' worth of paced calls may be made at once.
	paceBurst = 0.4
	// Without a budget, the first refusal limits payments to guessedRate calls a second, which the providers' entry
	// plans allow. Further refusals halve the rate, down to minRate.
	guessedRate, minRate = 10, 2
	// sameRefusal is the time within which refusals count as one: their calls were under way together.
	sameRefusal = time.Second
	// Without refusals, a reduced rate doubles every doubleAfter, and the reduction ends after recoverAfter.
	doubleAfter, recoverAfter = time.Minute, 5 * time.Minute
)

// pace limits the rate of the payments' calls to a provider. It is a token bucket whose rate falls when the provider
// refuses calls. It is pure: the caller passes the time of each event.
type pace struct {
	usual float64 // calls a second; 0 for no limit

	reduced   float64   // the rate after the last refusal
	reducedAt time.Time // zero before the first refusal
	answered  bool      // whether the provider has answered a call since

	spent   float64 // tokens missing from the bucket
	spentAt time.Time
}

// rate returns the calls a second, 0 for no limit.
func (p *pace) rate(now time.Time) float64 {
	quiet := now.Sub(p.reducedAt)
	if quiet >= recoverAfter {
		return p.usual
	}
	highest := p.usual
	if highest == 0 {
		highest = guessedRate
	}
	return min(p.reduced*float64(int(1)<<(max(quiet, 0)/doubleAfter)), highest)
}

// burst returns how many calls may be made at once, 0 for no limit.
func (p *pace) burst(now time.Time) int {
	rate := p.rate(now)
	if rate == 0 {
		return 0
	}
	return max(1, int(paceBurst*rate))
}

// delay returns how long n calls must wait. More than a burst wait for a full bucket, and leave it in debt.
func (p *pace) delay(now time.Time, n int) time.Duration {
	rate := p.rate(now)
	if rate == 0 {
		return 0
	}
	missing := p.spentBy(now) - float64(max(p.burst(now)-n, 0))
	return timeFor(missing, rate)
}

// take counts n calls.
func (p *pace) take(now time.Time, n int) {
	if p.rate(now) > 0 {
		p.spent, p.spentAt = p.spentBy(now)+float64(n), now
	}
}

func (p *pace) spentBy(now time.Time) float64 {
	return max(p.spent-now.Sub(p.spentAt).Seconds()*p.rate(now), 0)
}

// refused records that the provider has refused a call because of its rate limit.
func (p *pace) refused(now time.Time) {
	quiet, rate := now.Sub(p.reducedAt), p.rate(now)
	switch {
	case quiet < sameRefusal:
		return
	case rate == 0:
		p.reduced = guessedRate
	case p.answered || quiet >= recoverAfter:
		p.reduced = max(rate/2, min(rate, minRate))
	default: // a provider that refuses everything says nothing about the rate that it allows
		p.reduced = rate
	}
	p.reducedAt, p.answered = now, false
	p.spent, p.spentAt = float64(p.burst(now)), now
}

// timeFor returns how long a bucket takes to gain so many tokens, 0 if none are missing.
func timeFor(tokens, perSecond float64) time.Duration {
	if tokens <= 0 {
		return 0
	}
	return max(time.Duration(tokens/perSecond*float64(time.Second)), time.Millisecond)
}
