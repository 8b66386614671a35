package ladder_test

import (
	"math"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/ladder"
)

func TestAV1HasTheSameFramesInChunksOfItsOwn(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		h264, _ := ladder.Plan(anySource(t), ladder.Config{})
		p, err := ladder.AV1(h264, 1<<20, "SVT-AV1", ladder.Config{})
		if top := h264.Renditions[0]; (err != nil) != (min(top.Width, top.Height) < 64) {
			t.Fatalf("%+v: %v", top, err)
		}
		next := 0
		for i, c := range p.Chunks {
			if c.Number != len(h264.Chunks)+i || c.First != next || c.FirstSegment*p.GOP != next {
				t.Fatalf("after frame %d: %+v", next, c)
			}
			next += c.Count
		}
		if err == nil && next != h264.Frames {
			t.Fatalf("%d of %d frames", next, h264.Frames)
		}
	})
}

func TestASlowerPresetNeverGetsMoreBits(t *testing.T) {
	faster := model.Rendition{MaxBitrate: math.MaxInt}
	for _, preset := range []string{"ultrafast", "superfast", "veryfast", "faster", "fast", "medium", "slow"} {
		p, _ := ladder.Plan(source(1280, 720, 30, 1, time.Minute), ladder.Config{Preset: preset})
		r := p.Renditions[0]
		if r.CRF < faster.CRF || r.MaxBitrate > faster.MaxBitrate || (r.CRF == 23) != (r.MaxBitrate == 2996e3) {
			t.Errorf("%s: %+v after %+v", preset, r, faster)
		}
		faster = r
	}
}
