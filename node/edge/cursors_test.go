package edge

import (
	"testing"
	"time"
)

// lifetimes records how long each row is kept.
type lifetimes map[string]time.Duration

func (lifetimes) Get([]byte) ([]byte, error) { return nil, nil }
func (l lifetimes) PutTTL(key, _ []byte, ttl time.Duration) error {
	l[string(key)] = ttl
	return nil
}

func TestCursorsExpireAfter400Days(t *testing.T) {
	got := lifetimes{}
	if err := (cursorStore{got}).Put([]byte("k"), nil); err != nil || got["k"] != 400*24*time.Hour {
		t.Errorf("kept for %v, %v", got["k"], err)
	}
}
