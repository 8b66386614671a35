package detect

import (
	"context"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/pack"
	"github.com/streamgate/streamgate/origin/media/sandbox"
)

const (
	// pieceFrames is how much of a copy is compared at a time, which bounds the memory. Each piece has one place in the video.
	pieceFrames = 30 * copyRate
	// minScore is the score from which a bit counts as read. A good copy has about 13, and one without a mark up to 3,
	// rarely 5.
	minScore = 4
	// beyondChance is the strength that rules out a chance match: one good bit, or two weak ones.
	beyondChance = 2 * minScore
	// vainSearches is about how many searches a copy gets that find nothing readable.
	vainSearches = 10
	// Turns is how many ways up a copy is searched: by quarter turns.
	Turns = 4
)

// Runner runs ffmpeg isolated from the system; *sandbox.Box implements it.
type Runner interface {
	Run(ctx context.Context, j sandbox.Job) error
}

// Detector reads copies. It is safe for concurrent use.
type Detector struct {
	Sandbox Runner
	Keys    pack.Keys
	Blocks  pack.Blocks
}

// Copy is a stranger's file.
type Copy struct {
	Path   string       // absolute
	Source model.Source // from origin/media/probe
	Dir    string       // for Room bytes, which the caller removes
}

// Window is a key window that a copy shows.
type Window struct {
	Number int
	// Score is positive for variant A and negative for B. It is near 0 if the copy has no mark.
	Score float64
	// Noise is how many levels of luma a typical pixel differs from the video without its mark.
	Noise float64
	// Speed is the one of the Speeds at which the copy plays it, and Turn how many degrees it is turned clockwise there.
	Speed float64
	Turn  int
}

// Variant returns the variant that the copy shows, and false if it cannot be read.
func (w Window) Variant() (model.Variant, bool) {
	if w.Score < 0 {
		return model.VariantB, w.Score <= -minScore
	}
	return model.VariantA, w.Score >= minScore
}

// Read returns the key windows of a traced file that the frames of a copy show, in their order. There are none if they
// show another video. Progress gets the share of the work that is done, one call at a time.
func (d Detector) Read(ctx context.Context, m *model.Manifest, frames *Frames, progress func(share float64)) ([]Window, error) {
	const op = "origin/media/detect.Read"
	v, err := d.open(ctx, m)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}

	r := &reader{video: v, copy: frames}
	pieces := (frames.count() + pieceFrames - 1) / pieceFrames
	for n := range pieces {
		if err := r.next(ctx, span{n * frames.count() / pieces, (n + 1) * frames.count() / pieces}, pieces/vainSearches); err != nil {
			return nil, fault.Wrap(op, err)
		}
		progress(float64(n+1) / float64(pieces))
	}
	return r.windows(), nil
}
