package recording

import (
	"time"

	"github.com/bluenviron/mediacommon/v2/pkg/formats/fmp4"

	"github.com/streamgate/streamgate/origin/ingest/encoder"
	"github.com/streamgate/streamgate/origin/ingest/filler"
	"github.com/streamgate/streamgate/origin/ingest/segmenter"
)

// headStart is how long before its take a format's sound may begin. Its silence stays that far behind, and transcoding
// fills the gap. Without any silence, ffmpeg would make a gap of hours in memory.
const headStart = segmenter.MaxLag + 3*time.Second

// soundTrack is the file's track for one format of sound.
type soundTrack struct {
	id, scale int
	format    encoder.Sound
	silence   []byte
	next      uint64 // when its latest block ends, in 1/scale seconds
}

func (f *file) trackFor(format encoder.Sound, scale int) *soundTrack {
	for _, t := range f.sounds {
		if t.format == format && t.scale == scale {
			return t
		}
	}
	t := &soundTrack{id: segmenter.SoundID + len(f.sounds), scale: scale, format: format, silence: filler.Silence(format)}
	f.sounds = append(f.sounds, t)
	return t
}

// adopt makes the sound of a part belong to the track.
func (t *soundTrack) adopt(track *fmp4.PartTrack) {
	track.ID = t.id
	t.next = track.BaseTime
	for _, sample := range track.Samples {
		t.next += uint64(sample.Duration)
	}
}

// silence returns what the other tracks have in the current segment, which ends at a time.
func (f *file) silence(end time.Duration) *fmp4.Part {
	part := &fmp4.Part{}
	for _, t := range f.sounds {
		if t == f.takes[f.take].sound || len(f.sounds) == 1 {
			continue
		}
		if track := t.silenceBetween(f.at-headStart, end-headStart); len(track.Samples) > 0 {
			part.Tracks = append(part.Tracks, track)
		}
	}
	return part
}

func (t *soundTrack) silenceBetween(from, to time.Duration) *fmp4.PartTrack {
	ticks := func(d time.Duration) uint64 { return uint64(max(0, d.Milliseconds()) * int64(t.scale) / 1000) }
	track := &fmp4.PartTrack{ID: t.id, BaseTime: max(t.next, ticks(from))}
	for t.next = track.BaseTime; t.next < ticks(to); t.next += uint64(t.blockTicks()) {
		track.Samples = append(track.Samples, &fmp4.Sample{Duration: uint32(t.blockTicks()), Payload: t.silence})
	}
	return track
}

func (t *soundTrack) blockTicks() int64 {
	return filler.BlockSamples(t.format) * int64(t.scale) / int64(t.format.SampleRate)
}

// silenceBytes returns the most that the track's silence in a segment of this length can take.
func (t *soundTrack) silenceBytes(length time.Duration) int64 {
	const boxes, perSample = 128, 8
	blocks := (length.Milliseconds()+1)*int64(t.scale)/1000/t.blockTicks() + 2
	return boxes + blocks*int64(perSample+len(t.silence))
}
