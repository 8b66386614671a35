package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"runtime"
	"sync/atomic"
	"text/tabwriter"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/bench/stats"
	"github.com/streamgate/streamgate/test/harness/viewer"
)

const (
	aimRatio = 1.5
	// aimLate is the buffer of our player.
	aimLate = time.Second
)

// unannouncedRound is the result of one crowd.
type unannouncedRound struct {
	took     time.Duration // from the first request until the last viewer had media
	used     usage
	refusals int64
	late     time.Duration // of a part for the regulars, at most
}

// needed returns how long the CPU time takes if all processors work.
func (r unannouncedRound) needed() time.Duration {
	return r.used.total() / time.Duration(runtime.NumCPU())
}

func (s *stage) measureUnannounced(ctx context.Context) error {
	w := tabwriter.NewWriter(os.Stdout, 0, 0, 2, ' ', 0)
	fmt.Fprintf(w, "\n%d arrive at once\tlast media\tCPU: edge\tother nodes\tviewers\tneeded\tratio\trefusals\tlatest part of others\n", s.viewers)
	var ratios []float64
	var late time.Duration
	for round := range 2 * s.rounds {
		// Playing on would add to the CPU time, and so make the aim easier.
		name, playOn := "and pause", round >= s.rounds
		if playOn {
			name = "and play on"
		}
		r, err := s.arriveAtOnce(ctx, playOn)
		if err != nil {
			return errors.Join(err, w.Flush())
		}
		ratio := r.took.Seconds() / r.needed().Seconds()
		fmt.Fprintf(w, "%s\t%.2f s\t%.2f s\t%.2f s\t%.2f s\t%.2f s\t%.2f\t%d\t%.2f s\n", name, r.took.Seconds(), r.used.edge.Seconds(),
			r.used.otherNodes.Seconds(), r.used.viewers.Seconds(), r.needed().Seconds(), ratio, r.refusals, r.late.Seconds())
		ratios, late = append(ratios, ratio), max(late, r.late)
	}
	if err := w.Flush(); err != nil {
		return err
	}
	ratio := stats.Quantile(ratios, 1)
	aim(ratio <= aimRatio, "a crowd takes at most %.2f times what its CPU time needs (aim: %v)", ratio, aimRatio)
	aim(late <= aimLate, "a part reaches those who watch at most %.2f s late (aim: %v)", late.Seconds(), aimLate)
	return nil
}

func (s *stage) arriveAtOnce(ctx context.Context, playOn bool) (r unannouncedRound, err error) {
	sh, err := s.rehearse(ctx)
	if err != nil {
		return r, err
	}
	c := s.newCrowd(ctx)
	defer func() {
		c.leave()
		err = errors.Join(err, s.remove(ctx, sh))
	}()
	if err := s.goLive(ctx, sh); err != nil {
		return r, err
	}
	if _, err := s.AwaitShow(ctx, sh.ID, model.ShowLive, 2); err != nil {
		return r, err
	}
	latest, err := s.startRegulars(ctx, sh)
	if err != nil {
		return r, err
	}
	profiled := s.profileEdge(ctx, "unannounced")
	before, err1 := s.usage()
	begun := time.Now()
	var refusals atomic.Int64
	_, last, err2 := c.all(func(n int, client viewer.Client) error {
		session, refused, err := client.Enter(c.ctx, s.edge.Base, s.logins[n], string(sh.ID))
		refusals.Add(int64(refused))
		if err != nil {
			return err
		}
		c.followEvents(client, session)
		if err := client.Served(c.ctx, session.HLS); err != nil {
			return err
		}
		head, err := firstMedia(c.ctx, client, session)
		if err == nil && playOn {
			c.keep(func() error { return play(c.ctx, client, session, head, func() {}) })
		}
		return err
	})
	after, err3 := s.usage()
	late, err4 := latest()
	r = unannouncedRound{took: last.Sub(begun), used: after.since(before), refusals: refusals.Load(), late: late}
	return r, errors.Join(err1, err2, err3, err4, profiled())
}
