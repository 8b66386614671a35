package model

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"time"
)

// MaxSignatureBytes is the largest accepted signature. A multisig with twenty owners needs
// 1.3 KB, a passkey of an account that is not deployed yet 3 KB.
const MaxSignatureBytes = 8 << 10

// Voucher is the signature with which a contract account signed in. The login is valid as long
// as the account's contract accepts the signature, which may change with any block. Wallets
// with a key have no voucher, because their signatures stay valid.
type Voucher struct {
	Chain     ChainID `json:"chain"`
	Wallet    Wallet  `json:"wallet"`
	Hash      Hash    `json:"hash"`      // of the signed text
	Signature []byte  `json:"signature"` // may be wrapped (ERC-6492)
}

// VoucherCopy is a voucher that an edge keeps for an outage of the origins.
type VoucherCopy struct {
	Voucher
	Until time.Time `json:"until"`
	// Standalone is set if it is from an outage. Then an origin that lacks it has not erased it.
	Standalone bool `json:"standalone,omitempty"`
}

// VoucherID is the hash of a voucher's content. Zero means none.
type VoucherID [sha256.Size]byte

// Viewer is a signed-in viewer. Voucher is only set for contract accounts.
type Viewer struct {
	Wallet  Wallet
	Voucher VoucherID
	Login   LoginID
	Until   time.Time // when the login ends
	Signed  Login     // the proof of the login
	Video   VideoID   // the only video that the login opens; empty for all
	// Site is the host of the customer's page where the viewer watches, empty for our own pages.
	// The session then needs its video's creator to allow that site.
	Site string
	// Preview is the grant with which an origin shows a preview to this browser; nil for viewers.
	Preview *Receipt
}

// ID returns the hash that identifies the voucher.
func (v Voucher) ID() VoucherID {
	b := binary.BigEndian.AppendUint64(make([]byte, 0, 8+len(v.Wallet)+len(v.Hash)+len(v.Signature)), uint64(v.Chain))
	b = append(append(append(b, v.Wallet[:]...), v.Hash[:]...), v.Signature...)
	return sha256.Sum256(b)
}

// IsZero reports whether there is no voucher.
func (i VoucherID) IsZero() bool { return i == VoucherID{} }

// String returns the id in URL-safe base64.
func (i VoucherID) String() string { return base64.RawURLEncoding.EncodeToString(i[:]) }

// MarshalText writes what String returns.
func (i VoucherID) MarshalText() ([]byte, error) { return []byte(i.String()), nil }

// UnmarshalText reads what String returns.
func (i *VoucherID) UnmarshalText(b []byte) error {
	raw, err := base64.RawURLEncoding.Strict().AppendDecode(nil, b)
	if err != nil || len(raw) != len(i) {
		return fmt.Errorf("voucher id has %d characters: want %d bytes in base64", len(b), len(i))
	}
	copy(i[:], raw)
	return nil
}
