package harness

import (
	"fmt"
	"path/filepath"
	"testing"
)

// Film generates a silent test picture of a size such as "160x90", and returns its file.
func Film(t testing.TB, size string, seconds int) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "film.mp4")
	picture := fmt.Sprintf("testsrc2=size=%s:rate=25:duration=%d", size, seconds)
	if err := FFmpeg(t.Context(), "-f", "lavfi", "-i", picture, "-c:v", "libx264", "-preset", "ultrafast", "-pix_fmt", "yuv420p", file); err != nil {
		t.Fatal(err)
	}
	return file
}

// TinyFilm generates a film of two segments, which costs a cluster almost nothing to publish.
func TinyFilm(t testing.TB) string {
	t.Helper()
	return Film(t, "160x90", 4)
}
