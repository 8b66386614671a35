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

// claimsPct is the share of a day's budget that viewers' claims can use. The rest is left for the
// team's deployments and gifts.
const claimsPct = 75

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
	unlimited sum // the part that is for unlimited jobs
}

func (l *Ledger) sumsOf(chain model.ChainID, day string) daySums {
	key, limit := day+"/"+strconv.FormatUint(uint64(chain), 10), l.cfg.Daily[chain]
	share := new(big.Int).Mul(limit, big.NewInt(claimsPct))
	share.Div(share, big.NewInt(100))
	return daySums{all: sum{key, limit}, claims: sum{key + "/claims", share}, unlimited: sum{key: key + "/unlimited"}}
}

// sums returns the sums that a record counts towards; none if it is nil.
func (l *Ledger) sums(r *record) []sum {
	if r == nil {
		return nil
	}
	day := l.sumsOf(r.Chain, r.Day)
	switch {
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
	all, allErr := l.spent(day.all)
	claims, claimsErr := l.spent(day.claims)
	left := slices.MinFunc([]*big.Int{new(big.Int).Sub(day.all.limit, all), new(big.Int).Sub(day.claims.limit, claims)}, (*big.Int).Cmp)
	if allErr != nil || claimsErr != nil || left.Sign() < 0 {
		left.SetInt64(0)
	}
	return Budget{DailyLimit: day.all.limit, Spent: all, ClaimsShare: day.claims.limit, ClaimsLeft: left}
}

// leftForClaims reports whether viewers' claims have any budget left today.
func (l *Ledger) leftForClaims(chain model.ChainID) bool {
	return l.Budget(chain).ClaimsLeft.Sign() > 0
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
	const op = "origin/access/sponsor.book"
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
		return fault.As("origin/access/sponsor.book", fault.Unavailable, err)
	}
	if all.Sub(all, unlimited).Cmp(day.all.limit) > 0 {
		return errOverBudget(r)
	}
	return nil
}

func errOverBudget(r *record) error {
	const op = "origin/access/sponsor.book"
	if r.Claim == "" {
		return fault.New(op, fault.TooMany, "the operator's daily budget is used up: this continues tomorrow")
	}
	return fault.New(op, fault.TooMany, "the daily budget for sponsored claims is used up: try again tomorrow, or send the transaction yourself")
}
