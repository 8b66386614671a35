// Package waiting parks the long-poll requests of viewers whom a gate refused, until a change may
// admit them: to their tokens, a confirmation, or the gate.
//
// It makes no decisions. A woken request asks a watcher again.
package waiting

import (
	"sync"

	"github.com/hashicorp/golang-lru/v2/simplelru"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// maxWaiters bounds the requests that wait on an edge, and maxPerWallet those of one wallet.
	maxWaiters   = 20_000
	maxPerWallet = 8
	// maxRecent bounds the wallets whose newest change is remembered. It only has to last from a
	// decision until its request waits.
	maxRecent = 4096
)

// Registry holds the waiting requests of refused viewers. Safe for concurrent use; the methods that report changes do
// not block.
type Registry struct {
	mu      sync.Mutex // guards everything below, and the fields of waiters
	waiters int
	wallets map[model.Wallet]map[*Waiter]bool
	videos  map[model.VideoID]map[*Waiter]bool
	pending map[model.ChainID]map[*Waiter]bool
	heads   map[model.ChainID]uint64
	recent  *simplelru.LRU[holder, uint64] // the block of the newest change
}

// holder is a wallet on a chain.
type holder struct {
	chain  model.ChainID
	wallet model.Wallet
}

// Waiter is one waiting request.
type Waiter struct {
	registry *Registry
	wake     chan struct{} // capacity 1
	video    model.VideoID
	wallet   model.Wallet
	also     []model.Wallet // whose tokens count for this wallet
	chains   []model.ChainID
}

// New returns an empty Registry.
func New() *Registry {
	recent, _ := simplelru.NewLRU[holder, uint64](maxRecent, nil) // fails only for a size below 1
	return &Registry{wallets: map[model.Wallet]map[*Waiter]bool{}, videos: map[model.VideoID]map[*Waiter]bool{}, pending: map[model.ChainID]map[*Waiter]bool{},
		heads: map[model.ChainID]uint64{}, recent: recent}
}

// Enter registers a waiter for a viewer. The caller must call Leave. It fails with TooMany if the registry is
// full.
func (r *Registry) Enter(video model.VideoID, wallet model.Wallet) (*Waiter, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.waiters >= maxWaiters || len(r.wallets[wallet]) >= maxPerWallet {
		return nil, fault.New("edge/access/waiting.Enter", fault.TooMany, "too many viewers are waiting for a pass on this edge")
	}
	r.waiters++
	p := &Waiter{registry: r, wake: make(chan struct{}, 1), video: video, wallet: wallet}
	add(r.wallets, wallet, p)
	add(r.videos, video, p)
	return p, nil
}

// Await returns a channel that receives when the refusal v may be outdated. That is at once if the
// change came while v was decided.
func (p *Waiter) Await(v model.Verdict) <-chan struct{} {
	r := p.registry
	r.mu.Lock()
	defer r.mu.Unlock()
	p.unfollow()
	for _, w := range v.Holders {
		if len(r.wallets[w]) < maxWaiters {
			p.also = append(p.also, w)
			add(r.wallets, w, p)
		}
	}
	for _, b := range v.Blocks {
		if v.Pending {
			p.chains = append(p.chains, b.Chain)
			add(r.pending, b.Chain, p)
			if r.heads[b.Chain] > b.Number {
				p.signal()
			}
		}
		for _, w := range append([]model.Wallet{p.wallet}, p.also...) {
			if changed, ok := r.recent.Get(holder{b.Chain, w}); ok && changed > b.Number {
				p.signal()
			}
		}
	}
	return p.wake
}

// Leave removes the waiter.
func (p *Waiter) Leave() {
	r := p.registry
	r.mu.Lock()
	defer r.mu.Unlock()
	p.unfollow()
	remove(r.wallets, p.wallet, p)
	remove(r.videos, p.video, p)
	r.waiters--
}

// unfollow forgets what the last refusal depended on. Needs Registry.mu.
func (p *Waiter) unfollow() {
	for _, w := range p.also {
		if w != p.wallet {
			remove(p.registry.wallets, w, p)
		}
	}
	for _, c := range p.chains {
		remove(p.registry.pending, c, p)
	}
	p.also, p.chains = nil, nil
}

func (p *Waiter) signal() {
	select {
	case p.wake <- struct{}{}:
	default:
	}
}

// OwnershipChanged reports a change of ownership.
func (r *Registry) OwnershipChanged(c model.OwnershipChange) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, w := range []model.Wallet{c.From, c.To} {
		if w.IsZero() {
			continue
		}
		r.recent.Add(holder{c.Block.Chain, w}, c.Block.Number)
		for p := range r.wallets[w] {
			p.signal()
		}
	}
}

// HeadAdvanced reports a new block, which may be the last confirmation that a right needed.
func (r *Registry) HeadAdvanced(b model.BlockRef) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.heads[b.Chain] = b.Number
	for p := range r.pending[b.Chain] {
		p.signal()
	}
}

// VideoChanged reports that a video, and perhaps its gate, has changed.
func (r *Registry) VideoChanged(id model.VideoID) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for p := range r.videos[id] {
		p.signal()
	}
}

func add[K comparable](m map[K]map[*Waiter]bool, k K, p *Waiter) {
	if m[k] == nil {
		m[k] = map[*Waiter]bool{}
	}
	m[k][p] = true
}

func remove[K comparable](m map[K]map[*Waiter]bool, k K, p *Waiter) {
	if delete(m[k], p); len(m[k]) == 0 {
		delete(m, k)
	}
}
