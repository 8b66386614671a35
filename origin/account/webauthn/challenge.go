package webauthn

import (
	"context"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"encoding/hex"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
)

// challengeLife is long enough to fetch a phone and scan the browser's QR code.
const challengeLife = 10 * time.Minute

// A challenge is the second in which it was issued, random bytes, and a MAC of both.
const (
	timeBytes   = 8
	signedBytes = timeBytes + 16
)

// Challenge returns bytes for a passkey to sign. It stores nothing.
func (v *Verifier) Challenge() Bytes {
	signed := make([]byte, signedBytes)
	binary.BigEndian.PutUint64(signed, uint64(v.cfg.Now().Unix()))
	_, _ = rand.Read(signed[timeBytes:]) // never returns an error
	return append(signed, macOf(signed, v.cfg.Keys.All()[0].Bytes)...)
}

func macOf(signed, key []byte) []byte {
	mac := hmac.New(sha256.New, key)
	mac.Write(signed)
	return mac.Sum(nil)
}

// useChallenge accepts each of our challenges once. text is as in the client data.
func (v *Verifier) useChallenge(ctx context.Context, text string) error {
	const op = "origin/account/webauthn.useChallenge"
	stale := fault.New(op, fault.Forbidden, "the passkey's challenge has expired, was used, or is from another origin: try again")
	raw, err := base64.RawURLEncoding.DecodeString(text)
	if err != nil || len(raw) != signedBytes+sha256.Size {
		return stale
	}
	signed, mac := raw[:signedBytes], raw[signedBytes:]
	issued, now := time.Unix(int64(binary.BigEndian.Uint64(signed)), 0), v.cfg.Now()
	ours := false
	for _, k := range v.cfg.Keys.All() {
		ours = ours || (hmac.Equal(mac, macOf(signed, k.Bytes)) && k.Accepts(issued, now))
	}
	expires := issued.Add(challengeLife)
	if !ours || !now.Before(expires) {
		return stale
	}
	err = v.cfg.Nonces.Consume(ctx, hex.EncodeToString(signed), expires)
	if fault.KindOf(err) == fault.Conflict {
		return stale
	}
	return fault.Wrap(op, err)
}
