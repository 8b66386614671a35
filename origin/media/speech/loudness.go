package speech

import (
	"encoding/binary"
	"time"
)

const (
	frameTime = 20 * time.Millisecond
	// audible is the mean square of a frame at -55 dBFS, far below a whisper in an ordinary recording.
	audible = 58 * 58
	// shortestWord is how much of a stretch must be audible for it to have speech.
	shortestWord = 100 * time.Millisecond
	// gapFrames is the length of the stretch in whose middle a piece is cut.
	gapFrames = 15
)

// loudness has the mean square of each frame of a piece.
type loudness []int64

func (p Piece) loudness() loudness {
	frameBytes := bytesIn(frameTime)
	frames := make(loudness, len(p.Samples)/frameBytes)
	for i := range frames {
		for at := i * frameBytes; at < (i+1)*frameBytes; at += sampleBytes {
			sample := int64(int16(binary.LittleEndian.Uint16(p.Samples[at:])))
			frames[i] += sample * sample
		}
		frames[i] /= int64(frameBytes / sampleBytes)
	}
	return frames
}

// IsSilent reports whether a piece cannot have a word.
func (p Piece) IsSilent() bool {
	_, _, isAudible := p.loudness().audibleIn(0, p.Length())
	return !isAudible
}

// audibleIn narrows a stretch to its first and last sound.
func (l loudness) audibleIn(from, to time.Duration) (first, last time.Duration, isAudible bool) {
	var total time.Duration
	for i := max(int(from/frameTime), 0); i < len(l) && time.Duration(i)*frameTime < to; i++ {
		if l[i] < audible {
			continue
		}
		if total == 0 {
			first = time.Duration(i) * frameTime
		}
		last = time.Duration(i+1) * frameTime
		total += frameTime
	}
	return max(first, from), min(last, to), total >= shortestWord
}

// quietPoint returns the middle of the quietest gap near the end of a piece, the latest of equals.
func (p Piece) quietPoint(within time.Duration) time.Duration {
	frames := p.loudness()
	best, least := len(frames), int64(-1)
	for start := max(len(frames)-int(within/frameTime), 0); start+gapFrames <= len(frames); start++ {
		var sum int64
		for _, frame := range frames[start : start+gapFrames] {
			sum += frame
		}
		if least < 0 || sum <= least {
			best, least = start+gapFrames/2, sum
		}
	}
	return time.Duration(best) * frameTime
}
