package sponsor

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// A purchase counts towards the limit of its network only until it is mined. So a claim above that limit is queued for
// as long as others from its network are running. Queued claims take no slot from other networks.
const (
	maxQueued           = 1024 // a quarter of maxKept
	maxQueuedPerAddress = 100
	// maxQueueTime leaves a claim half of claimTime for its own transaction.
	maxQueueTime = claimTime / 2
)

// acceptedClaim is a claim that is queued or running.
type acceptedClaim struct {
	model.SignedClaim
	id      string
	askedAt time.Time
}

func countFrom(claims []*acceptedClaim, address string) (n int) {
	for _, c := range claims {
		if c.Client == address {
			n++
		}
	}
	return n
}

// admit starts or queues a claim, or fails with TooMany. Needs s.mu.
func (s *Sponsor) admit(c *acceptedClaim) error {
	err := s.cfg.Limits.Take(c.Wallet, c.Client)
	if err == nil {
		s.running = append(s.running, c)
		s.tasks.Go(func() {
			ctx, cancel := context.WithDeadline(s.life, c.askedAt.Add(claimTime))
			defer cancel()
			s.finish(c, s.carryOut(ctx, c.SignedClaim, c.id))
		})
		return nil
	}

	mayGetTurn := errors.Is(err, errNetworkLimit) && countFrom(s.running, c.Client) > 0
	if !mayGetTurn {
		return fault.New("origin/shop/sponsor.Claim", fault.TooMany, "%s, or send the transaction yourself", fault.Detail(err))
	}
	if len(s.queued) >= maxQueued || countFrom(s.queued, c.Client) >= maxQueuedPerAddress {
		return errBusy()
	}
	s.queued = append(s.queued, c)
	return nil
}

func errBusy() error {
	return fault.New("origin/shop/sponsor.Claim", fault.TooMany, "too many claims are pending: try again in a minute")
}

// finish records the result of a running claim, and gives the queued ones their turn.
func (s *Sponsor) finish(done *acceptedClaim, status model.ClaimStatus) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.running = slices.DeleteFunc(s.running, func(c *acceptedClaim) bool { return c == done })
	s.conclude(done, status)

	queued := s.queued
	s.queued = nil
	for _, c := range queued {
		if err := s.readmit(c); err != nil {
			s.conclude(c, model.ClaimStatus{ID: c.id, State: model.ClaimFailed, Detail: fault.Public(err)})
		}
	}
}

// readmit is admit for a claim that was queued.
func (s *Sponsor) readmit(c *acceptedClaim) error {
	switch {
	case time.Since(c.askedAt) > maxQueueTime || s.life.Err() != nil:
		return errBusy()
	case len(s.running) >= maxRunning:
		s.queued = append(s.queued, c)
		return nil
	}
	return s.admit(c)
}

// conclude needs s.mu.
func (s *Sponsor) conclude(c *acceptedClaim, status model.ClaimStatus) {
	s.states.Add(c.id, status)
	delete(s.underWay, claimant{c.SaleRef, c.Wallet})
}
