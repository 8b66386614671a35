package sponsor

import (
	"errors"
	"math"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/quota"
)

// Failed claims cost calls to the provider but no money. They have a limit of their own, with a short window, so
// that viewers can claim soon after the cause is fixed.
const (
	failureWindow      = 5 * time.Minute
	failuresPerWallet  = 10
	failuresPerAddress = 100
)

var errNetworkLimit = errors.New("your network has used its sponsored claims")

// Limits counts the free claims of a day by wallet and by network address. Safe for concurrent use.
type Limits struct {
	perWallet, perAddress int
	claims, failures      quota.Counter
}

// NewLimits allows a wallet and a network address so many claims a day.
func NewLimits(perWallet, perAddress int) *Limits {
	return &Limits{perWallet, perAddress, quota.Counter{Window: quota.Day}, quota.Counter{Window: failureWindow}}
}

// Take counts a claim, or fails with TooMany.
func (l *Limits) Take(w model.Wallet, address string) error {
	const op = "origin/shop/sponsor.Take"
	if !l.failures.Allows(w.String(), failuresPerWallet) || !l.failures.Allows(address, failuresPerAddress) {
		return fault.New(op, fault.TooMany, "too many claims have failed: try again in %.0f minutes", failureWindow.Minutes())
	}
	if isFull := !l.claims.Allows(w.String(), math.MaxInt); isFull {
		return fault.New(op, fault.TooMany, "too many viewers have claimed today: try again tomorrow")
	}

	if !l.claims.Take(w.String(), l.perWallet) {
		return fault.New(op, fault.TooMany, "this account has used its %d sponsored claims today: try again tomorrow", l.perWallet)
	}
	if !l.claims.Take(address, l.perAddress) {
		l.claims.Release(w.String())
		return fault.New(op, fault.TooMany, "%w (%d today): try again tomorrow", errNetworkLimit, l.perAddress)
	}
	return nil
}

// Fail moves a claim that cost nothing from the day's count to the failures.
func (l *Limits) Fail(w model.Wallet, address string) {
	l.failures.Take(w.String(), failuresPerWallet)
	l.failures.Take(address, failuresPerAddress)
	l.Release(w, address)
}

// Release takes a claim off the day's count.
func (l *Limits) Release(w model.Wallet, address string) {
	l.claims.Release(w.String())
	l.claims.Release(address)
}
