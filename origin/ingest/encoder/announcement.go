package encoder

import (
	"bytes"
	"encoding/binary"
	"math"
	"slices"
)

// Announcement is what an encoder's metadata says that it will send. It is only a hint.
type Announcement struct {
	Picture bool
	Sound   Sound // zero for none
}

// read searches onMetaData for its few fields, because an AMF parser would follow nested objects to any depth.
func (a *Announcement) read(metadata []byte) {
	if !bytes.Contains(metadata, []byte("onMetaData")) {
		return
	}
	*a = Announcement{Picture: bytes.Contains(metadata, []byte("videocodecid"))}
	rate := amfNumber(metadata, "audiosamplerate")
	if !slices.Contains([]float64{8000, 11025, 16000, 22050, 24000, 32000, 44100, 48000}, rate) {
		return
	}
	channels := 2
	if amfNumber(metadata, "audiochannels") == 1 || bytes.Contains(metadata, []byte("\x06stereo\x01\x00")) {
		channels = 1
	}
	a.Sound = AAC(int(rate), channels)
}

// amfNumber returns the number that follows a key, or 0.
func amfNumber(metadata []byte, key string) float64 {
	const numberMarker = "\x00"
	_, value, _ := bytes.Cut(metadata, []byte(key+numberMarker))
	if len(value) < 8 {
		return 0
	}
	return math.Float64frombits(binary.BigEndian.Uint64(value))
}
