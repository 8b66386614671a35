package filler

import (
	"time"

	"github.com/bluenviron/mediacommon/v2/pkg/codecs/h264"

	"github.com/streamgate/streamgate/origin/ingest/encoder"
)

// maxNumberBits is the longest frame_num and pic_order_cnt_lsb (H.264, 7.4.2.1.1).
const maxNumberBits = 16

// headers reads the headers of H.264, as far as a repeated picture needs them.
type headers struct {
	sps *h264.SPS
	pps map[int]pictureSet // by id
}

// pictureSet is a picture parameter set (7.3.2.2).
type pictureSet struct {
	id, quantiser                                       int
	cabac, bottomOrder, weighted, deblocking, redundant bool
}

// slice is the beginning of a slice header (7.3.3).
type slice struct {
	pps           pictureSet
	number, order int // frame_num, pic_order_cnt_lsb
	isReference   bool
	shownAt       time.Duration
}

// read notes the parameter sets of a picture, and returns its first slice.
func (h *headers) read(f encoder.Frame) (s slice, ok bool) {
	units, _ := encoder.Units(f.Data) // the encoder's connection has checked them
	for _, unit := range units {
		switch encoder.KindOf(unit) {
		case h264.NALUTypeSPS:
			h.readSPS(unit)
		case h264.NALUTypePPS:
			h.readPPS(unit)
		case h264.NALUTypeIDR, h264.NALUTypeNonIDR:
			s, ok = h.readSlice(unit)
			s.shownAt = f.ShownAt()
			return s, ok
		default:
		}
	}
	return s, false
}

func (h *headers) readSPS(unit []byte) {
	*h = headers{pps: map[int]pictureSet{}}
	var sps h264.SPS
	if sps.Unmarshal(unit) != nil || sps.SeparateColourPlaneFlag {
		return
	}
	const maxBlocks = 512 // a side; cropping can hide a huge picture from the limit on its size
	numbersFit := max(sps.Log2MaxFrameNumMinus4, sps.Log2MaxPicOrderCntLsbMinus4) <= maxNumberBits-4
	if numbersFit && max(sps.PicWidthInMbsMinus1, sps.PicHeightInMapUnitsMinus1) < maxBlocks {
		h.sps = &sps
	}
}

func (h *headers) readPPS(unit []byte) {
	const maxID = 255
	r := readUnit(unit)
	var p pictureSet
	p.id = r.unsigned()
	r.unsigned() // its SPS
	p.cabac = r.flag()
	p.bottomOrder = r.flag()
	hasSliceGroups := r.unsigned() > 0
	r.unsigned() // the lengths of both reference lists
	r.unsigned()
	p.weighted = r.flag()
	r.get(2) // the weights of B slices
	p.quantiser = 26 + r.signed()
	r.signed() // two more quantisers
	r.signed()
	p.deblocking = r.flag()
	r.flag() // constrained intra prediction
	p.redundant = r.flag()
	if h.sps != nil && !r.failed && !hasSliceGroups && p.id <= maxID {
		h.pps[p.id] = p
	}
}

func (h *headers) readSlice(unit []byte) (s slice, ok bool) {
	r := readUnit(unit)
	r.unsigned() // the first macroblock
	r.unsigned() // the slice's type
	s.pps, ok = h.pps[r.unsigned()]
	if !ok {
		return s, false
	}
	s.isReference = unit[0]>>5&3 != 0
	s.number = r.get(h.numberBits())
	if isField := !h.sps.FrameMbsOnlyFlag && r.flag(); isField {
		r.flag() // which one
	}
	if encoder.KindOf(unit) == h264.NALUTypeIDR {
		r.unsigned() // its id
	}
	if h.sps.PicOrderCntType == 0 {
		s.order = r.get(h.orderBits())
	}
	return s, !r.failed
}

func (h *headers) numberBits() int { return int(h.sps.Log2MaxFrameNumMinus4) + 4 }
func (h *headers) orderBits() int  { return int(h.sps.Log2MaxPicOrderCntLsbMinus4) + 4 }

// numberAfter returns the frame_num of the pictures that follow a reference picture.
func (h *headers) numberAfter(reference slice) int {
	return (reference.number + 1) % (1 << h.numberBits())
}
