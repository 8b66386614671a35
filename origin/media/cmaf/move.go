package cmaf

import (
	"bytes"
	"encoding/binary"

	"github.com/streamgate/streamgate/internal/fault"
)

// Move returns a copy of a media segment with another sequence number, whose first sample is decoded at start.
func Move(segment []byte, number uint32, start uint64) ([]byte, error) {
	out := bytes.Clone(segment)
	m := mover{number: number, start: start}
	err := each(out, m.box)
	if err == nil && !m.moved {
		err = corrupt("the segment has no decode time")
	}
	return out, fault.Wrap("origin/media/cmaf.Move", err)
}

type mover struct {
	number uint32
	start  uint64
	moved  bool
}

// box overwrites times and sequence number, wherever they are.
func (m *mover) box(kind string, body []byte) error {
	switch kind {
	case "moof", "traf":
		return each(body, m.box)
	case "mfhd":
		return put(kind, body, 4, 4, uint64(m.number))
	case "tfdt":
		if m.moved {
			return corrupt("more than one fragment to move")
		}
		m.moved = true
		return m.time(kind, body, 4)
	case "sidx": // the time follows track and timescale
		return m.time(kind, body, 12)
	}
	return nil
}

// time writes the start into a time field, which has 8 bytes in version 1 of a box.
func (m *mover) time(kind string, body []byte, at int) error {
	if len(body) > 0 && body[0] == 1 {
		return put(kind, body, at, 8, m.start)
	}
	if m.start > 1<<32-1 {
		return corrupt("time %[2]d does not fit into box %[1]q", kind, m.start)
	}
	return put(kind, body, at, 4, m.start)
}

func put(kind string, body []byte, at, size int, v uint64) error {
	if len(body) < at+size {
		return corrupt("box %q is too short", kind)
	}
	if size == 8 {
		binary.BigEndian.PutUint64(body[at:], v)
	} else {
		binary.BigEndian.PutUint32(body[at:], uint32(v))
	}
	return nil
}
