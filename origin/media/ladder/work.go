package ladder

import (
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// audioWork is the CPU time for audio, as a share of its length.
const audioWork = 1.0 / 120

// Work estimates the CPU time for a chunk with an x264 preset.
func Work(p model.Plan, c model.Chunk, preset string) time.Duration {
	switch {
	case c.Audio != "":
		return time.Duration(float64(At(p, min(c.Segments*p.GOP, p.Frames))) * audioWork)
	case p.Source.Card != nil:
		return time.Duration(min(c.Count, p.GOP)) * frameWork(p, preset) // the others are copies
	}
	return time.Duration(c.Count) * frameWork(p, preset)
}
