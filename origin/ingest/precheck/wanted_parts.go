package precheck

import (
	"encoding/binary"
	"errors"
	"io"
	"math"
	"slices"
)

// Sizes of the parts that clients are asked for.
const (
	// peekBytes are enough to recognize the format of a file, or the type of a box.
	peekBytes = 64 << 10
	// headBytes are enough for formats that list their tracks at the beginning.
	headBytes = 8 << 20
	// mediaBytes contain the first frames of an MP4.
	mediaBytes = 1 << 20
	// maxBytes is the limit for all parts together. Half of it is for an index: that of six hours
	// takes up some 40 MB.
	maxBytes = 96 << 20
	// maxBoxes is the limit of boxes in the search for an index.
	maxBoxes = 100
	// maxParts is the limit of parts in a request; wanted never lists as many.
	maxParts = maxBoxes + 10
)

// errHidden means that the index cannot be found before the upload.
var errHidden = errors.New("the index is too large, or too many boxes precede it")

// wanted returns the parts that are needed to check a file of size bytes. have are the parts
// received so far, which may show that more are needed.
func wanted(f io.ReaderAt, size int64, have ranges) (ranges, error) {
	first := ranges{}.with(size, 0, peekBytes)
	if !have.cover(first[0]) {
		return first, nil
	}
	start, err := readBox(f, size, 0)
	if err != nil {
		return nil, err
	}
	if start.caf && size > headBytes {
		return nil, errHidden // its packet table is last, at an unknown offset
	}
	if !slices.Contains(firstBoxes, start.kind) {
		return ranges{}.with(size, 0, headBytes), nil
	}
	want := first.with(size, 0, mediaBytes)
	for at, n := int64(0), 0; at < size; n++ {
		if n == maxBoxes {
			return nil, errHidden
		}
		here := ranges{}.with(size, at, peekBytes)[0]
		want = want.with(size, here.Offset, here.Length)
		if !have.cover(Range{at, min(maxHeader, size-at)}) {
			return want, nil
		}
		b, err := readBox(f, size, at)
		if err != nil {
			return nil, err
		}
		if b.kind == "moov" {
			if b.size > maxBytes/2 {
				return nil, errHidden
			}
			return want.with(size, at, b.size).with(size, at+b.size, mediaBytes), nil
		}
		if b.size == 0 || b.size > size-at {
			break // damaged or cut off, which the prober will report
		}
		at += b.size
	}
	return want, nil
}

// firstBoxes are the types of boxes with which an MP4 or MOV may begin.
var firstBoxes = []string{"ftyp", "moov", "mdat", "free", "skip", "wide", "pnot", "uuid", "udta", "junk"}

// maxHeader is the longest header of a box.
const maxHeader = 16

// box is a top-level box of an MP4 (ISO/IEC 14496-12, 4.2). Its size includes the header; 0 means an invalid size.
type box struct {
	kind string
	size int64
	caf  bool // not a box, but the start of a Core Audio Format file
}

func readBox(f io.ReaderAt, size, at int64) (box, error) {
	var h [maxHeader]byte
	n, err := f.ReadAt(h[:], at)
	if err != nil && err != io.EOF { //nolint:errorlint // io.ReaderAt promises io.EOF itself
		return box{}, err
	}
	if n < 8 {
		return box{}, nil
	}
	b := box{kind: string(h[4:8]), size: int64(binary.BigEndian.Uint32(h[:])), caf: string(h[:4]) == "caff"}
	least := int64(8)
	switch b.size {
	case 0: // extends to the end of the file
		b.size = size - at
	case 1:
		least = maxHeader
		b.size = int64(min(binary.BigEndian.Uint64(h[8:]), math.MaxInt64))
	}
	if b.size < least || n < int(least) {
		b.size = 0
	}
	return b, nil
}
