package signin

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"maps"
	"strings"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// maxUsed limits the used nonces in memory, to about 60 MB.
	maxUsed = 1_000_000
	// purgeEvery is the least time between two searches for expired ones.
	purgeEvery = time.Minute
)

// Origins says whether the cluster's origins can be used. Safe for concurrent use.
type Origins interface {
	// Outage reports whether they have been silent for longer than a restart takes, while videos still play.
	Outage() bool
	// AwaitRestart returns once a silence has ended or has become an outage, or ctx ends.
	AwaitRestart(ctx context.Context)
}

// StandaloneConfig configures a Standalone. All fields are required.
type StandaloneConfig struct {
	Node    model.NodeName
	Origins Origins
	// Messages must have a key that exists only in the memory of this process.
	Messages Messages
	// UseCodeAt calls UseCode at another edge.
	UseCodeAt func(ctx context.Context, edge model.NodeName, id string) error
}

// Standalone signs viewers in during an outage, when no origin can record used nonces. This process records them instead.
// That is enough, because no other process can use up its messages and codes: neither another edge, nor this one after
// a restart. Safe for concurrent use.
type Standalone struct {
	StandaloneConfig
	process string // the ids of its codes begin with it

	mu     sync.Mutex         // guards the rest
	used   map[[16]byte]int64 // expiry in Unix seconds, by the hash of a nonce
	purged time.Time          // by the wall clock; nonces that expired before it are forgotten
}

// NewStandalone returns a Standalone.
func NewStandalone(cfg StandaloneConfig) *Standalone {
	return &Standalone{StandaloneConfig: cfg, process: rand.Text(), used: map[[16]byte]int64{}}
}

// needed reports whether the next message or code must work without an origin. It waits out a restart, because a client
// behind a load balancer may not reach this process again. A nil Standalone is never needed.
func (s *Standalone) needed(ctx context.Context) bool {
	if s == nil {
		return false
	}
	s.Origins.AwaitRestart(ctx)
	return s.Origins.Outage()
}

// Consume implements Nonces for the messages of this process.
func (s *Standalone) Consume(_ context.Context, nonce string, expires time.Time) error {
	const op = "edge/access/signin.Consume"
	sum := sha256.Sum256([]byte(nonce))
	key := [16]byte(sum[:])

	s.mu.Lock()
	defer s.mu.Unlock()
	if now := time.Now().Round(0); now.Sub(s.purged) >= purgeEvery {
		maps.DeleteFunc(s.used, func(_ [16]byte, end int64) bool { return end < now.Unix() })
		s.purged = now
	}

	_, isUsed := s.used[key]
	mayBeForgotten := expires.Before(s.purged) // it expired while it was checked, or the clock was set back
	switch {
	case isUsed || mayBeForgotten:
		return fault.New(op, fault.Conflict, "the nonce was used")
	case len(s.used) >= maxUsed:
		return fault.New(op, fault.TooMany, "too many viewers are signing in: try again later")
	}
	s.used[key] = expires.Unix()
	return nil
}

// UseCode uses up a code that this process made. It fails with Conflict for any other, and for a used one.
func (s *Standalone) UseCode(id string) error {
	if !strings.HasPrefix(id, s.process) {
		return fault.New("edge/access/signin.UseCode", fault.Conflict, "another process made the code")
	}
	// The edge that checks the code's expiry may have a slow clock.
	return s.Consume(context.Background(), id, time.Now().Add(10*codeTTL))
}

// useCodeOf uses up a code at the edge that made it. Browsers keep a frame's connections apart from those of its
// sign-in window, so the two may reach different edges.
func (s *Standalone) useCodeOf(ctx context.Context, edge model.NodeName, id string) error {
	if edge == s.Node {
		return s.UseCode(id)
	}
	return s.UseCodeAt(ctx, edge, id)
}

// atOrigins uses up the nonces of ordinary messages, and tells a client if a new message would work instead.
type atOrigins struct {
	Nonces
	origins Origins
}

// originWait outlasts the start of an outage, and ends before pages give up, after 15 s.
const originWait = 12 * time.Second

// Consume implements Nonces.
func (a atOrigins) Consume(ctx context.Context, nonce string, expires time.Time) error {
	if !a.origins.Outage() {
		ctx, cancel := context.WithTimeout(ctx, originWait)
		defer cancel()
		err := a.Nonces.Consume(ctx, nonce, expires)
		if fault.KindOf(err) != fault.Unavailable || !a.origins.Outage() {
			return err
		}
	}
	return fault.At("edge/access/signin.Consume", fault.Unavailable, "/message", "signing in was interrupted: request a new message")
}
