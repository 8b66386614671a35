package main

import (
	"bytes"
	"compress/gzip"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/andybalholm/brotli"

	"github.com/streamgate/streamgate/test/harness/tier"
)

const printsEmbeddedFile = `package main

import ("embed"; "os")

//go:embed dist/*.html* dist/assets
var dist embed.FS

func main() {
	b, _ := dist.ReadFile(os.Args[1])
	os.Stdout.Write(b)
}
`

func TestOverlayEmbedsTheCompressedCopies(t *testing.T) {
	tier.Slow(t)
	t.Chdir(t.TempDir())
	t.Setenv("GOWORK", "off")
	text, out := strings.Repeat("a page ", 500), t.TempDir()
	err := os.CopyFS(".", fstest.MapFS{
		"go.mod":           {Data: []byte("module example\ngo 1.21\n")},
		"main.go":          {Data: []byte(printsEmbeddedFile)},
		"dist/index.html":  {Data: []byte(text)},
		"dist/assets/a.js": {Data: []byte(text)},
	})
	if err != nil {
		t.Fatal(err)
	}
	if err := pack("dist", out); err != nil {
		t.Fatal(err)
	}
	embedded := func(name string) io.Reader {
		run := exec.CommandContext(t.Context(), "go", "run", "-overlay", filepath.Join(out, "overlay.json"), ".", name)
		got, err := run.CombinedOutput()
		if err != nil {
			t.Fatalf("%s: %v: %s", name, err, got)
		}
		return bytes.NewReader(got)
	}
	page, err := gzip.NewReader(embedded("dist/index.html.gz"))
	if err != nil {
		t.Fatal(err)
	}
	for name, r := range map[string]io.Reader{"gzip": page, "brotli": brotli.NewReader(embedded("dist/assets/a.js.br"))} {
		if got, err := io.ReadAll(r); err != nil || string(got) != text {
			t.Errorf("%s: %d bytes, want %d: %v", name, len(got), len(text), err)
		}
	}
}
