package model

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/base32"
	"encoding/binary"
	"fmt"
	"strings"
	"time"
)

// MaxClosings is the largest number of closings in one request.
const MaxClosings = 1000

// The last loginLength characters of a session's id are the id of its login.
const (
	sessionLength = 26
	loginLength   = 10
	idBytes       = 10 // random part of a session id
	guestBytes    = 6  // random, in place of a login id
	idCharacters  = "abcdefghijklmnopqrstuvwxyz0123456789"
)

// LoginID identifies a login of a viewer, empty for none.
type LoginID string

// LoginIDOf derives an id from bytes that are unique to a login.
func LoginIDOf(unique []byte) LoginID {
	const bytes = 6 // encode to loginLength characters
	sum := sha256.Sum256(unique)
	return LoginID(strings.ToLower(base32.StdEncoding.WithPadding(base32.NoPadding).EncodeToString(sum[:bytes])))
}

// NewSessionID makes a random id for a session. It ends with the id of the login, which is empty for a viewer
// without one.
func NewSessionID(l LoginID) SessionID {
	if l == "" {
		l = LoginID(randomID(guestBytes))
	}
	return SessionID(randomID(idBytes) + string(l))
}

func randomID(n int) string {
	b := make([]byte, n)
	_, _ = rand.Read(b) // never returns an error
	return strings.ToLower(base32.StdEncoding.WithPadding(base32.NoPadding).EncodeToString(b))
}

// Login returns the id of the session's login, empty if the session id has another form. For a
// session without a login it is an id that no login has.
func (id SessionID) Login() LoginID {
	if len(id) != sessionLength || strings.Trim(string(id), idCharacters) != "" {
		return ""
	}
	return LoginID(id[sessionLength-loginLength:])
}

// Closing ends a session, or all sessions of a login, permanently on every edge.
type Closing struct {
	ID     string    `json:"id"` // a SessionID or a LoginID
	Wallet Wallet    `json:"wallet"`
	Until  time.Time `json:"until"` // when everything it ends would have expired anyway
}

// IsLogin reports whether the closing is of a login.
func (c Closing) IsLogin() bool { return len(c.ID) == loginLength }

// ClosingCursor is an edge's position in an origin's closings. The zero value starts with the
// list of all that are still in force.
type ClosingCursor struct {
	Generation uint64 `json:"generation"` // of the origin's database
	Seq        uint64 `json:"seq"`        // newest known entry of its feed
	From       string `json:"from"`       // where the list continues; empty at its end
	// Last is the id of the last closing in that entry. By it, an origin that has restarted or taken over sees whether
	// it has the same history.
	Last string `json:"last,omitempty"`
}

// ClosingPage is a page of an origin's closings. An empty page is the last one.
type ClosingPage struct {
	Closings []Closing     `json:"closings"`
	Next     ClosingCursor `json:"next"`
	// Packed has further closings. Only an edge whose cursor has Last gets any.
	Packed PackedClosings `json:"packed,omitempty"`
	// LoginSeconds is how long after signing in a viewer can get keys from the origin.
	LoginSeconds int64 `json:"login_seconds,omitempty"`
}

// PackedClosings is a long list of closings in a quarter of the bytes of their JSON. Each has the length of its id, the
// id, its end in Unix seconds as 4 bytes and, for a login, the wallet.
type PackedClosings []byte

// Append adds a closing whose id has at most 255 bytes. Its end is rounded up to a second.
func (p PackedClosings) Append(c Closing) PackedClosings {
	p = append(p, byte(len(c.ID)))
	p = append(p, c.ID...)
	p = binary.BigEndian.AppendUint32(p, uint32(c.Until.Add(time.Second-1).Unix()))
	if c.IsLogin() {
		p = append(p, c.Wallet[:]...)
	}
	return p
}

// Each calls f with each closing. Those of sessions have no wallet.
func (p PackedClosings) Each(f func(Closing)) error {
	for len(p) > 0 {
		idEnd := 1 + int(p[0])
		size := idEnd + 4
		if p[0] == loginLength {
			size += len(Wallet{})
		}
		if len(p) < size {
			return fmt.Errorf("the last closing has %d of %d bytes", len(p), size)
		}

		c := Closing{ID: string(p[1:idEnd]), Until: time.Unix(int64(binary.BigEndian.Uint32(p[idEnd:])), 0)}
		copy(c.Wallet[:], p[idEnd+4:size])
		f(c)
		p = p[size:]
	}
	return nil
}
