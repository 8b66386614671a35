package event

import (
	"context"
	"crypto/rand"
	"encoding/binary"
	"encoding/json"
	"sync"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/process/groupcommit"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

const (
	// defaultKeep is how long events are kept.
	defaultKeep = 30 * 24 * time.Hour
	// defaultMaxBytes limits the stream on disk: about 1,700,000 events.
	defaultMaxBytes = 2 << 30
	// KeepUnsent is how long an event about a sale waits for a webhook.
	KeepUnsent = 365 * 24 * time.Hour
	// defaultMaxUnsent limits those events to some 100 MB.
	defaultMaxUnsent = 100_000
)

// Config configures a Stream. DB is required.
type Config struct {
	DB *kv.DB // must sync its writes
	// Title returns the title of a video, NotFound if this origin does not have it.
	Title    func(context.Context, model.VideoID) (string, error)
	Counts   Counts           // nil for no statistics
	Keep     time.Duration    // 0 for 30 days
	MaxBytes int64            // 0 for 2 GiB
	Now      func() time.Time // nil for time.Now
	Log      *zap.Logger

	// IsUnsent reports whether a webhook still waits for an event, and Expiring gets the events that Trim is about to
	// delete. Both are nil without webhooks.
	IsUnsent  func(model.Event) bool
	Expiring  func([]model.Event)
	MaxUnsent int // 0 for 100,000
}

// Counts keeps statistics; *statistics.Store implements it.
type Counts interface {
	// Count counts what edges report. Counting the same events again changes nothing.
	Count(events []model.Event) error
	// Erase deletes the statistics of a video.
	Erase(id model.VideoID) error
	// EraseWallet deletes what is kept about a wallet.
	EraseWallet(w model.Wallet) error
}

// Stream is the stream of one origin. Safe for concurrent use.
type Stream struct {
	cfg    Config
	events *kv.Bucket // number -> event
	index  *kv.Bucket // list, ^number -> nothing
	keys   *kv.Bucket // key of an event -> its number
	certs  *kv.Bucket // hash -> certificate, see certificates.go
	state  *kv.Bucket // see size and tombstone
	cached sync.Map   // hash -> []byte: the certificates that were read

	reports *groupcommit.Writer[model.Event] // of all edges

	counting sync.Mutex // keeps a wallet from being erased while its events are counted; taken before writing

	writing sync.Mutex // held while events are written or deleted; guards size, known, swept and erased
	size    size
	origin  [originBytes]byte
	known   map[string]time.Time    // when each certificate was last stored
	swept   time.Time               // last run of expireCertificates
	erased  map[tombstone]time.Time // see erase.go

	mu      sync.Mutex // guards the rest
	last    uint64     // number of the newest event
	tail    tail
	changed chan struct{}
}

// size is how much the stream contains, stored with each change.
type size struct {
	Events int64  `json:"events"`
	Bytes  int64  `json:"bytes"`
	Last   uint64 `json:"last"`
	Origin []byte `json:"origin"` // makes ids unique among origins
}

var sizeKey = []byte("size")

// Open opens the stream in cfg.DB.
func Open(cfg Config) (*Stream, error) {
	const op = "origin/events/event.Open"
	if cfg.DB == nil || cfg.Title == nil {
		return nil, fault.New(op, fault.Invalid, "the database or Title is missing")
	}
	if cfg.Keep == 0 {
		cfg.Keep = defaultKeep
	}
	if cfg.MaxBytes == 0 {
		cfg.MaxBytes = defaultMaxBytes
	}
	if cfg.MaxUnsent == 0 {
		cfg.MaxUnsent = defaultMaxUnsent
	}
	if cfg.IsUnsent == nil {
		cfg.IsUnsent = func(model.Event) bool { return false }
		cfg.Expiring = func([]model.Event) {}
	}
	if cfg.Now == nil {
		cfg.Now = time.Now
	}
	if cfg.Log == nil {
		cfg.Log = zap.NewNop()
	}
	cfg.Log = cfg.Log.Named("event")
	s := &Stream{cfg: cfg, events: cfg.DB.Bucket("event"), index: cfg.DB.Bucket("event_index"), keys: cfg.DB.Bucket("event_key"),
		certs: cfg.DB.Bucket("event_certificate"), state: cfg.DB.Bucket("event_state"), known: map[string]time.Time{}, changed: make(chan struct{})}
	s.reports = groupcommit.New(model.MaxEvents, s.keepReported)
	raw, err := s.state.Get(sizeKey)
	switch {
	case err == nil:
		err = fault.As(op, fault.Corrupt, json.Unmarshal(raw, &s.size))
	case fault.KindOf(err) == fault.NotFound:
		err = nil
	}
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	if err := s.loadErased(); err != nil {
		return nil, fault.Wrap(op, err)
	}
	if len(s.size.Origin) != originBytes {
		s.size.Origin = make([]byte, originBytes)
		_, _ = rand.Read(s.size.Origin) // never returns an error
	}
	copy(s.origin[:], s.size.Origin)
	s.last = s.size.Last
	return s, nil
}

// Last returns the id of the newest event, also if it was deleted; empty if there was none.
func (s *Stream) Last() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.last == 0 {
		return ""
	}
	return s.id(s.last)
}

// Changed returns a channel that is closed when the next events arrive. Call it before After, so
// that no event in between is missed.
func (s *Stream) Changed() <-chan struct{} {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.changed
}

// advance makes written events visible and wakes readers.
func (s *Stream) advance(last uint64, written []stored) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.tail.add(written)
	s.last = last
	close(s.changed)
	s.changed = make(chan struct{})
}

func numberKey(n uint64) []byte { return binary.BigEndian.AppendUint64(nil, n) }
