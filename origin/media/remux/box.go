package remux

import "encoding/binary"

// boxHeader is the size of an empty box.
const boxHeader = 8

// The first field of a full box, to which its flags are added. Version 1 has times of 64 bits.
const (
	version0 = uint32(0)
	version1 = uint32(1 << 24)
)

// pieces are bytes that follow each other. Nesting boxes does not copy them, because the tables are large.
type pieces [][]byte

func (p pieces) size() (n int64) {
	for _, b := range p {
		n += int64(len(b))
	}
	return n
}

// from returns the rest of the piece at an offset, nil after the end.
func (p pieces) from(offset int64) []byte {
	for _, b := range p {
		if offset < int64(len(b)) {
			return b[offset:]
		}
		offset -= int64(len(b))
	}
	return nil
}

func box(kind string, content ...pieces) pieces {
	var all pieces
	for _, p := range content {
		all = append(all, p...)
	}
	return append(fields(uint32(boxHeader+all.size()), kind), all...)
}

// table returns a box that counts its entries.
func table(kind string, entries []byte, entryBytes int) pieces {
	return box(kind, fields(version0, uint32(len(entries)/entryBytes)), pieces{entries})
}

// fields writes strings as they are, and values of a fixed size in big-endian order.
func fields(values ...any) pieces { return pieces{appendFields(nil, values...)} }

func appendFields(b []byte, values ...any) []byte {
	for _, v := range values {
		if text, ok := v.(string); ok {
			v = []byte(text)
		}
		var err error
		if b, err = binary.Append(b, binary.BigEndian, v); err != nil {
			panic(err) // a type without a fixed size
		}
	}
	return b
}

func zeros(n int) []byte { return make([]byte, n) }
