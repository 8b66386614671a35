package segmenter

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/origin/ingest/encoder"
	"github.com/streamgate/streamgate/origin/ingest/filler"
)

// sent is a frame with the time at which it arrives. Its data ends with its true time.
type sent struct {
	encoder.Frame
	arrives time.Duration
}

const showLength = 40 * time.Second

var soundFormats = []encoder.Sound{encoder.AAC(48000, 2), encoder.AAC(44100, 1), encoder.AAC(48000, 6), encoder.AAC(16000, 1)}

func label(at time.Duration) string { return fmt.Sprintf("@%08d", at.Milliseconds()) }

// trueTime returns the time in the data of a frame, or false for a filler.
func trueTime(data []byte) (at time.Duration, ok bool) {
	if len(data) < 9 || data[len(data)-9] != '@' || filler.KindOf(data) != filler.Sent {
		return 0, false
	}
	ms, err := strconv.Atoi(string(data[len(data)-8:]))
	return time.Duration(ms) * time.Millisecond, err == nil
}

var black = filler.BlackLoop()[0]

// pictureAt returns the nth picture after a key frame, with headers that History can read.
func pictureAt(at time.Duration, n int, size string) encoder.Frame {
	f := encoder.Frame{Format: black.Format, Key: n == 0, At: at}
	unit := []byte{0x41, 0xe0 | byte(n%16)<<1} // a P slice with this frame_num
	if f.Key {
		units, _ := encoder.Units(black.Data)
		f.Data = encoder.AppendUnit(encoder.AppendUnit(nil, units[1]), units[2])
		unit = units[3]
	}
	f.Format.Picture.SPS += size
	f.Data = encoder.AppendUnit(f.Data, append(slices.Clone(unit), label(at)...))
	return f
}

// script says what happens to one track.
type script struct {
	holes   [][2]time.Duration
	changes []time.Duration
	lag     time.Duration // from lagFrom on
	lagFrom time.Duration
}

func drawScript(t *rapid.T, name string, longestLag time.Duration) (s script) {
	moment := func(label string, longest time.Duration) time.Duration {
		return time.Duration(rapid.Int64Range(0, longest.Milliseconds()).Draw(t, name+label)) * time.Millisecond
	}
	for range rapid.IntRange(0, 3).Draw(t, name+" holes") {
		from := moment(" hole", showLength) - 2*time.Second
		s.holes = append(s.holes, [2]time.Duration{from, from + moment(" hole's length", 15*time.Second)})
	}
	for range rapid.IntRange(0, 3).Draw(t, name+" changes") {
		s.changes = append(s.changes, moment(" change", showLength))
	}
	if rapid.Bool().Draw(t, name+" lags") {
		s.lag, s.lagFrom = moment(" lag", longestLag), moment(" lag's start", showLength)-10*time.Second
	}
	return s
}

func (s script) inHole(at time.Duration) bool {
	return slices.ContainsFunc(s.holes, func(h [2]time.Duration) bool { return at >= h[0] && at < h[1] })
}

func (s script) changesBefore(at time.Duration) (n int) {
	for _, change := range s.changes {
		if change <= at {
			n++
		}
	}
	return n
}

func (s script) send(f encoder.Frame) sent {
	if f.At >= s.lagFrom {
		return sent{f, f.At + s.lag}
	}
	return sent{f, f.At}
}

// perform returns the frames in the order of their arrival. If skips is true, the encoder drops the pictures of a hole
// after encoding them.
func perform(picture, sound script, step time.Duration, gop int, skips bool) (frames []sent) {
	n, size := 0, 0
	for at := time.Duration(0); at < showLength; at += step {
		if size != picture.changesBefore(at) {
			n, size = 0, picture.changesBefore(at)
		}
		if !picture.inHole(at) {
			frames = append(frames, picture.send(pictureAt(at, n%gop, fmt.Sprint(size))))
		}
		if skips || !picture.inHole(at) {
			n++
		}
	}
	for exact := time.Duration(0); exact < showLength; {
		at, format := exact.Round(time.Millisecond), soundFormats[sound.changesBefore(exact)]
		if !sound.inHole(at) {
			f := encoder.Frame{Format: encoder.Format{Sound: format}, Sound: true, Key: true, At: at, Data: []byte(label(at))}
			frames = append(frames, sound.send(f))
		}
		exact += 1024 * time.Second / time.Duration(format.SampleRate)
	}
	slices.SortStableFunc(frames, func(a, b sent) int { return cmp.Compare(a.arrives, b.arrives) })
	return frames
}

// outcome is what has become of a stream.
type outcome struct {
	*Cutter
	mender   *Mender
	timeline *Timeline
	pieces   []Piece
}

func run(frames []sent, soundOnly bool) outcome {
	start := Start{SoundOnly: soundOnly, Sound: soundFormats[0], SoundScale: 48000}
	for _, f := range frames { // as the probe does
		early := f.arrives < Patience
		start.SendsPicture = start.SendsPicture || (early && !f.Sound && f.Key)
		start.SendsSound = start.SendsSound || (early && f.Sound)
	}
	o := outcome{Cutter: New(start), mender: NewMender(start), timeline: NewTimeline(0, 0)}
	cut := func(mended []encoder.Frame) {
		for _, f := range mended {
			o.pieces = append(o.pieces, o.Add(f)...)
		}
	}
	for _, f := range frames {
		f.At = o.timeline.Place(f.Frame, 0)
		cut(o.mender.Add(f.Frame))
		if group := o.mender.WantsStill(); group != nil {
			o.mender.UseStill(group, []encoder.Frame{pictureAt(0, 0, "still"), pictureAt(0, 1, "still")})
		}
	}
	cut(o.mender.Flush())
	o.pieces = append(o.pieces, o.Flush()...)
	return o
}

// checkPieces checks what players need of any stream.
func (o outcome) checkPieces(t rapid.TB) {
	var at, segment, soundEnd time.Duration
	picturesEnd := time.Duration(-1)
	for i, p := range o.pieces {
		if p.Start != at || p.End <= p.Start || p.End-p.Start > hls.PartTarget {
			t.Fatalf("a part from %v to %v follows %v", p.Start, p.End, at)
		}
		if (p.End - segment).Round(time.Second) > o.Target {
			t.Fatalf("a segment of %v, with the target %v", p.End-segment, o.Target)
		}
		if i > 0 && p.Format != o.pieces[i-1].Format && (!p.NewTake || p.Start != segment) {
			t.Fatalf("the format changes at %v without a take", p.Start)
		}
		if len(p.Pictures) > 0 {
			if picturesEnd >= 0 && p.Pictures[0].At != picturesEnd {
				t.Fatalf("the picture ends at %v, and goes on at %v", picturesEnd, p.Pictures[0].At)
			}
			picturesEnd = p.PicturesEnd
		}
		track := newSoundTrack(p.Format.Sound, 0)
		for _, b := range p.sound {
			if (track.duration(b.at) - soundEnd).Abs() > time.Millisecond {
				t.Fatalf("the sound ends at %v, and goes on at %v", soundEnd, track.duration(b.at))
			}
			soundEnd = track.duration(b.at + track.length)
		}
		at = p.End
		if p.Last {
			segment = at
		}
	}
	if segment != at || (soundEnd-at).Abs() > jitter {
		t.Fatalf("the last segment ends at %v, the sound at %v, and the show at %v", segment, soundEnd, at)
	}
}

// shifts returns by how much each frame of the encoder has moved, by its true time.
func (o outcome) shifts() (pictures, sound map[time.Duration]time.Duration) {
	pictures, sound = map[time.Duration]time.Duration{}, map[time.Duration]time.Duration{}
	for _, p := range o.pieces {
		for _, f := range p.Pictures {
			if at, isSent := trueTime(f.Data); isSent {
				pictures[at] = f.At - at
			}
		}
		track := newSoundTrack(p.Format.Sound, 0)
		for _, b := range p.sound {
			if at, isSent := trueTime(b.data); isSent {
				sound[at] = track.duration(b.at) - at
			}
		}
	}
	// Sound that outlasts the last picture by a moment ends with it, where the next connection begins.
	tail := o.sounds[0]
	for _, b := range tail.blocks {
		at, isSent := trueTime(b.data)
		if isSent && tail.duration(b.at) < o.segment+jitter {
			sound[at] = tail.duration(b.at) - at
		}
	}
	return pictures, sound
}

func drawShow(t *rapid.T, picture, sound script) []sent {
	step := time.Duration(rapid.SampledFrom([]int{17, 33, 40, 200, 900}).Draw(t, "step")) * time.Millisecond
	return perform(picture, sound, step, rapid.IntRange(1, 400).Draw(t, "gop"), rapid.Bool().Draw(t, "skips"))
}

// A failure prints its seed, which -rapid.seed repeats.
func TestNoSoundIsLostSilentlyAndNoSegmentIsTooLong(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		frames := drawShow(t, drawScript(t, "picture", 15*time.Second), drawScript(t, "sound", 15*time.Second))
		o := run(frames, rapid.Bool().Draw(t, "sound only"))
		o.checkPieces(t)
		_, heard := o.shifts()
		var lost time.Duration
		for _, f := range frames {
			at, _ := trueTime(f.Data)
			if _, isHeard := heard[at]; f.Sound && !isHeard {
				lost += newSoundTrack(f.Format.Sound, 0).duration(1024)
			}
		}
		warns := o.LateSound > 0 || o.SurplusSound > MaxSurplus
		if lost != o.LateSound+o.SurplusSound || (lost > 0 && !warns) {
			t.Fatalf("%v of sound are lost, but it reports %+v", lost, o.Stats)
		}
	})
}

func TestWithinItsPatienceAllSoundIsKeptAndInSync(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		picture, sound := drawScript(t, "picture", Patience/2), drawScript(t, "sound", Patience-jitter)
		// One track goes on, and shows that time has passed. A track that is late keeps the lag that it has shown.
		if rapid.Bool().Draw(t, "the picture has the holes") {
			sound.holes = nil
		} else {
			picture.holes = nil
		}
		for _, s := range []*script{&picture, &sound} {
			if len(s.holes) > 0 {
				s.lagFrom = 0
				s.holes = slices.DeleteFunc(s.holes, func(h [2]time.Duration) bool { return h[0] < 3*time.Second })
			}
		}
		checkKeptAndInSync(t, drawShow(t, picture, sound))
	})
}

func checkKeptAndInSync(t rapid.TB, frames []sent) {
	o := run(frames, false)
	o.checkPieces(t)

	shown, heard := o.shifts()
	for _, f := range frames {
		shift, isKept := shown[f.At]
		if f.Sound {
			shift, isKept = heard[f.At]
		}

		isNeeded := f.Sound || f.Key
		isLost := isNeeded && !isKept
		if isLost || shift.Abs() > maxDrift+time.Millisecond {
			t.Fatalf("the frame at %v (sound: %v): kept: %v, moved by %v", f.At, f.Sound, isKept, shift)
		}
	}
}

func TestATrackThatResumesWhileTheOtherFallsBehindStaysInSync(t *testing.T) {
	const from = 6 * time.Second
	for _, pause := range []time.Duration{1500 * time.Millisecond, 15 * time.Second} {
		for _, step := range []time.Duration{40 * time.Millisecond, 900 * time.Millisecond} {
			paused := script{holes: [][2]time.Duration{{from, from + pause}}}
			checkKeptAndInSync(t, perform(paused, script{lag: Patience - jitter, lagFrom: from}, step, 25, false))
			checkKeptAndInSync(t, perform(script{lag: Patience / 2, lagFrom: from}, paused, step, 25, false))
		}
	}
}

func TestATrackBeyondTheLongestLagIsMovedAndReported(t *testing.T) {
	o := run(perform(script{}, script{lag: MaxLag + 2*time.Second}, 40*time.Millisecond, 50, false), false)
	o.checkPieces(t)
	if skew := o.timeline.Skew(); skew < MaxLag || o.LateSound > 0 {
		t.Errorf("a skew of %v, and %+v", skew, o.Stats)
	}
}

func TestSoundFromBeforeTheStartBeginsNoPart(t *testing.T) {
	picture := script{holes: [][2]time.Duration{{0, 13 * time.Second}}}
	sound := script{holes: [][2]time.Duration{{0, 9400 * time.Millisecond}}, lag: 4100 * time.Millisecond}
	for _, changes := range [][]time.Duration{nil, {0}, {10 * time.Second}} {
		sound.changes = changes
		run(perform(picture, sound, 17*time.Millisecond, 67, true), true).checkPieces(t)
	}
}

func TestALongLagIsLearnt(t *testing.T) {
	o := run(perform(script{}, script{lag: 6 * time.Second, lagFrom: 10 * time.Second}, 40*time.Millisecond, 50, false), false)
	_, heard := o.shifts()
	for at, shift := range heard {
		if shift.Abs() > maxDrift {
			t.Fatalf("the sound at %v has moved by %v", at, shift)
		}
	}
	if o.LateSound == 0 || o.LateSound > 6*time.Second {
		t.Errorf("%+v", o.Stats)
	}
}

func TestAPauseBlamesNeitherKeyFramesNorTheFrameRate(t *testing.T) {
	pause := script{holes: [][2]time.Duration{{5200 * time.Millisecond, 25 * time.Second}}}
	for _, skips := range []bool{false, true} {
		o := run(perform(pause, script{}, 40*time.Millisecond, 50, skips), false)
		o.checkPieces(t)
		if o.KeyInterval > 2*time.Second || o.LongestFrame > 40*time.Millisecond {
			t.Errorf("%+v", o.Stats)
		}
		for _, p := range o.pieces {
			if p.Start > 9*time.Second && p.End < 25*time.Second && !p.Independent() {
				t.Fatalf("viewers cannot join at %v", p.Start)
			}
		}
		// An encoder that has skipped pictures needs its next key frame, at 26 s.
		shown, _ := o.shifts()
		if _, resumes := shown[25*time.Second]; resumes == skips {
			t.Errorf("skips: %v, resumes at once: %v", skips, resumes)
		}
	}
}

func TestANewSoundFormatBeginsWithAKeyFrame(t *testing.T) {
	o := run(perform(script{}, script{changes: []time.Duration{5 * time.Second}}, 40*time.Millisecond, 250, false), false)
	takes := slices.DeleteFunc(o.pieces, func(p Piece) bool { return !p.NewTake })
	if len(takes) != 2 || !takes[1].Independent() || (takes[1].Start-5*time.Second).Abs() > jitter {
		t.Errorf("%d takes, the last at %v", len(takes), takes[len(takes)-1].Start)
	}
}

func TestAnOrdinaryStreamIsNeverHeldBack(t *testing.T) {
	for _, step := range []time.Duration{17, 33, 40} {
		m := NewMender(Start{SendsPicture: true, SendsSound: true, Sound: soundFormats[0]})
		for _, f := range perform(script{}, script{}, step*time.Millisecond, 50, false) {
			if due := m.Add(f.Frame); len(due) != 1 || due[0].At != f.At {
				t.Fatalf("with a picture every %d ms, the frame at %v waits", step, f.At)
			}
		}
	}
}
