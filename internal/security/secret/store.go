package secret

import (
	"bytes"
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/process/sharedtick"
	"github.com/streamgate/streamgate/internal/textfile"
)

// recheck is how often Run looks whether the file has changed.
const recheck = time.Second

// Store holds a node's secrets and keeps them in a file. While Run runs, it follows changes of the
// file. Safe for concurrent use.
type Store struct {
	path string

	mu      sync.Mutex // guards what follows
	secrets []Secret
	file    []byte // as it was last read or written
	trouble error  // why the file cannot be used
	unsaved error  // why the secrets are not in the file
	keys    []*Keys
	changed chan struct{}
}

// Open reads a file of secrets.
func Open(path string) (*Store, error) {
	b := &Store{path: path, changed: make(chan struct{})}
	if err := b.read(); err != nil {
		return nil, fault.Wrap("internal/security/secret.Open", err)
	}
	return b, nil
}

// Keys returns the keys for a purpose, which follow the secrets. All nodes derive the same ones. Each
// purpose needs one call.
func (b *Store) Keys(purpose string) *Keys {
	b.mu.Lock()
	defer b.mu.Unlock()
	k := &Keys{purpose: purpose}
	k.derive(b.secrets)
	b.keys = append(b.keys, k)
	return k
}

// Secrets returns the secrets; the first one signs. Callers must not change them.
func (b *Store) Secrets() []Secret {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.secrets
}

// Changed returns a channel that is closed when the secrets change.
func (b *Store) Changed() <-chan struct{} {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.changed
}

// Run follows the file until ctx ends, and removes expired secrets.
func (b *Store) Run(ctx context.Context) error {
	tick := sharedtick.Ticker(recheck)
	defer tick.Stop()
	seen := ""
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-tick.C:
			if now := textfile.Stamp(b.path); now == "" || now != seen {
				if seen = now; b.read() != nil { // Trouble reports it
					seen = ""
				}
			}
			b.expire(time.Now())
		}
	}
}

// read loads the file, if it has changed.
func (b *Store) read() error {
	file, err := textfile.ReadFile(b.path)
	b.mu.Lock()
	defer b.mu.Unlock()
	if err != nil {
		b.trouble = fault.As("internal/security/secret.read", fault.Invalid, err)
		return b.trouble
	}
	if b.secrets != nil && bytes.Equal(file, b.file) {
		b.trouble = nil
		return nil
	}
	all, err := Parse(file)
	if err != nil {
		b.trouble = fault.New("internal/security/secret.read", fault.Invalid, "%s: %s", b.path, fault.Detail(err))
		return b.trouble
	}
	b.trouble = nil
	if i := slices.IndexFunc(b.secrets, func(s Secret) bool { return s.ID == all[0].ID }); i > 0 && b.secrets[0].NewerThan(b.secrets[i]) {
		// A copy from before the replacement, from a node that was away. Signing with the old secret
		// again would sign viewers out.
		return b.save(b.secrets)
	}
	b.unsaved, b.file = nil, file
	b.use(all)
	return nil
}

// save must be called with b.mu held. Its error is that of Unsaved.
func (b *Store) save(all []Secret) error {
	file := Encode(all)
	if b.unsaved = conf.WriteSecret(b.path, file); b.unsaved == nil {
		b.file = file
	}
	return b.unsaved
}

// use must be called with b.mu held.
func (b *Store) use(all []Secret) {
	b.secrets = all
	for _, k := range b.keys {
		k.derive(all)
	}
	close(b.changed)
	b.changed = make(chan struct{})
}

// Change replaces the secrets with what f makes of them, which must not change its argument. They are
// in use when it returns. If the file cannot be written, they are lost when the process ends; Unsaved
// says why.
func (b *Store) Change(f func([]Secret) []Secret) error {
	const op = "internal/security/secret.Change"
	b.mu.Lock()
	defer b.mu.Unlock()
	next := f(b.secrets)
	if len(next) == 0 || len(next) > Max {
		return fault.New(op, fault.Conflict, "%d secrets, want 1 to %d: wait until older ones expire", len(next), Max)
	}
	same := bytes.Equal(Encode(next), Encode(b.secrets))
	if same && b.unsaved == nil {
		return nil
	}
	_ = b.save(next) // Unsaved reports it
	if !same {
		b.use(next)
	}
	return nil
}

// expire removes secrets that are not accepted any longer.
func (b *Store) expire(now time.Time) {
	old := func(s Secret) bool { return !s.Until.IsZero() && !now.Before(s.Until) }
	if slices.ContainsFunc(b.Secrets(), old) {
		_ = b.Change(func(all []Secret) []Secret { return slices.DeleteFunc(slices.Clone(all), old) }) // keeps the first
	}
}

// Unsaved returns why the secrets are not in the file, nil if they are.
func (b *Store) Unsaved() error {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.unsaved == nil {
		return nil
	}
	return fault.New("internal/security/secret.Unsaved", fault.Unavailable, "%s cannot be written: %s", b.path, fault.Detail(b.unsaved))
}

// Trouble returns why the file cannot be used, nil if it can. The secrets from before stay in use.
func (b *Store) Trouble() error {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.trouble == nil {
		return nil
	}
	return fmt.Errorf("cluster.secret_file is not used: %w", b.trouble)
}
