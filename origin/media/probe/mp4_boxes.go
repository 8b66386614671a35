package probe

import (
	"encoding/binary"
	"io"
	"iter"
	"slices"
)

// maxBoxes is the limit of top-level boxes read from an MP4.
const maxBoxes = 64

// boxExtent is a box's position in a file and the size in its header.
type boxExtent struct{ at, size int64 }

// topBoxes returns the types and places of a file's top-level boxes. It ends at the first box that has no size (ISO/IEC
// 14496-12, 4.2) or cannot be read.
func topBoxes(f io.ReaderAt) iter.Seq2[string, boxExtent] {
	return func(yield func(string, boxExtent) bool) {
		var head [16]byte
		for at, n := int64(0), 0; n < maxBoxes; n++ {
			if _, err := f.ReadAt(head[:8], at); err != nil {
				return
			}
			size := int64(binary.BigEndian.Uint32(head[:]))
			if size == 1 {
				if _, err := f.ReadAt(head[8:], at+8); err != nil {
					return
				}
				size = int64(binary.BigEndian.Uint64(head[8:]))
			}
			if !yield(string(head[4:8]), boxExtent{at, size}) || size < 8 || at+size < at {
				return
			}
			at += size
		}
	}
}

// within visits the boxes at the end of a path of box types.
func within(box []byte, visit func(box []byte), path ...string) {
	if len(path) == 0 {
		visit(box)
		return
	}
	inside(box, 8, path[0], func(b []byte) { within(b, visit, path[1:]...) })
}

// inside visits the child boxes of one kind, or all if kind is empty. The header of the parent box
// has this many bytes.
func inside(box []byte, header int, kind string, visit func(box []byte)) {
	for b := box[min(header, len(box)):]; len(b) >= 8; {
		size := int64(binary.BigEndian.Uint32(b))
		if size < 8 || size > int64(len(b)) {
			return
		}
		if kind == "" || string(b[4:8]) == kind {
			visit(b[:size])
		}
		b = b[size:]
	}
}

// isMP4 reports whether a file begins like an MP4 or a MOV.
func isMP4(path string) bool {
	head, err := readStart(path)
	return err == nil && len(head) > 8 && slices.Contains([]string{"ftyp", "mdat", "moov", "wide", "free", "skip", "pnot"}, string(head[4:8]))
}
