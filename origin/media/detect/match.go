package detect

import "math"

const (
	// jitter is how many seconds a frame may be early or late, after a change of the frame rate or in a screen recording.
	jitter = 0.15
	// clearlyBetter is how much smaller the mismatch must be for another offset. In a still picture all are alike.
	clearlyBetter = 0.9
)

// matcher finds the frames of a stretch that a piece of a copy shows.
type matcher struct {
	rate    float64 // of the video
	stretch stretch
	piece   span
	ofCopy  []plane // thumbnails of the piece, standardized
	ofVideo []plane // and of the stretch
}

func (r *reader) newMatcher(piece span, s stretch, p place) (*matcher, error) {
	m := &matcher{rate: r.video.rendition.FrameRate, stretch: s, piece: piece}
	thumb := r.video.thumb
	visible := p.visible(thumb)
	for n := piece.first; n < piece.end; n++ {
		f, err := r.copy.frame(n)
		if err != nil {
			return nil, err
		}
		m.ofCopy = append(m.ofCopy, f.seen(p.view, thumb).standardized(visible))
	}
	for n := s.first; n < s.end; n++ {
		m.ofVideo = append(m.ofVideo, s.picture(n).seen(whole(), thumb).standardized(visible))
	}
	return m, nil
}

// likeness returns the correlation of a frame of the copy with one of the video, 0 if that is not in the stretch.
func (m *matcher) likeness(ofCopy, ofVideo int) float64 {
	if ofVideo < m.stretch.first || ofVideo >= m.stretch.end {
		return 0
	}
	return float64(dot(m.ofCopy[ofCopy-m.piece.first], m.ofVideo[ofVideo-m.stretch.first]))
}

func (m *matcher) frameAt(ofCopy int, t timing) int {
	return int(math.Round(t.at(ofCopy) * m.rate))
}

// bestTiming returns the timing that fits best, up to that many seconds from a known one.
func (m *matcher) bestTiming(known timing, within float64) timing {
	mismatch := func(t timing) (sum float64) {
		n := 0.0
		for frame := m.piece.first; frame < m.piece.end; frame++ {
			if likeness := m.likeness(frame, m.frameAt(frame, t)); likeness != 0 { // 0 is also for blank frames
				sum, n = sum+math.Sqrt(max(0, 1-likeness)), n+1
			}
		}
		return (sum + 1e-3) / n
	}
	best, least := known, clearlyBetter*mismatch(known)
	reach := int(within * m.rate)
	for shift := -reach; shift <= reach; shift++ {
		t := timing{speed: known.speed, offset: known.offset + float64(shift)/m.rate}
		if sum := mismatch(t); sum < least {
			best, least = t, sum
		}
	}
	return best
}

// match is a frame of the copy and the frame of the video that it shows.
type match struct{ ofCopy, ofVideo int }

// matches returns those of the piece's frames that show the video.
func (m *matcher) matches(t timing) (out []match) {
	reach := int(math.Ceil(jitter * max(1, t.speed) * m.rate))
	for n := m.piece.first; n < m.piece.end; n++ {
		expected := m.frameAt(n, t)
		best := expected
		for other := expected - reach; other <= expected+reach; other++ {
			if m.likeness(n, other) > m.likeness(n, best) {
				best = other
			}
		}
		if m.likeness(n, best) >= minLikeness {
			out = append(out, match{n, best})
		}
	}
	return out
}
