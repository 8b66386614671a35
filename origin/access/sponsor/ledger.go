package sponsor

import (
	"cmp"
	"context"
	"encoding/json"
	"math/big"
	"slices"
	"sync"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	recordPrefix = "payment/"
	// maxSigned limits how often one call of Pay starts over because another transaction took the nonce.
	maxSigned = 3
)

// Payment has the callbacks of a transaction.
type Payment struct {
	// Record gets each signed transaction and its highest cost in wei. If it fails, the transaction must not be sent.
	Record func(signed []byte, maxCost *big.Int) error
	// Sent gets the hash of a transaction that the chain's node has accepted.
	Sent func(transaction string)
}

// Outcome is what became of a payment. It is valid even if an error comes with it. The zero value
// means that nothing was mined, and nothing that was recorded ever will be.
type Outcome struct {
	Pending     bool     // a recorded transaction may still be mined
	Cost        *big.Int // in wei; nil unless a transaction was mined
	Transaction string
	Block       uint64
}

// Resumer finishes a payment from its recorded transactions, and sends them again if necessary.
type Resumer interface {
	Resume(ctx context.Context, signed [][]byte, p Payment) (Outcome, error)
}

// LedgerConfig configures a Ledger. All fields are required.
type LedgerConfig struct {
	Store  Store
	Chains map[model.ChainID]Resumer
	Daily  map[model.ChainID]*big.Int // each chain's budget for a day (UTC), in wei
	Log    *zap.Logger
}

// Ledger is the write-ahead log and the daily budget of the operator's key. A signed transaction and its
// highest cost are on disk before it is sent. Until its outcome is known, its job never signs one with
// another nonce. Safe for concurrent use.
type Ledger struct {
	cfg     LedgerConfig
	undone  func(key string) error
	booking sync.Mutex // held while sums are read and written

	mu   sync.Mutex               // guards the rest
	busy map[string]chan struct{} // jobs in progress; closed when they return
	open map[string]watched       // jobs that have a record
}

// Job is something that is paid for once.
type Job struct {
	Key   string // the same for every retry
	Chain model.ChainID
	Claim string // id of a viewer's claim; empty for the team's jobs
}

// record is the stored payment of a job.
type record struct {
	Chain       model.ChainID `json:"chain"`
	Claim       string        `json:"claim,omitempty"`
	Day         string        `json:"day"`    // whose budget pays
	Booked      *big.Int      `json:"booked"` // the highest cost, and the real one once it is mined
	Signed      [][]byte      `json:"signed"` // the transaction and its replacements
	SignedAt    time.Time     `json:"signed_at"`
	MinedAt     time.Time     `json:"mined_at,omitzero"`
	Transaction string        `json:"transaction,omitempty"`
	Block       uint64        `json:"block,omitempty"`
}

// NewLedger reads the open payments. The caller must run the Ledger.
func NewLedger(cfg LedgerConfig) (*Ledger, error) {
	const op = "origin/access/sponsor.NewLedger"
	for chain := range cfg.Chains {
		if most := cfg.Daily[chain]; most == nil || most.Sign() <= 0 {
			return nil, fault.New(op, fault.Invalid, "chain %d has no daily limit", chain)
		}
	}
	cfg.Log = cfg.Log.Named("sponsor")
	l := &Ledger{cfg: cfg, undone: func(string) error { return nil }, busy: map[string]chan struct{}{}, open: map[string]watched{}}
	err := cfg.Store.Scan([]byte(recordPrefix), nil, func(key, value []byte) (bool, error) {
		r, err := decode(value)
		if err == nil {
			l.open[string(key[len(recordPrefix):])] = watch(r, time.Time{})
		}
		return true, err
	})
	return l, fault.Wrap(op, err)
}

func decode(raw []byte) (*record, error) {
	r := &record{Booked: new(big.Int)}
	return r, fault.As("origin/access/sponsor.decode", fault.Corrupt, json.Unmarshal(raw, r))
}

// load returns the record of a job, nil if it has none.
func (l *Ledger) load(key string) (*record, error) {
	raw, err := l.cfg.Store.Get([]byte(recordPrefix + key))
	if fault.KindOf(err) == fault.NotFound {
		return nil, nil
	}
	if err != nil {
		return nil, fault.As("origin/access/sponsor.load", fault.Unavailable, err)
	}
	return decode(raw)
}

// Pay carries out a job. If the job has a recorded transaction, Pay finishes that one. It calls send, which
// signs a new transaction and waits for it, only if no earlier one can be mined. Sent gets the hash of each
// transaction that the node accepts.
func (l *Ledger) Pay(ctx context.Context, job Job, sent func(transaction string), send func(Payment) (Outcome, error)) (out Outcome, err error) {
	release, err := l.acquire(ctx, job.Key)
	if err != nil {
		return Outcome{Pending: true}, err
	}
	defer release()
	r, err := l.load(job.Key)
	if err != nil {
		return Outcome{Pending: true}, err
	}
	for range maxSigned {
		resumed := r != nil
		if !resumed {
			r = &record{Chain: job.Chain, Claim: job.Claim, Booked: new(big.Int)}
		}
		accepted := resumed
		p := l.payment(job.Key, r, func(tx string) { accepted = true; sent(tx) })
		if resumed {
			out, err = l.cfg.Chains[r.Chain].Resume(ctx, r.Signed, p)
		} else {
			out, err = send(p)
		}
		if !l.conclude(job.Key, r, out, err) || err == nil || out.Pending || out.Cost != nil || !accepted {
			break
		}
		r = nil // another transaction took the nonce
	}
	return out, err
}

// payment returns the callbacks that add transactions to a record.
func (l *Ledger) payment(key string, r *record, sent func(string)) Payment {
	return Payment{Sent: sent, Record: func(signed []byte, maxCost *big.Int) error {
		next := *r
		if len(r.Signed) == 0 {
			next.Day, next.SignedAt = today(), time.Now().UTC()
		}
		next.Signed = append(slices.Clone(r.Signed), signed)
		if maxCost.Cmp(r.Booked) < 0 {
			maxCost = r.Booked
		}
		l.schedule(key, &next) // first, because a write that fails may still have been committed
		if err := l.book(key, &next, maxCost, reserve); err != nil {
			return err
		}
		*r = next
		return nil
	}}
}

// conclude books the outcome of a payment. If that fails it returns false, and Run tries again.
func (l *Ledger) conclude(key string, r *record, out Outcome, failed error) bool {
	if len(r.Signed) == 0 {
		return true
	}
	known := !r.MinedAt.IsZero() && out.Block == r.Block && out.Transaction == r.Transaction
	gone := !out.Pending && (out.Cost == nil || failed != nil || known && time.Since(r.MinedAt) >= watchFor)
	var err error
	switch {
	case out.Pending: // keeps its reservation
	case gone:
		err = l.book(key, r, cmp.Or(out.Cost, new(big.Int)), remove)
	case !known:
		r.MinedAt, r.Transaction, r.Block = time.Now().UTC(), out.Transaction, out.Block
		err = l.book(key, r, out.Cost, settle)
	}
	if err != nil {
		l.cfg.Log.Error("budget not updated", zap.Uint64("chain", uint64(r.Chain)), zap.Error(err))
	}
	if gone && err == nil {
		l.forget(key)
	} else {
		l.schedule(key, r)
	}
	return err == nil
}

// acquire waits until nobody else works on a job.
func (l *Ledger) acquire(ctx context.Context, key string) (release func(), err error) {
	for {
		release, other := l.tryAcquire(key)
		if other == nil {
			return release, nil
		}
		select {
		case <-other:
		case <-ctx.Done():
			return nil, fault.New("origin/access/sponsor.Pay", fault.Unavailable, "an earlier transaction is not mined yet; it still may be: %w", context.Cause(ctx))
		}
	}
}

// tryAcquire takes a job, or returns a channel that is closed when its current holder releases it.
func (l *Ledger) tryAcquire(key string) (release func(), other <-chan struct{}) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if done, busy := l.busy[key]; busy {
		return nil, done
	}
	done := make(chan struct{})
	l.busy[key] = done
	return func() {
		l.mu.Lock()
		defer l.mu.Unlock()
		delete(l.busy, key)
		close(done)
	}, nil
}
