package segmenter

import (
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/origin/ingest/encoder"
)

var both = encoder.Format{Picture: encoder.Picture{SPS: "sps!", PPS: "pps"}, Sound: encoder.AAC(44100, 2)}

// stream returns 30 s of frames with times in milliseconds.
func stream(fps float64, isKey func(n int) bool) (frames []encoder.Frame) {
	at := func(seconds float64) time.Duration { return time.Duration(seconds*1000+0.5) * time.Millisecond }
	for n := range int(30 * fps) {
		frames = append(frames, encoder.Frame{Format: both, Key: n == 0 || isKey(n), At: at(float64(n) / fps),
			Data: []byte("picture")})
	}
	for n := range 30 * 44100 / 1024 {
		frames = append(frames, encoder.Frame{Format: both, Sound: true, At: at(float64(n) * 1024 / 44100),
			Data: []byte("sound")})
	}
	slices.SortStableFunc(frames, func(a, b encoder.Frame) int { return int(a.At - b.At) })
	return frames
}

func cutAll(frames []encoder.Frame) (*Cutter, []Piece) {
	c := New(Start{Sound: both.Sound, SoundScale: 44100})
	var pieces []Piece
	for _, f := range frames {
		pieces = append(pieces, c.Add(f)...)
	}
	return c, append(pieces, c.Flush()...)
}

func TestPartsAndSegmentsKeepToTheirTargets(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		fps := rapid.SampledFrom([]float64{15, 23.976, 25, 29.97, 30, 50, 59.94, 60}).Draw(t, "fps")
		gop, scenes := rapid.IntRange(1, 700).Draw(t, "gop"), rapid.SliceOf(rapid.IntRange(0, 900)).Draw(t, "scenes")
		c, pieces := cutAll(stream(fps, func(n int) bool { return n%gop == 0 || slices.Contains(scenes, n) }))
		var at, segment time.Duration
		pictures := 0
		for _, p := range pieces {
			length := p.End - p.Start
			if p.Start != at || length > hls.PartTarget || !p.Last && length < hls.PartTarget*85/100 {
				t.Fatalf("a part from %v to %v follows %v", p.Start, p.End, at)
			}
			if (p.End - segment).Round(time.Second) > c.Target {
				t.Fatalf("a segment of %v, with the target %v", p.End-segment, c.Target)
			}
			if p.Start == segment && !p.Independent() && len(scenes) == 0 && float64(gop)/fps < 10 {
				t.Fatalf("the segment at %v has no key frame", segment)
			}
			if at, pictures = p.End, pictures+len(p.Pictures); p.Last {
				segment = at
			}
		}
		if pictures != int(30*fps) || segment != at {
			t.Fatalf("%d pictures, and the last segment ends at %v of %v", pictures, segment, at)
		}
	})
}

func TestTargetFollowsTheKeyFrames(t *testing.T) {
	for gop, want := range map[int]time.Duration{1: 2, 30: 2, 60: 2, 120: 4, 250: 8, 900: 10} {
		if c, _ := cutAll(stream(30, func(n int) bool { return n%gop == 0 })); c.Target != want*time.Second {
			t.Errorf("a key frame every %d frames: %v", gop, c.Target)
		}
	}
}

func TestThePieceBeforeANewFormatEndsItsTake(t *testing.T) {
	frames := stream(30, func(n int) bool { return n%30 == 0 })
	for i, f := range frames {
		if f.At >= 5*time.Second {
			frames[i].Format.Picture.SPS = "next"
		}
	}
	_, pieces := cutAll(frames)
	pieces = slices.DeleteFunc(pieces, func(p Piece) bool { return !p.EndsTake })
	if len(pieces) != 1 || pieces[0].End != 5*time.Second {
		t.Errorf("takes end with %+v", pieces)
	}
}

func TestSilenceFillsAHoleInTheSound(t *testing.T) {
	frames := slices.DeleteFunc(stream(30, func(n int) bool { return n%60 == 0 }), func(f encoder.Frame) bool {
		return f.Sound && f.At > 5*time.Second && f.At < 9*time.Second
	})
	_, pieces := cutAll(frames)
	next, silent := int64(0), 0
	for _, p := range pieces {
		for _, b := range p.sound {
			if b.at != next {
				t.Fatalf("a block at sample %d, want %d", b.at, next)
			}
			next += 1024
			if string(b.data) != "sound" {
				silent++
			}
		}
	}
	if next/1024 != 1292 || silent != 173 { // 4 s, and the last block
		t.Errorf("%d blocks, %d of them silent", next/1024, silent)
	}
}

func TestJumpsOfTheClockKeepLengthAndSync(t *testing.T) {
	for _, jump := range []time.Duration{-time.Hour, -10 * time.Second, -time.Second, 2 * time.Second, 1 << 32 * time.Millisecond} {
		timeline, shift := NewTimeline(time.Hour, 0), map[bool]time.Duration{}
		for _, f := range stream(30, func(int) bool { return false }) {
			sent := f
			if sent.At += time.Hour; f.At >= 10*time.Second {
				sent.At += jump
			}
			shift[f.Sound] = timeline.Place(sent, 0) - f.At
		}
		if shift[true] != shift[false] || shift[true].Abs() > 2*time.Millisecond {
			t.Errorf("a jump by %v shifts the tracks by %v", jump, shift)
		}
	}
}

func TestAStillPictureIsNoJump(t *testing.T) {
	timeline := NewTimeline(0, 0)
	for _, f := range stream(0.25, func(int) bool { return false }) {
		if at := timeline.Place(f, 0); at != f.At {
			t.Fatalf("%v became %v", f.At, at)
		}
	}
}
