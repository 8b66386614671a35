package web

import (
	"io/fs"
	"os"
	"slices"
	"testing"
)

// Without "all:", go:embed skips a chunk that the bundler has named after a module such as _u64.js.
func TestEveryBuiltAssetIsEmbedded(t *testing.T) {
	for folder, embedded := range map[string]fs.FS{"dist": Dist(), "dist/studio": Studio()} {
		want, _ := fs.Glob(os.DirFS(folder), "assets/*")
		if got, _ := fs.Glob(embedded, "assets/*"); len(want) == 0 || !slices.Equal(got, want) {
			t.Errorf("%s: embedded %v, built %v", folder, got, want)
		}
	}
}
