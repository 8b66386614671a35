package detect

import (
	"math"
	"slices"
)

// Speeds returns those at which a copy is searched: the menu of our player, in web/player/src/bar/bar.ts.
func Speeds() []float64 { return []float64{1, 0.5, 0.75, 1.25, 1.5, 1.75, 2} }

// timing says which moment of the video each frame of a copy shows.
type timing struct {
	speed  float64
	offset float64 // the moment of the copy's first frame, in seconds
}

// at returns the moment of a frame.
func (t timing) at(frame int) float64 { return t.speed*timeOf(frame) + t.offset }

// frameAt returns the frame of the copy that shows a moment.
func (t timing) frameAt(moment float64) int {
	return int(math.Round((moment - t.offset) / t.speed * copyRate))
}

// agrees reports whether both put a span at about the same moments.
func (t timing) agrees(other timing, s span) bool {
	within := t.speed * timeOf(2) // a search is exact to a frame of the copy
	return math.Abs(t.at(s.first)-other.at(s.first)) <= within && math.Abs(t.at(s.end)-other.at(s.end)) <= within
}

// poll adds up votes for each timing of a span at one speed. Slot i is for the timing with which the span's last frame
// is i frames of the copy into the video.
type poll struct {
	span   span
	speed  float64
	starts []int // for each segment and the end: the frames of the copy that the video takes up to there
	sums   []float32
}

// newPolls returns one for each of the Speeds.
func (v *video) newPolls(s span) (out []poll) {
	for _, speed := range Speeds() {
		p := poll{span: s, speed: speed}
		for segment := range len(v.keyThumbs) + 1 {
			p.starts = append(p.starts, timing{speed: speed}.frameAt(float64(segment)*v.segmentSeconds()))
		}
		p.sums = make([]float32, slices.Max(p.starts)+s.end-s.first)
		out = append(out, p)
	}
	return out
}

// voteForKeys adds a frame's vote for each segment to the timing with which it shows that segment's key frame.
func (p poll) voteForKeys(frame int, votes []float32) {
	sums := p.sums[p.span.end-1-frame:]
	for segment, vote := range votes {
		sums[p.starts[segment]] += vote
	}
}

// voteForSegment adds a vote to each timing with which a frame shows any moment of a segment.
func (p poll) voteForSegment(frame, segment int, vote float32) {
	sums := p.sums[p.span.end-1-frame:]
	for slot := p.starts[segment]; slot < p.starts[segment+1]; slot++ {
		sums[slot] += vote
	}
}

func (p poll) timingOf(slot int) timing {
	return timing{speed: p.speed, offset: p.speed * timeOf(slot-(p.span.end-1))}
}
