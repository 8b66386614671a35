package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"text/tabwriter"
	"time"

	"github.com/streamgate/streamgate/test/bench/stats"
	"github.com/streamgate/streamgate/test/harness/viewer"
)

const (
	aimSpread = 2 * time.Second
	aimCores  = 0.1 // more than idle connections
	// pollEvery is the shortest pause of a waiting page between two requests for the facts. The longest is twice that.
	pollEvery = 30 * time.Second
)

// waitingRound is the result of one start.
type waitingRound struct {
	idleCores, waitingCores float64
	cachedFile              time.Duration // until all had it
	spread                  time.Duration // from the first viewer's media to the last one's
	decisions               float64       // at the start
}

func (s *stage) measureWaiting(ctx context.Context) error {
	w := tabwriter.NewWriter(os.Stdout, 0, 0, 2, ' ', 0)
	fmt.Fprintf(w, "\n%d viewers wait\tedge's cores: idle\twaiting\tone cached file\tfirst to last media\tdecisions\n", s.viewers)
	var spreads []time.Duration
	var more []float64
	kinds := []crowdKind{{name: "and pause"}, {name: "and play on", playOn: true}}
	for round := range len(kinds) * s.rounds {
		kind := kinds[round/s.rounds]
		r, err := s.waitAndStart(ctx, kind)
		if err != nil {
			return errors.Join(err, w.Flush())
		}
		fmt.Fprintf(w, "%s\t%.3f\t%.3f\t%.2f s\t%.2f s\t%.0f\n",
			kind.name, r.idleCores, r.waitingCores, r.cachedFile.Seconds(), r.spread.Seconds(), r.decisions)
		spreads, more = append(spreads, r.spread), append(more, r.waitingCores-r.idleCores)
	}
	if err := w.Flush(); err != nil {
		return err
	}
	spread, cores := stats.Quantile(spreads, 1), stats.Quantile(more, 1)
	aim(spread <= aimSpread, "the last has media at most %.2f s after the first (aim: %v)", spread.Seconds(), aimSpread)
	aim(cores <= aimCores, "waiting costs at most %.3f cores more than idle connections (aim: %v)", cores, aimCores)
	return nil
}

func (s *stage) waitAndStart(ctx context.Context, kind crowdKind) (r waitingRound, err error) {
	sh, err := s.rehearse(ctx)
	if err != nil {
		return r, err
	}
	c := s.newCrowd(ctx)
	defer func() {
		c.leave()
		err = errors.Join(err, s.remove(ctx, sh))
	}()
	if _, err := s.fetchCachedFile(c); err != nil { // connects
		return r, err
	}
	if r.idleCores, err = s.edgeCores(c.ctx); err != nil {
		return r, err
	}
	if r.cachedFile, err = s.fetchCachedFile(c); err != nil {
		return r, err
	}
	sessions := make([]viewer.Session, s.viewers)
	_, _, err = c.all(stepBound, func(n int, client viewer.Client) (err error) {
		sessions[n], err = client.Patient().OpenEarly(c.ctx, s.edge.Base, s.logins[n], string(sh.ID))
		return err
	})
	if err != nil {
		return r, err
	}
	err = s.startCrowd(c, kind, sh, sessions, &r)
	return r, err
}

// fetchCachedFile lets all viewers fetch one small file, and returns how long that took.
func (s *stage) fetchCachedFile(c *crowd) (time.Duration, error) {
	begun := time.Now()
	_, last, err := c.all(stepBound, func(_ int, client viewer.Client) error {
		return client.Served(c.ctx, s.edge.Base+"/embed.js")
	})
	return last.Sub(begun), err
}

// startCrowd lets the viewers wait for a window, and then starts the show.
func (s *stage) startCrowd(c *crowd, kind crowdKind, sh show, sessions []viewer.Session, r *waitingRound) error {
	var before float64
	profiled := func() error { return nil }
	started := make(chan error, 1)
	go func() {
		err := pause(c.ctx, time.Second) // all streams are open
		if err == nil {
			r.waitingCores, err = s.edgeCores(c.ctx)
		}
		if err == nil {
			before, err = s.decisions(c.ctx)
		}
		if err == nil {
			profiled = s.profileEdge(c.ctx, "waiting")
			err = s.goLive(c.ctx, sh)
		}
		if err != nil {
			c.fail(err)
		}
		started <- err
	}()
	first, last, err := c.all(s.window+stepBound, func(n int, client viewer.Client) error {
		c.followEvents(client, sessions[n])
		c.keep(func() error { return s.pollFacts(c.ctx, client, sh) })
		if err := client.AwaitStart(c.ctx, sessions[n]); err != nil {
			return err
		}
		c.keep(func() error { return client.Served(c.ctx, s.factsURL(sh)) })
		head, err := firstMedia(c.ctx, client, sessions[n])
		if err == nil && kind.playOn {
			c.keep(func() error { return play(c.ctx, client, sessions[n], head, func() {}) })
		}
		return err
	})
	if err := errors.Join(err, <-started); err != nil {
		return err
	}
	after, err := s.decisions(c.ctx)
	r.spread, r.decisions = last.Sub(first), after-before
	return errors.Join(err, profiled())
}

// pollFacts asks for a new title or start time, as a page does that has been waiting for a while.
func (s *stage) pollFacts(ctx context.Context, client viewer.Client, sh show) error {
	for wait := rand.N(pollEvery * 3 / 2); pause(ctx, wait) == nil; wait = pollEvery + rand.N(pollEvery) {
		if err := client.Served(ctx, s.factsURL(sh)); err != nil {
			return err
		}
	}
	return nil
}

func (s *stage) factsURL(sh show) string { return s.edge.Base + "/v1/videos/" + string(sh.ID) }

func (s *stage) decisions(ctx context.Context) (float64, error) {
	metrics, err := s.edge.Metrics(ctx)
	return metrics.Sum("streamgate_session_decisions_total"), err
}
