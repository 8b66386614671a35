package cutter

import (
	"github.com/bluenviron/mediacommon/v2/pkg/formats/fmp4"
	"github.com/bluenviron/mediacommon/v2/pkg/formats/fmp4/seekablebuffer"
	"github.com/bluenviron/mediacommon/v2/pkg/formats/mp4/codecs"

	"github.com/streamgate/streamgate/internal/fault"
)

const (
	pictureID, soundID = 1, 2
	pictureRate        = 90_000
)

// Init writes the init segment that the piece needs.
func (p Piece) Init() ([]byte, error) {
	var init fmp4.Init
	if f := p.Format; f.HasPicture() {
		init.Tracks = append(init.Tracks, &fmp4.InitTrack{ID: pictureID, TimeScale: pictureRate,
			Codec: &codecs.H264{SPS: []byte(f.Picture.SPS), PPS: []byte(f.Picture.PPS)}})
	}
	if f := p.Format; f.HasSound() {
		init.Tracks = append(init.Tracks, &fmp4.InitTrack{ID: soundID, TimeScale: uint32(f.Sound.SampleRate),
			Codec: &codecs.MPEG4Audio{Config: f.Sound}})
	}
	var b seekablebuffer.Buffer
	err := init.Marshal(&b)
	return b.Bytes(), fault.As("origin/ingest/cutter.Init", fault.Unsupported, err)
}

// Fragment writes the piece as the movie fragment with this number.
func (p Piece) Fragment(number int) ([]byte, error) {
	part := fmp4.Part{SequenceNumber: uint32(number)}
	if len(p.Pictures) > 0 {
		t := &fmp4.PartTrack{ID: pictureID, BaseTime: uint64(ticks(p.Pictures[0].At, pictureRate))}
		for i, f := range p.Pictures {
			end := p.PicturesEnd
			if i+1 < len(p.Pictures) {
				end = p.Pictures[i+1].At
			}
			t.Samples = append(t.Samples, &fmp4.Sample{Duration: uint32(max(1, ticks(end-f.At, pictureRate))),
				PTSOffset: int32(ticks(f.Delay, pictureRate)), IsNonSyncSample: !f.Key, Payload: f.Data})
		}
		part.Tracks = append(part.Tracks, t)
	}
	if len(p.sound) > 0 {
		t := &fmp4.PartTrack{ID: soundID, BaseTime: uint64(p.sound[0].at)}
		for _, b := range p.sound {
			t.Samples = append(t.Samples, &fmp4.Sample{Duration: uint32(b.length), Payload: b.data})
		}
		part.Tracks = append(part.Tracks, t)
	}
	var b seekablebuffer.Buffer
	err := part.Marshal(&b)
	return b.Bytes(), fault.Wrap("origin/ingest/cutter.Fragment", err)
}
