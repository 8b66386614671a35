package secret

import (
	"crypto/hkdf"
	"crypto/sha256"
	"sync/atomic"
	"time"
)

// Key is derived from one of the secrets, for one purpose.
type Key struct {
	Bytes []byte
	// The others are those of the Secret.
	Retired, Until time.Time
	Login          time.Duration
}

// Accepts reports whether something that was made with the key, and is dated issued, counts at now.
// With an older key, only what is dated before its end counts: a removed node may still have it.
func (k *Key) Accepts(issued, now time.Time) bool {
	return (k.Until.IsZero() || now.Before(k.Until)) && (k.Retired.IsZero() || !issued.After(k.Retired))
}

// AcceptsLogin reports whether a token or a ticket made with the key may rest on a login at now. The
// viewer's wallet signed the login's dates: from is when its message was issued, and signed is the
// last moment at which it could be signed. So with an older key nobody can prolong a login, or use
// one that the key's owner could not have seen.
func (k *Key) AcceptsLogin(from, signed, now time.Time) bool {
	return k.Accepts(from, now) && (k.Retired.IsZero() || k.Login == 0 || now.Before(signed.Add(k.Login)))
}

// Keys are the keys for one purpose. Safe for concurrent use.
type Keys struct {
	purpose string
	now     atomic.Pointer[[]Key]
}

// Fixed returns Keys with a single key, which never changes.
func Fixed(key []byte) *Keys {
	k := &Keys{}
	k.now.Store(&[]Key{{Bytes: key}})
	return k
}

// All returns the keys, at least one: the first one signs, all are accepted. Callers must not change
// them. The slice is the same until the secrets change.
func (k *Keys) All() []Key { return *k.now.Load() }

func (k *Keys) derive(all []Secret) {
	keys := make([]Key, len(all))
	for i, s := range all {
		keys[i] = Key{Bytes: derive(s.value, k.purpose), Retired: s.Retired, Until: s.Until, Login: s.Login}
	}
	k.now.Store(&keys)
}

// derive is HKDF with SHA-256 (RFC 5869).
func derive(secret []byte, purpose string) []byte {
	key, err := hkdf.Key(sha256.New, secret, nil, "streamgate "+purpose, minBytes)
	if err != nil {
		panic(err) // only for lengths that SHA-256 cannot give
	}
	return key
}
