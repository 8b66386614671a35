package provider

import (
	"context"
	"slices"
	"sync"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/fault"
)

const (
	// maxUses limits the concurrent uses of a Failover, so that a burst of them does not trip a provider's rate limit.
	maxUses = 4
	// If a node lacks a block, the request is repeated after pauses that double between these. Another node behind the
	// same address may have the block, and this one soon will.
	minLagPause, maxLagPause = 20 * time.Millisecond, 700 * time.Millisecond
	// If all providers are over their rate, a request is repeated this often, after ratePause.
	rateRetries, ratePause = 5, minPause
	// forceEvery is how often a provider is tried although all are paused.
	forceEvery = time.Second
)

// Failover makes single requests at one provider, and repeats them at the others if it fails. It shares the circuit
// breakers with the pool's other users, and gets only what they leave of the budgets. It stays with a provider that
// works. It ignores the quorum, so it must not decide who may watch. Safe for concurrent use.
type Failover struct {
	pool  *Pool
	slots chan struct{} // has a value for each use in progress

	mu       sync.Mutex // guards the rest
	clients  map[*endpoint]Client
	current  *endpoint
	since    time.Time // when current last answered after another provider had
	forcedAt time.Time
}

// Failover returns a new Failover. Close it when done.
func (p *Pool) Failover() *Failover {
	return &Failover{pool: p, slots: make(chan struct{}, maxUses), clients: map[*endpoint]Client{},
		current: p.endpoints()[0], since: time.Now()}
}

// Do calls use with one provider after another, until it returns nil. So use must return nil for an error that
// another provider would give too, such as a revert. The error is Unavailable, with the cause at the first provider.
func (f *Failover) Do(ctx context.Context, use func(Client) error) error {
	const op = "chain/rpc/provider.Do"
	select {
	case f.slots <- struct{}{}:
		defer func() { <-f.slots }()
	case <-ctx.Done():
		return fault.As(op, fault.Unavailable, context.Cause(ctx))
	}
	for retries := 0; ; retries++ {
		var first error
		overRate, began := false, time.Now()
		for _, s := range f.ranked(began) {
			err := f.doAt(ctx, s, use)
			if err == nil {
				f.stayAt(s)
				return nil
			}
			if first == nil {
				first = err
			}
			overRate = overRate || s.isOverRate(began)
		}
		if !overRate || retries == rateRetries || !sleep(ctx, ratePause) {
			says := "no provider of the chain is answering at the moment"
			if why := heldBack(first); why != nil {
				says = why.Error()
			}
			return fault.Hide(op, fault.Unavailable, says, first)
		}
	}
}

// doAt calls use with one provider, and again while that lacks a block.
func (f *Failover) doAt(ctx context.Context, s *endpoint, use func(Client) error) error {
	client, err := f.client(ctx, s)
	if err != nil {
		return err
	}
	for pause := minLagPause; ; pause *= 2 {
		err = use(client)
		if !rpc.IsBlockMissing(err) || pause > maxLagPause || !sleep(ctx, pause) {
			return err
		}
	}
}

// client returns the connection to a provider, which it makes at first use.
func (f *Failover) client(ctx context.Context, s *endpoint) (Client, error) {
	f.mu.Lock()
	client := f.clients[s]
	f.mu.Unlock()
	if client != nil {
		return client, nil
	}
	client, err := f.pool.cfg.Dial(ctx, s.provider, paymentMeter{f.pool, s})
	if err != nil {
		return nil, err
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.clients[s] == nil {
		f.clients[s] = client
	} else {
		client.Close() // another use was faster
	}
	return f.clients[s], nil
}

// ranked returns the providers in the order in which to try them: the current one and those after it, but last those
// that are paused, lag, or have lost a watcher's connection since.
func (f *Failover) ranked(now time.Time) []*endpoint {
	f.mu.Lock()
	defer f.mu.Unlock()
	closeRemoved(f.clients)

	all := f.pool.endpoints()
	first := max(0, slices.Index(all, f.current))
	var good, doubtful, paused []*endpoint
	for _, s := range slices.Concat(all[first:], all[:first]) {
		rank := s.preference(now)
		_, lagging := s.isLagging()
		switch {
		case rank.shut > 0:
			paused = append(paused, s)
		case lagging || rank.lost.After(f.since):
			doubtful = append(doubtful, s)
		default:
			good = append(good, s)
		}
	}
	// A pause lasts up to 30 s. Without a watcher on this node, nobody else would notice sooner that it can end.
	if len(paused) == len(all) && now.Sub(f.forcedAt) >= forceEvery {
		f.forcedAt = now
		for _, s := range paused {
			s.force(now)
		}
	}
	return slices.Concat(good, doubtful, paused)
}

func (f *Failover) stayAt(s *endpoint) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if s != f.current {
		f.pool.log.Info("requests moved to another provider", zap.String("peer", s.provider.Host()))
		f.current, f.since = s, time.Now()
	}
}

// Next moves on to the next provider. Call it if the current one answers but does not do its job.
func (f *Failover) Next() {
	f.mu.Lock()
	all := f.pool.endpoints()
	next := all[(slices.Index(all, f.current)+1)%len(all)]
	f.mu.Unlock()
	f.stayAt(next)
}

// Close ends the connections.
func (f *Failover) Close() {
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, client := range f.clients {
		client.Close()
	}
	clear(f.clients)
}

// sleep waits, and reports whether ctx has outlasted the wait.
func sleep(ctx context.Context, d time.Duration) bool {
	select {
	case <-ctx.Done():
		return false
	case <-time.After(d):
		return true
	}
}
