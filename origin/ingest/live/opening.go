package live

import (
	"cmp"
	"context"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/ingest/encoder"
	"github.com/streamgate/streamgate/origin/ingest/segmenter"
	"github.com/streamgate/streamgate/origin/media/pack"
)

const (
	// probeLength is how much of one track is read while the other may still begin with it. A track that has sent its
	// configuration is awaited for configuredProbeLength.
	probeLength, configuredProbeLength = 2 * time.Second, 5 * time.Second
	// priming is how much sound may be left out before the first picture. AAC encoders begin with a block of silence.
	priming        = 50 * time.Millisecond
	maxProbeFrames = 4096
)

// usualSound is the format of the silence for an encoder that says nothing about its sound.
var usualSound = encoder.AAC(48_000, 2)

// opening is how a stream begins. Tracks can come and go afterwards.
type opening struct {
	format         encoder.Format // as the encoder has configured it
	first          time.Duration  // on the encoder's clock
	picture, sound bool           // whether the probe has seen a key frame, and sound
	firstSound     encoder.Sound
	// continues is true after a rehearsal. Its frames can still arrive, with timestamps before first.
	continues bool
}

// probe reads frames until both tracks have begun, or one is late. It puts back those that a player can use.
func (b *broadcast) probe() (o opening, err error) {
	o.continues = len(b.unread) > 0
	var frames []received
	size, limit := int64(0), b.show.shows.cfg.MaxBitrate/8*int64(probeLength.Seconds()+burstSeconds)
	var longestStall time.Duration // a stalled uplink must not be blamed on the key frame interval
	for began := time.Now(); time.Since(began) < maxWithout+longestStall; {
		f, err := b.next()
		if err != nil {
			return o, err
		}
		longestStall = max(longestStall, f.waited)
		if !f.Key && !o.picture {
			continue
		}
		if len(frames) == 0 || o.beginsWith(f.Frame) {
			o.first = f.At
		}
		o.note(f.Frame)
		f.waited = maxWithout // encoders send their first frames in a burst
		frames = append(frames, f)
		size += int64(len(f.Data))
		if o.isComplete(f.Frame) || size > limit || len(frames) == maxProbeFrames {
			break
		}
	}
	if len(frames) == 0 {
		return o, refusal("the encoder sent no key frame: set its key frame interval to 2 s, and turn off intra refresh")
	}
	b.putBack(frames...)
	return o, nil
}

// beginsWith reports whether f, the first frame of the track that arrives second, sets the start of the stream.
// The earlier track does, but the picture wins if the sound leads only by its priming.
func (o *opening) beginsWith(f encoder.Frame) bool {
	isFirstOfTrack := (f.Sound && !o.sound) || (!f.Sound && !o.picture)
	earlier := o.first - f.At
	switch {
	case o.continues || !isFirstOfTrack || earlier >= segmenter.MaxLag:
		return false
	case f.Sound:
		return earlier > priming
	}
	return earlier >= -priming
}

// excludes reports whether a frame from this long before the start is left out without a warning.
func (o *opening) excludes(before time.Duration) bool {
	return before > 0 && (o.continues || before <= priming)
}

func (o *opening) note(f encoder.Frame) {
	if f.Sound && !o.sound {
		o.firstSound = f.Format.Sound
	}
	o.format = f.Format
	o.sound = o.sound || f.Sound
	o.picture = o.picture || !f.Sound
}

// isComplete reports whether the probe can end with a frame.
func (o *opening) isComplete(f encoder.Frame) bool {
	length := probeLength
	if o.format.HasPicture() && o.format.HasSound() {
		length = configuredProbeLength
	}
	return (o.picture && o.sound) || (f.At-o.first).Abs() >= length
}

// startOf returns how a stream continues a manifest.
func (b *broadcast) startOf(ctx context.Context, m *model.Manifest, o opening) (segmenter.Start, error) {
	var before encoder.Format
	var soundScale int
	if source := &m.Renditions[0]; len(source.Segments) > 0 {
		init, err := pack.ReadBlob(ctx, b.show.shows.Blocks, *source.InitOf(len(source.Segments) - 1))
		if err == nil {
			before, soundScale, err = segmenter.ReadInit(init)
		}
		if err != nil {
			return segmenter.Start{}, err
		}
	}
	announced := b.conn.Announced()
	// Silence in the format of the sound that follows saves a discontinuity.
	sound := cmp.Or(o.firstSound, o.format.Sound, announced.Sound, before.Sound, usualSound)
	return segmenter.Start{At: m.Duration, Target: time.Duration(m.TargetSeconds) * time.Second,
		SendsPicture: o.picture, SendsSound: o.sound,
		SoundOnly: !o.format.HasPicture() && !announced.Picture && !before.HasPicture(),
		Sound:     sound, SoundScale: cmp.Or(soundScale, sound.SampleRate)}, nil
}
