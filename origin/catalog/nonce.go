package catalog

import (
	"context"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
)

const (
	// minNonce and maxNonce are the limits for the length of a nonce: EIP-4361 requires at least 8 characters.
	minNonce = 8
	maxNonce = 256
	// maxNonceLife is the longest time until a nonce expires.
	maxNonceLife = 24 * time.Hour
)

// Consume marks a nonce as used. Of all callers in the cluster exactly one succeeds, all others get Conflict. An expired
// nonce is Conflict too, because it may have been used and forgotten.
func (c *Catalog) Consume(ctx context.Context, nonce string, expires time.Time) error {
	const op = "origin/catalog.Consume"
	if len(nonce) < minNonce || len(nonce) > maxNonce || !alphanumeric(nonce) {
		return fault.At(op, fault.Invalid, "nonce", "the nonce must have %d to %d letters and digits", minNonce, maxNonce)
	}
	left := expires.Sub(c.cfg.Now())
	if left > maxNonceLife {
		return fault.At(op, fault.Invalid, "expires_at", "more than %s from now", maxNonceLife)
	}
	if left <= 0 {
		return fault.New(op, fault.Conflict, "the nonce has expired")
	}
	if err := alive(ctx, op); err != nil {
		return err
	}
	err := c.nonces.Insert([]byte(nonce), nil, left)
	if fault.KindOf(err) == fault.Conflict && err != nil {
		return fault.New(op, fault.Conflict, "the nonce was used")
	}
	return fault.Wrap(op, err)
}

func alphanumeric(s string) bool {
	for _, c := range []byte(s) {
		if (c < '0' || c > '9') && (c < 'A' || c > 'Z') && (c < 'a' || c > 'z') {
			return false
		}
	}
	return true
}
