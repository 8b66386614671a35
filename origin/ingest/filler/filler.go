package filler

import (
	"bytes"
	"encoding/hex"
	"slices"

	"github.com/streamgate/streamgate/origin/ingest/encoder"
)

// Kind says why a picture was made. The picture carries it, so that a recording can leave it out.
type Kind byte

// The kinds of pictures.
const (
	Sent   Kind = 0   // by the encoder
	Black  Kind = 'b' // there is no picture
	Repeat Kind = 'r' // it shows the previous picture again
	Still  Kind = 's' // the last picture, encoded anew, so that viewers can join during a pause
	Replay Kind = 'p' // a picture that was shown before, for decoders that need it as a reference
)

// markPrefix begins a SEI unit with unregistered user data (H.264, D.1.7): the unit's length and type, the payload's
// type and size, and our UUID.
const markPrefix = "\x00\x00\x00\x15\x06\x05\x11" + "streamgatefiller"

// Mark returns a picture as a filler.
func Mark(f encoder.Frame, kind Kind) encoder.Frame {
	const stopBit = 0x80
	f.Filler = true
	f.Data = slices.Concat([]byte(markPrefix), []byte{byte(kind), stopBit}, encoder.WithoutDelimiter(f.Data))
	return f
}

// KindOf returns the kind of a picture's data.
func KindOf(data []byte) Kind {
	rest, marked := bytes.CutPrefix(data, []byte(markPrefix))
	if !marked || len(rest) == 0 {
		return Sent
	}
	return Kind(rest[0])
}

// Two black key frames of 160x90 pixels, made with x264. Key frames in a row must differ in their idr_pic_id.
const (
	blackSPS = "6742c00adc28df93011000000300100000030080f12278"
	blackPPS = "68ce044b20"
	blackOne = "6588843f262800086fc9c9c9c9c9c9c9c9c9d75d75d75d75d75d75d75d75d75d75d75d75d75d75d75d75d75d75d75d75d75d75d75d" +
		"75d75e"
	blackTwo = "6588820fc98a00021bf2727272727272727275d75d75d75d75d75d75d75d75d75d75d75d75d75d75d75d75d75d75d75d75d75d75d7" +
		"5d75d780"
)

// BlackLoop returns black pictures that can be played again and again.
func BlackLoop() (loop []encoder.Frame) {
	unhex := func(text string) []byte {
		unit, _ := hex.DecodeString(text) // constants
		return unit
	}
	format := encoder.Format{Picture: encoder.Picture{SPS: string(unhex(blackSPS)), PPS: string(unhex(blackPPS)),
		Width: 160, Height: 90}}
	for _, slice := range []string{blackOne, blackTwo} {
		f := encoder.Frame{Format: format, Key: true}
		for _, unit := range []string{blackSPS, blackPPS, slice} {
			f.Data = encoder.AppendUnit(f.Data, unhex(unit))
		}
		loop = append(loop, Mark(f, Black))
	}
	return loop
}

// IsBlack reports whether a format is that of BlackLoop.
func IsBlack(p encoder.Picture) bool { return hex.EncodeToString([]byte(p.SPS)) == blackSPS }
