package encode

import (
	"context"
	"fmt"
	"io"
	"strconv"

	"github.com/streamgate/streamgate/internal/model"
)

// Args returns the command line of a chunk.
func Args(p model.Plan, c model.Chunk, cfg Config) []string { return args(p, c, cfg) }

// FrameSums returns a command line that writes a checksum of every frame that the encoders of these chunks would get. The
// files are named by the place in chunks.
func FrameSums(p model.Plan, chunks []model.Chunk) []string {
	a := []string{"-hide_banner", "-nostdin", "-v", "error"}
	var outputs []string
	for i, c := range chunks {
		in, filter := frames(p, c, 1)
		a = append(a, in...)
		outputs = append(outputs, "-filter_complex", fmt.Sprintf("[%d:V:0]%s[v%d]", i, filter, i), "-map", fmt.Sprintf("[v%d]", i),
			"-frames:v", strconv.Itoa(c.Count), "-f", "framemd5", strconv.Itoa(i))
	}
	return append(a, outputs...)
}

// Entered returns the job with the file that a chunk reads: the source, or its copy with an index.
func (t *Transcoder) Entered(ctx context.Context, j Job) (Job, error) { return t.indexedSource(ctx, j) }

// Reports returns the parser of -progress.
func Reports(total int, audio float64, tell func(Progress)) io.Writer {
	return &reports{tell: tell, total: total, audio: audio}
}

// Shown returns the filter that shows a source's frames.
func Shown(src model.Source, w, h int) string { return displayFilter(src, w, h) }

// Check compares a track of a chunk with the plan.
func Check(p model.Plan, c model.Chunk, t Track) error { return check(p, c, t) }
