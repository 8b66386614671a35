// Package encoder receives frames from a creator's encoder, over RTMP. It parses no media before the stream key is
// accepted, and decodes none at all.
package encoder

import (
	"encoding/binary"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/bluenviron/mediacommon/v2/pkg/codecs/h264"
	"github.com/bluenviron/mediacommon/v2/pkg/codecs/mpeg4audio"

	"github.com/streamgate/streamgate/internal/fault"
)

// Format describes the tracks of a stream. A missing track is zero.
type Format struct {
	Picture Picture
	Sound   mpeg4audio.AudioSpecificConfig
}

// Picture is the format of an H.264 track.
type Picture struct {
	SPS, PPS      string
	Width, Height int
	Unusual       bool // not 8 bits with 4:2:0, which is all that most devices decode
}

// HasPicture reports whether there is a video track.
func (f Format) HasPicture() bool { return f.Picture.SPS != "" && f.Picture.PPS != "" }

// HasSound reports whether there is an audio track.
func (f Format) HasSound() bool { return f.Sound.SampleRate > 0 }

// Codecs names the codecs as in RFC 6381.
func (f Format) Codecs() string {
	var all []string
	if f.HasPicture() {
		all = append(all, fmt.Sprintf("avc1.%x", f.Picture.SPS[1:4]))
	}
	if f.HasSound() {
		all = append(all, fmt.Sprintf("mp4a.40.%d", max(f.Sound.Type, f.Sound.ExtensionType)))
	}
	return strings.Join(all, ",")
}

// Frame is a picture, or a block of sound. Key frames include their parameter sets, so that players which read only
// the first init segment follow a change of resolution.
type Frame struct {
	Format     Format // as far as it is known
	Sound, Key bool
	At         time.Duration // when it is decoded
	Delay      time.Duration // until it is shown
	Data       []byte
}

// The types of FLV tags, which are also those of RTMP messages.
const (
	soundTag   = 8
	pictureTag = 9
)

const (
	codecH264, codecAAC  = 7, 10
	hasConfig, hasFrame  = 0, 1
	maxSide, maxSetBytes = 4096, 1024
)

// tags turns the bodies of FLV tags into frames.
type tags struct {
	format Format
	sets   []byte // all parameter sets, as in a frame
}

// frame returns the frame in a tag. Its Data is empty if the tag has none.
func (t *tags) frame(kind uint8, at time.Duration, body []byte) (f Frame, err error) {
	switch {
	case kind == soundTag && len(body) > 2:
		f, err = t.sound(body)
	case kind == pictureTag && len(body) > 5:
		f, err = t.picture(body)
	}
	f.Format, f.At = t.format, at
	return f, err
}

func (t *tags) sound(body []byte) (Frame, error) {
	if codec := body[0] >> 4; codec != codecAAC {
		names := map[byte]string{0: "PCM", 1: "ADPCM", 2: "MP3", 3: "PCM", 7: "G.711", 8: "G.711", 11: "Speex"}
		return Frame{}, unsupported("audio", names[codec], "AAC")
	}
	if body[1] == hasFrame && t.format.HasSound() {
		return Frame{Sound: true, Key: true, Data: body[2:]}, nil
	}
	var c mpeg4audio.AudioSpecificConfig
	if body[1] != hasConfig || c.Unmarshal(body[2:]) != nil || c.SampleRate < 7350 || c.SampleRate > 96_000 {
		return Frame{}, damaged("AAC configuration")
	}
	t.format.Sound = c
	return Frame{}, nil
}

func (t *tags) picture(body []byte) (Frame, error) {
	switch codec := body[0] & 0x0f; {
	case body[0]&0x80 != 0: // Enhanced RTMP
		names := map[string]string{"hvc1": "HEVC", "av01": "AV1", "vp09": "VP9"}
		return Frame{}, unsupported("video", names[string(body[1:5])], "H.264")
	case codec != codecH264:
		return Frame{}, unsupported("video", map[byte]string{2: "FLV1", 4: "VP6", 12: "HEVC"}[codec], "H.264")
	case body[1] == hasConfig:
		return Frame{}, t.configure(body[5:])
	case body[1] != hasFrame:
		return Frame{}, nil
	}
	f := Frame{Key: body[0]>>4 == 1, Data: body[5:]}
	f.Delay = time.Duration(int32(binary.BigEndian.Uint32(body[1:])<<8)>>8) * time.Millisecond
	var sets [][]byte
	shows, delimiter := false, 0
	for rest := f.Data; len(rest) > 0; {
		if len(rest) < 4 || uint64(binary.BigEndian.Uint32(rest)) > uint64(len(rest)-4) {
			return Frame{}, damaged("H.264 frame")
		}
		unit, first := rest[4:4+binary.BigEndian.Uint32(rest)], len(rest) == len(f.Data)
		if rest = rest[4+len(unit):]; len(unit) == 0 {
			continue
		}
		switch kind := h264.NALUType(unit[0] & 0x1f); {
		case kind == h264.NALUTypeSPS, kind == h264.NALUTypePPS && len(sets) > 0:
			sets = append(sets, unit)
		case kind == h264.NALUTypeIDR, kind == h264.NALUTypeNonIDR:
			shows, f.Key = true, f.Key || kind == h264.NALUTypeIDR
		case kind == h264.NALUTypeAccessUnitDelimiter && first:
			delimiter = 4 + len(unit)
		}
	}
	if len(sets) > 0 {
		if err := t.use(sets); err != nil {
			return Frame{}, err
		}
	} else if f.Key {
		f.Data = slices.Concat(t.sets, f.Data[delimiter:])
	}
	if !shows || !t.format.HasPicture() {
		return Frame{}, nil
	}
	return f, nil
}

// configure reads an AVCDecoderConfigurationRecord (ISO 14496-15, 5.3.3.1).
func (t *tags) configure(record []byte) error {
	if len(record) < 5 || record[4]&3 != 3 { // lengths of four bytes
		return damaged("H.264 configuration")
	}
	var sets [][]byte
	rest := record[5:]
	for _, mask := range []byte{0x1f, 0xff} { // SPS, then PPS
		if len(rest) == 0 {
			return damaged("H.264 configuration")
		}
		count := rest[0] & mask
		rest = rest[1:]
		for range count {
			if len(rest) < 2 || int(binary.BigEndian.Uint16(rest)) > len(rest)-2 {
				return damaged("H.264 configuration")
			}
			end := 2 + int(binary.BigEndian.Uint16(rest))
			sets, rest = append(sets, rest[2:end]), rest[end:]
		}
	}
	return t.use(sets)
}

// use makes these parameter sets the current ones.
func (t *tags) use(sets [][]byte) error {
	t.sets = nil
	p := &t.format.Picture
	for _, set := range sets {
		if len(set) == 0 || len(t.sets)+len(set) > maxSetBytes {
			return damaged("H.264 configuration")
		}
		t.sets = append(binary.BigEndian.AppendUint32(t.sets, uint32(len(set))), set...)
		if h264.NALUType(set[0]&0x1f) == h264.NALUTypePPS {
			p.PPS = string(set)
			continue
		}
		var sps h264.SPS
		if len(set) < 4 || sps.Unmarshal(set) != nil || min(sps.Width(), sps.Height()) < 2 {
			return damaged("H.264 configuration")
		}
		if max(sps.Width(), sps.Height()) > maxSide {
			return fault.New("origin/ingest/encoder.use", fault.TooLarge,
				"the picture has %dx%d pixels, and the limit is %d a side", sps.Width(), sps.Height(), maxSide)
		}
		p.SPS, p.Width, p.Height = string(set), sps.Width(), sps.Height()
		p.Unusual = sps.ChromaFormatIdc > 1 || sps.BitDepthLumaMinus8 > 0
	}
	return nil
}

func unsupported(track, codec, want string) error {
	return fault.New("origin/ingest/encoder.frame", fault.Unsupported,
		"the %s is not supported: set the encoder to %s", strings.TrimSpace(track+" codec "+codec), want)
}

func damaged(what string) error {
	return fault.New("origin/ingest/encoder.frame", fault.Invalid, "the encoder sent an unreadable %s", what)
}
