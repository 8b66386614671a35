// Package encoder receives frames from a creator's encoder, over RTMP. It parses no media before the stream key is
// accepted, and decodes none at all.
package encoder

import (
	"errors"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
)

// The types of FLV tags, which are also those of RTMP messages.
const (
	soundTag    = 8
	pictureTag  = 9
	metadataTag = 18
)

const (
	codecH264, codecAAC = 7, 10
	hasConfig, hasFrame = 0, 1
	// maxDamaged is how many tags in a row may be unreadable. More are a wrong format, not damage.
	maxDamaged = 100
)

// damage is the error for an unreadable tag. It names the content.
type damage string

func (d damage) Error() string { return "unreadable " + string(d) }

// tags turns the bodies of FLV tags into frames.
type tags struct {
	format    Format
	announced Announcement
	findings  Findings
	sets      []byte // all parameter sets, as in a frame
	needsKey  bool   // a key frame was damaged, so the frames after it cannot be decoded
	damaged   int    // tags since the latest good frame
}

// frame returns the frame in a tag. Its Data is empty if the tag has none, or a damaged one.
func (t *tags) frame(kind uint8, at time.Duration, body []byte) (f Frame, err error) {
	switch {
	case kind == soundTag && len(body) > 2:
		f, err = t.sound(body)
	case kind == pictureTag && len(body) > 5:
		f, err = t.picture(body)
	case kind == metadataTag:
		t.announced.read(body)
	}
	what, isDamaged := errors.AsType[damage](err)
	if isDamaged {
		return Frame{}, t.skip(what)
	}
	if len(f.Data) > 0 {
		t.damaged = 0
	}
	f.Format = t.format
	f.At = at
	return f, err
}

// skip counts a damaged tag.
func (t *tags) skip(what damage) error {
	t.findings.DamagedFrames++
	t.damaged++
	if t.damaged < maxDamaged {
		return nil
	}
	return fault.New("origin/ingest/encoder.frame", fault.Invalid,
		"the encoder sent an %v, and nothing playable: set it to H.264 and AAC", what)
}

func (t *tags) sound(body []byte) (Frame, error) {
	const enhanced = 9
	content, data := body[1], body[2:]
	switch codec := body[0] >> 4; codec {
	case codecAAC:
	case enhanced:
		tag, err := t.mainTrack(body, multitrackSound)
		if err != nil || tag.data == nil {
			return Frame{}, err
		}
		if tag.codec != "mp4a" {
			return Frame{}, unsupported("audio", codecNames[tag.codec], "AAC")
		}
		content, data = tag.content, tag.data
	default:
		names := map[byte]string{0: "PCM", 1: "ADPCM", 2: "MP3", 3: "PCM", 7: "G.711", 8: "G.711", 11: "Speex"}
		return Frame{}, unsupported("audio", names[codec], "AAC")
	}
	switch {
	case content == hasConfig:
		return Frame{}, t.configureSound(data)
	case content != hasFrame:
		return Frame{}, nil
	case !t.format.HasSound():
		return Frame{}, damage("AAC frame without its configuration")
	}
	return Frame{Sound: true, Key: true, Data: data}, nil
}

// configureSound reads an AudioSpecificConfig (ISO 14496-3, 1.6.2.1).
func (t *tags) configureSound(config []byte) error {
	var c Sound
	err := c.Unmarshal(config)
	// Main, SSR, LTP, LD, and the escape code of ELD and xHE-AAC.
	otherProfile := c.Type == 1 || c.Type == 3 || c.Type == 4 || c.Type == 23 || c.Type == 31
	switch {
	case otherProfile:
		return unsupported("audio", "AAC in this profile", "AAC-LC")
	case err != nil || c.SampleRate < 7350 || c.SampleRate > 96_000:
		return damage("AAC configuration")
	case c.ChannelConfig == 0: // a program config element, which ffmpeg writes for 5.1(side), and browsers do not play
		return fault.New("origin/ingest/encoder.frame", fault.Unsupported,
			"the sound has a channel layout that browsers cannot play: set the encoder to stereo (in ffmpeg: -ac 2)")
	}
	t.format.Sound = c
	return nil
}

func unsupported(track, codec, want string) error {
	return fault.New("origin/ingest/encoder.frame", fault.Unsupported,
		"the %s is not supported: set the encoder to %s", strings.TrimSpace(track+" codec "+codec), want)
}
