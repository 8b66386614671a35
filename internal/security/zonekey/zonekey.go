// Package zonekey holds the key that signs the cluster's DNS zone (DNSSEC, algorithm 13: ECDSA
// P-256 with SHA-256). All DNS servers of a cluster use the same key. The parent zone has a DS
// record for it, so replacing the key requires a change at the registrar.
package zonekey

import (
	"crypto"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/sha256"
	"crypto/x509"
	"encoding/binary"
	"encoding/pem"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/textfile"
)

// Values of a DNSKEY record (RFC 4034, 2.1) and the digest type of a DS record (RFC 4509).
const (
	Flags     = 257 // a zone key that a DS record names
	Protocol  = 3
	Algorithm = 13
	digest    = 2 // SHA-256
)

// Key is a zone's private key. It implements crypto.Signer.
type Key struct{ private *ecdsa.PrivateKey }

// New makes a key.
func New() (*Key, error) {
	private, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, fault.As("internal/security/zonekey.New", fault.Internal, err)
	}
	return &Key{private}, nil
}

// Create makes a key and writes it to a new file that only its owner can read. It fails if the file
// exists, because the DS record at the registrar may belong to that key.
func Create(path string) (*Key, error) {
	const op = "internal/security/zonekey.Create"
	k, err := New()
	if err != nil {
		return nil, err
	}
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return nil, fault.As(op, fault.Invalid, err)
	}
	_, err = f.Write(k.PEM())
	if cerr := f.Close(); err == nil {
		err = cerr
	}
	if err != nil {
		_ = os.Remove(path) // incomplete
		return nil, fault.As(op, fault.Unavailable, err)
	}
	return k, nil
}

// Read reads a key from a PEM file, in PKCS #8 or in the format that openssl ecparam writes.
func Read(path string) (*Key, error) {
	const op = "internal/security/zonekey.Read"
	b, err := textfile.ReadFile(path)
	if err != nil {
		return nil, fault.As(op, fault.Invalid, err)
	}
	for block, rest := pem.Decode(b); block != nil; block, rest = pem.Decode(rest) {
		if block.Type == "EC PARAMETERS" {
			continue
		}
		private, err := parse(block)
		if err != nil {
			return nil, fault.New(op, fault.Invalid, "%s: %w", path, err)
		}
		return &Key{private}, nil
	}
	return nil, fault.New(op, fault.Invalid, "%s: no PEM block with a private key", path)
}

func parse(b *pem.Block) (*ecdsa.PrivateKey, error) {
	if private, err := x509.ParseECPrivateKey(b.Bytes); err == nil && private.Curve == elliptic.P256() {
		return private, nil
	}
	any, err := x509.ParsePKCS8PrivateKey(b.Bytes)
	if err != nil {
		return nil, err
	}
	private, ok := any.(*ecdsa.PrivateKey)
	if !ok || private.Curve != elliptic.P256() {
		return nil, fmt.Errorf("want a key for ECDSA P-256")
	}
	return private, nil
}

// PEM encodes the private key as PKCS #8.
func (k *Key) PEM() []byte {
	der, err := x509.MarshalPKCS8PrivateKey(k.private)
	if err != nil {
		panic(err) // only for unknown types of keys
	}
	return pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: der})
}

// Public implements crypto.Signer.
func (k *Key) Public() crypto.PublicKey { return k.private.Public() }

// Sign implements crypto.Signer. It ignores rand and always returns the same signature for the same
// digest (RFC 6979), so that all DNS servers of a cluster give the same answers.
func (k *Key) Sign(_ io.Reader, digest []byte, opts crypto.SignerOpts) ([]byte, error) {
	return k.private.Sign(nil, digest, opts)
}

// PublicKey is the key field of the DNSKEY record (RFC 6605, 4).
func (k *Key) PublicKey() []byte {
	point, err := k.private.PublicKey.Bytes()
	if err != nil {
		panic(err) // only for invalid keys
	}
	return point[1:] // without the byte that says "not compressed"
}

// rdata is the whole data of the DNSKEY record.
func (k *Key) rdata() []byte {
	return append([]byte{Flags >> 8, Flags & 0xff, Protocol, Algorithm}, k.PublicKey()...)
}

// Tag is the key tag (RFC 4034, appendix B).
func (k *Key) Tag() uint16 {
	var sum uint32
	for data := k.rdata(); len(data) >= 2; data = data[2:] {
		sum += uint32(binary.BigEndian.Uint16(data))
	}
	return uint16(sum + sum>>16)
}

// DS is the record to enter at the registrar of the zone, or in the parent zone:
// "video.example.org. IN DS 12345 13 2 0123...".
func (k *Key) DS(zone string) string {
	zone = strings.ToLower(strings.TrimSuffix(zone, "."))
	var owner []byte
	for label := range strings.SplitSeq(zone, ".") {
		owner = append(append(owner, byte(len(label))), label...)
	}
	sum := sha256.Sum256(append(append(owner, 0), k.rdata()...))
	return fmt.Sprintf("%s. IN DS %d %d %d %X", zone, k.Tag(), Algorithm, digest, sum)
}
