package encoder

import (
	"fmt"
	"strings"
	"time"

	"github.com/bluenviron/mediacommon/v2/pkg/codecs/mpeg4audio"
)

// Format describes the tracks of a stream. A missing track is zero.
type Format struct {
	Picture Picture
	Sound   Sound
}

// Sound is the format of an AAC track.
type Sound = mpeg4audio.AudioSpecificConfig

// Picture is the format of an H.264 track.
type Picture struct {
	SPS, PPS      string
	Width, Height int
	PixelAspect   float64 // 0 for square pixels
	Interlaced    bool
	Unusual       bool // not 8 bits with 4:2:0, which is all that most devices decode
}

// DisplayWidth returns the width in square pixels.
func (p Picture) DisplayWidth() int {
	if p.PixelAspect == 0 {
		return p.Width
	}
	return max(2, int(float64(p.Width)*p.PixelAspect/2+0.5)*2)
}

// AAC returns the format of plain AAC-LC with up to six channels.
func AAC(sampleRate, channels int) Sound {
	s := Sound{Type: mpeg4audio.ObjectTypeAACLC, SampleRate: sampleRate, ChannelConfig: uint8(channels)}
	//lint:ignore SA1019 the parser sets it too, and formats are compared
	s.ChannelCount = channels
	return s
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
	Filler     bool          // the origin has made it, not the encoder
	At         time.Duration // when it is decoded
	Delay      time.Duration // until it is shown
	Data       []byte
}

// ShownAt returns the presentation time.
func (f Frame) ShownAt() time.Duration { return f.At + f.Delay }

// Findings are what a connection has sent that viewers do not get, or that some cannot play.
type Findings struct {
	DamagedFrames int
	FurtherTracks bool
	Captions      bool // CEA-608 or CEA-708, inside the pictures
	IntraRefresh  bool // instead of key frames
}
