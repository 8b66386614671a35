package main

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/viewer"
)

const (
	// fillTogether is how many sessions are opened at once while the cluster fills.
	fillTogether = 40
	// Filling uses all processor time, so an answer can be late. The viewer then tries again, as the watch page does.
	fillTries = 5
	fillPause = time.Second
	// zipfExponent makes the first of 20 videos 27 times as popular as the last.
	zipfExponent = 1.1
	// startupMillis is what each player reports.
	startupMillis = 500
)

// session is a simulated viewer's session.
type session struct {
	id      model.SessionID
	ticket  model.Ticket
	video   model.VideoID
	early   bool // its video is announced
	segment int  // guarded by the edge's mu
}

// arrival does what an edge does for the nth wallet: it signs in, and opens a number of sessions at once. Without
// newLogin, it signed in some time ago, so the origin is not told of the nonce.
func (c *cluster) arrival(ctx context.Context, e *edge, n, sessions int, newLogin bool) error {
	who, err := e.signIn(ctx, n, newLogin)
	if err != nil {
		return fmt.Errorf("signing in: %w", err)
	}
	random := rand.New(rand.NewPCG(uint64(n), 1))
	videos := rand.NewZipf(random, zipfExponent, 1, uint64(len(c.videos)-1))
	var group errgroup.Group
	for range sessions {
		s := &session{video: c.videos[videos.Uint64()], segment: random.IntN(segments)}
		if c.o.premiere {
			s.video, s.segment, s.early = c.videos[0], 0, true
		}
		group.Go(func() error {
			err := e.open(ctx, who, s)
			for tries := 1; !newLogin && err != nil && isLate(err) && tries < fillTries && sleep(ctx, fillPause); tries++ {
				c.retries.Add(1)
				err = e.open(ctx, who, s)
			}
			return err
		})
	}
	return group.Wait()
}

// isLate reports whether an origin or a watcher did not answer in time.
func isLate(err error) bool {
	return fault.KindOf(err) == fault.Stale || fault.KindOf(err) == fault.Unavailable
}

// open opens a session unless it has one, and begins to play unless it is early.
func (e *edge) open(ctx context.Context, who model.Viewer, s *session) error {
	if s.ticket == "" {
		info, ticket, err := e.parts.Sessions.Open(ctx, s.video, who)
		if err != nil {
			return fmt.Errorf("opening a session: %w", err)
		}
		s.id, s.ticket = info.Session, ticket
	}
	if !s.early {
		if err := e.begin(ctx, s); err != nil {
			return err
		}
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	e.viewers = append(e.viewers, s)
	return nil
}

// begin does what a player's first requests would.
func (e *edge) begin(ctx context.Context, s *session) error {
	if _, err := e.parts.Facts.Video(ctx, s.video); err != nil {
		return err
	}
	if err := e.key(ctx, s); err != nil {
		return err
	}
	e.parts.Audience.Started(s.video, startupMillis)
	return nil
}

// signIn signs the nth wallet in.
func (e *edge) signIn(ctx context.Context, n int, newLogin bool) (who model.Viewer, err error) {
	secret := sha256.Sum256(fmt.Append(nil, "wallet ", n))
	key, err := operator.KeyFromHex(hex.EncodeToString(secret[:]))
	if err != nil {
		return who, err
	}
	challenge, err := e.parts.Login.Issue(domain, key.Address(), harness.ChainID, false)
	if err != nil {
		return who, err
	}
	signature, err := viewer.WalletOf("", key).Sign(challenge.Message)
	if err != nil {
		return who, err
	}
	proof, err := e.parts.Login.Verify(challenge.Message, signature, "", "")
	if err == nil && newLogin {
		err = e.parts.Nonces.Consume(ctx, proof.Nonce, proof.ExpiresAt)
	}
	if err != nil {
		return who, err
	}
	token, _, err := e.parts.Tokens.Issue(proof.Viewer(), time.Now())
	if err != nil {
		return who, err
	}
	return e.parts.Tokens.Check(token, time.Now())
}

// grant returns a session's grant, and fails unless it is active.
func (e *edge) grant(s *session) (*model.Grant, error) {
	g := e.parts.Sessions.Grant(s.ticket)
	switch {
	case g == nil:
		return nil, fmt.Errorf("%s has lost a session", e.base.Conf.Node.Name)
	case g.State != model.Active:
		info, _ := e.parts.Sessions.Info(s.id) // only for its detail
		return nil, fmt.Errorf("a session at %s is %v: %s", e.base.Conf.Node.Name, g.State, info.Detail)
	}
	return g, nil
}

// key requests the first key of a session that nobody else knows yet. From then on, the edge renews the video's lease.
func (e *edge) key(ctx context.Context, s *session) error {
	g, err := e.grant(s)
	if err == nil {
		_, err = e.parts.Keys.Key(ctx, s.video, s.segment/segmentsPerWindow, g)
	}
	if err != nil {
		return fmt.Errorf("requesting a key: %w", err)
	}
	return nil
}

// leave closes the edge's oldest session, as the watch page does.
func (e *edge) leave() error {
	e.mu.Lock()
	s := e.viewers[0]
	e.viewers = e.viewers[1:]
	e.mu.Unlock()
	return e.parts.Sessions.CloseTicket(s.id, s.ticket)
}

func (e *edge) sessions() []*session {
	e.mu.Lock()
	defer e.mu.Unlock()
	return slices.Clone(e.viewers)
}

func (c *cluster) sessions() (total int) {
	for _, e := range c.edges {
		total += len(e.sessions())
	}
	return total
}

// fill opens sessions until there are total of them, evenly spread, and returns how many it opened a second. It fills one
// edge after another, which is cheaper, because that edge then batches its requests.
func (c *cluster) fill(total int) float64 {
	have, missing := make([]int, len(c.edges)), total-c.sessions()
	for i, e := range c.edges {
		have[i] = len(e.sessions())
	}
	var w window
	c.check(w.before.readCPU(c))
	group, ctx := errgroup.WithContext(c.ctx)
	group.SetLimit(max(fillTogether/c.o.perWallet(), 1))
	for left := missing; left > 0 && ctx.Err() == nil; {
		i := slices.IndexFunc(have, func(n int) bool { return n*len(have) < total })
		n, sessions := c.arrived, min(c.o.perWallet(), left)
		have[i], left, c.arrived = have[i]+sessions, left-sessions, n+1
		group.Go(func() error { return c.arrival(ctx, c.edges[i], n, sessions, false) })
		if left >= sessions && left%max(missing/4, 1000) < sessions {
			w.after = counters{}
			c.check(w.after.readCPU(c))
			say("%d more sessions to open; %s", left, w.usage())
		}
	}
	c.check(group.Wait())
	rate := float64(missing) / time.Since(w.before.at).Seconds()
	say("%d sessions are open, %.0f a second, after %d retries", total, rate, c.retries.Swap(0))
	return rate
}

// turnOver replaces a number of viewers at even intervals within a window. It does not wait for one before the next
// arrives, and returns when all are served.
func (c *cluster) turnOver(viewers int) error {
	begun := time.Now()
	var group errgroup.Group
	for i := 0; i < viewers && sleep(c.ctx, time.Until(begun.Add(c.o.window*time.Duration(i)/time.Duration(viewers)))); i++ {
		n := c.arrived
		c.arrived++
		e := c.edges[n%len(c.edges)]
		group.Go(func() error {
			if err := c.arrival(c.ctx, e, n, 1, true); err != nil {
				return err
			}
			return e.leave()
		})
	}
	return group.Wait()
}

// allStillWatch fails if a session is not active.
func (c *cluster) allStillWatch() error {
	for _, e := range c.edges {
		for _, s := range e.sessions() {
			if _, err := e.grant(s); err != nil {
				return err
			}
		}
	}
	return nil
}
