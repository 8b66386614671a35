package event

import (
	"crypto/rand"
	"encoding/base32"
	"encoding/binary"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
)

// An id has the number of the event, which is the time in nanoseconds at which the origin got it, and
// random bytes of the origin. Its alphabet sorts like the bytes.
const (
	originBytes = 7
	idLength    = 24
)

var idEncoding = base32.NewEncoding("0123456789abcdefghijklmnopqrstuv").WithPadding(base32.NoPadding)

func (s *Stream) id(number uint64) string {
	return idEncoding.EncodeToString(append(numberKey(number), s.origin[:]...))
}

// NumberOf returns the number in an event's id. It fails with Invalid for any other text.
func NumberOf(id string) (uint64, error) {
	raw, err := idEncoding.DecodeString(id) // ignores line breaks
	if err != nil || len(id) != idLength || len(raw) != 8+originBytes {
		return 0, fault.New("origin/events/event.NumberOf", fault.Invalid, "%.40q is not an event id", id)
	}
	return binary.BigEndian.Uint64(raw), nil
}

// Before returns an id that sorts before all events that arrived at a time or later.
func Before(t time.Time) string {
	return idEncoding.EncodeToString(append(numberKey(max(firstSince(t), 1)-1), make([]byte, originBytes)...))
}

// firstSince returns the lowest number of an event that arrived at a time or later.
func firstSince(t time.Time) uint64 {
	if t.IsZero() || t.Unix() <= 0 {
		return 0
	}
	return uint64(t.UnixNano())
}

// Random returns text in the form of an id that belongs to no event.
func Random() string {
	var raw [8 + originBytes]byte
	_, _ = rand.Read(raw[:]) // never returns an error
	return idEncoding.EncodeToString(raw[:])
}
