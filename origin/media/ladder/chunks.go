package ladder

import (
	"math"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// AudioRate is the sample rate of every audio rendition in Hz, AudioFrame the number of samples in an AAC frame.
const (
	AudioRate  = 48000
	AudioFrame = 1024
)

// frames returns the number of output frames.
func frames(src model.Source) int {
	return max(1, int(math.Round(src.Duration.Seconds()*float64(src.FrameNum)/float64(src.FrameDen))))
}

// gop returns the number of frames in a segment: whole frames for about this many seconds. At 29.97 fps these are 60 frames of
// 2.002 s, not 59.94 frames of 2 s.
func gop(src model.Source, seconds int) int {
	return max(1, int(math.Round(float64(seconds)*float64(src.FrameNum)/float64(src.FrameDen))))
}

// At returns the time of a frame of a plan, rounded down to nanoseconds.
func At(p model.Plan, frame int) time.Duration {
	whole, rest := frame/p.Source.FrameNum, frame%p.Source.FrameNum
	den := int64(p.Source.FrameDen)
	return time.Duration(int64(whole)*den)*time.Second +
		time.Duration(int64(rest)*den*int64(time.Second)/int64(p.Source.FrameNum))
}

// AudioSamples returns the number of audio samples for a plan's frames, less one AAC frame, so
// that the encoder's priming does not cause an extra segment after the last frame.
func AudioSamples(p model.Plan) int64 {
	all := int64(math.Round(At(p, p.Frames).Seconds() * AudioRate))
	return max(all-AudioFrame, AudioFrame)
}

// audioSegments returns the number of segments of an audio track. A segment ends with the first AAC frame that starts at or after the
// end of its video segment.
func audioSegments(p model.Plan) int {
	packets := (AudioSamples(p)+AudioFrame-1)/AudioFrame + 1 // one more for the priming
	last := time.Duration((packets - 1) * AudioFrame * int64(time.Second) / AudioRate)
	return int(last/At(p, p.GOP)) + 1
}

// AudioRange returns the AAC frames of an audio chunk, in samples from the start of the track with the encoder's priming. Last reports
// whether the track ends with the chunk.
func AudioRange(p model.Plan, c model.Chunk) (from, to int64, last bool) {
	after := c.FirstSegment + c.Segments
	if after >= audioSegments(p) {
		return AudioStart(p, c.FirstSegment), AudioSamples(p) + AudioFrame, true
	}
	return AudioStart(p, c.FirstSegment), AudioStart(p, after), false
}

// AudioStart returns where an audio segment starts: with the first AAC frame at or after the start of its video segment.
func AudioStart(p model.Plan, segment int) int64 {
	n, d := int64(segment*p.GOP*p.Source.FrameDen)*AudioRate, int64(p.Source.FrameNum)*AudioFrame
	return (n + d - 1) / d * AudioFrame
}

const (
	// An audio track with more than wholeAudio seconds is divided, so that its beginning does not wait for its end: three hours take a
	// minute and a half. The first part has at least firstAudio seconds, because sound is made much faster than pictures, and at most
	// maxFirstAudio.
	wholeAudio    = 600
	firstAudio    = 120
	maxFirstAudio = 300
)

// audioCut returns the segment with which the second chunk of an audio track starts, 0 if it has only one. There the segment and an AAC
// frame start at the same moment, so the segments of the second chunk end where they would in a single run.
func audioCut(p model.Plan) int {
	n, d := p.GOP*p.Source.FrameDen*AudioRate, p.Source.FrameNum*AudioFrame
	every := d / gcd(n, d)
	seconds := At(p, p.GOP).Seconds()
	cut := (int(firstAudio/seconds)/every + 1) * every
	if At(p, p.Frames).Seconds() <= wholeAudio || float64(cut)*seconds > maxFirstAudio {
		return 0
	}
	return cut
}

func gcd(a, b int) int {
	for b != 0 {
		a, b = b, a%b
	}
	return a
}

// chunks divides the frames into chunks of at most this many key windows. Audio tracks have their own chunks. Frame is the expected CPU
// time for a frame.
func chunks(p model.Plan, most int, frame time.Duration) []model.Chunk {
	segments := (p.Frames + p.GOP - 1) / p.GOP
	var out []model.Chunk
	first := 0
	for i, n := range lengths(p, (segments+p.KeyWindow-1)/p.KeyWindow, most, frame) {
		after := min(first+n*p.KeyWindow, segments)
		out = append(out, model.Chunk{
			Number: i, First: first * p.GOP, Count: min(after*p.GOP, p.Frames) - first*p.GOP,
			FirstSegment: first, Segments: after - first,
		})
		first = after
	}
	for _, r := range p.Renditions {
		if r.Kind != model.AudioRendition {
			continue
		}
		cut, all := audioCut(p), audioSegments(p)
		if cut > 0 {
			out = append(out, model.Chunk{Number: len(out), Audio: r.Name, Segments: cut})
		}
		out = append(out, model.Chunk{Number: len(out), Audio: r.Name, FirstSegment: cut, Segments: all - cut})
	}
	return out
}

const (
	// A video of at least longVideo seconds begins with a chunk of about firstVideo seconds, so that it can be watched while the rest is
	// made.
	longVideo  = 60
	firstVideo = 8
	// While viewers watch what is ready, the next chunk is made: it may take 1/margin of that time. Chunks that take longer anyway are
	// twice as long as the one before.
	margin = 2
)

// lengths returns the number of key windows of each chunk. After the short ones at the beginning, all have a similar length, so that
// workers finish at the same time.
func lengths(p model.Plan, windows, most int, frame time.Duration) []int {
	var out []int
	if At(p, p.Frames).Seconds() >= longVideo && p.Source.Card == nil { // cards take no time
		length, work := At(p, p.GOP*p.KeyWindow), time.Duration(p.GOP*p.KeyWindow)*frame
		ready := 0
		for n := int(math.Ceil(firstVideo / length.Seconds())); n < most && windows > most; {
			out = append(out, n)
			windows -= n
			ready += n
			n = max(2*n, int(time.Duration(ready)*length/margin/work))
		}
	}
	n := count(windows, most)
	for i := range n {
		out = append(out, (windows*(i+1)+n-1)/n-(windows*i+n-1)/n)
	}
	return out
}

// count returns the number of chunks for a number of key windows. A short video gets two, so that two runs of ffmpeg can share it: on a small
// machine each has a single thread. More would waste time on the pre-roll.
func count(windows, most int) int {
	n := (windows + most - 1) / most
	if n == 1 && windows >= 3 {
		return 2
	}
	return n
}
