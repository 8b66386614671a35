package trust

import (
	"bytes"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"sync"
	"sync/atomic"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/compat"
)

const (
	// maxFileBytes bounds the file. The largest record is smaller.
	maxFileBytes = 1 << 20
	// format of the file. A file without a number has the first format (docs/formats.md).
	format = compat.First
)

// Config configures a Store.
type Config struct {
	File string // path of the record; its folder must exist
	// Fresh says that this node has no data yet. A data folder of release 0.1 has no record.
	Fresh bool
	// Founder says that this node is the first origin of its cluster.
	Founder bool
}

// Store is this node's copy of the record, in memory and on disk. Safe for concurrent use; reading takes
// no lock.
type Store struct {
	file     string
	current  atomic.Pointer[knownRecord]
	outdated atomic.Pointer[map[model.NodeName]string] // never nil

	mu      sync.Mutex // guards writing, and what follows
	changed chan struct{}
	ordered chan struct{} // like changed, but also for orders
	saved   bool          // the current record is on disk
	onDisk  []byte        // content of the file, including fields of later releases; empty if there is none
}

// knownRecord is the record at one moment.
type knownRecord struct {
	Record
	// known is false on a new node until an origin has sent the record.
	known bool
}

// file is the format on disk.
type file struct {
	Format int `json:"format"`
	// LegacyEnded is always written as true. Without it, release 0.6 would release keys on an edge's word alone.
	LegacyEnded bool `json:"legacy_ended"`
	Record
}

// Open reads the record, or creates one. An unreadable file is an error, because without it this node
// would trust removed nodes.
func Open(cfg Config) (*Store, error) {
	const op = "actors/admin/trust.Open"
	b := &Store{file: cfg.File, changed: make(chan struct{}), ordered: make(chan struct{})}
	b.outdated.Store(new(map[model.NodeName]string))
	raw, err := readFile(cfg.File)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return b, fault.Wrap(op, b.begin(cfg))
	case err != nil:
		return nil, fault.As(op, fault.Unavailable, err)
	}
	r, err := read(cfg.File, raw)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	b.current.Store(&knownRecord{Record: r, known: true})
	b.saved, b.onDisk = true, raw
	return b, nil
}

func read(name string, raw []byte) (Record, error) {
	const op = "actors/admin/trust.read"
	corrupt := func(err error) error {
		return fault.As(op, fault.Corrupt, fmt.Errorf("trust record %q: %w (see docs/runbooks/damaged-files.md#trustjson)", name, err))
	}
	var of struct{ Format int }
	if err := json.Unmarshal(raw, &of); err != nil {
		return Record{}, corrupt(err)
	}
	if err := compat.Check(fmt.Sprintf("trust record %q", name), of.Format, format); err != nil {
		return Record{}, fault.Wrap(op, err)
	}
	var f file
	if err := json.Unmarshal(raw, &f); err != nil {
		return Record{}, corrupt(err)
	}
	return f.Record, f.check()
}

func readFile(name string) ([]byte, error) {
	info, err := os.Stat(name)
	if err != nil {
		return nil, err
	}
	if info.Size() > maxFileBytes {
		return nil, fmt.Errorf("trust record %q is %d bytes, limit %d", name, info.Size(), maxFileBytes)
	}
	return os.ReadFile(name)
}

// begin makes the record of a node that has none.
func (b *Store) begin(cfg Config) error {
	b.current.Store(&knownRecord{})
	if !cfg.Fresh || cfg.Founder {
		return b.learn(Record{})
	}
	return nil // an origin will send it
}

// Record returns the record as this node knows it.
func (b *Store) Record() Record { return b.current.Load().Record }

// Known reports whether this node has a record. A new node has none until an origin sends it.
func (b *Store) Known() bool { return b.current.Load().known }

// Trusted reports whether a certificate signed by the cluster's CA is still valid: its node is not outdated, and was not
// removed or got the certificate after the removal.
func (b *Store) Trusted(leaf *x509.Certificate) bool {
	_, isOutdated := (*b.outdated.Load())[model.NodeName(leaf.Subject.CommonName)]
	return !isOutdated && b.Record().Trusted(leaf)
}

// Refuse distrusts the nodes whose release is too old, until the next call. They would misread what they are sent: an
// edge of 0.4 gives viewers the keys to both variants of a traced video.
func (b *Store) Refuse(outdated map[model.NodeName]string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if was := b.outdated.Swap(&outdated); !maps.Equal(*was, outdated) {
		close(b.changed)
		b.changed = make(chan struct{})
	}
}

// Excludes reports whether a node was removed, according to the metadata that it sends.
func (b *Store) Excludes(n model.Node) bool { return b.Record().Excludes(n) }

// Changed returns a channel that is closed when the record changes, apart from its orders. Call it before reading
// the record, or you may miss a change in between.
func (b *Store) Changed() <-chan struct{} {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.changed
}

// anyChange is Changed for the whole record.
func (b *Store) anyChange() <-chan struct{} {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.ordered
}

// learn merges a record from an origin. It takes effect at once, and is on disk when learn returns nil.
func (b *Store) learn(r Record) error {
	const op = "actors/admin/trust.learn"
	b.mu.Lock()
	defer b.mu.Unlock()
	was := b.current.Load()
	next := was.Merge(r)
	if err := next.check(); err != nil {
		return fault.Wrap(op, err)
	}
	if !was.known || !next.Equal(was.Record) {
		b.current.Store(&knownRecord{Record: next, known: true})
		b.saved = false
		close(b.ordered)
		b.ordered = make(chan struct{})
	}
	if !was.known || !next.sameTrust(was.Record) {
		close(b.changed)
		b.changed = make(chan struct{})
	}
	if b.saved {
		return nil
	}
	if err := b.write(next); err != nil {
		return fault.As(op, fault.Unavailable, fmt.Errorf("trust record not saved: %w", err))
	}
	b.saved = true
	return nil
}

// write must be called with b.mu held. It preserves fields that a later release added to the file.
func (b *Store) write(r Record) error {
	raw, err := compat.Rewrite(b.onDisk, file{Format: format, LegacyEnded: true, Record: r})
	if err != nil {
		return err
	}
	var out bytes.Buffer
	if err := json.Indent(&out, raw, "", " "); err != nil {
		return err
	}
	out.WriteByte('\n')
	if err := conf.WriteSecret(b.file, out.Bytes()); err != nil {
		return err
	}
	b.onDisk = out.Bytes()
	return nil
}
