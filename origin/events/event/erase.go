package event

import (
	"context"
	"crypto/sha256"
	"encoding/binary"
	"encoding/json"
	"maps"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	erasedPrefix = "erased/"
	// keepErased exceeds the 30 days for which edges retry their events.
	keepErased = 31 * 24 * time.Hour
	// maxErased limits the tombstones, which are also in memory.
	maxErased = 1_000_000
)

// tombstone is the key of the row that says when a wallet was erased. It has a hash instead of the address.
type tombstone [16]byte

func tombstoneOf(w model.Wallet) tombstone {
	sum := sha256.Sum256(append([]byte("erased wallet "), w[:]...))
	return tombstone(sum[:16])
}

func (s *Stream) loadErased() error {
	s.erased = map[tombstone]time.Time{}
	return s.state.Scan([]byte(erasedPrefix), nil, func(key, value []byte) (bool, error) {
		var at time.Time
		if key = key[len(erasedPrefix):]; len(key) != len(tombstone{}) || at.UnmarshalText(value) != nil {
			return false, fault.New("origin/events/event.loadErased", fault.Corrupt, "tombstone %x", key)
		}
		s.erased[tombstone(key)] = at
		return true, nil
	})
}

// bury stores a wallet's tombstone.
func (s *Stream) bury(w model.Wallet) error {
	s.writing.Lock()
	defer s.writing.Unlock()
	now, key := s.cfg.Now().UTC(), tombstoneOf(w)
	maps.DeleteFunc(s.erased, func(_ tombstone, at time.Time) bool { return now.Sub(at) > keepErased })
	if len(s.erased) >= maxErased {
		return fault.New("origin/events/event.Erase", fault.TooMany, "%d wallets were erased within 31 days, which is the limit: try again later", maxErased)
	}
	if err := s.state.PutTTL(append([]byte(erasedPrefix), key[:]...), []byte(now.Format(time.RFC3339Nano)), keepErased); err != nil {
		return err
	}
	s.erased[key] = now
	return nil
}

// afterErasure returns an arriving event as it may be stored. Events from before their wallet was erased are
// dropped. The end of a session that began before is kept without its wallet, because Activity counts it. The
// caller holds s.writing.
func (s *Stream) afterErasure(e model.Event) (_ model.Event, keep bool) {
	if len(s.erased) == 0 || e.Wallet.IsZero() {
		return e, true
	}
	at, erased := s.erased[tombstoneOf(e.Wallet)]
	if !erased {
		return e, true
	}
	if e.Type != model.ViewingEnded && e.Type != model.ViewingMoved {
		return e, e.Time.After(at)
	}
	var end model.ViewingData
	_ = json.Unmarshal(e.Data, &end)               // no duration for damaged data
	if e.Time.Sub(at).Seconds() <= end.Seconds+1 { // the duration is rounded
		e.Wallet = model.Wallet{}
	}
	return e, true
}

// ErasedSince reports whether a wallet was erased at or after a time. It knows the erasures of the last 31 days.
func (s *Stream) ErasedSince(w model.Wallet, since time.Time) bool {
	s.writing.Lock()
	defer s.writing.Unlock()
	at, erased := s.erased[tombstoneOf(w)]
	return erased && !since.After(at)
}

// Erase deletes all events of a wallet, and returns how many there were. Earlier events that edges deliver
// later are dropped.
func (s *Stream) Erase(ctx context.Context, w model.Wallet) (deleted int, err error) {
	const op = "origin/events/event.Erase"
	if err := s.bury(w); err != nil {
		return 0, fault.Wrap(op, err)
	}
	if err := s.eraseCounts(w); err != nil {
		return 0, fault.Wrap(op, err)
	}
	for ctx.Err() == nil {
		n, more, err := s.erase(w)
		deleted += n
		if err != nil || n == 0 || !more {
			return deleted, fault.Wrap(op, err)
		}
	}
	return deleted, fault.As(op, fault.Unavailable, ctx.Err())
}

func (s *Stream) eraseCounts(w model.Wallet) error {
	if s.cfg.Counts == nil {
		return nil
	}
	s.counting.Lock()
	defer s.counting.Unlock()
	return s.cfg.Counts.EraseWallet(w)
}

// erase deletes up to trimBatch events, and reports whether there may be more.
func (s *Stream) erase(w model.Wallet) (deleted int, more bool, err error) {
	s.writing.Lock()
	defer s.writing.Unlock()
	of := listFor('w', string(w[:]))
	var numbers []uint64
	err = s.index.Scan(of[:], nil, func(key, _ []byte) (bool, error) {
		numbers = append(numbers, ^binary.BigEndian.Uint64(key[8:]))
		return len(numbers) < trimBatch, nil
	})
	if err != nil {
		return 0, false, err
	}
	deleted, err = s.delete(numbers)
	return deleted, len(numbers) == trimBatch, err
}
