package sponsor

import (
	"math/big"
	"strconv"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// keepSpent is how long a day's sum is kept.
const keepSpent = 72 * time.Hour

// Store keeps what was spent; a *kv.Bucket is one. Get fails with fault.NotFound for an unknown key.
type Store interface {
	Get(key []byte) ([]byte, error)
	PutTTL(key, value []byte, ttl time.Duration) error
}

// Budget is what may be spent on each chain in a day (UTC). Each change is on disk before it counts, so
// a crash can only make the budget smaller.
type Budget struct {
	store Store
	daily map[model.ChainID]*big.Int

	mu sync.Mutex // held while a sum is read and written
}

// NewBudget makes the budget of the operator's key, which all who spend its money share. daily is the limit of each
// chain in wei.
func NewBudget(s Store, daily map[model.ChainID]*big.Int) (*Budget, error) {
	for chain, most := range daily {
		if most == nil || most.Sign() <= 0 {
			return nil, fault.New("origin/access/sponsor.NewBudget", fault.Invalid, "chain %d has no daily limit", chain)
		}
	}
	return &Budget{store: s, daily: daily}, nil
}

// Reservation is the money set aside for a transaction.
type Reservation struct {
	key  []byte
	cost *big.Int
}

func (b *Budget) key(chain model.ChainID) []byte {
	return []byte(time.Now().UTC().Format(time.DateOnly) + "/" + strconv.FormatUint(uint64(chain), 10))
}

// spent reads a day's sum. Needs mu.
func (b *Budget) spent(key []byte) (*big.Int, error) {
	raw, err := b.store.Get(key)
	if fault.KindOf(err) == fault.NotFound {
		return new(big.Int), nil
	}
	if err != nil {
		return nil, err
	}
	return new(big.Int).SetBytes(raw), nil
}

// Left reports whether anything is left today.
func (b *Budget) Left(chain model.ChainID) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	spent, err := b.spent(b.key(chain))
	return err == nil && spent.Cmp(b.daily[chain]) < 0
}

// Take sets money aside, or fails with TooMany if today's budget does not suffice.
func (b *Budget) Take(chain model.ChainID, cost *big.Int) (Reservation, error) {
	const op = "origin/access/sponsor.Take"
	b.mu.Lock()
	defer b.mu.Unlock()
	key := b.key(chain)
	spent, err := b.spent(key)
	if err != nil {
		return Reservation{}, fault.Wrap(op, err)
	}
	if spent.Add(spent, cost); spent.Cmp(b.daily[chain]) > 0 {
		return Reservation{}, fault.New(op, fault.TooMany, "the daily budget for sponsored claims is used up: try again tomorrow, or send the transaction yourself")
	}
	if err := b.store.PutTTL(key, spent.Bytes(), keepSpent); err != nil {
		return Reservation{}, fault.Wrap(op, err)
	}
	return Reservation{key, cost}, nil
}

// Settle replaces the highest cost by the real one.
func (b *Budget) Settle(r Reservation, cost *big.Int) error {
	if r.key == nil {
		return nil // nothing was set aside
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	spent, err := b.spent(r.key)
	if err != nil {
		return err
	}
	if spent.Add(spent.Sub(spent, r.cost), cost); spent.Sign() < 0 {
		spent.SetInt64(0)
	}
	return b.store.PutTTL(r.key, spent.Bytes(), keepSpent)
}
