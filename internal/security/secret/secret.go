// Package secret reads the cluster's secrets and derives the keys that edges share from them.
//
// Viewers' tokens, tickets and login messages are signed or encrypted with a key of the first
// secret. The other secrets are older, or not in use yet; what they signed is accepted until they
// expire. A Store reloads its file, so secrets can be rotated while a node runs. Reading Keys takes
// no lock and allocates nothing.
package secret

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
)

const (
	// minBytes is the smallest secret. New ones have this size.
	minBytes = 32
	maxBytes = 1024
	// idBytes of a secret's hash are its ID: enough to distinguish secrets, and it reveals nothing
	// about them.
	idBytes = 6
	// Max bounds the secrets of a cluster. A replacement needs two.
	Max = 16
)

// Secret is one of the cluster's secrets. It prints as its ID.
type Secret struct {
	ID string // part of the secret's hash; names it in logs and answers
	// Made is when the cluster made the secret, zero for one made by hand. Nodes sign with the newest
	// that all of them have.
	Made time.Time
	// Retired is when the last node stopped signing with it, zero if nodes still may. What is dated
	// later is refused.
	Retired time.Time
	// Until is when the secret expires, zero for never.
	Until time.Time
	// Login is the longest time, while the secret was in use, from a login to the end of its last
	// session. Zero stands for no limit.
	Login time.Duration
	value []byte
}

// New makes a random secret.
func New(made time.Time) Secret {
	value := make([]byte, minBytes)
	_, _ = rand.Read(value) // never fails
	s, _ := Of(value)
	s.Made = made.UTC().Truncate(time.Millisecond)
	return s
}

// Of returns the secret with these bytes, which are not copied.
func Of(value []byte) (Secret, error) {
	if len(value) < minBytes || len(value) > maxBytes {
		return Secret{}, fault.New("internal/security/secret.Of", fault.Invalid, "secret is %d bytes, want %d to %d", len(value), minBytes, maxBytes)
	}
	sum := sha256.Sum256(value)
	return Secret{ID: hex.EncodeToString(sum[:idBytes]), value: value}, nil
}

// Value returns the secret itself. Only send it to other nodes.
func (s Secret) Value() []byte { return s.value }

// Format prints the ID for every verb.
func (s Secret) Format(f fmt.State, _ rune) { _, _ = f.Write([]byte(s.ID)) }

// NewerThan reports whether s was made after o. Secrets made by hand have no order.
func (s Secret) NewerThan(o Secret) bool {
	return s.Made.After(o.Made) || s.Made.Equal(o.Made) && !s.Made.IsZero() && s.ID > o.ID
}
