package detect

import (
	"context"
	"maps"
	"math"
	"slices"
)

// reader reads the pieces of one copy in turn.
type reader struct {
	video *video
	copy  *Frames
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
	seconds := r.place.at(r.piece.end) - r.place.at(r.piece.first)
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
	nothing := reading{piece: piece}
	p, err := r.search(ctx, piece)
	if err != nil || p.likeness < minLikeness {
		return nothing, err
	}

	best, err := r.readAt(ctx, piece, p)
	if err != nil {
		return nothing, err
	}
	if len(best.windows) > 0 {
		p = best.place
	}

	byMark, isFound, err := r.timingByMark(ctx, piece, p)
	if err != nil {
		return nothing, err
	}
	if isFound && !byMark.agrees(p.timing, piece) {
		p.timing = byMark
		other, err := r.readAt(ctx, piece, p)
		if err != nil {
			return nothing, err
		}
		if other.isBetterThan(best) {
			best = other
		}
	}

	// An unrelated picture can match once it is warped, or once parts of it are left out. Then only a readable mark confirms
	// the place.
	isDoubtful := p.view.isDistorted(r.shapes()) || (p.cover.covered != nil && p.likeness < sureLikeness)
	if isDoubtful && best.strength() < beyondChance {
		return nothing, nil
	}
	return best, nil
}

// readBack reads the pieces before a clear one again at its place, for as long as they become clear there. A still picture
// does not say where it is until it changes.
func (r *reader) readBack(ctx context.Context, from reading) (err error) {
	for n := len(r.read) - 1; n >= 0 && from.isClear(); n-- {
		// At an offset that is wrong by less than a segment, a part of the mark is still readable.
		if r.read[n].isClear() && r.read[n].place.agrees(from.place.timing, r.read[n].piece) {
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
	s, err := v.decode(ctx, p.at(piece.first)-slack, p.at(piece.end)+slack)
	if err != nil {
		return out, err
	}
	m, err := r.newMatcher(piece, s, p)
	if err != nil {
		return out, err
	}
	p.timing = m.bestTiming(p.timing, slack)
	matches := m.matches(p.timing)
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
	p.cover = findCover(p.view, pairs, v.thumb)
	p.view = fit(p.view, p.cover, pairs, v.thumb, v.grid)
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
	all, places := map[int]*evidence{}, map[int]place{}
	for _, piece := range r.read {
		for number, e := range piece.windows {
			add(all, number, e)
			places[number] = piece.place
		}
	}

	var out []Window
	for _, number := range slices.Sorted(maps.Keys(all)) {
		e, p := all[number], places[number]
		out = append(out, Window{Number: number, Score: e.score(), Noise: e.noise / float64(e.frames), Speed: p.speed, Turn: p.view.degrees()})
	}
	return out
}
