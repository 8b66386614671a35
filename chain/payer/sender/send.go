package sender

import (
	"context"
	"errors"
	"slices"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/core/types"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// maxForeign is how many pending transactions from elsewhere a new one queues behind. A provider that reports more is
// wrong, and each nonce that we skip on its word would have to be filled.
const maxForeign = 64

// errNoRoom means that a request must wait for the next round.
var errNoRoom = errors.New("the node's pool is full")

// Call is a transaction to be sent.
type Call struct {
	To   model.Address
	Data []byte
	// At is the block, from Head, at which the caller has found the call necessary.
	At model.BlockRef
	// MaxGas limits a call that runs somebody else's code, at Ethereum's prices before EIP-8037. It is 0 for our own
	// contracts, which only the log's budget limits.
	MaxGas uint64
	Kind   Kind
}

// Kind is how a call ranks when money or the node's pool is short.
type Kind int

// The kinds of calls.
const (
	Ordinary   Kind = iota // it waits rather than use the money for burns
	BeforeMint             // the same, and it also waits until a minting can follow it
	Urgent                 // it is sent before the others, and may use all the money
)

// request is a call that waits for its nonce.
type request struct {
	ctx   context.Context
	call  Call
	needs estimate
	log   model.PaymentLog
	done  chan error // has room for the answer
}

// Send begins a payment, and returns without waiting for a block unless the node's pool is full. The log then gets
// what becomes of it. After an error nothing is under way, except if the Sender has stopped.
//
// The error is Conflict if the contract refuses the call at call.At, and Unsupported if the chain takes no such
// transactions. Any other may pass.
func (s *Sender) Send(ctx context.Context, call Call, log model.PaymentLog) error {
	const op = "chain/payer/sender.Send"
	if s.cfg.Refusal != nil {
		return fault.Wrap(op, s.cfg.Refusal)
	}

	needs, err := s.estimate(ctx, call)
	if err != nil {
		return fault.Wrap(op, err)
	}
	r := &request{ctx: ctx, call: call, needs: needs, log: log, done: make(chan error, 1)}
	s.hand(func() { s.enqueue(r) })
	select {
	case err := <-r.done:
		return fault.Wrap(op, err)
	case <-s.stopped:
		return errStopped()
	}
}

// enqueue needs s.mu.
func (s *Sender) enqueue(r *request) {
	place := slices.IndexFunc(s.requests, func(other *request) bool { return other.call.Kind != Urgent })
	if place < 0 || r.call.Kind != Urgent {
		place = len(s.requests)
	}
	s.requests = slices.Insert(s.requests, place, r)
}

// sendRequests answers some requests in their order, and reports whether more can be answered now.
func (s *Sender) sendRequests(ctx context.Context) (more bool) {
	for range callsPerStep {
		r := s.nextRequest()
		if r == nil || s.view == nil || s.fullInRound == s.round {
			return false
		}
		err := s.begin(ctx, r)
		if errors.Is(err, errNoRoom) {
			s.fullInRound = s.round
			return false
		}
		s.mu.Lock()
		s.requests = slices.DeleteFunc(s.requests, func(other *request) bool { return other == r })
		s.mu.Unlock()
		r.done <- err
	}
	return true
}

// nextRequest returns the first request whose caller still waits, nil if there is none.
func (s *Sender) nextRequest() *request {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.requests = slices.DeleteFunc(s.requests, func(r *request) bool {
		if r.ctx.Err() == nil {
			return false
		}
		r.done <- fault.New("chain/payer/sender", fault.Unavailable, "not sent: %w", context.Cause(r.ctx))
		return true
	})
	if len(s.requests) == 0 {
		return nil
	}
	return s.requests[0]
}

// begin signs and broadcasts the first transaction of a payment.
func (s *Sender) begin(ctx context.Context, r *request) error {
	nonce, err := s.freeNonce(ctx)
	if err != nil {
		return err
	}
	offer, err := s.currentFees(ctx, r.needs.tip)
	if err != nil {
		return err
	}
	p, to := &payment{log: r.log, from: s.account}, common.Address(r.call.To)
	first := types.DynamicFeeTx{Nonce: nonce, To: &to, Data: r.call.Data, Gas: gasLimit(r.needs.gas, s.view.head.gasLimit)}
	if p.terms, err = s.termsFor(ctx, r.call.Kind, first.Gas, offer); err != nil {
		return err
	}
	if err := s.sign(ctx, p, first, offer, model.FirstOffer); err != nil {
		return err
	}
	s.enter(p, pending)
	s.add(p)

	d := s.broadcast(ctx, p, p.newest())
	var refusal error
	switch {
	case d.uncertain:
	case d.verdict == poolFull:
		refusal = errNoRoom
	case d.verdict == noFunds:
		refusal = fault.As("chain/payer/sender", fault.Unavailable, model.ErrNoFunds)
	case d.verdict == rejected:
		refusal = fault.New("chain/payer/sender", fault.Unavailable, "%w: %s", model.ErrRejected, fault.Detail(d.reason))
	}
	if refusal == nil {
		return nil // if no node has it yet, the next rounds resend or replace it
	}
	// No node has it and no later nonce depends on it, so it can be withdrawn. If the log fails, it stays pending.
	if s.end(p, model.Outcome{State: model.PaymentVoid, Problem: refusal}) != nil {
		return nil
	}
	return refusal
}

// freeNonce returns the nonce for a new payment: the first after those of our payments, the chain and the node's pool.
func (s *Sender) freeNonce(ctx context.Context) (uint64, error) {
	nonce, err := s.minedNonce(ctx, s.account)
	if err != nil {
		return 0, err
	}
	for _, last := range slices.Backward(s.payments) {
		if last.from != s.account {
			continue
		}
		nonce = max(nonce, last.nonce()+1)
		if last.phase == pending && last.verdict == accepted && last.inRound == s.round {
			return nonce, nil // the pool has been asked in this round, and nothing suggests that it has changed
		}
		break
	}
	inPool, err := s.poolNonce(ctx, s.account)
	if inPool > nonce+maxForeign {
		return nonce, err
	}
	return max(nonce, inPool), err
}

// sign adds an attempt to a payment, once its log has stored it.
func (s *Sender) sign(ctx context.Context, p *payment, tx types.DynamicFeeTx, offer fees, why model.Purpose) error {
	tx.ChainID, tx.GasTipCap, tx.GasFeeCap = s.chainID(), offer.tip, offer.limit
	signed, err := s.cfg.Signer.SignTx(ctx, s.cfg.Chain.ID, types.NewTx(&tx))
	if err != nil {
		return err
	}
	raw, err := signed.MarshalBinary()
	if err != nil {
		return fault.Wrap("chain/payer/sender.sign", err)
	}
	maxCost := signed.Cost()
	if why == model.FirstOffer && p.followUp != nil {
		maxCost.Add(maxCost, p.followUp)
	}
	if err := p.log.Signed(model.SignedTransaction{Raw: raw, MaxCost: maxCost, Purpose: why}); err != nil {
		return err
	}
	p.attempts = append(p.attempts, signed)
	return nil
}
