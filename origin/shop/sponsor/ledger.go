package sponsor

import (
	"context"
	"math/big"
	"sync"
	"sync/atomic"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Sender takes the payments of one chain into its blocks.
type Sender interface {
	// Resume takes over a payment from its recorded transactions.
	Resume(signed [][]byte, log model.PaymentLog) error
	// Run works until ctx ends. It calls fillerLog for each transaction that it sends on its own.
	Run(ctx context.Context, fillerLog func() model.PaymentLog) error
}

// LedgerConfig configures a Ledger. All fields are required.
type LedgerConfig struct {
	Store  Store
	Chains map[model.ChainID]Sender
	Daily  map[model.ChainID]*big.Int // each chain's budget for a day (UTC), in wei
	Log    *zap.Logger
}

// Ledger is the write-ahead log and the daily budget of the operator's key. A signed transaction and its
// highest cost are on disk before it is sent. Until its outcome is known, its job never signs one with
// another nonce. Safe for concurrent use.
type Ledger struct {
	cfg     LedgerConfig
	daily   atomic.Pointer[map[model.ChainID]*big.Int]
	undone  func(key string) error
	mined   func(chain model.ChainID, signed []byte, block uint64)
	booking sync.Mutex // held while sums are read and written

	mu       sync.Mutex                 // guards the rest, and the state of entries
	open     map[string]*entry          // by the keys of their jobs
	batches  map[string]map[string]bool // the parts of the batches that may have a record, by their keys
	promised map[model.ChainID]*big.Int
}

// Job is something that is paid for once.
type Job struct {
	Key   string // the same for every retry
	Chain model.ChainID
	Claim string // id of a viewer's claim; empty for the team's jobs
	// Pass is the collection of a claim or purchase that a wallet has signed; zero for other jobs.
	Pass model.Address
	// Free marks a claim that anybody can ask for. It has a smaller share of the budget.
	Free bool
	// Unlimited lets the job exceed the daily budget. Its cost still counts.
	Unlimited bool
	// Parts makes the job a batch: it carries out the jobs with these keys. Its own key is used only once.
	Parts []string
}

// NewLedger reads the open payments, and hands them to their senders. The caller must run the Ledger.
func NewLedger(cfg LedgerConfig) (*Ledger, error) {
	const op = "origin/shop/sponsor.NewLedger"
	cfg.Log = cfg.Log.Named("sponsor")
	l := &Ledger{cfg: cfg, undone: func(string) error { return nil }, open: map[string]*entry{},
		batches: map[string]map[string]bool{}, promised: map[model.ChainID]*big.Int{}, mined: func(model.ChainID, []byte, uint64) {}}
	if err := l.SetDaily(cfg.Daily); err != nil {
		return nil, err
	}

	err := cfg.Store.Scan([]byte(recordPrefix), nil, func(key, value []byte) (bool, error) {
		r, err := decode(value)
		if err == nil && cfg.Chains[r.Chain] != nil { // the operator may have stopped paying on its chain
			_, err = l.resume(string(key[len(recordPrefix):]), r)
		}
		return true, err
	})
	return l, fault.Wrap(op, err)
}

// OnUndone sets the function that is told when a reorg removes or moves a job's mined payment. It must store that the
// job is open again; if it fails, it is called again later. Call OnUndone before Run.
func (l *Ledger) OnUndone(fn func(key string) error) { l.undone = fn }

// OnMined sets the function that is told when a payment is in a block, with a transaction that has its nonce. It must
// not block. Call OnMined before Run.
func (l *Ledger) OnMined(fn func(chain model.ChainID, signed []byte, block uint64)) { l.mined = fn }

// Run runs the senders until ctx ends.
func (l *Ledger) Run(ctx context.Context) error {
	var senders sync.WaitGroup
	for chain, s := range l.cfg.Chains {
		senders.Go(func() { _ = s.Run(ctx, func() model.PaymentLog { return l.filler(chain) }) }) // it only ends with ctx
	}
	senders.Wait()
	return nil
}

// Await waits for the payment that a job has begun. The outcome is void if there is none, or if it had no effect: the
// job may then begin another. sent gets the hash of each transaction that a node accepts.
//
// With an error, the outcome is pending: ctx has ended, the store has failed, or the account is empty.
func (l *Ledger) Await(ctx context.Context, key string, sent func(transaction string)) (model.Outcome, error) {
	e, err := l.find(key)
	if err != nil {
		return model.Outcome{State: model.PaymentPending}, err
	}
	if e == nil {
		return model.Outcome{}, nil
	}
	return e.await(ctx, sent)
}

// Pay carries out a job, and waits until that is in a block. If the job has a payment, Pay finishes that one. Otherwise
// it calls send, which must begin a payment with the log, or return nil without one if there is nothing to do. Only one
// Pay may run for a job at a time.
func (l *Ledger) Pay(
	ctx context.Context, job Job, sent func(transaction string), send func(model.PaymentLog) error,
) (model.Outcome, error) {
	if out, err := l.Await(ctx, job.Key, sent); err != nil || out.State != model.PaymentVoid {
		return out, err
	}
	e := l.newEntry(job)
	if err := send(e); err != nil {
		return model.Outcome{}, err
	}
	out, err := e.await(ctx, sent)
	if err == nil && out.State == model.PaymentVoid {
		err = out.Problem
	}
	return out, err
}

// find returns the entry of a job that has a record, nil if it has none.
func (l *Ledger) find(key string) (*entry, error) {
	l.mu.Lock()
	e := l.open[key]
	l.mu.Unlock()
	if e != nil {
		return e, nil
	}
	// A write that failed may still have been committed. The next process would send that transaction.
	r, err := l.load(key)
	if err != nil || r == nil {
		return nil, err
	}
	return l.resume(key, r)
}

// resume hands a recorded payment to its sender.
func (l *Ledger) resume(key string, r *record) (*entry, error) {
	e := l.newEntry(Job{Key: key, Chain: r.Chain, Claim: r.Claim, Pass: r.Pass, Free: r.Free, Unlimited: r.Unlimited, Parts: r.Parts})
	l.noteBatch(e.job)
	e.publish(model.Outcome{State: model.PaymentPending}) // until the sender has confirmed what the record says
	if err := l.cfg.Chains[r.Chain].Resume(r.Signed, e); err != nil {
		e.publish(model.Outcome{})
		return nil, err
	}
	return e, nil
}

// HasPending reports whether a chain has a pending payment. Most of what it has reserved returns to the budget.
func (l *Ledger) HasPending(chain model.ChainID) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, e := range l.open {
		if e.job.Chain == chain && e.outcome.State == model.PaymentPending {
			return true
		}
	}
	return false
}

// pendingPurchase returns the claim whose transaction may still take a buyer's money, among the jobs that match.
func (l *Ledger) pendingPurchase(matches func(Job) bool) (model.ClaimStatus, bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, e := range l.open {
		isPurchase := e.job.Claim != "" && !e.job.Free
		if isPurchase && e.outcome.State == model.PaymentPending && matches(e.job) {
			return model.ClaimStatus{ID: e.job.Claim, State: model.ClaimSent, Transaction: e.sent}, true
		}
	}
	return model.ClaimStatus{}, false
}

// PendingClaim is a claim or purchase that a wallet has signed, and whose transaction is not mined yet.
type PendingClaim struct {
	Job
	Since time.Time
}

// PendingClaims lists those of a chain.
func (l *Ledger) PendingClaims(chain model.ChainID) (out []PendingClaim) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, e := range l.open {
		if e.job.Chain == chain && !e.job.Pass.IsZero() && e.outcome.State == model.PaymentPending {
			out = append(out, PendingClaim{e.job, e.since})
		}
	}
	return out
}

// claim returns the state of a claim that has a record.
func (l *Ledger) claim(id string) (model.ClaimStatus, bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, e := range l.open {
		if id == "" || e.job.Claim != id {
			continue
		}
		if e.outcome.State == model.PaymentMined {
			return model.ClaimStatus{ID: id, State: model.ClaimDone, Transaction: e.outcome.Transaction, Block: e.outcome.Block}, true
		}
		return model.ClaimStatus{ID: id, State: model.ClaimSent, Transaction: e.sent}, true
	}
	return model.ClaimStatus{}, false
}
