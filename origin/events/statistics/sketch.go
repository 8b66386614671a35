package statistics

import (
	"crypto/sha256"
	"encoding/binary"
	"math"
	"math/bits"
)

// sketch estimates how many different values were added (HyperLogLog with 1,024 registers: 3 % off, and
// exact to one or two below a hundred). Nobody can tell from it whose wallets were added.
//
// It has a byte for each register or, when compact, three bytes for each register that is set: its number and its value.
type sketch []byte

const (
	registers    = 1024
	compactEntry = 3
)

// sketchOf returns the compact sketch of one value. Only sketches with the same salt can be joined without counting a
// value twice.
func sketchOf(salt, value string) sketch {
	sum := sha256.Sum256([]byte(salt + "\x00" + value))
	at, rest := binary.BigEndian.Uint16(sum[:])%registers, binary.BigEndian.Uint64(sum[2:])
	return sketch{byte(at >> 8), byte(at), byte(bits.LeadingZeros64(rest) + 1)}
}

// join adds everything that was added to another sketch.
func (s sketch) join(o sketch) sketch {
	if len(o) == 0 {
		return s
	}
	s = s.expanded()
	if len(o) == registers {
		for i, r := range o {
			s[i] = max(s[i], r)
		}
		return s
	}
	for ; len(o) >= compactEntry; o = o[compactEntry:] {
		at := binary.BigEndian.Uint16(o) % registers
		s[at] = max(s[at], o[2])
	}
	return s
}

func (s sketch) expanded() sketch {
	if len(s) == registers {
		return s
	}
	return make(sketch, registers).join(s)
}

// compact returns the shorter of the two forms.
func (s sketch) compact() sketch {
	if len(s) != registers {
		return s
	}
	var out sketch
	for at, r := range s {
		if r == 0 {
			continue
		}
		if out = append(binary.BigEndian.AppendUint16(out, uint16(at)), r); len(out) > registers {
			return s
		}
	}
	return out
}

func (s sketch) count() int {
	if len(s) == 0 {
		return 0
	}
	var values [math.MaxUint8 + 1]int
	for _, r := range s.expanded() {
		values[r]++
	}
	inverse := 0.0
	for r, n := range values {
		if n > 0 {
			inverse += math.Ldexp(float64(n), -r)
		}
	}
	n := 0.7213 / (1 + 1.079/registers) * registers * registers / inverse
	if empty := values[0]; n <= 2.5*registers && empty > 0 {
		n = registers * math.Log(float64(registers)/float64(empty))
	}
	return int(math.Round(n))
}

// without returns what was added to s since it was equal to an earlier sketch.
func (s sketch) without(earlier sketch) sketch {
	out := sketch(nil).expanded().join(s)
	for i, r := range earlier.expanded() {
		if out[i] <= r {
			out[i] = 0
		}
	}
	return out
}
