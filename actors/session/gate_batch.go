package session

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// When a video's gate changes, all of its sessions need an answer at the same moment. The first
// ones send a question each. The others queue up meanwhile and are asked about in batches.

const (
	// maxGateQuestions bounds the questions under way, single ones and batches together.
	maxGateQuestions = 32
	// maxGateBatch bounds the wallets of a batch, so that the first answers come soon.
	maxGateBatch = 250
	// maxGateBatches bounds the batches under way, because a watcher with more of them would
	// answer all of them late.
	maxGateBatches = 4
	// gateBatchTimeout bounds a batch. Its sessions are suspended by then; giving up
	// earlier and asking again would only make all of them wait longer.
	gateBatchTimeout = 10 * time.Second
)

// gateQueue holds the sessions that wait to be asked about. Safe for concurrent use.
type gateQueue struct {
	mu        sync.Mutex            // guards what follows
	byGate    map[string]*gateGroup // by the gate's JSON
	turns     []*gateGroup          // the same groups, next one first
	questions int                   // under way
	batches   int                   // how many of the questions are batches
}

// gateGroup holds the sessions with the same gate.
type gateGroup struct{ waiting []*gateQuestion }

// gateQuestion is the question of one session.
type gateQuestion struct {
	question
	ctx    context.Context // ends when the session no longer wants the answer
	cancel context.CancelFunc
	e      *entry
	seq    uint64
	seats  int // the gate's seats per token
	chains []model.ChainID
	lane   chan struct{}
}

// add queues a session. It returns true if the caller must start another goroutine that asks.
func (q *gateQueue) add(m *gateQuestion) (start bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.byGate == nil {
		q.byGate = map[string]*gateGroup{}
	}
	l := q.byGate[string(m.gate)]
	if l == nil {
		l = &gateGroup{}
		q.byGate[string(m.gate)] = l
		q.turns = append(q.turns, l)
	}
	l.waiting = append(l.waiting, m)
	if q.questions == maxGateQuestions {
		return false
	}
	q.questions++
	return true
}

// next returns the sessions that a goroutine must ask about next, all with the same gate. Nil ends
// the goroutine: the queue is empty, or other goroutines handle the rest.
func (q *gateQueue) next(previous []*gateQuestion) []*gateQuestion {
	q.mu.Lock()
	defer q.mu.Unlock()
	if len(previous) > 1 {
		q.batches--
	}
	if len(q.turns) == 0 || len(q.turns[0].waiting) > 1 && q.batches == maxGateBatches {
		q.questions--
		return nil
	}
	l := q.turns[0]
	q.turns = q.turns[1:]
	n := min(len(l.waiting), maxGateBatch)
	batch := l.waiting[:n:n]
	if l.waiting = l.waiting[n:]; len(l.waiting) > 0 {
		q.turns = append(q.turns, l)
	} else {
		delete(q.byGate, string(batch[0].gate))
	}
	if n > 1 {
		q.batches++
	}
	return batch
}

// askAboutNewGate asks for a session whose video has a new gate.
func (s *Service) askAboutNewGate(m *gateQuestion) {
	if !s.gateQueue.add(m) {
		return
	}
	started := s.tasks.Start(func() {
		for batch := s.gateQueue.next(nil); batch != nil; batch = s.gateQueue.next(batch) {
			if len(batch) == 1 {
				s.askSingle(batch[0])
			} else {
				s.askGateBatch(batch)
			}
		}
	})
	if !started {
		m.cancel() // the node is shutting down
	}
}

func (s *Service) askSingle(m *gateQuestion) {
	ctx, cancel := context.WithTimeout(m.ctx, s.cfg.Attempt)
	defer cancel()
	d := decided{AsOf: s.allConfirmedAt(m.chains), AtLeast: s.minBlocks(m.atLeast, m.chains)}
	q := m.question
	q.atLeast = d.AtLeast
	v, err := s.decide(ctx, m.lane, q)
	d.At = time.Now()
	s.answerAfterSeat(m, v, d, err)
}

// askGateBatch asks about sessions with the same gate. Those that the answer leaves out are
// asked about one by one.
func (s *Service) askGateBatch(all []*gateQuestion) {
	all = slices.DeleteFunc(all, func(m *gateQuestion) bool { return m.ctx.Err() != nil })
	if len(all) == 0 {
		return
	}
	start, chains := time.Now(), all[0].chains
	ctx, cancel := context.WithTimeout(s.tasks.Context(), gateBatchTimeout)
	defer cancel()
	var wallets []model.Wallet
	var floor []model.BlockRef
	places := map[model.Wallet]int{}
	for _, m := range all {
		if _, ok := places[m.wallet]; !ok {
			places[m.wallet] = len(wallets)
			wallets = append(wallets, m.wallet)
		}
		floor = append(floor, m.atLeast...)
	}
	d := decided{AsOf: s.allConfirmedAt(chains), AtLeast: s.minBlocks(floor, chains)}
	verdicts, err := s.ports.Decider.Regate(ctx, all[0].gate, wallets, d.AtLeast)
	d.At = time.Now()
	s.metrics.deciding.Observe(d.At.Sub(start).Seconds())
	for _, m := range all {
		switch {
		case err != nil:
			s.answerGateQuestion(m, model.Verdict{}, d, err)
		case verdicts[places[m.wallet]] != nil:
			s.answerAfterSeat(m, *verdicts[places[m.wallet]], d, nil)
		default:
			s.tasks.Start(func() { s.askSingle(m) })
		}
	}
}

// answerAfterSeat gives a session its answer, after claiming a seat if the gate asks for one.
func (s *Service) answerAfterSeat(m *gateQuestion, v model.Verdict, d decided, err error) {
	if err == nil && v.Allowed && m.seats > 0 {
		s.tasks.Start(func() {
			ctx, cancel := context.WithTimeout(m.ctx, s.cfg.Attempt)
			defer cancel()
			v, err := s.claimSeat(ctx, m.e, v, m.seats)
			s.answerGateQuestion(m, v, d, err)
		})
		return
	}
	s.answerGateQuestion(m, v, d, err)
}

func (s *Service) answerGateQuestion(m *gateQuestion, v model.Verdict, d decided, err error) {
	defer m.cancel()
	if m.ctx.Err() != nil {
		return // the session has asked a newer question
	}
	if err != nil {
		s.send(m.e, decisionFailed{Seq: m.seq, Kind: fault.KindOf(err)})
		return
	}
	d.Seq, d.Verdict = m.seq, v
	s.send(m.e, d)
}
