package encoder

import (
	"bytes"
	"encoding/binary"
	"slices"
	"time"

	"github.com/bluenviron/mediacommon/v2/pkg/bits"
	"github.com/bluenviron/mediacommon/v2/pkg/codecs/h264"
)

func (t *tags) picture(body []byte) (Frame, error) {
	const enhanced, keyFrame, command = 0x80, 1, 5
	kind, content, data := body[0]>>4&7, body[1], body[2:]
	switch codec := body[0] & 0x0f; {
	case kind == command:
		return Frame{}, nil
	case body[0]&enhanced != 0:
		tag, err := t.mainTrack(body, multitrackPicture)
		if err != nil || tag.data == nil {
			return Frame{}, err
		}
		if tag.codec != "avc1" {
			return Frame{}, unsupported("video", codecNames[tag.codec], "H.264")
		}
		content, data = tag.content, tag.data
		if content != hasFrame { // only that has a delay, as all legacy tags do
			data = append(make([]byte, 3), data...)
		}
	case codec != codecH264:
		return Frame{}, unsupported("video", map[byte]string{2: "FLV1", 4: "VP6", 12: "HEVC"}[codec], "H.264")
	}
	in := cursor{rest: data}
	delay := time.Duration(int32(in.number(3)<<8)>>8) * time.Millisecond
	if content == hasConfig {
		return Frame{}, t.configurePicture(in.rest)
	}
	if content != hasFrame && content != hasFrameWithoutDelay {
		return Frame{}, nil
	}
	f, err := t.accessUnit(Frame{Key: kind == keyFrame, Delay: delay, Data: in.rest})
	if err != nil && kind == keyFrame {
		t.needsKey = true
	}
	return f, err
}

// accessUnit checks a picture. It takes f.Key as the encoder's claim.
func (t *tags) accessUnit(f Frame) (Frame, error) {
	units, whole := Units(f.Data)
	if !whole {
		return Frame{}, damage("H.264 frame")
	}
	var sets [][]byte
	var slice []byte
	recovers := false
	for _, unit := range units {
		switch kind := KindOf(unit); {
		case kind == h264.NALUTypeSPS, kind == h264.NALUTypePPS && len(sets) > 0:
			sets = append(sets, unit)
		case kind == h264.NALUTypeIDR, kind == h264.NALUTypeNonIDR:
			slice = unit
		case kind == h264.NALUTypeSEI:
			recovers = t.readSEI(unit) || recovers
		}
	}
	if len(sets) > 0 {
		if err := t.use(sets); err != nil {
			return Frame{}, err
		}
	}
	if slice == nil {
		return Frame{}, nil
	}
	if !t.format.HasPicture() {
		return Frame{}, damage("H.264 frame without its configuration")
	}
	intra := isIntra(slice)
	if recovers && !intra {
		t.findings.IntraRefresh = true
	}
	f.Key = KindOf(slice) == h264.NALUTypeIDR || (f.Key && (intra || recovers))
	t.needsKey = t.needsKey && !f.Key
	if t.needsKey {
		return Frame{}, nil
	}
	if f.Key && len(sets) == 0 {
		f.Data = slices.Concat(t.sets, WithoutDelimiter(f.Data))
	}
	return f, nil
}

// Units splits the data of a picture into its NAL units, without empty ones. whole is false if it breaks off.
func Units(data []byte) (units [][]byte, whole bool) {
	for in := (cursor{rest: data}); len(in.rest) > 0; {
		unit := in.take(in.number(4))
		if in.short {
			return nil, false
		}
		if len(unit) > 0 {
			units = append(units, unit)
		}
	}
	return units, true
}

// AppendUnit adds a NAL unit to the data of a picture.
func AppendUnit(data, unit []byte) []byte {
	return append(binary.BigEndian.AppendUint32(data, uint32(len(unit))), unit...)
}

// KindOf returns the type of a NAL unit that is not empty.
func KindOf(unit []byte) h264.NALUType { return h264.NALUType(unit[0] & 0x1f) }

// WithoutDelimiter removes the access unit delimiter from the data of a picture, so that units can be put in front.
func WithoutDelimiter(data []byte) []byte {
	in := cursor{rest: data}
	first := in.take(in.number(4))
	if len(first) > 0 && KindOf(first) == h264.NALUTypeAccessUnitDelimiter {
		return in.rest
	}
	return data
}

// isIntra reports whether a slice is an I slice (H.264, 7.3.3).
func isIntra(slice []byte) bool {
	const iSlice = 2
	pos := 8
	_, _ = bits.ReadGolombUnsigned(slice, &pos) // the first macroblock; if it fails, the next does too
	kind, err := bits.ReadGolombUnsigned(slice, &pos)
	return err == nil && kind%5 == iSlice
}

// readSEI notes captions, and reports whether the unit marks a recovery point (H.264, 7.3.2.3).
func (t *tags) readSEI(unit []byte) (recovers bool) {
	const registeredData, recoveryPoint = 4, 6
	in := cursor{rest: h264.EmulationPreventionRemove(unit[1:])}
	number := func() (n int) {
		for part := 255; part == 255; n += part {
			part = in.number(1)
		}
		return n
	}
	for len(in.rest) > 1 {
		kind := number()
		payload := in.take(number())
		recovers = recovers || kind == recoveryPoint
		if kind == registeredData && hasCaptions(payload) {
			t.findings.Captions = true
		}
	}
	return recovers
}

// hasCaptions reports whether user data has captions (ATSC A/53, part 4). Broadcast encoders also send mere padding.
func hasCaptions(payload []byte) bool {
	const valid, parity = 0x04, 0x80
	data, found := bytes.CutPrefix(payload, []byte("\xb5\x00\x31GA94\x03"))
	if !found || len(data) < 2 {
		return false
	}
	for triple := range slices.Chunk(data[2:], 3) {
		if len(triple) == 3 && triple[0]&valid != 0 && (triple[1]|triple[2])&^parity != 0 {
			return true
		}
	}
	return false
}
