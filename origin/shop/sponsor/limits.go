package sponsor

import (
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// maxCounted bounds the wallets and addresses that are counted in a day. Above it nobody gets a claim
// paid, because the counts would be wrong. The budget is used up long before.
const maxCounted = 100_000

// Failed claims cost calls to the provider but no money. They have a limit of their own, with a short window, so
// that viewers can claim soon after the cause is fixed.
const (
	failureWindow      = 5 * time.Minute
	failuresPerWallet  = 10
	failuresPerAddress = 100
)

// Limits counts the free claims of a day by wallet and by network address. They are in memory only, so that no
// address is stored. Safe for concurrent use.
type Limits struct {
	perWallet, perAddress int

	mu       sync.Mutex // guards the rest
	day      string
	counts   map[string]int
	window   time.Time // when the counting of failures began
	failures map[string]int
}

// NewLimits allows a wallet and a network address so many claims a day.
func NewLimits(perWallet, perAddress int) *Limits {
	return &Limits{perWallet: perWallet, perAddress: perAddress, counts: map[string]int{}}
}

// Take counts a claim, or fails with TooMany.
func (l *Limits) Take(w model.Wallet, address string) error {
	const op = "origin/shop/sponsor.Take"
	l.mu.Lock()
	defer l.mu.Unlock()
	if day := today(); day != l.day {
		l.day, l.counts = day, map[string]int{}
	}
	if time.Since(l.window) >= failureWindow {
		l.window, l.failures = time.Now(), map[string]int{}
	}
	switch {
	case l.failures[w.String()] >= failuresPerWallet, l.failures[address] >= failuresPerAddress, len(l.failures) >= maxCounted:
		return fault.New(op, fault.TooMany, "too many claims have failed: try again in %.0f minutes", failureWindow.Minutes())
	case l.counts[w.String()] >= l.perWallet:
		return fault.New(op, fault.TooMany, "this account has used its %d sponsored claims today: try again tomorrow", l.perWallet)
	case l.counts[address] >= l.perAddress:
		return fault.New(op, fault.TooMany, "your network has used its %d sponsored claims today: try again tomorrow", l.perAddress)
	case len(l.counts) >= maxCounted:
		return fault.New(op, fault.TooMany, "too many viewers have claimed today: try again tomorrow")
	}
	l.counts[w.String()]++
	l.counts[address]++
	return nil
}

// Fail moves a claim that cost nothing from the day's count to the failures.
func (l *Limits) Fail(w model.Wallet, address string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.failures[w.String()]++
	l.failures[address]++
	l.uncount(w, address)
}

// Release takes a claim off the day's count.
func (l *Limits) Release(w model.Wallet, address string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.uncount(w, address)
}

// uncount needs l.mu.
func (l *Limits) uncount(w model.Wallet, address string) {
	for _, k := range []string{w.String(), address} {
		if l.counts[k]--; l.counts[k] <= 0 {
			delete(l.counts, k) // or they would fill maxCounted
		}
	}
}
