// Package hls encrypts segments for HLS players: whole files, with AES-128 in CBC mode and PKCS #7
// padding (RFC 8216bis, METHOD=AES-128). All players support that. The initialization vector is
// the media sequence number, the default for keys without one (RFC 8216bis, 5.2), so the
// ciphertext is the same for all viewers.
//
// It also writes the playlists of renditions.
package hls

import (
	"crypto/aes"
	"crypto/cipher"
	"encoding/binary"

	"github.com/streamgate/streamgate/internal/fault"
)

// Encrypt returns the ciphertext of segment n.
func Encrypt(plain []byte, key [aes.BlockSize]byte, n int) []byte {
	block, err := aes.NewCipher(key[:])
	if err != nil {
		panic(err) // impossible: the key has the right size
	}
	pad := aes.BlockSize - len(plain)%aes.BlockSize
	out := make([]byte, len(plain)+pad)
	copy(out, plain)
	for i := len(plain); i < len(out); i++ {
		out[i] = byte(pad)
	}
	cipher.NewCBCEncrypter(block, vector(n)).CryptBlocks(out, out)
	return out
}

// Decrypt reverses Encrypt. It fails with Corrupt if the padding is wrong.
func Decrypt(sealed []byte, key [aes.BlockSize]byte, n int) ([]byte, error) {
	const op = "internal/media/hls.Decrypt"
	if len(sealed) == 0 || len(sealed)%aes.BlockSize != 0 {
		return nil, fault.New(op, fault.Corrupt, "segment %d is %d bytes, want a multiple of %d", n, len(sealed), aes.BlockSize)
	}
	block, err := aes.NewCipher(key[:])
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	out := make([]byte, len(sealed))
	cipher.NewCBCDecrypter(block, vector(n)).CryptBlocks(out, sealed)
	pad := int(out[len(out)-1])
	if pad == 0 || pad > aes.BlockSize {
		return nil, fault.New(op, fault.Corrupt, "segment %d has bad padding", n)
	}
	for _, b := range out[len(out)-pad:] {
		if int(b) != pad {
			return nil, fault.New(op, fault.Corrupt, "segment %d has bad padding", n)
		}
	}
	return out[:len(out)-pad], nil
}

// vector returns the media sequence number as a big-endian 128-bit number.
func vector(n int) []byte {
	var iv [aes.BlockSize]byte
	binary.BigEndian.PutUint64(iv[8:], uint64(n))
	return iv[:]
}

// Before returns ciphertext to put in front of the encrypted segment n. Together they decrypt, as
// segment n, to the MP4 boxes of head, a free box, and the segment.
//
// In CBC mode, a block is decrypted with the ciphertext block before it. The first block of the
// segment needs its initialization vector there, so the result ends with that vector. It decrypts
// to random bytes, which are inside the free box.
func Before(head []byte, key [aes.BlockSize]byte, n int) []byte {
	block, err := aes.NewCipher(key[:])
	if err != nil {
		panic(err) // impossible, as in Encrypt
	}
	const boxHeader = 8
	fill := (aes.BlockSize - (len(head)+boxHeader)%aes.BlockSize) % aes.BlockSize
	out := make([]byte, len(head), len(head)+boxHeader+fill+aes.BlockSize)
	copy(out, head)
	out = binary.BigEndian.AppendUint32(out, uint32(boxHeader+fill+aes.BlockSize))
	out = append(out, "free"...)
	out = out[:len(out)+fill]
	cipher.NewCBCEncrypter(block, vector(n)).CryptBlocks(out, out)
	return append(out, vector(n)...)
}
