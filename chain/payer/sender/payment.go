package sender

import (
	"cmp"
	"math/big"
	"slices"
	"time"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/core/types"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// phase is what the Sender knows about a payment.
type phase int

const (
	unchecked phase = iota // it comes from an earlier process
	pending                // its nonce is still unused
	nonceUsed              // a transaction with its nonce was mined, but it is not known which
	mined                  // one of its own had its effect, in a block that a reorg may still replace
)

// terms are how a payment may use the account's money. Those of an earlier process are zero.
type terms struct {
	keepsReserve bool
	followUp     *big.Int // what is set aside for the transaction that must follow; nil for nothing
}

// payment is a transaction and its replacements.
type payment struct {
	log      model.PaymentLog
	from     common.Address       // not the Sender's account if the operator has changed the key since
	attempts []*types.Transaction // oldest first; they share a nonce
	terms

	phase   phase
	since   time.Time // when the phase began
	inRound int       // and in which round

	// While it is pending:
	verdict     verdict // on its last broadcast
	sentInRound int
	waited      int  // blocks since its last offer in which none of the account's transactions was mined
	toldNoFunds bool // the log has that problem

	// While its nonce is used:
	askedInRound    int  // for its receipts
	searchedInRound int  // for the transaction that used the nonce
	isOurs          bool // that is one of the attempts, so only its receipt is late

	// Once it is mined:
	outcome model.Outcome
}

func (p *payment) nonce() uint64 { return p.attempts[0].Nonce() }

func (p *payment) newest() *types.Transaction { return p.attempts[len(p.attempts)-1] }

// maxCost returns the highest cost of any attempt, since each may be the one that is mined.
func (p *payment) maxCost() *big.Int {
	return slices.MaxFunc(p.attempts, func(a, b *types.Transaction) int { return a.Cost().Cmp(b.Cost()) }).Cost()
}

// Resume takes over a payment of an earlier process, with the transactions that its log has stored, oldest first.
// The log gets the outcome, also if it knows that already.
func (s *Sender) Resume(signed [][]byte, log model.PaymentLog) error {
	const op = "chain/payer/sender.Resume"
	if s.cfg.Refusal != nil { // it would be resent or replaced
		return nil
	}
	if len(signed) == 0 {
		return fault.New(op, fault.Corrupt, "a payment has no transaction")
	}
	p := &payment{log: log}
	for _, raw := range signed {
		tx := new(types.Transaction)
		if err := tx.UnmarshalBinary(raw); err != nil {
			return fault.As(op, fault.Corrupt, err)
		}
		p.attempts = append(p.attempts, tx)
	}
	var err error
	if p.from, err = types.Sender(types.LatestSignerForChainID(s.chainID()), p.newest()); err != nil {
		return fault.As(op, fault.Corrupt, err)
	}
	s.hand(func() { s.resumed = append(s.resumed, p) })
	return nil
}

func (s *Sender) chainID() *big.Int { return new(big.Int).SetUint64(uint64(s.cfg.Chain.ID)) }

func (s *Sender) adoptResumed() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.resumed) > 0 {
		s.add(s.resumed...)
		s.resumed = nil
		s.roundIsDue = true
	}
}

func (s *Sender) add(payments ...*payment) {
	s.payments = append(s.payments, payments...)
	slices.SortStableFunc(s.payments, func(a, b *payment) int { return cmp.Compare(a.nonce(), b.nonce()) })
}

// inPhase lists the payments in a phase, by nonce.
func (s *Sender) inPhase(ph phase) (out []*payment) {
	for _, p := range s.payments {
		if p.phase == ph {
			out = append(out, p)
		}
	}
	return out
}

func (s *Sender) hasPending() bool {
	return slices.ContainsFunc(s.payments, func(p *payment) bool { return p.phase == pending })
}

// enter moves a payment into a phase, and forgets what belonged to the last one.
func (s *Sender) enter(p *payment, ph phase) {
	*p = payment{log: p.log, from: p.from, attempts: p.attempts, terms: p.terms,
		phase: ph, since: time.Now(), inRound: s.round}
}

// becomePending tells the log that a payment is not in the chain, or no longer.
func (s *Sender) becomePending(p *payment) error {
	if err := p.log.Changed(model.Outcome{State: model.PaymentPending, Cost: p.maxCost()}); err != nil {
		return err
	}
	s.enter(p, pending)
	return nil
}

// end gives the log the last outcome of a payment, and forgets the payment.
func (s *Sender) end(p *payment, last model.Outcome) error {
	if err := p.log.Changed(last); err != nil {
		return err
	}
	s.payments = slices.DeleteFunc(s.payments, func(other *payment) bool { return other == p })
	return nil
}

// void returns the outcome of a payment that had no effect. Its job may try again.
func void(cost *big.Int, format string, args ...any) model.Outcome {
	problem := fault.New("chain/payer/sender", fault.Unavailable, format, args...)
	return model.Outcome{State: model.PaymentVoid, Cost: cost, Problem: problem}
}
