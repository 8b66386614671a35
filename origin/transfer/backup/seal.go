package backup

import (
	"crypto/cipher"
	"crypto/hkdf"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"

	"github.com/klauspost/compress/zstd"
	"golang.org/x/crypto/chacha20poly1305"

	"github.com/streamgate/streamgate/internal/fault"
)

const (
	sealFormat = 1
	nonceBytes = chacha20poly1305.NonceSizeX
	// headBytes come before the content: the format, the nonce and, already encrypted, how the content
	// is packed.
	headBytes = 1 + nonceBytes + 1
	// sealBytes is by how much an object is larger than its packed content.
	sealBytes = headBytes + chacha20poly1305.Overhead

	plain  = 0
	zipped = 1 // with Zstandard

	// maxObject is the largest object of an archive, and maxContent the largest content of one.
	maxObject  = 64 << 20
	maxContent = 512 << 20
)

// sealer encrypts and names the objects of an archive. It is safe for concurrent use.
type sealer struct {
	aead  cipher.AEAD
	names []byte
	zip   *zstd.Encoder
	unzip *zstd.Decoder
}

// newSealer derives the keys for contents and names from the archive's key.
func newSealer(master []byte) (*sealer, error) {
	contents, err := hkdf.Key(sha256.New, master, nil, "streamgate backup: contents", chacha20poly1305.KeySize)
	if err != nil {
		return nil, err
	}
	names, err := hkdf.Key(sha256.New, master, nil, "streamgate backup: names", sha256.Size)
	if err != nil {
		return nil, err
	}
	s := &sealer{names: names}
	if s.aead, err = chacha20poly1305.NewX(contents); err != nil {
		return nil, err
	}
	if s.zip, err = zstd.NewWriter(nil, zstd.WithEncoderConcurrency(1), zstd.WithLowerEncoderMem(true)); err != nil {
		return nil, err
	}
	s.unzip, err = zstd.NewReader(nil, zstd.WithDecoderConcurrency(1), zstd.WithDecoderMaxMemory(maxContent))
	return s, err
}

// name returns 32 hex digits that depend on all parts and their lengths.
func (s *sealer) name(parts ...[]byte) string {
	h := hmac.New(sha256.New, s.names)
	for _, p := range parts {
		sum := sha256.Sum256(p)
		h.Write(sum[:])
	}
	return hex.EncodeToString(h.Sum(nil)[:16])
}

// begin returns an empty body in the memory of buf. Append the content to it.
func begin(buf []byte) []byte {
	if cap(buf) < headBytes {
		buf = make([]byte, headBytes)
	}
	buf = buf[:headBytes]
	clear(buf)
	return buf
}

// pack returns a body with the same content, compressed, in the memory of buf.
func (s *sealer) pack(body, buf []byte) []byte {
	out := s.zip.EncodeAll(body[headBytes:], begin(buf))
	out[headBytes-1] = zipped
	return out
}

// seal encrypts a body in place, as the object with this name.
func (s *sealer) seal(name string, body []byte) []byte {
	nonce := body[1 : 1+nonceBytes]
	body[0] = sealFormat
	_, _ = rand.Read(nonce) // never fails
	return s.aead.Seal(body[:1+nonceBytes], nonce, body[1+nonceBytes:], []byte(name))
}

// open decrypts an object in place and returns its content. An object that this archive did not make,
// or not under this name, is Corrupt.
func (s *sealer) open(name string, object []byte) ([]byte, error) {
	const op = "origin/transfer/backup.open"
	if len(object) < sealBytes {
		return nil, fault.New(op, fault.Corrupt, "object %s has only %d bytes", name, len(object))
	}
	if object[0] != sealFormat {
		return nil, fault.New(op, fault.Unsupported, "object %s has format %d, and this release reads format %d: use a newer release", name, object[0], sealFormat)
	}
	sealed := object[1+nonceBytes:]
	out, err := s.aead.Open(sealed[:0], object[1:1+nonceBytes], sealed, []byte(name))
	if err != nil {
		return nil, fault.New(op, fault.Corrupt, "object %s was changed or damaged", name)
	}
	if out[0] == zipped {
		if out, err = s.unzip.DecodeAll(out[1:], nil); err != nil {
			return nil, fault.New(op, fault.Corrupt, "object %s: %v", name, err)
		}
		return out, nil
	}
	return out[1:], nil
}

// sealJSON returns a value as a compressed object, and the name that its content gives it below a folder.
func (s *sealer) sealJSON(folder string, v any) (name string, object []byte, err error) {
	raw, err := json.Marshal(v)
	if err != nil {
		return "", nil, err
	}
	name = folder + s.name(raw)
	return name, s.seal(name, s.pack(append(begin(nil), raw...), nil)), nil
}
