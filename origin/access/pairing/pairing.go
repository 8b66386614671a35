// Package pairing keeps the pairings of screens and phones for all edges, so that both sides can use
// different edges, and an edge can restart in between.
//
// Pairings are only in memory. They last for some minutes, anybody can request them, and a screen
// asks for a new code if this origin forgets them.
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

// Board has the pairings. Safe for concurrent use.
type Board struct {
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

// New makes an empty board.
func New() *Board {
	wrong, _ := simplelru.NewLRU[string, *rate.Limiter](maxNetworks, nil) // fails only for a size below 1
	return &Board{now: time.Now, pairings: map[string]*entry{}, perNetwork: map[string]int{}, wrong: wrong}
}

// Add adds a pairing. It fails with Conflict if its code is in use.
func (b *Board) Add(p model.Pairing) error {
	const op = "origin/access/pairing.Add"
	if err := b.check(p); err != nil {
		return err
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	if len(b.pairings) >= maxPairings || b.perNetwork[p.Screen.Network] >= maxPerNetwork {
		b.purge()
	}
	switch old := b.pairings[p.Code]; {
	case old != nil && b.now().Before(old.Until):
		return fault.New(op, fault.Conflict, "the code is in use")
	case len(b.pairings) >= maxPairings:
		return fault.New(op, fault.TooMany, "too many screens wait for a phone: try again in some minutes")
	case b.perNetwork[p.Screen.Network] >= maxPerNetwork:
		return fault.New(op, fault.TooMany, "too many screens in your network wait for a phone: try again in some minutes")
	case old != nil:
		b.remove(old)
	}
	p.Version = 1
	b.pairings[p.Code] = &entry{p, make(chan struct{})}
	b.perNetwork[p.Screen.Network]++
	return nil
}

func (b *Board) check(p model.Pairing) error {
	const op = "origin/access/pairing.check"
	left := p.Until.Sub(b.now())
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
func (b *Board) Find(code, network string) (model.Pairing, error) {
	const op = "origin/access/pairing.Find"
	b.mu.Lock()
	defer b.mu.Unlock()
	if network != "" && b.wrongBy(network).TokensAt(b.now()) < 1 {
		return model.Pairing{}, fault.New(op, fault.TooMany, "too many wrong codes: wait a minute and try again")
	}
	e := b.pairings[code]
	if e == nil || !b.now().Before(e.Until) {
		if network != "" {
			b.wrongBy(network).AllowN(b.now(), 1)
		}
		return model.Pairing{}, fault.New(op, fault.NotFound, "no screen shows this code now")
	}
	return e.Pairing, nil
}

// wrongBy counts the wrong codes of a network. The caller holds b.mu.
func (b *Board) wrongBy(network string) *rate.Limiter {
	l, ok := b.wrong.Get(network)
	if !ok {
		l = rate.NewLimiter(rate.Every(wrongCodeInterval), wrongCodes)
		b.wrong.Add(network, l)
	}
	return l
}

// Await returns when a pairing has a version above after, does not exist or has expired, or when ctx
// ends.
func (b *Board) Await(ctx context.Context, code string, after int) {
	b.mu.Lock()
	e := b.pairings[code]
	if e == nil || e.Version > after {
		b.mu.Unlock()
		return
	}
	changed, left := e.changed, e.Until.Sub(b.now())
	b.mu.Unlock()
	ctx, cancel := context.WithTimeout(ctx, left)
	defer cancel()
	select {
	case <-changed:
	case <-ctx.Done():
	}
}

// Change replaces a pairing by the next version of itself. It fails with Conflict if another change
// came first.
func (b *Board) Change(p model.Pairing) error {
	const op = "origin/access/pairing.Change"
	if err := b.check(p); err != nil {
		return err
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	e := b.pairings[p.Code]
	switch {
	case e == nil || !b.now().Before(e.Until):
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

// purge removes expired pairings. The caller holds b.mu.
func (b *Board) purge() {
	for _, e := range b.pairings {
		if !b.now().Before(e.Until) {
			b.remove(e)
		}
	}
}

func (b *Board) remove(e *entry) {
	delete(b.pairings, e.Code)
	if b.perNetwork[e.Screen.Network]--; b.perNetwork[e.Screen.Network] == 0 {
		delete(b.perNetwork, e.Screen.Network)
	}
}
