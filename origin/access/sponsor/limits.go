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

// limits counts the claims of a day by wallet and by network address. They are in memory only, so that no
// address is stored.
type limits struct {
	perWallet, perAddress int

	mu     sync.Mutex // guards the rest
	day    string
	counts map[string]int
}

func newLimits(perWallet, perAddress int) *limits {
	return &limits{perWallet: perWallet, perAddress: perAddress, counts: map[string]int{}}
}

// take counts a claim, or fails with TooMany.
func (l *limits) take(w model.Wallet, address string) error {
	const op = "origin/access/sponsor.take"
	l.mu.Lock()
	defer l.mu.Unlock()
	if day := time.Now().UTC().Format(time.DateOnly); day != l.day {
		l.day, l.counts = day, map[string]int{}
	}
	switch {
	case l.counts[w.String()] >= l.perWallet:
		return fault.New(op, fault.TooMany, "this wallet has used its %d sponsored claims today: try again tomorrow, or send the transaction yourself", l.perWallet)
	case l.counts[address] >= l.perAddress:
		return fault.New(op, fault.TooMany, "your network has used its %d sponsored claims today: try again tomorrow, or send the transaction yourself", l.perAddress)
	case len(l.counts) >= maxCounted:
		return fault.New(op, fault.TooMany, "too many viewers have claimed today: try again tomorrow, or send the transaction yourself")
	}
	l.counts[w.String()]++
	l.counts[address]++
	return nil
}

// giveBack uncounts a claim that was not sent.
func (l *limits) giveBack(w model.Wallet, address string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, k := range []string{w.String(), address} {
		if l.counts[k] > 0 {
			l.counts[k]--
		}
	}
}
