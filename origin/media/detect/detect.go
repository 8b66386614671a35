package detect

import (
	"context"
	"maps"
	"math"
	"slices"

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
	// decodeShare is the part of the work that decoding the copy is reported as.
	decodeShare = 0.3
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
}

// Variant returns the variant that the copy shows, and false if it cannot be read.
func (w Window) Variant() (model.Variant, bool) {
	if w.Score < 0 {
		return model.VariantB, w.Score <= -minScore
	}
	return model.VariantA, w.Score >= minScore
}

// Read returns the key windows of a traced file that the first MaxLength of a copy shows, in their order. There are none
// if it shows another video. Progress gets the share of the work that is done, one call at a time.
func (d Detector) Read(ctx context.Context, m *model.Manifest, c Copy, progress func(share float64)) ([]Window, error) {
	const op = "origin/media/detect.Read"
	v, err := d.open(ctx, m)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	frames, err := decodeCopy(ctx, d.Sandbox, c, func(share float64) { progress(decodeShare * share) })
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	defer frames.file.Close()
	r := &reader{video: v, copy: frames}
	pieces := (frames.count() + pieceFrames - 1) / pieceFrames
	for n := range pieces {
		if err := r.next(ctx, span{n * frames.count() / pieces, (n + 1) * frames.count() / pieces}, pieces/vainSearches); err != nil {
			return nil, fault.Wrap(op, err)
		}
		progress(decodeShare + (1-decodeShare)*float64(n+1)/float64(pieces))
	}
	return r.windows(), nil
}

// reader reads the pieces of one copy in turn.
type reader struct {
	video *video
	copy  *copyFrames
	read  []reading
	known *place // of the latest piece that showed the video
	pause int    // pieces to go until the next search
}

// reading is what a piece says if it is at a place.
type reading struct {
	piece   span
	place   place
	windows map[int]*evidence
}

// strength is the sum of the scores that count.
func (r reading) strength() (sum float64) {
	for _, e := range r.windows {
		if score := math.Abs(e.score()); score >= minScore {
			sum += score
		}
	}
	return sum
}

// isClear reports whether the place is certainly right: only there can the mark be read.
func (r reading) isClear() bool {
	const secondsPerBit = 8 // every other key window, with the default segments
	seconds := float64(r.piece.end-r.piece.first) / copyRate
	return len(r.windows) > 0 && r.strength() >= minScore*seconds/secondsPerBit
}

func (r reading) frames() (n int) {
	for _, e := range r.windows {
		n += e.frames
	}
	return n
}

func (r reading) isBetterThan(other reading) bool {
	if r.isClear() || other.isClear() {
		return r.strength() > other.strength()
	}
	return r.frames() > other.frames()
}

// next reads a piece where the one before it has ended. If that fails, it searches the whole video. After a search in
// vain, it skips the searches for some pieces.
func (r *reader) next(ctx context.Context, piece span, pause int) (err error) {
	best := reading{piece: piece}
	if r.known != nil {
		if best, err = r.readAt(ctx, piece, *r.known); err != nil {
			return err
		}
	}
	r.pause--
	if !best.isClear() && r.pause < 0 {
		found, err := r.searchAndRead(ctx, piece)
		if err != nil {
			return err
		}
		if found.isBetterThan(best) {
			best = found
		}
		if !best.isClear() {
			r.pause = pause
		}
	}
	if err := r.readBack(ctx, best); err != nil {
		return err
	}
	r.read = append(r.read, best)
	if len(best.windows) > 0 {
		r.known = &best.place
	}
	return nil
}

func (r *reader) searchAndRead(ctx context.Context, piece span) (reading, error) {
	p, err := r.search(ctx, piece)
	if err != nil || p.likeness < minLikeness {
		return reading{piece: piece}, err
	}
	found, err := r.readAt(ctx, piece, p)
	// Fitting can warp an unrelated picture until it matches, so only a readable mark confirms a distorted view.
	if p.view.isDistorted(r.shape()) && found.strength() < beyondChance {
		return reading{piece: piece}, err
	}
	return found, err
}

// readBack reads the pieces before a clear one again at its place, for as long as they become clear there. A still picture
// does not say where it is until it changes.
func (r *reader) readBack(ctx context.Context, from reading) (err error) {
	for n := len(r.read) - 1; n >= 0 && from.isClear(); n-- {
		// At an offset that is wrong by less than a segment, a part of the mark is still readable.
		if r.read[n].isClear() && math.Abs(r.read[n].place.offset-from.place.offset) <= jitter {
			break
		}
		if from, err = r.readAt(ctx, r.read[n].piece, from.place); err != nil {
			return err
		}
		if from.isBetterThan(r.read[n]) {
			r.read[n] = from
		}
	}
	return nil
}

// readAt makes a place exact, and collects the evidence of a piece there.
func (r *reader) readAt(ctx context.Context, piece span, p place) (reading, error) {
	v, out := r.video, reading{piece: piece, windows: map[int]*evidence{}}
	slack := v.segmentSeconds() // key frames tell the time of a new slide no better
	s, err := v.decode(ctx, timeOf(piece.first)+p.offset-slack, timeOf(piece.end)+p.offset+slack)
	if err != nil {
		return out, err
	}
	m, err := r.newMatcher(piece, s, p.view)
	if err != nil {
		return out, err
	}
	p.offset = m.bestOffset(p.offset, slack)
	matches := m.matches(p.offset)
	if len(matches) < (piece.end-piece.first)/4 || len(matches) == 0 { // so few may be alike by chance
		return out, nil
	}
	var pairs []pair
	for _, n := range (span{0, len(matches)}).spread(fitPairs) {
		f, err := r.copy.frame(matches[n].ofCopy)
		if err != nil {
			return out, err
		}
		pairs = append(pairs, pair{f, s.picture(matches[n].ofVideo)})
	}
	p.view = fit(p.view, pairs, v.thumb, v.grid)
	out.place = p
	visible := p.view.visible(v.grid)
	for _, match := range matches {
		f, err := r.copy.frame(match.ofCopy)
		if err != nil {
			return out, err
		}
		plain, mark := s.parts(match.ofVideo)
		add(out.windows, v.rendition.Segments[match.ofVideo/v.gop].Window, weigh(f.seen(p.view, v.grid), plain, mark, visible))
	}
	return out, nil
}

func add(windows map[int]*evidence, number int, e *evidence) {
	if windows[number] == nil {
		windows[number] = &evidence{}
	}
	windows[number].merge(e)
}

// windows joins the evidence of all pieces. A window that the copy shows twice still gives only one bit.
func (r *reader) windows() []Window {
	all := map[int]*evidence{}
	for _, piece := range r.read {
		for number, e := range piece.windows {
			add(all, number, e)
		}
	}
	var out []Window
	for _, number := range slices.Sorted(maps.Keys(all)) {
		e := all[number]
		out = append(out, Window{Number: number, Score: e.score(), Noise: e.noise / float64(e.frames)})
	}
	return out
}
