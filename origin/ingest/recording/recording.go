// Package recording joins the stored segments of a show into one MP4 file, which is transcoded like an upload.
//
// A show's takes can differ in their formats, but an MP4 track has only one. Pictures carry their own parameter sets,
// so they share a track. Each format of sound gets a track, which is silent while another plays. Fillers are left out.
package recording

import (
	"context"
	"encoding/binary"
	"io"
	"slices"
	"time"

	"github.com/bluenviron/mediacommon/v2/pkg/formats/fmp4"
	"github.com/bluenviron/mediacommon/v2/pkg/formats/mp4/codecs"
	"github.com/bluenviron/mediacommon/v2/pkg/seekablebuffer"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/ingest/filler"
	"github.com/streamgate/streamgate/origin/ingest/segmenter"
	"github.com/streamgate/streamgate/origin/media/pack"
	"github.com/streamgate/streamgate/origin/media/probe"
)

const op = "origin/ingest/recording.File"

// boxHeader is the size of an empty MP4 box.
const boxHeader = 8

// file reads the segments of a recording in order, and rewrites each.
type file struct {
	ctx      context.Context
	manifest *model.Manifest
	keys     pack.Keys
	blocks   pack.Blocks

	takes   []take
	typical *take // has the picture of most of the show; nil if it never had one
	sounds  []*soundTrack

	next        int           // segment
	at          time.Duration // when that begins
	take        int           // of the latest segment
	lastPicture filler.Kind
	rest        []byte
}

// File returns the source of a show's recording as one decrypted file. Free boxes pad each segment to an estimate, so
// that the size is known before the segments are read.
func File(ctx context.Context, m *model.Manifest, keys pack.Keys, blocks pack.Blocks) (size int64, r io.Reader, err error) {
	f := &file{ctx: ctx, manifest: m, keys: keys, blocks: blocks}
	if err := f.readTakes(); err != nil {
		return 0, nil, fault.Wrap(op, err)
	}
	f.typical = typicalTake(f.takes)
	if f.rest, err = f.header(); err != nil {
		return 0, nil, fault.Wrap(op, err)
	}
	size = int64(len(f.rest))
	for _, s := range f.segments() {
		size += f.room(s)
	}
	return size, f, nil
}

func (f *file) segments() []model.Segment { return f.manifest.Renditions[0].Segments }

// header writes the tracks, and a comment that tells the probe how to treat them.
func (f *file) header() ([]byte, error) {
	var init fmp4.Init
	var typicalAt time.Duration
	if f.typical != nil {
		picture := f.typical.format.Picture
		typicalAt = f.typical.start + f.typical.length/2
		init.Tracks = append(init.Tracks, &fmp4.InitTrack{ID: segmenter.PictureID, TimeScale: segmenter.PictureScale,
			Codec: &codecs.H264{SPS: []byte(picture.SPS), PPS: []byte(picture.PPS)}})
	}
	for _, t := range f.sounds {
		init.Tracks = append(init.Tracks,
			&fmp4.InitTrack{ID: t.id, TimeScale: uint32(t.scale), Codec: &codecs.MPEG4Audio{Config: t.format}})
	}
	var b seekablebuffer.Buffer
	if err := init.Marshal(&b); err != nil {
		return nil, err
	}
	header := b.Bytes()
	if f.typical != nil { // ffmpeg would take the shape of the first picture's pixels for all
		header = segmenter.WithPixelAspect(header, f.typical.format.Picture)
	}
	return withComment(header, probe.RecordingComment(typicalAt)), nil
}

// withComment adds a comment to a header that consists of the boxes ftyp and moov.
func withComment(header []byte, comment string) []byte {
	const undeterminedLanguage = "\x55\xc4"
	text := append(binary.BigEndian.AppendUint16(nil, uint16(len(comment))), undeterminedLanguage+comment...)
	ftypSize := binary.BigEndian.Uint32(header)
	moov := slices.Concat(header[ftypSize+boxHeader:], box("udta", box("\xa9cmt", text)))
	return slices.Concat(header[:ftypSize], box("moov", moov))
}

func box(kind string, content []byte) []byte {
	return slices.Concat(binary.BigEndian.AppendUint32(nil, uint32(boxHeader+len(content))), []byte(kind), content)
}

// room returns the size of a segment in the file.
func (f *file) room(s model.Segment) int64 {
	size := s.Size + boxHeader
	if len(f.sounds) == 1 { // a single track needs no silence
		return size
	}
	for _, t := range f.sounds {
		size += t.silenceBytes(s.Duration)
	}
	return size
}

func (f *file) Read(p []byte) (n int, err error) {
	if len(f.rest) == 0 && f.next == len(f.segments()) {
		return 0, io.EOF
	}
	if len(f.rest) == 0 {
		if f.rest, err = f.nextSegment(); err != nil {
			return 0, fault.Wrap(op, err)
		}
	}
	n = copy(p, f.rest)
	f.rest = f.rest[n:]
	return n, nil
}

func (f *file) nextSegment() ([]byte, error) {
	s := f.segments()[f.next]
	if s.Take != nil && f.next > 0 {
		f.take++
	}
	parts, err := f.parts(f.next)
	if err != nil {
		return nil, err
	}
	for _, part := range parts {
		f.rewrite(part)
	}
	parts = append(parts, f.silence(f.at+s.Duration))
	parts = slices.DeleteFunc(parts, func(p *fmp4.Part) bool { return len(p.Tracks) == 0 })
	var b seekablebuffer.Buffer
	if err := parts.Marshal(&b); err != nil {
		return nil, err
	}
	spare := f.room(s) - int64(len(b.Bytes())) - boxHeader
	if spare < 0 {
		return nil, fault.New(op, fault.Internal, "segment %d is %d bytes larger than estimated", f.next, -spare)
	}
	f.next++
	f.at += s.Duration
	return append(b.Bytes(), box("free", make([]byte, spare))...), nil
}

// parts reads a segment.
func (f *file) parts(n int) (parts fmp4.Parts, err error) {
	plain, err := pack.Decrypted(f.ctx, f.manifest, f.segments()[n], n, f.keys, f.blocks)
	if err != nil {
		return nil, err
	}
	if err := parts.Unmarshal(plain); err != nil {
		return nil, fault.New(op, fault.Corrupt, "segment %d of video %s: %v", n, f.manifest.Video, err)
	}
	return parts, nil
}

// rewrite removes the fillers from a part, and moves its sound to the track for its format.
func (f *file) rewrite(part *fmp4.Part) {
	for _, track := range part.Tracks {
		if track.ID == segmenter.PictureID {
			f.dropFillers(track)
		} else {
			f.takes[f.take].sound.adopt(track)
		}
	}
	part.Tracks = slices.DeleteFunc(part.Tracks, func(t *fmp4.PartTrack) bool { return len(t.Samples) == 0 })
}

// dropFillers keeps the encoder's pictures, and one black picture where a connection had none. Transcoding holds each
// picture until the next.
func (f *file) dropFillers(track *fmp4.PartTrack) {
	var kept []*fmp4.Sample
	for _, sample := range track.Samples {
		kind := filler.KindOf(sample.Payload)
		turnsBlack := kind == filler.Black && f.lastPicture != filler.Black && f.typical != nil
		f.lastPicture = kind
		switch {
		case kind == filler.Sent || turnsBlack:
			kept = append(kept, sample)
		case len(kept) > 0:
			kept[len(kept)-1].Duration += sample.Duration
		default:
			track.BaseTime += uint64(sample.Duration)
		}
	}
	track.Samples = kept
}
