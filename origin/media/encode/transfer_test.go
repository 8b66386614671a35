package encode_test

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/encode"
)

// FuzzReceive sends what no encoder made: it is refused, and leaves nothing behind.
func FuzzReceive(f *testing.F) {
	head := func(size string) string { return size + strings.Repeat("x", 32) }
	for _, s := range []string{"", "short", head("\x00\x00\x00\x00\x00\x00\x00\x00"), head("\xff\xff\xff\xff\xff\xff\xff\xff"), head("\x00\x00\x00\x00\x00\x00\x00\x02") + "ab"} {
		f.Add([]byte(s))
	}
	source := filepath.Join(f.TempDir(), "source")
	if err := os.WriteFile(source, []byte("x"), 0o600); err != nil {
		f.Fatal(err)
	}
	t, err := encode.New(encode.Config{}, &counting{})
	if err != nil {
		f.Fatal(err)
	}
	p := model.Plan{Source: model.Source{FrameNum: 25, FrameDen: 1}, GOP: 50, KeyWindow: 2, Frames: 100,
		Renditions: []model.Rendition{{Name: "144p", Kind: model.VideoRendition, Width: 256, Height: 144}},
		Chunks:     []model.Chunk{{Count: 100, Segments: 2}}}
	f.Fuzz(func(tt *testing.T, sent []byte) {
		dir := tt.TempDir()
		if err := t.Receive(encode.Job{Source: source, Dir: dir, Plan: p, Chunk: p.Chunks[0]}, bytes.NewReader(sent)); err == nil {
			tt.Error("accepted")
		}
		if left, _ := os.ReadDir(dir); len(left) != 0 {
			tt.Errorf("left %v", left)
		}
	})
}
