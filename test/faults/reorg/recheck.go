package main

import (
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/streamgate/streamgate/chain/entitlement"
	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/model"
)

// patience is how long an edge waits for a watcher's recheck.
const patience = 3 * time.Second

// held is a session's right and the answer that it rests on.
type held struct {
	who    viewer
	answer *answer
	right  entitlement.Right
}

// reading is the result of a recheck.
type reading struct {
	held
	verdict model.Verdict
	at      time.Time
}

// sessions holds what an edge knows of its sessions: their rights and the results of rechecks.
type sessions struct {
	mu       sync.Mutex // guards the fields below
	held     []held
	readings []reading
}

// hold replaces the rights to recheck.
func (w *world) hold() {
	var all []held
	for _, k := range w.viewers {
		if a := w.answers[k]; a != nil && a.verdict.Allowed && k.signer == nobody { // logins of accounts are checked separately
			all = append(all, held{k, a, entitlement.Right{Gate: w.gates[k.gate].gate, Wallet: model.Wallet(w.wallet(k.wallet))}})
		}
	}
	w.sessions.mu.Lock()
	defer w.sessions.mu.Unlock()
	w.sessions.held = all
}

// reread rechecks all rights twice per recheck interval until ctx ends.
func (e *eye) reread(ctx context.Context, s *sessions) {
	for due := time.NewTimer(0); ; {
		select {
		case <-due.C:
		case <-ctx.Done():
			return
		}
		next := time.Now().Add(recheck / 2)
		if !e.readAll(ctx, s) {
			next = time.Now().Add(again)
		}
		due.Reset(time.Until(next))
	}
}

// readAll rechecks all rights once and reports whether all were answered.
func (e *eye) readAll(ctx context.Context, s *sessions) (complete bool) {
	s.mu.Lock()
	all := s.held
	s.mu.Unlock()
	v := e.watcher.View()
	if v == nil || len(all) == 0 || e.deserted.Load() {
		return false
	}
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	rights := make([]entitlement.Right, len(all))
	for i, h := range all {
		rights[i] = h.right
	}
	heads := []model.BlockRef{v.Head}
	verdicts, err := e.decider.Recheck(ctx, rights, heads)
	if err != nil {
		return false
	}
	complete = true
	var out []reading
	for i, verdict := range verdicts {
		if verdict == nil { // must be decided separately
			one, err := e.decider.Decide(ctx, rights[i].Gate, rights[i].Wallet, heads)
			if err != nil || one.Pending {
				complete = complete && err == nil
				continue
			}
			verdict = &one
		}
		out = append(out, reading{all[i], *verdict, time.Now()})
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.readings = append(s.readings, out...)
	return complete
}

// weigh compares rechecks with the chain at the same block and ends the sessions whose rights
// ended without an event. Any other loss must come from the journal, so rechecks do not replace
// it.
func (w *world) weigh(ctx context.Context) error {
	w.sessions.mu.Lock()
	all := w.sessions.readings
	w.sessions.readings = nil
	w.sessions.mu.Unlock()
	at := map[model.Hash]*truth{}
	for _, r := range all {
		b := r.verdict.Block()
		t, known := at[b.Hash]
		if !known {
			var h *rpc.Header // nil above the head
			if err := w.node.client.Client().CallContext(ctx, &h, "eth_getBlockByNumber", fmt.Sprintf("%#x", b.Number), false); err != nil {
				return err
			}
			if h != nil && h.Hash == b.Hash { // otherwise a reorg removed it
				t = w.truthAt(*h)
			}
			at[b.Hash] = t
		}
		g := w.gates[r.who.gate]
		if t != nil {
			want, err := g.means(ctx, t, w.wallet(r.who.wallet))
			if err != nil {
				return err
			}
			w.reread++
			if want != r.verdict.Allowed {
				w.wrong++
				return fmt.Errorf("wallet %d under %q, rechecked at block %d %v: the chain says %v, we say %v: %s", r.who.wallet, g.name, b.Number, b.Hash, want, r.verdict.Allowed, r.verdict.Reason)
			}
		}
		if g.silent == nil || r.verdict.Allowed || w.answers[r.who] != r.answer {
			continue
		}
		w.answers[r.who] = &answer{verdict: r.verdict, rested: r.answer.rested, signs: true, asked: r.at, given: r.at}
		if w.holdings[r.who.gate].owner == r.who.wallet {
			continue // the right has returned
		}
		if w.found++; w.lies {
			continue // no report says since when it was visible
		}
		took := max(0, w.overdue(r.who)-time.Since(r.at))
		if w.ended = append(w.ended, took); took > recheck+lateness() {
			w.wrong++
			return fmt.Errorf("wallet %d under %q: the end of a right without an event was found after %v, want %v, on a busy machine %v", r.who.wallet, g.name, took, recheck, recheck+lateness())
		}
	}
	return nil
}
