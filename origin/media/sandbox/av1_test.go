package sandbox_test

import (
	"context"
	"slices"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/media/encode"
	"github.com/streamgate/streamgate/origin/media/sandbox"
)

// SVT-AV1 asks for real-time priority and sets the affinity of its threads, which the sandbox refuses.
func TestSVTAV1Runs(t *testing.T) {
	eachNew(t, func(t *testing.T, b *sandbox.Box) {
		if name, err := encode.AV1Encoder(t.Context(), b); err != nil || !strings.HasPrefix(name, "SVT-AV1 ") {
			t.Errorf("%q, %v", name, err)
		}
		if _, err := encode.AV1Encoder(t.Context(), withoutSVT{b}); fault.KindOf(err) != fault.Unsupported {
			t.Errorf("without the encoder: %v", err)
		}
	})
}

type withoutSVT struct{ *sandbox.Box }

func (b withoutSVT) Run(ctx context.Context, j sandbox.Job) error {
	j.Args[slices.Index(j.Args, "libsvtav1")] = "libmissing"
	return b.Box.Run(ctx, j)
}
