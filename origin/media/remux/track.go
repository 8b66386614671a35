package remux

import (
	"encoding/binary"
	"math"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/cmaf"
	"github.com/streamgate/streamgate/origin/media/ladder"
)

// Upper bounds for the size of a track's index, in bytes.
const (
	trackBytes   = 2048           // for the headers of the track and the movie
	segmentBytes = 8 + 12 + 4 + 8 // in co64, stsc, stss and stts
	soundBytes   = 4 + 8          // for a sample in stsz and stts
	pictureBytes = soundBytes + 8 // and in ctts
)

// track is a rendition, and the index of the segments that were added. Times are in units of its timescale.
type track struct {
	*model.RenditionContent
	init        cmaf.Init
	description []byte // content of stsd

	expectedSegments, expectedSamples int64

	firstDecode, length int64
	samples, chunks     uint32
	leastOffset         int64
	durations, offsets  runs
	// The entries of stsz, stss, stsc and co64.
	sizes, keyFrames, chunkLengths, chunkPositions []byte
}

func newTrack(r *model.RenditionContent, init []byte) (t *track, err error) {
	t = &track{RenditionContent: r}
	if t.init, err = cmaf.ParseInit(init); err != nil {
		return nil, err
	}
	t.description, err = cmaf.SampleDescription(init)
	return t, err
}

func (t *track) isPicture() bool { return t.Kind == model.VideoRendition }

// expect reserves room in the index for a segment.
func (t *track) expect(s model.Segment) {
	const slack = 3 // samples, for rounding and an audio encoder's priming
	rate := float64(ladder.AudioRate) / ladder.AudioFrame
	if t.isPicture() {
		rate = t.FrameRate
	}
	t.expectedSegments++
	t.expectedSamples += int64(math.Ceil(s.Duration.Seconds()*rate)) + slack
}

// indexBytes returns the most that the index of the expected segments can take.
func (t *track) indexBytes() int64 {
	perSample := int64(soundBytes)
	if t.isPicture() {
		perSample = pictureBytes
	}
	texts := int64(len(t.description) + 2*len(t.Title))
	return trackBytes + texts + t.expectedSegments*segmentBytes + t.expectedSamples*perSample
}

// add indexes the next segment, whose samples are at a position of the file.
func (t *track) add(position int64, s cmaf.Segment, samples []cmaf.Sample) {
	const description = uint32(1)
	if t.chunks == 0 {
		t.firstDecode = int64(s.Start)
	}
	t.chunks++
	t.length += int64(s.Duration)
	t.chunkPositions = binary.BigEndian.AppendUint64(t.chunkPositions, uint64(position))
	t.chunkLengths = appendFields(t.chunkLengths, t.chunks, uint32(len(samples)), description)
	for _, one := range samples {
		t.samples++
		t.sizes = binary.BigEndian.AppendUint32(t.sizes, one.Size)
		t.durations.add(one.Duration)
		if !t.isPicture() {
			continue
		}
		t.offsets.add(uint32(one.Offset))
		t.leastOffset = min(t.leastOffset, one.Offset)
		if one.Sync {
			t.keyFrames = binary.BigEndian.AppendUint32(t.keyFrames, t.samples)
		}
	}
}

// mediaTime converts a time of the video to one of the track in the file, which begins with its first segment there.
func (t *track) mediaTime(at int64) int64 {
	return max(0, at+int64(t.init.Skip)-t.firstDecode-t.leastOffset)
}

// sampleTable returns the box stbl (ISO/IEC 14496-12, 8.5 to 8.7). Call it once.
func (t *track) sampleTable() pieces {
	const noCommonSize = uint32(0)
	boxes := []pieces{box("stsd", pieces{t.description}), table("stts", t.durations, runBytes)}
	if t.isPicture() {
		// Older players do not know negative offsets. The edit list takes the shift back.
		t.offsets.shift(uint32(-t.leastOffset))
		boxes = append(boxes, table("ctts", t.offsets, runBytes), table("stss", t.keyFrames, 4))
	}
	boxes = append(boxes,
		table("stsc", t.chunkLengths, 12),
		box("stsz", fields(version0, noCommonSize, t.samples), pieces{t.sizes}),
		table("co64", t.chunkPositions, 8))
	return box("stbl", boxes...)
}

// runs has the entries of stts or ctts: how many samples in a row have a value, and the value.
type runs []byte

const runBytes = 8

func (r *runs) add(value uint32) {
	if len(*r) > 0 {
		last := (*r)[len(*r)-runBytes:]
		if binary.BigEndian.Uint32(last[4:]) == value {
			binary.BigEndian.PutUint32(last, binary.BigEndian.Uint32(last)+1)
			return
		}
	}
	*r = binary.BigEndian.AppendUint32(binary.BigEndian.AppendUint32(*r, 1), value)
}

func (r *runs) first() int64 { return int64(binary.BigEndian.Uint32((*r)[4:])) }

func (r *runs) shift(by uint32) {
	for at := 4; at < len(*r); at += runBytes {
		binary.BigEndian.PutUint32((*r)[at:], binary.BigEndian.Uint32((*r)[at:])+by)
	}
}
