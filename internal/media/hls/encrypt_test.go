package hls_test

import (
	"bytes"
	"encoding/binary"
	"testing"

	"pgregory.net/rapid"

	"github.com/streamgate/streamgate/internal/media/hls"
)

func TestDecryptNeedsTheSameKeyAndNumber(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		plain := rapid.SliceOfN(rapid.Byte(), 0, 500).Draw(t, "plain")
		key := [16]byte(rapid.SliceOfN(rapid.Byte(), 16, 16).Draw(t, "key"))
		n := rapid.IntRange(0, 1<<20).Draw(t, "number")
		sealed := hls.Encrypt(plain, key, n)
		if len(sealed)%16 != 0 || len(sealed) <= len(plain) {
			t.Fatalf("%d bytes became %d", len(plain), len(sealed))
		}
		if back, err := hls.Decrypt(sealed, key, n); err != nil || !bytes.Equal(back, plain) {
			t.Fatalf("%x, %v", back, err)
		}
		if back, err := hls.Decrypt(sealed, key, n+1); err == nil && len(plain) > 0 && bytes.Equal(back, plain) {
			t.Fatal("decrypted with another number")
		}
	})
}

func TestSegmentDecryptsWithABoxBeforeIt(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		head, segment := rapid.SliceOfN(rapid.Byte(), 0, 100).Draw(t, "head"), rapid.SliceOfN(rapid.Byte(), 0, 100).Draw(t, "segment")
		key := [16]byte(rapid.SliceOfN(rapid.Byte(), 16, 16).Draw(t, "key"))
		n := rapid.IntRange(0, 1<<20).Draw(t, "number")
		plain, err := hls.Decrypt(append(hls.Before(head, key, n), hls.Encrypt(segment, key, n)...), key, n)
		if err != nil || !bytes.HasPrefix(plain, head) || !bytes.HasSuffix(plain, segment) {
			t.Fatalf("%x, %v", plain, err)
		}
		free := plain[len(head) : len(plain)-len(segment)]
		if size := binary.BigEndian.Uint32(free); string(free[4:8]) != "free" || int(size) != len(free) {
			t.Fatalf("between head and segment is %x, want one free box", free)
		}
	})
}

func FuzzDecrypt(f *testing.F) {
	f.Add([]byte("0123456789abcdef"), 0)
	f.Add([]byte{}, 3)
	f.Fuzz(func(t *testing.T, sealed []byte, n int) {
		if plain, err := hls.Decrypt(sealed, [16]byte{1}, n); err == nil && !bytes.Equal(hls.Encrypt(plain, [16]byte{1}, n), sealed) {
			t.Fatal("accepted bytes that Encrypt would not return")
		}
	})
}
