package sponsor

import (
	"encoding/json"
	"math/big"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// claimsPct is the share of a day's budget that viewers' claims can use. The rest is left for the
// team's deployments and gifts.
const claimsPct = 75

func today() string { return time.Now().UTC().Format(time.DateOnly) }

// sum is a row that adds up a day's spending in wei.
type sum struct {
	key   string
	limit *big.Int
}

// sums returns the sums that a payment counts towards.
func (l *Ledger) sums(chain model.ChainID, day string, claim bool) []sum {
	all := sum{day + "/" + strconv.FormatUint(uint64(chain), 10), l.cfg.Daily[chain]}
	if !claim {
		return []sum{all}
	}
	share := new(big.Int).Mul(all.limit, big.NewInt(claimsPct))
	return []sum{all, {all.key + "/claims", share.Div(share, big.NewInt(100))}}
}

func (l *Ledger) spent(s sum) (*big.Int, error) {
	raw, err := l.cfg.Store.Get([]byte(s.key))
	if fault.KindOf(err) == fault.NotFound {
		return new(big.Int), nil
	}
	return new(big.Int).SetBytes(raw), err
}

// leftForClaims reports whether viewers' claims have any budget left today.
func (l *Ledger) leftForClaims(chain model.ChainID) bool {
	for _, s := range l.sums(chain, today(), true) {
		if spent, err := l.spent(s); err != nil || spent.Cmp(s.limit) >= 0 {
			return false
		}
	}
	return true
}

// write is what book does with a record.
type write int

const (
	reserve write = iota // store it, if the budget allows
	settle               // store it
	remove               // delete it
)

// book changes the amount that a record counts for. The record and the day's sums are written in one
// transaction, so a crash neither leaks a reservation nor refunds it twice.
func (l *Ledger) book(key string, r *record, amount *big.Int, how write) error {
	const op = "origin/access/sponsor.book"
	l.booking.Lock()
	defer l.booking.Unlock()
	rows := map[string][]byte{recordPrefix + key: nil}
	change := new(big.Int).Sub(amount, r.Booked)
	for _, s := range l.sums(r.Chain, r.Day, r.Claim != "") {
		spent, err := l.spent(s)
		if err != nil {
			return fault.As(op, fault.Unavailable, err)
		}
		if spent.Add(spent, change); spent.Sign() < 0 {
			spent.SetInt64(0)
		}
		if how == reserve && change.Sign() > 0 && spent.Cmp(s.limit) > 0 {
			if r.Claim == "" {
				return fault.New(op, fault.TooMany, "the operator's daily budget is used up: this continues tomorrow")
			}
			return fault.New(op, fault.TooMany, "the daily budget for sponsored claims is used up: try again tomorrow, or send the transaction yourself")
		}
		rows[s.key] = append([]byte{0}, spent.Bytes()...) // never nil
	}
	next := *r
	next.Booked = amount
	if how != remove {
		raw, err := json.Marshal(next)
		if err != nil {
			return fault.Wrap(op, err)
		}
		rows[recordPrefix+key] = raw
	}
	if err := l.cfg.Store.Write(rows); err != nil {
		return fault.As(op, fault.Unavailable, err)
	}
	*r = next
	return nil
}
