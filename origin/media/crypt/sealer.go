package crypt

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/hkdf"
	"crypto/rand"
	"crypto/sha256"

	"github.com/streamgate/streamgate/internal/fault"
)

// Sealer encrypts small secrets for the database, with a key that is derived from the master key. A
// copy of the database alone does not reveal them. It is safe for concurrent use.
type Sealer struct{ aead cipher.AEAD }

// NewSealer makes a Sealer for one purpose. The master key has at least 32 bytes.
func NewSealer(master []byte, purpose string) (*Sealer, error) {
	const op = "origin/media/crypt.NewSealer"
	if len(master) < minMasterBytes {
		return nil, fault.New(op, fault.Invalid, "the master key is %d bytes, minimum %d", len(master), minMasterBytes)
	}
	key, err := hkdf.Key(sha256.New, master, nil, "streamgate "+purpose, 32)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	block, err := aes.NewCipher(key)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	aead, err := cipher.NewGCMWithRandomNonce(block)
	return &Sealer{aead}, fault.Wrap(op, err)
}

// Seal encrypts a secret. About names what it belongs to, so that it cannot be moved to another row.
func (s *Sealer) Seal(secret []byte, about string) []byte {
	return s.aead.Seal(nil, nil, secret, []byte(about))
}

// Open decrypts what Seal returned. It fails with Corrupt if the master key or about is another one.
func (s *Sealer) Open(sealed []byte, about string) ([]byte, error) {
	plain, err := s.aead.Open(nil, nil, sealed, []byte(about))
	if err != nil {
		return nil, fault.New("origin/media/crypt.Open", fault.Corrupt, "the secret of %s cannot be decrypted: is this the right master key?", about)
	}
	return plain, nil
}

// Random returns random bytes.
func Random(n int) []byte {
	b := make([]byte, n)
	_, _ = rand.Read(b) // never returns an error
	return b
}
