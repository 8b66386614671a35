// Package pairing stores the pairings of screens and phones at an origin, so that the two devices can use
// different edges and an edge can restart during a pairing. While no origin answers, each edge stores its own.
//
// Pairings are held in memory only. They expire after a few minutes and anybody can request one; if this node
// loses them, the screen asks for a new code.
package pairing

import (
	"context"
	"sync"
	"time"

	"github.com/hashicorp/golang-lru/v2/simplelru"
	"golang.org/x/time/rate"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// TTL is the longest time that a pairing lasts.
	TTL = 15 * time.Minute
	// maxPairings limits the memory: each takes up to 2 KiB.
	maxPairings = 20_000
	// maxPerNetwork is enough for a school with a screen in every room.
	maxPerNetwork = 200
	maxText       = 256 // bytes in each text of a pairing
	maxLogin      = 512
	// A network may type wrongCodes wrong codes at once, and one more every wrongCodeInterval.
	wrongCodes        = 10
	wrongCodeInterval = time.Minute
	maxNetworks       = 65_536 // whose wrong codes are counted
)

// Registry holds the pending pairings. It is safe for concurrent use.
type Registry struct {
	now func() time.Time

	mu         sync.Mutex // guards the rest
	pairings   map[string]*entry
	perNetwork map[string]int
	wrong      *simplelru.LRU[string, *rate.Limiter] // wrong codes by network
}

type entry struct {
	model.Pairing
	changed chan struct{} // closed with the next change
}

// New makes an empty registry.
func New() *Registry {
	wrong, _ := simplelru.NewLRU[string, *rate.Limiter](maxNetworks, nil) // fails only for a size below 1
	return &Registry{now: time.Now, pairings: map[string]*entry{}, perNetwork: map[string]int{}, wrong: wrong}
}

// Add adds a pairing. It fails with Conflict if its code is in use.
func (r *Registry) Add(p model.Pairing) error {
	const op = "internal/security/pairing.Add"
	if err := r.check(p); err != nil {
		return err
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if len(r.pairings) >= maxPairings || r.perNetwork[p.Screen.Network] >= maxPerNetwork {
		r.purge()
	}
	switch old := r.pairings[p.Code]; {
	case old != nil && r.now().Before(old.Until):
		return fault.New(op, fault.Conflict, "the code is in use")
	case len(r.pairings) >= maxPairings:
		return fault.New(op, fault.TooMany, "too many pairings are pending: try again in a few minutes")
	case r.perNetwork[p.Screen.Network] >= maxPerNetwork:
		return fault.New(op, fault.TooMany, "too many pairings are pending in your network: try again in a few minutes")
	case old != nil:
		r.remove(old)
	}
	p.Version = 1
	r.pairings[p.Code] = &entry{p, make(chan struct{})}
	r.perNetwork[p.Screen.Network]++
	return nil
}

func (r *Registry) check(p model.Pairing) error {
	const op = "internal/security/pairing.check"
	left := p.Until.Sub(r.now())
	switch {
	case p.Code == "" || p.Video == "" || p.Screen.Network == "" || len(p.Secret) == 0 || len(p.Secret) > maxText || len(p.Login) > maxLogin:
		return fault.New(op, fault.Invalid, "code, video, network and secret are required, and the login has at most %d bytes", maxLogin)
	case left <= 0 || left > TTL:
		return fault.At(op, fault.Invalid, "/until", "%v from now, want up to %v", left, TTL)
	}
	for _, text := range []string{p.Code, string(p.Video), p.Site, string(p.State), p.Screen.Agent, p.Screen.Country, p.Screen.Network, p.Phone.Agent, p.Phone.Country, p.Phone.Network} {
		if len(text) > maxText {
			return fault.New(op, fault.Invalid, "text of %d bytes, limit %d", len(text), maxText)
		}
	}
	return nil
}

// Find returns a pairing. A network that types too many wrong codes gets TooMany for every code. The
// network is empty if nobody typed the code, because the screen itself asks.
func (r *Registry) Find(code, network string) (model.Pairing, error) {
	const op = "internal/security/pairing.Find"
	r.mu.Lock()
	defer r.mu.Unlock()
	if network != "" && r.wrongBy(network).TokensAt(r.now()) < 1 {
		return model.Pairing{}, fault.New(op, fault.TooMany, "too many wrong codes: wait a minute and try again")
	}
	e := r.pairings[code]
	if e == nil || !r.now().Before(e.Until) {
		if network != "" {
			r.wrongBy(network).AllowN(r.now(), 1)
		}
		return model.Pairing{}, fault.New(op, fault.NotFound, "no screen shows this code now")
	}
	return e.Pairing, nil
}

// wrongBy counts the wrong codes of a network. The caller holds r.mu.
func (r *Registry) wrongBy(network string) *rate.Limiter {
	l, ok := r.wrong.Get(network)
	if !ok {
		l = rate.NewLimiter(rate.Every(wrongCodeInterval), wrongCodes)
		r.wrong.Add(network, l)
	}
	return l
}

// Await returns when a pairing has a version above after, does not exist or has expired, or when ctx
// ends.
func (r *Registry) Await(ctx context.Context, code string, after int) {
	r.mu.Lock()
	e := r.pairings[code]
	if e == nil || e.Version > after {
		r.mu.Unlock()
		return
	}
	changed, left := e.changed, e.Until.Sub(r.now())
	r.mu.Unlock()
	ctx, cancel := context.WithTimeout(ctx, left)
	defer cancel()
	select {
	case <-changed:
	case <-ctx.Done():
	}
}

// Change replaces a pairing by the next version of itself. It fails with Conflict if another change
// came first.
func (r *Registry) Change(p model.Pairing) error {
	const op = "internal/security/pairing.Change"
	if err := r.check(p); err != nil {
		return err
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	e := r.pairings[p.Code]
	switch {
	case e == nil || !r.now().Before(e.Until):
		return fault.New(op, fault.NotFound, "no screen shows this code now")
	case p.Version != e.Version+1:
		return fault.New(op, fault.Conflict, "the pairing has changed")
	}
	// What the screen asked for stays.
	p.Secret, p.Video, p.Site, p.Screen, p.Until = e.Secret, e.Video, e.Site, e.Screen, e.Until
	close(e.changed)
	e.Pairing, e.changed = p, make(chan struct{})
	return nil
}

// purge removes expired pairings. The caller holds r.mu.
func (r *Registry) purge() {
	for _, e := range r.pairings {
		if !r.now().Before(e.Until) {
			r.remove(e)
		}
	}
}

func (r *Registry) remove(e *entry) {
	delete(r.pairings, e.Code)
	if r.perNetwork[e.Screen.Network]--; r.perNetwork[e.Screen.Network] == 0 {
		delete(r.perNetwork, e.Screen.Network)
	}
}
