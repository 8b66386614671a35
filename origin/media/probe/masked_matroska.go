package probe

import (
	"bytes"
	"encoding/binary"
	"io"
	"math/bits"
	"os"
)

// The Matroska elements (RFC 9559, 5.1) that lead to a track's codec.
const (
	ebmlHead    = 0x1a45dfa3
	segmentID   = 0x18538067
	tracksID    = 0x1654ae6b
	trackID     = 0xae
	trackTypeID = 0x83
	codecID     = 0x86
)

// isMatroska reports whether a file begins like Matroska or WebM.
func isMatroska(path string) bool {
	head, err := readStart(path)
	return err == nil && len(head) > 4 && binary.BigEndian.Uint32(head) == ebmlHead
}

// sketchMatroska writes the head of a Matroska file, which lists its tracks. Hidden tracks get an unknown codec. Their
// real type and codec go into hidden.
func sketchMatroska(from, to string, hidden map[int]*stream) error {
	in, err := os.Open(from)
	if err != nil {
		return err
	}
	defer in.Close()
	head, err := io.ReadAll(io.LimitReader(in, headBytes))
	if err != nil {
		return err
	}
	n, done := 0, 0
	elements(head, segmentID, func(segment []byte) {
		elements(segment, tracksID, func(tracks []byte) {
			elements(tracks, trackID, func(track []byte) {
				kind := ""
				elements(track, trackTypeID, func(b []byte) {
					if len(b) > 0 {
						kind = map[byte]string{1: "video", 2: "audio", 17: "subtitle", 33: "data"}[b[len(b)-1]]
					}
				})
				if kind == "" {
					return // ffmpeg does not number tracks of other types
				}
				if was := hidden[n]; was != nil {
					elements(track, codecID, func(b []byte) {
						was.Type, was.Tag = kind, string(bytes.TrimRight(b, "\x00"))
						if len(b) > 1 { // the first letter stands for the track's type
							copy(b[1:], bytes.Repeat([]byte("-"), len(b)))
						}
						done++
					})
				}
				n++
			})
		})
	})
	if done != len(hidden) {
		return errIndex
	}
	return os.WriteFile(to, head, 0o600)
}

// elements visits the contents of the sibling elements with this id. An element that is cut off, or has no known size,
// extends to the end of b.
func elements(b []byte, kind uint32, visit func(body []byte)) {
	for len(b) > 0 {
		idLen := bits.LeadingZeros8(b[0]) + 1
		if idLen > 4 || len(b) <= idLen {
			return
		}
		id := uint32(0)
		for _, c := range b[:idLen] {
			id = id<<8 | uint32(c)
		}
		b = b[idLen:]
		sizeLen := bits.LeadingZeros8(b[0]) + 1
		if sizeLen > 8 || len(b) < sizeLen {
			return
		}
		size := uint64(b[0]) & (1<<(8-sizeLen) - 1)
		for _, c := range b[1:sizeLen] {
			size = size<<8 | uint64(c)
		}
		b = b[sizeLen:]
		end := int(min(size, uint64(len(b))))
		if id == kind {
			visit(b[:end])
		}
		b = b[end:]
	}
}
