package pack_test

import (
	"bytes"
	"crypto/aes"
	"crypto/cipher"
	"os"
	"path/filepath"
	"testing"

	"github.com/streamgate/streamgate/origin/media/crypt"
	"github.com/streamgate/streamgate/origin/media/ladder"
)

// opened decrypts a segment with code independent of ours, as in RFC 8216bis, 5.2. A wrong IV damages only the first
// bytes, which players happen to skip.
func opened(t *testing.T, sealed []byte, key [crypt.KeyBytes]byte, sequence byte) []byte {
	t.Helper()
	block, err := aes.NewCipher(key[:])
	if err != nil {
		t.Fatal(err)
	}
	iv := make([]byte, aes.BlockSize)
	iv[aes.BlockSize-1] = sequence
	out := make([]byte, len(sealed))
	cipher.NewCBCDecrypter(block, iv).CryptBlocks(out, sealed)
	return out[:max(0, len(out)-int(out[len(out)-1]))]
}

func (f flashing) onlyTheWindowsKeyDecryptsASegment(t *testing.T) {
	for i, r := range f.m.Renditions {
		for n, s := range r.Segments {
			want, err := os.ReadFile(f.tracks[i].Segments[n].Path)
			if err != nil {
				t.Fatal(err)
			}
			sealed, err := f.bytes(t.Context(), s.Blob)
			if err != nil {
				t.Fatal(err)
			}
			for window := range f.m.KeyWindows {
				key, err := f.keys.Key(t.Context(), video, window)
				if err != nil {
					t.Fatal(err)
				}
				if open := bytes.Equal(want, opened(t, sealed, key, byte(n))); open != (window == s.Window) {
					t.Errorf("%s segment %d with key %d: decrypted %v", r.Name, n, window, open)
				}
			}
		}
	}
}

// BenchmarkTwentySecondsOf720p measures everything from the upload to the manifest, with two workers.
func BenchmarkTwentySecondsOf720p(b *testing.B) {
	h := newOrigin(b)
	path := made(b, "-f", "lavfi", "-i", "testsrc2=s=1280x720:r=30:d=20", "-f", "lavfi", "-i", "sine=d=20",
		"-c:v", "libx264", "-preset", "ultrafast", "-pix_fmt", "yuv420p", "-c:a", "aac")
	for _, preset := range []string{"veryfast", "ultrafast"} {
		b.Run(preset, func(b *testing.B) {
			for b.Loop() {
				plan := planOf(b, h, path, ladder.Config{})
				packed(b, h, path, plan, encoded(b, h, path, filepath.Join(b.TempDir(), "work"), preset, 1, plan))
			}
		})
	}
}
