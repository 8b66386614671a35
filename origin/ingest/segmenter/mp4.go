package segmenter

import (
	"bytes"
	"encoding/binary"
	"slices"

	"github.com/bluenviron/mediacommon/v2/pkg/formats/fmp4"
	"github.com/bluenviron/mediacommon/v2/pkg/formats/mp4/codecs"
	"github.com/bluenviron/mediacommon/v2/pkg/seekablebuffer"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/ingest/encoder"
	"github.com/streamgate/streamgate/origin/ingest/filler"
)

// The tracks of a show's MP4, and the clock rate of the picture.
const (
	PictureID, SoundID = 1, 2
	PictureScale       = 90_000
)

// Init writes the init segment that the piece needs.
func (p Piece) Init() ([]byte, error) {
	var init fmp4.Init
	if f := p.Format; f.HasPicture() {
		init.Tracks = append(init.Tracks, &fmp4.InitTrack{ID: PictureID, TimeScale: PictureScale,
			Codec: &codecs.H264{SPS: []byte(f.Picture.SPS), PPS: []byte(f.Picture.PPS)}})
	}
	init.Tracks = append(init.Tracks, &fmp4.InitTrack{ID: SoundID, TimeScale: uint32(p.soundScale),
		Codec: &codecs.MPEG4Audio{Config: p.Format.Sound}})
	var b seekablebuffer.Buffer
	if err := init.Marshal(&b); err != nil {
		return nil, fault.As("origin/ingest/segmenter.Init", fault.Unsupported, err)
	}
	if p.Format.Picture.PixelAspect != 0 {
		return WithPixelAspect(b.Bytes(), p.Format.Picture), nil
	}
	return b.Bytes(), nil
}

// WithPixelAspect states the shape of a picture's pixels in an init segment whose first track is that picture.
func WithPixelAspect(init []byte, p encoder.Picture) []byte {
	pasp := binary.BigEndian.AppendUint32([]byte("\x00\x00\x00\x10pasp"), uint32(p.DisplayWidth()))
	pasp = binary.BigEndian.AppendUint32(pasp, uint32(p.Width))
	init = slices.Clone(init)
	var start, end int
	for _, parent := range []string{"moov", "trak", "mdia", "minf", "stbl", "stsd", "avc1"} {
		start += bytes.Index(init[start:], []byte(parent)) - 4
		size := binary.BigEndian.Uint32(init[start:])
		binary.BigEndian.PutUint32(init[start:], size+uint32(len(pasp)))
		end = start + int(size)
	}
	return slices.Insert(init, end, pasp...)
}

// ReadInit reverses Init. The takes of release 0.4 may have no sound.
func ReadInit(data []byte) (f encoder.Format, soundScale int, err error) {
	const op = "origin/ingest/segmenter.ReadInit"
	var init fmp4.Init
	if err := init.Unmarshal(bytes.NewReader(data)); err != nil {
		return f, 0, fault.As(op, fault.Corrupt, err)
	}
	for _, track := range init.Tracks {
		switch codec := track.Codec.(type) {
		case *codecs.H264:
			f.Picture, err = encoder.PictureOf(codec.SPS)
			f.Picture.PPS = string(codec.PPS)
		case *codecs.MPEG4Audio:
			f.Sound = codec.Config
			soundScale = int(track.TimeScale)
		}
	}
	return f, soundScale, fault.As(op, fault.Corrupt, err)
}

// Fragment writes the piece as the movie fragment with this number.
func (p Piece) Fragment(number int) ([]byte, error) {
	part := fmp4.Part{SequenceNumber: uint32(number)}
	if len(p.Pictures) > 0 {
		part.Tracks = append(part.Tracks, p.pictureTrack())
	}
	if len(p.sound) > 0 {
		part.Tracks = append(part.Tracks, p.soundTrack())
	}
	var b seekablebuffer.Buffer
	err := part.Marshal(&b)
	return b.Bytes(), fault.Wrap("origin/ingest/segmenter.Fragment", err)
}

func (p Piece) pictureTrack() *fmp4.PartTrack {
	at := ticks(p.Pictures[0].At, PictureScale)
	t := &fmp4.PartTrack{ID: PictureID, BaseTime: uint64(at)}
	for i, f := range p.Pictures {
		end := p.PicturesEnd
		if i+1 < len(p.Pictures) {
			end = p.Pictures[i+1].At
		}
		// In the small rendition, the pictures of a replay share a millisecond.
		length := max(1, ticks(end, PictureScale)-at)
		delay := ticks(f.ShownAt(), PictureScale) - ticks(f.At, PictureScale)
		t.Samples = append(t.Samples, &fmp4.Sample{Duration: uint32(length), PTSOffset: int32(delay),
			IsNonSyncSample: !f.Key, Payload: f.Data})
		at += length
	}
	return t
}

func (p Piece) soundTrack() *fmp4.PartTrack {
	scaled := func(samples int64) int64 { return samples * int64(p.soundScale) / int64(p.Format.Sound.SampleRate) }
	t := &fmp4.PartTrack{ID: SoundID, BaseTime: uint64(scaled(p.sound[0].at))}
	for _, b := range p.sound {
		length := scaled(b.at+filler.BlockSamples(p.Format.Sound)) - scaled(b.at)
		t.Samples = append(t.Samples, &fmp4.Sample{Duration: uint32(length), Payload: b.data})
	}
	return t
}
