package encoder_test

import (
	"bytes"
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/bluenviron/gortmplib/pkg/amf0"

	"github.com/streamgate/streamgate/origin/ingest/encoder"
)

const (
	idr, predicted = "\x65\x88", "\x41\x9a"
	intra          = "\x41\x88" // but no IDR
	recoveryPoint  = "\x06\x06\x01\xc4\x80"
	stereo         = "\x12\x10"
)

// record is the configuration of the test picture.
var record = string(picture.FLVStart()[13+11+5 : len(picture.FLVStart())-4])

func units(all ...string) (data string) {
	for _, unit := range all {
		data = string(encoder.AppendUnit([]byte(data), []byte(unit)))
	}
	return data
}

func keyTag(data string) []byte   { return message(9, "\x17\x01\x00\x00\x00"+data) }
func interTag(data string) []byte { return message(9, "\x27\x01\x00\x00\x00"+data) }

func caption(pair string) string {
	return "\x06\x04\x0e\xb5\x00\x31GA94\x03\x41\xff\xfc" + pair + "\xff\x80"
}

// receive returns a letter for each frame: K for a key frame, P for another picture, S for sound.
func receive(t *testing.T, messages ...[]byte) (c *encoder.Conn, frames string, err error) {
	t.Helper()
	c, err = encoder.Greet(connect(append(publish("live", "k"), slices.Concat(messages...)...)))
	if err != nil || c.Accept() != nil {
		t.Fatal(err)
	}
	for {
		f, err := c.Next()
		switch {
		case err != nil:
			return c, frames, err
		case f.Sound:
			frames += "S"
		case f.Key:
			frames += "K"
		default:
			frames += "P"
		}
	}
}

func TestOddStreamsKeepTheirConnection(t *testing.T) {
	configured := slices.Concat(message(9, "\x17\x00\x00\x00\x00"+record), message(8, "\xaf\x00"+stereo))
	key, next, sound := keyTag(units(idr)), interTag(units(predicted)), message(8, "\xaf\x01\x21")
	broken := units(predicted, "rest")[:10]
	for name, c := range map[string]struct {
		sent   [][]byte
		frames string
		found  encoder.Findings
	}{
		"a damaged frame":     {[][]byte{key, interTag(broken), next}, "KP", encoder.Findings{DamagedFrames: 1}},
		"a damaged key frame": {[][]byte{key, keyTag(broken), next, sound, key}, "KSK", encoder.Findings{DamagedFrames: 1}},
		"damaged configurations": {[][]byte{message(9, "\x17\x00\x00\x00\x00\x01\x42"), message(8, "\xaf\x00\x16"), key, sound},
			"KS", encoder.Findings{DamagedFrames: 2}},
		"empty and many units":  {[][]byte{keyTag(units("", idr) + strings.Repeat(units(idr), 40))}, "K", encoder.Findings{}},
		"all flagged as keys":   {[][]byte{key, keyTag(units(predicted))}, "KP", encoder.Findings{}},
		"an open GOP":           {[][]byte{key, keyTag(units(recoveryPoint, intra))}, "KK", encoder.Findings{}},
		"intra refresh":         {[][]byte{key, keyTag(units(recoveryPoint, predicted))}, "KK", encoder.Findings{IntraRefresh: true}},
		"captions":              {[][]byte{keyTag(units(caption("\xc8\x45"), idr))}, "K", encoder.Findings{Captions: true}},
		"padding for captions":  {[][]byte{keyTag(units(caption("\x80\x80"), idr))}, "K", encoder.Findings{}},
		"a second sound track":  {[][]byte{sound, message(8, "\x95\x01mp4a\x01\x21")}, "S", encoder.Findings{FurtherTracks: true}},
		"a second track's HEVC": {[][]byte{key, message(9, "\x96\x03hvc1\x01"+units(idr))}, "K", encoder.Findings{FurtherTracks: true}},
		"two tracks in one tag": {[][]byte{message(8, "\x95\x11mp4a\x01\x00\x00\x01\x21\x00\x00\x00\x01\x21")},
			"S", encoder.Findings{FurtherTracks: true}},
		"enhanced tags": {[][]byte{message(9, "\x90avc1"+record), message(9, "\x91avc1\x00\x00\x00"+units(idr)),
			message(9, "\xa3avc1"+units(predicted)), message(9, "\xa7\x02\x00\x00\x01\x03avc1"+units(predicted)),
			message(8, "\x90mp4a"+stereo), message(8, "\x94mp4a\x00\x02"), message(8, "\x91mp4a\x21")}, "KPPS", encoder.Findings{}},
	} {
		conn, frames, err := receive(t, configured, slices.Concat(c.sent...))
		if !errors.Is(err, encoder.ErrGone) || frames != c.frames || conn.Findings() != c.found {
			t.Errorf("%s: %s, %+v, %v", name, frames, conn.Findings(), err)
		}
	}
}

func TestNothingButDamageIsRefused(t *testing.T) {
	_, _, err := receive(t, bytes.Repeat(keyTag("\x00\x00\x01\x65\x88"), 100))
	if !strings.Contains(err.Error(), "unreadable H.264 frame, and nothing playable: set it to H.264 and AAC") {
		t.Error(err)
	}
}

func TestMetadataAnnouncesTracks(t *testing.T) {
	for want, fields := range map[encoder.Announcement]amf0.ECMAArray{
		{Picture: true}:                               {{Key: "videocodecid", Value: 7.0}, {Key: "audiosamplerate", Value: 1e9}},
		{Sound: encoder.AAC(44100, 1)}:                {{Key: "audiosamplerate", Value: 44100.0}, {Key: "stereo", Value: false}},
		{Picture: true, Sound: encoder.AAC(48000, 2)}: {{Key: "videocodecid", Value: "avc1"}, {Key: "audiosamplerate", Value: 48000.0}},
	} {
		metadata, _ := amf0.Data{"@setDataFrame", "onMetaData", fields}.Marshal()
		if c, _, _ := receive(t, message(18, string(metadata))); c.Announced() != want {
			t.Errorf("got %+v, want %+v", c.Announced(), want)
		}
	}
}
