package filler

import "github.com/streamgate/streamgate/origin/ingest/encoder"

// The syntactic elements of AAC (ISO 14496-3, table 4.85).
const single, pair, subwoofer, endOfBlock = 0, 1, 3, 7

// elements lists those of each channel configuration (table 1.19).
var elements = [][]int{1: {single}, 2: {pair}, 3: {single, pair}, 4: {single, pair, single}, 5: {single, pair, pair},
	6: {single, pair, pair, subwoofer}, 7: {single, pair, pair, pair, subwoofer}}

// Silence returns a block of AAC without sound.
func Silence(format encoder.Sound) []byte {
	var w bitWriter
	channel := func() {
		w.put(140, 8) // a usual gain
		w.put(0, 11)  // a long window without any bands
		w.put(0, 3)   // no pulses, noise shaping or gain control
	}
	instances := map[int]int{}
	for _, element := range elements[format.ChannelConfig] {
		w.put(element, 3)
		w.put(instances[element], 4)
		instances[element]++
		if element == pair {
			w.put(0, 1) // no common window
			channel()
		}
		channel()
	}
	w.put(endOfBlock, 3)
	return w.bytes
}

// BlockSamples returns the length of a block.
func BlockSamples(format encoder.Sound) int64 {
	if format.FrameLengthFlag {
		return 960
	}
	return 1024
}
