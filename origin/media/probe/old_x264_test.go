package probe_test

import (
	"os"
	"regexp"
	"slices"
	"testing"

	"github.com/streamgate/streamgate/internal/media/soundtrack"
	"github.com/streamgate/streamgate/origin/media/encode"
	"github.com/streamgate/streamgate/origin/media/probe"
)

// The bird of `make bench-bytes` is such a file.
func TestChunksKnowOfAnOldX264(t *testing.T) {
	file, err := os.ReadFile(made(t, "a.mp4", "-f lavfi -i testsrc2=s=160x90:d=2 -c:v libx264 -pix_fmt yuv444p"))
	if err != nil {
		t.Fatal(err)
	}
	for build, old := range map[string]bool{"150": true, "151": false} {
		named := regexp.MustCompile(`core \d{3}`).ReplaceAllString(string(file), "core "+build)
		src, err := prober(t, bare{}, probe.Config{}).RunWith(t.Context(), text(t, "a.mp4", named), soundtrack.Choice{})
		if args := encode.StillInput(src); err != nil || slices.Contains(args, build) != old {
			t.Errorf("build %s: %v, %v", build, args, err)
		}
	}
}
