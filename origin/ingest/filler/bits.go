package filler

import (
	mathbits "math/bits"

	"github.com/bluenviron/mediacommon/v2/pkg/bits"
	"github.com/bluenviron/mediacommon/v2/pkg/codecs/h264"
)

// bitWriter writes the fields of H.264 and AAC.
type bitWriter struct {
	bytes []byte
	n     int // of bits
}

func (w *bitWriter) put(value, width int) {
	for i := width - 1; i >= 0; i-- {
		if w.n%8 == 0 {
			w.bytes = append(w.bytes, 0)
		}
		w.bytes[w.n/8] |= byte(value>>i&1) << (7 - w.n%8)
		w.n++
	}
}

// unsigned writes an Exp-Golomb code (H.264, 9.1).
func (w *bitWriter) unsigned(value int) { w.put(value+1, 2*mathbits.Len(uint(value+1))-1) }

func (w *bitWriter) signed(value int) {
	if value > 0 {
		w.unsigned(2*value - 1)
	} else {
		w.unsigned(-2 * value)
	}
}

// unit returns what was written as a NAL unit, with emulation prevention (H.264, 7.4.1).
func (w *bitWriter) unit() (unit []byte) {
	zeros := 0
	for _, b := range w.bytes {
		if zeros == 2 && b <= 3 {
			unit = append(unit, 3)
			zeros = 0
		}
		unit = append(unit, b)
		zeros++
		if b != 0 {
			zeros = 0
		}
	}
	return unit
}

// bitReader reads the fields at the beginning of a NAL unit. Beyond its end, it returns 0 and sets failed.
type bitReader struct {
	bytes  []byte
	pos    int
	failed bool
}

func readUnit(unit []byte) *bitReader {
	const enough = 64 // bytes, for all the fields that are read
	return &bitReader{bytes: h264.EmulationPreventionRemove(unit[1:min(len(unit), enough)])}
}

func (r *bitReader) get(width int) int {
	value, err := bits.ReadBits(r.bytes, &r.pos, width)
	r.failed = r.failed || err != nil
	return int(value)
}

func (r *bitReader) flag() bool { return r.get(1) == 1 }

func (r *bitReader) unsigned() int {
	value, err := bits.ReadGolombUnsigned(r.bytes, &r.pos)
	r.failed = r.failed || err != nil
	return int(value)
}

func (r *bitReader) signed() int {
	value, err := bits.ReadGolombSigned(r.bytes, &r.pos)
	r.failed = r.failed || err != nil
	return int(value)
}
