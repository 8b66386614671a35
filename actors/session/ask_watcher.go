package session

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"time"

	"go.opentelemetry.io/otel"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	"go.opentelemetry.io/otel/trace"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// question holds what a session asks a watcher.
type question struct {
	gate    json.RawMessage
	wallet  model.Wallet
	voucher *voucher // nil unless the viewer signed in with a contract account
	atLeast []model.BlockRef
	trace   trace.SpanContext
}

// question makes the ask effect for the current question number.
func (s *State) question(urgent bool) ask {
	e := ask{Seq: s.seq, Gate: s.raw, Urgent: urgent, GateChanged: s.newGate && s.voucher == nil}
	for _, c := range s.chains() {
		b := s.floor.of(c)
		if s.voucherChain() == c && s.voucher.changed.Number > b.Number {
			b = s.voucher.changed
		}
		if b.Chain != 0 {
			e.AtLeast = append(e.AtLeast, b)
		}
	}
	return e
}

// ask carries out the effect: it cancels the previous question and sends the new one in a
// goroutine of its own, or with those of other sessions.
func (a *shell) ask(ef ask) {
	a.endQuestion()
	chains, seats := a.st.chains(), a.st.gate.SeatsPerToken
	if ef.Batch {
		a.queueRecheck(ef, chains)
		return
	}
	confirmed := a.s.allConfirmedAt(chains)
	q := question{gate: ef.Gate, wallet: a.e.wallet, voucher: a.e.voucher, atLeast: a.s.minBlocks(ef.AtLeast, chains)}
	if !ef.Recheck { // a routine recheck has nothing to do with the newest change
		q.trace = a.span
	}
	if v, ok := a.s.ports.Decider.AdvanceRefusal(q.gate, q.wallet, q.atLeast); ok {
		a.followUp = decided{Seq: ef.Seq, Verdict: v, AtLeast: q.atLeast, At: time.Now()}
		return
	}
	a.mayHaveSeat = a.mayHaveSeat || seats > 0
	a.e.waits.Store(a.st.stage != playing) // the claim of a seat reads it
	lane := a.s.routine
	switch {
	case ef.Urgent:
		lane = a.s.urgent
		a.s.ports.Hurry()
	case !a.admitted:
		lane = a.s.opening
	}
	if ef.GateChanged {
		ctx, cancel := context.WithCancel(a.s.tasks.Context()) // its timeout starts when its turn comes
		a.cancelQuestion = cancel
		a.s.askAboutNewGate(&gateQuestion{question: q, ctx: ctx, cancel: cancel, e: a.e, seq: ef.Seq, seats: seats, chains: chains, lane: lane})
		return
	}
	ctx, cancel := context.WithTimeout(a.s.tasks.Context(), a.s.cfg.Attempt)
	a.cancelQuestion = cancel
	started := a.s.tasks.Start(func() {
		defer cancel()
		v, err := a.s.decide(ctx, lane, q)
		at := time.Now()
		if err == nil {
			v, err = a.s.claimSeat(ctx, a.e, v, seats)
		}
		if err != nil {
			a.s.send(a.e, decisionFailed{Seq: ef.Seq, Kind: fault.KindOf(err), Recheck: ef.Recheck})
			return
		}
		a.s.send(a.e, decided{Seq: ef.Seq, Verdict: v, AtLeast: q.atLeast, At: at, AsOf: confirmed, Recheck: ef.Recheck})
	})
	if !started {
		cancel() // the node is shutting down
	}
}

func (a *shell) endQuestion() {
	if a.cancelQuestion != nil {
		a.cancelQuestion()
		a.cancelQuestion = nil
	}
}

// decide asks a watcher. Sessions that ask the same thing at the same time, such as all those
// of one holder who sold a token, share one question.
func (s *Service) decide(ctx context.Context, lane chan struct{}, q question) (model.Verdict, error) {
	const op = "actors/session.decide"
	if q.atLeast == nil {
		return s.askWatcher(ctx, lane, q) // without minimum blocks, a shared answer could be too old
	}
	key := q.key()
	if lane == s.urgent {
		key = "!" + key // must not wait for one in a slower lane
	}
	shared := s.asking.DoChan(key, func() (any, error) {
		// Do not use the first session's context: that session may cancel its question.
		ctx, cancel := context.WithTimeout(s.tasks.Context(), s.cfg.Attempt)
		defer cancel()
		return s.askWatcher(ctx, lane, q)
	})
	select {
	case r := <-shared:
		if r.Shared {
			s.metrics.shared.Inc()
		}
		return r.Val.(model.Verdict), r.Err
	case <-ctx.Done():
		return model.Verdict{}, fault.As(op, fault.Stale, ctx.Err())
	}
}

// key is equal for questions that may share an answer. It includes the minimum blocks, so that no
// session gets an answer from before the change that made it ask.
func (q question) key() string {
	var login model.VoucherID
	if q.voucher != nil {
		login = q.voucher.id
	}
	b := make([]byte, 0, len(q.wallet)+len(login)+len(q.atLeast)*56+len(q.gate))
	b = append(append(b, q.wallet[:]...), login[:]...)
	b = binary.BigEndian.AppendUint32(b, uint32(len(q.atLeast)))
	for _, r := range q.atLeast {
		b = binary.BigEndian.AppendUint64(b, uint64(r.Chain))
		b = binary.BigEndian.AppendUint64(b, r.Number)
		b = append(b, r.Hash[:]...)
	}
	return string(append(b, q.gate...))
}

// askWatcher waits for a slot in the lane and asks.
func (s *Service) askWatcher(ctx context.Context, lane chan struct{}, q question) (model.Verdict, error) {
	start := time.Now()
	ctx, span := otel.Tracer("streamgate/session").Start(trace.ContextWithSpanContext(ctx, q.trace), "decide")
	defer span.End()
	defer func() { s.metrics.deciding.Observe(time.Since(start).Seconds()) }()
	select {
	case lane <- struct{}{}:
		defer func() { <-lane }()
	case <-ctx.Done():
		return model.Verdict{}, fault.As("actors/session.askWatcher", fault.TooMany, ctx.Err())
	}
	var v model.Verdict
	var err error
	if q.voucher == nil {
		v, err = s.ports.Decider.Decide(ctx, q.gate, q.wallet, q.atLeast)
	} else {
		v, err = s.ports.Decider.DecideVouched(ctx, q.gate, q.voucher.Voucher, q.atLeast)
	}
	span.SetAttributes(attribute.Bool("allowed", v.Allowed), attribute.Int64("block", int64(v.Block().Number)))
	if err != nil {
		span.SetStatus(codes.Error, fault.KindOf(err).String())
	}
	return v, err
}

// minBlocks are the oldest blocks that an answer may be based on: for each chain the floor or the
// head that this edge knows, whichever is higher.
func (s *Service) minBlocks(floor []model.BlockRef, chains []model.ChainID) []model.BlockRef {
	return minBlocks(floor, chains, s.ports.Views.Head)
}

func minBlocks(floor []model.BlockRef, chains []model.ChainID, head func(model.ChainID) model.BlockRef) []model.BlockRef {
	var out []model.BlockRef
	for _, c := range chains {
		b := head(c)
		for _, f := range floor {
			if f.Chain == c && (f.Number > b.Number || f.Number == b.Number && b.Hash.IsZero()) {
				b = f
			}
		}
		if b.Number > 0 {
			b.Chain = c
			out = append(out, b)
		}
	}
	return out
}
