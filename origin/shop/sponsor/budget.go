package sponsor

import (
	"cmp"
	"encoding/json"
	"errors"
	"math/big"
	"slices"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Shares of a day's budget.
const (
	// claimsPct is what viewers' claims can use. The rest is left for the team's deployments and gifts.
	claimsPct = 75
	// freePct is the part of that which free claims can use. Anybody can make any number of wallets and passkeys, and a
	// shop may make a link at any time.
	freePct = 25
)

// ErrBudgetTooSmall means that one of the team's jobs would not fit tomorrow either, unless fees fall.
var ErrBudgetTooSmall = errors.New("at today's fees this may cost more than the operator's daily budget: ask the operator to raise it")

func today() string { return time.Now().UTC().Format(time.DateOnly) }

// sum is a row that adds up a day's spending in wei.
type sum struct {
	key   string
	limit *big.Int // nil for none
}

// daySums are the sums of one chain and day.
type daySums struct {
	all       sum
	claims    sum // the part that is for viewers' claims
	free      sum // the part of that which is for free claims
	unlimited sum // the part that is for unlimited jobs
}

func (l *Ledger) sumsOf(chain model.ChainID, day string) daySums {
	key := day + "/" + strconv.FormatUint(uint64(chain), 10)
	limit := (*l.daily.Load())[chain]
	return daySums{all: sum{key, limit}, claims: sum{key + "/claims", percent(limit, claimsPct)},
		free: sum{key + "/free", percent(limit, freePct)}, unlimited: sum{key: key + "/unlimited"}}
}

// SetDaily replaces the budgets, as in LedgerConfig.Daily. What was spent today still counts.
func (l *Ledger) SetDaily(daily map[model.ChainID]*big.Int) error {
	for chain := range l.cfg.Chains {
		if most := daily[chain]; most == nil || most.Sign() <= 0 {
			return fault.New("origin/shop/sponsor.SetDaily", fault.Invalid, "chain %d has no daily limit", chain)
		}
	}

	l.daily.Store(&daily)
	return nil
}

func percent(of *big.Int, pct int64) *big.Int {
	out := new(big.Int).Mul(of, big.NewInt(pct))
	return out.Div(out, big.NewInt(100))
}

// freeSums returns the sums that limit a free claim. They leave what is promised to claim links.
func (l *Ledger) freeSums(chain model.ChainID, day daySums) []sum {
	l.mu.Lock()
	promised := cmp.Or(l.promised[chain], new(big.Int))
	l.mu.Unlock()
	less := func(s sum) sum { return sum{s.key, new(big.Int).Sub(s.limit, promised)} }
	return []sum{less(day.all), less(day.claims), day.free}
}

// Promise keeps free claims from using so many wei of a chain's budget, because claim links may need them.
func (l *Ledger) Promise(chain model.ChainID, wei *big.Int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.promised[chain] = wei
}

// sums returns the sums that a record counts towards; none if it is nil.
func (l *Ledger) sums(r *record) []sum {
	if r == nil {
		return nil
	}
	day := l.sumsOf(r.Chain, r.Day)
	switch {
	case r.Unlimited && r.Free:
		return []sum{day.all, day.unlimited, day.free}
	case r.Free:
		return l.freeSums(r.Chain, day)
	case r.Unlimited:
		return []sum{day.all, day.unlimited}
	case r.Claim != "":
		return []sum{day.all, day.claims}
	}
	return []sum{day.all}
}

func (l *Ledger) spent(s sum) (*big.Int, error) {
	raw, err := l.cfg.Store.Get([]byte(s.key))
	if fault.KindOf(err) == fault.NotFound {
		return new(big.Int), nil
	}
	return new(big.Int).SetBytes(raw), err
}

// Budget is a chain's budget for today, in wei.
type Budget struct {
	DailyLimit  *big.Int
	Spent       *big.Int // with what is reserved for pending transactions
	ClaimsShare *big.Int // of the limit
	ClaimsLeft  *big.Int
}

// Budget returns today's budget of a chain that the Ledger pays on. If the store fails, nothing is left for claims.
func (l *Ledger) Budget(chain model.ChainID) Budget {
	day := l.sumsOf(chain, today())
	all, _ := l.spent(day.all) // left reports the error
	return Budget{DailyLimit: day.all.limit, Spent: all, ClaimsShare: day.claims.limit, ClaimsLeft: l.left(day.all, day.claims)}
}

// FreeLeft returns how many wei free claims can still use today.
func (l *Ledger) FreeLeft(chain model.ChainID) *big.Int {
	return l.left(l.freeSums(chain, l.sumsOf(chain, today()))...)
}

// left returns how much fits into all of some sums; nothing if the store fails.
func (l *Ledger) left(sums ...sum) *big.Int {
	rests := make([]*big.Int, len(sums))
	for i, s := range sums {
		spent, err := l.spent(s)
		if err != nil || spent.Cmp(s.limit) > 0 {
			return new(big.Int)
		}
		rests[i] = spent.Sub(s.limit, spent)
	}
	return slices.MinFunc(rests, (*big.Int).Cmp)
}

// rule is how a booking is checked against the day's budget.
type rule int

const (
	unchecked rule = iota
	mustFit
	// mayOverdraw is for a replacement, which all later payments wait for. It may use the team's share, and exceed the
	// budget unless that is exceeded already.
	mayOverdraw
)

// book replaces the record of a job, which is nil if it has none. The record and the days' sums are written in one
// transaction, so a crash neither leaks a reservation nor refunds it twice.
func (l *Ledger) book(key string, was, next *record, check rule) error {
	const op = "origin/shop/sponsor.book"
	l.booking.Lock()
	defer l.booking.Unlock()
	if check == mayOverdraw {
		if err := l.checkNotOverdrawn(next); err != nil {
			return err
		}
	}
	wasSums, nextSums := l.sums(was), l.sums(next)
	totals := map[string]*big.Int{}
	for _, s := range slices.Concat(wasSums, nextSums) {
		spent, err := l.spent(s)
		if err != nil {
			return fault.As(op, fault.Unavailable, err)
		}
		totals[s.key] = spent
	}
	for _, s := range wasSums {
		total := totals[s.key]
		if total.Sub(total, was.Booked).Sign() < 0 { // its row has expired
			total.SetInt64(0)
		}
	}
	for _, s := range nextSums {
		total := totals[s.key]
		total.Add(total, next.Booked)
		if check != mustFit || total.Cmp(s.limit) <= 0 {
			continue
		}
		if next.Claim == "" && next.Booked.Cmp(s.limit) > 0 {
			return fault.As(op, fault.TooMany, ErrBudgetTooSmall)
		}
		return errOverBudget(next)
	}

	rows := map[string][]byte{recordPrefix + key: nil}
	for key, total := range totals {
		rows[key] = append([]byte{0}, total.Bytes()...) // never nil
	}
	if next.Signed != nil {
		raw, err := json.Marshal(next)
		if err != nil {
			return fault.Wrap(op, err)
		}
		rows[recordPrefix+key] = raw
	}
	return fault.As(op, fault.Unavailable, l.cfg.Store.Write(rows))
}

// checkNotOverdrawn fails if the jobs that the budget limits have exceeded it on a record's day.
func (l *Ledger) checkNotOverdrawn(r *record) error {
	day := l.sumsOf(r.Chain, r.Day)
	all, allErr := l.spent(day.all)
	unlimited, err := l.spent(day.unlimited)
	if err = cmp.Or(allErr, err); err != nil {
		return fault.As("origin/shop/sponsor.book", fault.Unavailable, err)
	}
	if all.Sub(all, unlimited).Cmp(day.all.limit) > 0 {
		return errOverBudget(r)
	}
	return nil
}

func errOverBudget(r *record) error {
	const op = "origin/shop/sponsor.book"
	if r.Claim == "" {
		return fault.New(op, fault.TooMany, "the operator's daily budget is used up: this continues tomorrow")
	}
	return fault.New(op, fault.TooMany, "the daily budget for sponsored claims is used up: try again tomorrow, or send the transaction yourself")
}
