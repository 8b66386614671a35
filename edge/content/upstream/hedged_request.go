package upstream

import (
	"context"
	"io"
	"slices"
	"time"
)

// maxConcurrent is how many nodes may be asked for one block at the same time.
const maxConcurrent = 3

// response is the response of a node, whose body has not been read yet.
type response struct {
	target target
	body   io.ReadCloser
	cancel context.CancelCauseFunc
	err    error
}

func (r response) close() {
	if r.body != nil {
		_ = r.body.Close() // an error does not matter after reading
	}
	r.cancel(nil)
}

// hedgedRequest asks several nodes for one block.
type hedgedRequest struct {
	c         *Client
	ctx       context.Context
	b         *block
	targets   []target
	responses chan response
	cancels   []context.CancelCauseFunc // of the targets asked so far, in order
	begun     []time.Time               // start times of the same requests
	underWay  int
}

// hedge asks the first target. If it takes longer than usual, hedge also asks the next one, and so
// on. The first response wins, and the other requests are cancelled. An origin that was slower
// than a target asked later is avoided for a while. An edge is avoided only if that happens twice
// in a row. The caller can try the remaining targets if the winner's body breaks off: first those
// not asked yet, then the cancelled ones.
func (c *Client) hedge(ctx context.Context, targets []target, b *block) (winner response, remaining []target, err error) {
	h := &hedgedRequest{c: c, ctx: ctx, b: b, targets: targets, responses: make(chan response, len(targets))}
	h.askNext()
	timer := time.NewTimer(c.hedgeDelay(targets[0]))
	defer timer.Stop()
	for {
		select {
		case <-timer.C:
			if len(h.cancels) < min(maxConcurrent, len(targets)) && c.mayHedge() {
				timer.Reset(c.hedgeDelay(targets[len(h.cancels)]))
				h.askNext()
			}
			continue
		case first := <-h.responses:
			h.underWay--
			if first.err != nil && h.underWay > 0 && anotherMayHave(first.err) && ctx.Err() == nil {
				first.close() // the other nodes may succeed
				if !first.target.peer {
					b.said.add(first.err)
				}
				c.health.record(first.target.Name, first.err, time.Now())
				continue
			}
			cancelled := h.cancelOthers(first)
			return first, slices.Concat(targets[len(h.cancels):], cancelled), first.err
		}
	}
}

func (h *hedgedRequest) askNext() {
	t := h.targets[len(h.cancels)]
	ctx, cancel := context.WithCancelCause(h.ctx)
	h.cancels = append(h.cancels, cancel)
	h.underWay++
	begun := time.Now()
	h.begun = append(h.begun, begun)
	go func() {
		body, err := h.c.open(ctx, t, h.b)
		if err == nil {
			h.c.latency(t).record(time.Since(begun))
		}
		h.responses <- response{t, body, cancel, err}
	}()
}

// cancelOthers cancels all requests except the one that was answered first. It waits for them,
// which does not take long, and returns their targets.
func (h *hedgedRequest) cancelOthers(first response) (cancelled []target) {
	winner := -1
	for i, t := range h.targets[:len(h.cancels)] {
		if t.Name == first.target.Name {
			winner = i
		} else {
			h.cancels[i](nil)
		}
	}
	for ; h.underWay > 0; h.underWay-- {
		loser := <-h.responses
		loser.close()
		cancelled = append(cancelled, loser.target)
		for i, t := range h.targets[:max(winner, 0)] {
			switch now := time.Now(); {
			case t.Name != loser.target.Name || first.err != nil || h.ctx.Err() != nil:
			case t.peer:
				h.c.health.recordSlow(t.Name, h.begun[i], now)
			default:
				h.c.health.recordOvertaken(t.Name, now)
			}
		}
	}
	if winner > 0 && first.err == nil {
		h.c.metrics.hedged.WithLabelValues("won").Inc()
	}
	if first.err != nil {
		first.close()
	}
	return cancelled
}
