package filler

// highestQuantiser starts CABAC closest to certainty that a macroblock is skipped. It does not affect the picture.
const highestQuantiser = 51

// skippedSlice writes a P slice that skips all macroblocks, and so copies its reference picture. It is no reference
// picture itself. All repeats in a row have the same picture order count, because the encoder has left only one free.
func (h *History) skippedSlice() []byte {
	var w bitWriter
	h.sliceHeader(&w)
	sps := h.headers.sps
	blocks := int(sps.PicWidthInMbsMinus1+1) * int(sps.PicHeightInMapUnitsMinus1+1)
	if !sps.FrameMbsOnlyFlag {
		blocks *= 2
	}
	if h.reference.pps.cabac {
		skipWithCABAC(&w, blocks, sps.MbAdaptiveFrameFieldFlag)
	} else {
		w.unsigned(blocks)
		w.put(1, 1) // the stop bit
	}
	return w.unit()
}

// sliceHeader follows H.264, 7.3.3.
func (h *History) sliceHeader(w *bitWriter) {
	const nonReferenceSlice, allP = 0x01, 5
	pps := h.reference.pps
	w.put(nonReferenceSlice, 8)
	w.unsigned(0) // the first macroblock
	w.unsigned(allP)
	w.unsigned(pps.id)
	w.put(h.headers.numberAfter(h.reference), h.headers.numberBits())
	if !h.headers.sps.FrameMbsOnlyFlag {
		w.put(0, 1) // a frame, not a field
	}
	h.pictureOrder(w)
	if pps.redundant {
		w.unsigned(0)
	}
	h.referenceList(w)
	if pps.weighted {
		h.defaultWeights(w)
	}
	if pps.cabac {
		w.unsigned(2) // cabac_init_idc
	}
	w.signed(highestQuantiser - pps.quantiser)
	if pps.deblocking {
		w.unsigned(1) // off
	}
}

func (h *History) pictureOrder(w *bitWriter) {
	switch sps := h.headers.sps; {
	case sps.PicOrderCntType == 0:
		w.put(h.newest.order+1, h.headers.orderBits())
	case sps.PicOrderCntType == 1 && !sps.DeltaPicOrderAlwaysZeroFlag:
		w.signed(0)
	default:
		return
	}
	if h.reference.pps.bottomOrder {
		w.signed(0)
	}
}

// referenceList names one picture. With B frames, the latest reference picture may not be the one that is shown last.
func (h *History) referenceList(w *bitWriter) {
	const subtract, end = 0, 3
	w.put(1, 1) // the list has a length of its own
	w.unsigned(0)
	further := (h.reference.number - h.copied.number) & (1<<h.headers.numberBits() - 1)
	if further == 0 {
		w.put(0, 1)
		return
	}
	w.put(1, 1)
	w.unsigned(subtract)
	w.unsigned(further)
	w.unsigned(end)
}

// defaultWeights follows 7.3.3.2.
func (h *History) defaultWeights(w *bitWriter) {
	const highProfile = 100
	sps := h.headers.sps
	planes := 2 // luma and chroma
	if sps.ProfileIdc >= highProfile && sps.ChromaFormatIdc == 0 {
		planes = 1
	}
	for range planes {
		w.unsigned(0) // the denominator
	}
	w.put(0, planes)
}

// unlikelyRanges are the rows 44 to 62 of table 9-44: the states of mb_skip_flag's context, from its initial one.
var unlikelyRanges = [][4]int{{14, 18, 21, 24}, {14, 17, 20, 23}, {13, 16, 19, 22}, {12, 15, 18, 21}, {12, 14, 17, 20},
	{11, 14, 16, 19}, {11, 13, 15, 18}, {10, 12, 15, 17}, {10, 12, 14, 16}, {9, 11, 13, 15}, {9, 11, 12, 14},
	{8, 10, 12, 14}, {8, 9, 11, 13}, {7, 9, 11, 12}, {7, 9, 10, 12}, {7, 8, 10, 11}, {6, 8, 9, 11}, {6, 7, 9, 10},
	{6, 7, 8, 9}}

// skipWithCABAC codes mb_skip_flag and end_of_slice_flag for each macroblock (9.3.4). All but the last are the likely
// symbol, which keeps the lower end of the interval at 0. So the coder writes zeros, and then the top of its range.
func skipWithCABAC(w *bitWriter, blocks int, inPairs bool) {
	for w.n%8 != 0 {
		w.put(1, 1)
	}
	width := 510
	narrow := func(by int) {
		for width -= by; width < 256; width *= 2 {
			w.put(0, 1)
		}
	}
	for n := range blocks {
		state := min(n, len(unlikelyRanges)-1)
		narrow(unlikelyRanges[state][width>>6&3])
		mayEnd := !inPairs || n%2 == 1
		if mayEnd && n < blocks-1 {
			narrow(2)
		}
	}
	w.put((width-2)|1, 9) // its last bit is the stop bit
}
