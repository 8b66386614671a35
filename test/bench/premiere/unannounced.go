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

// crowdKind is how a crowd behaves.
type crowdKind struct {
	name      string
	connected bool // before it arrives, so that no handshakes spread it
	playOn    bool // after its first media, which adds to the CPU time
}

// unannouncedRound is the result of one crowd.
type unannouncedRound struct {
	took     time.Duration // from the first request until the last viewer had media
	used     usage         // beyond that of the show and its regulars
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
	kinds := []crowdKind{{name: "and pause"}, {name: "connected, and pause", connected: true}, {name: "and play on", playOn: true}}
	for round := range len(kinds) * s.rounds {
		kind := kinds[round/s.rounds]
		r, err := s.arriveAtOnce(ctx, kind)
		if err != nil {
			return errors.Join(err, w.Flush())
		}
		ratio := r.took.Seconds() / r.needed().Seconds()
		fmt.Fprintf(w, "%s\t%.2f s\t%.2f s\t%.2f s\t%.2f s\t%.2f s\t%.2f\t%d\t%.2f s\n", kind.name, r.took.Seconds(), r.used.edge.Seconds(),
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

func (s *stage) arriveAtOnce(ctx context.Context, kind crowdKind) (r unannouncedRound, err error) {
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
	if kind.connected {
		if _, err := s.fetchCachedFile(c); err != nil {
			return r, err
		}
	}
	latest, err := s.startRegulars(ctx, sh)
	if err != nil {
		return r, err
	}
	background, err := s.usageDuring(ctx, calmDown)
	if err != nil {
		return r, err
	}
	profiled := s.profileEdge(ctx, "unannounced")
	before, err1 := s.usage()
	begun := time.Now()
	var refusals atomic.Int64
	_, last, err2 := c.all(stepBound, func(n int, client viewer.Client) error {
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
		if err == nil && kind.playOn {
			c.keep(func() error { return play(c.ctx, client, session, head, func() {}) })
		}
		return err
	})
	after, err3 := s.usage()
	late, err4 := latest()
	r = unannouncedRound{took: last.Sub(begun), refusals: refusals.Load(), late: late}
	r.used = after.since(before).since(background.times(r.took.Seconds() / calmDown.Seconds()))
	return r, errors.Join(err1, err2, err3, err4, profiled())
}
