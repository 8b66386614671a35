package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/test/bench/stats"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/viewer"
	"github.com/streamgate/streamgate/test/harness/wait"
)

const (
	// partsAhead is how many future parts an edge lets a viewer wait for.
	partsAhead = 3
	// underWay is how long an answer may take from the edge to this program's clock.
	underWay = 10 * time.Millisecond
)

// request is one of the seller's.
type request struct {
	sent, answered time.Time
	part, served   bool
}

// sale is what happened around one sale.
type sale struct {
	block, learnt time.Time
	mu            sync.Mutex // guards requests
	requests      []request
}

func (s *stage) sell(ctx context.Context) error {
	w := table("sales", "served before", "served after the edge knew", "blocked and refused",
		"block to their refusal: median", "worst")
	tight := true
	for _, edge := range []*harness.Node{s.near, s.far} {
		var before, after int
		var refusals []float64
		for range s.sales {
			sold, err := s.sellOnce(ctx, edge)
			if err != nil {
				return err
			}
			for _, r := range sold.requests {
				switch {
				case r.served && (r.sent.After(sold.learnt) || r.answered.After(sold.learnt.Add(underWay))):
					after++
					fmt.Printf("served: sent %v, answered %v after that\n", r.sent.Sub(sold.learnt), r.answered.Sub(sold.learnt))
				case r.served:
					before++
				case r.part && r.sent.Before(sold.learnt):
					refusals = append(refusals, stats.Millis(r.answered.Sub(sold.block)))
				}
			}
		}
		tight = tight && after == 0 && before > 0 && len(refusals) >= s.sales
		fmt.Fprintf(w, "%d, %s\t%d\t%d\t%d\t%.0f ms\t%.0f ms\n", s.sales, s.nameOf(edge), before, after, len(refusals),
			stats.Quantile(refusals, 0.5), stats.Quantile(refusals, 1))
	}
	if err := w.Flush(); err != nil || aim(tight, "no part and no key after the edge has learnt of a sale") {
		return err
	}
	return errors.New("a seller was not cut off")
}

// sellOnce lets a holder watch, takes the pass at a random moment, and returns it.
func (s *stage) sellOnce(ctx context.Context, edge *harness.Node) (*sale, error) {
	ctx, cancel := context.WithTimeout(ctx, wait.HangBound)
	defer cancel()
	c, seller, sold := s.beside(edge), s.wallets[1], &sale{}
	defer c.HTTP.CloseIdleConnections()
	var session viewer.Session
	var head viewer.Head
	err := wait.For(ctx, "the holder watches", func(ctx context.Context) (err error) {
		if session, err = c.Open(ctx, edge.Base, s.logins[1], string(s.show)); err == nil {
			head, err = c.Head(ctx, session, viewer.Head{})
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	events, err := c.Events(ctx, session)
	if err != nil {
		return nil, err
	}
	defer events.Close()
	var all errgroup.Group
	all.Go(func() error { return sold.learn(events) })
	all.Go(func() error { return sold.ask(ctx, c, false, func(int) string { return session.URL(head.Key) }) })
	for ahead := range partsAhead {
		part := func(n int) string { return session.URL(viewer.PartFile(head.Next + ahead + n*partsAhead)) }
		all.Go(func() error { return sold.ask(ctx, c, true, part) })
	}
	all.Go(func() error {
		_ = pause(ctx, time.Second/2+rand.N(time.Second/2)) // Take reports the end of ctx
		block, err := s.chain.Take(ctx, seller)
		if err == nil {
			sold.block, err = s.chain.Heads.At(ctx, block.Number)
		}
		return err
	})
	if err := all.Wait(); err != nil {
		return nil, err
	}
	_, err = s.chain.Give(ctx, seller)
	return sold, errors.Join(err, c.Close(ctx, session))
}

// learn notes when the edge learnt of the sale, by its own account.
func (s *sale) learn(events *viewer.Events) error {
	for {
		info, err := events.Next()
		if err != nil {
			return fmt.Errorf("waiting for the sale's event: %w", err)
		} else if info.Transfer != nil {
			s.learnt = time.Now().Add(-time.Duration(info.Transfer.TookMS * float64(time.Millisecond)))
			return nil
		}
	}
}

// ask sends one request after another, until ten have been refused.
func (s *sale) ask(ctx context.Context, c viewer.Client, part bool, url func(n int) string) error {
	for n, refused := 0, 0; refused < 10 && pause(ctx, 2*time.Millisecond) == nil; {
		sent := time.Now()
		a, err := c.Get(ctx, url(n))
		served := a.Status == http.StatusOK // also if the edge cuts the body
		if served {
			n++
		} else if refused++; err != nil {
			continue // the stream was reset before its headers
		} else if err := a.Expect(http.StatusForbidden); err != nil {
			return err
		}
		s.mu.Lock()
		s.requests = append(s.requests, request{sent, time.Now(), part, served})
		s.mu.Unlock()
	}
	return ctx.Err()
}
