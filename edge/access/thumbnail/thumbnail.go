// Package thumbnail decides who sees the sharp frame of a gated video in a list.
//
// A page asks for a hundred pictures at once, and their videos usually share a gate. So one decision serves all videos
// with that gate for a few seconds. It is a watcher's decision at a block, with confirmations, as for a session. It
// opens no session and takes no seat. Whenever there is none, the answer is no.
package thumbnail

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"sync"
	"time"

	"github.com/hashicorp/golang-lru/v2/simplelru"

	"github.com/streamgate/streamgate/internal/model"
)

const (
	// maxAge is how long a viewer's decisions are used again, for maxViewers of them.
	maxAge     = 5 * time.Second
	maxViewers = 4096
	// maxGates limits a viewer's decisions within maxAge, and so the provider calls of a page.
	maxGates = 16
	// atOnce leaves most of an edge's 256 decision requests to new sessions.
	atOnce = 32
	// timeout limits how long a picture waits for a slot and a watcher.
	timeout = 3 * time.Second
)

// Decide has a watcher decide a gate.
type Decide func(ctx context.Context, gate json.RawMessage, viewer model.Viewer) (model.Verdict, error)

// Decisions shares decisions among the pictures of a page. Safe for concurrent use.
type Decisions struct {
	decide Decide
	slots  chan struct{}

	mu      sync.Mutex // guards viewers and their maps
	viewers *simplelru.LRU[login, recent]
}

// login is what a decision depends on besides the gate.
type login struct {
	wallet  model.Wallet
	voucher model.VoucherID
}

// recent are the decisions that a viewer has asked for since some time. The first call of each asks a watcher.
type recent struct {
	since  time.Time
	byGate map[[sha256.Size]byte]func() bool
}

// NewDecisions returns an empty cache.
func NewDecisions(decide Decide) *Decisions {
	viewers, _ := simplelru.NewLRU[login, recent](maxViewers, nil) // fails only for a size below 1
	return &Decisions{decide: decide, slots: make(chan struct{}, atOnce), viewers: viewers}
}

// Admits reports whether a gate admits a viewer. Staleness is the gate's: no older decision is used.
func (d *Decisions) Admits(viewer model.Viewer, gate json.RawMessage, staleness time.Duration) bool {
	decision := d.decision(viewer, gate, min(maxAge, staleness))
	return decision != nil && decision()
}

// decision returns nil if the viewer has asked about too many gates.
func (d *Decisions) decision(viewer model.Viewer, gate json.RawMessage, age time.Duration) func() bool {
	who := login{viewer.Wallet, viewer.Voucher}
	digest := sha256.Sum256(gate)

	d.mu.Lock()
	defer d.mu.Unlock()
	known, ok := d.viewers.Get(who)
	if !ok || time.Since(known.since) >= age {
		known = recent{time.Now(), map[[sha256.Size]byte]func() bool{}}
		d.viewers.Add(who, known)
	}

	if known.byGate[digest] == nil && len(known.byGate) < maxGates {
		known.byGate[digest] = sync.OnceValue(func() bool { return d.ask(viewer, gate) })
	}
	return known.byGate[digest]
}

// ask has no request's context, because other requests wait for the same answer.
func (d *Decisions) ask(viewer model.Viewer, gate json.RawMessage) bool {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()

	select {
	case d.slots <- struct{}{}:
		defer func() { <-d.slots }()
	case <-ctx.Done():
		return false
	}

	verdict, err := d.decide(ctx, gate, viewer)
	return err == nil && verdict.Allowed
}
