package statistics

import (
	"crypto/sha256"
	"encoding/binary"
	"math"
	"math/bits"
)

// sketch estimates how many different values were added (HyperLogLog with 1,024 registers: 3 % off, and
// exact to one or two below a hundred). Nobody can tell from it whose wallets were added.
type sketch []byte

const registers = 1024

// add adds a value. Of is the video, so that sketches of different videos cannot be compared.
func (s sketch) add(of, value string) sketch {
	if len(s) != registers {
		s = make(sketch, registers)
	}
	sum := sha256.Sum256([]byte(of + "\x00" + value))
	at, rest := binary.BigEndian.Uint16(sum[:])%registers, binary.BigEndian.Uint64(sum[2:])
	s[at] = max(s[at], byte(bits.LeadingZeros64(rest)+1))
	return s
}

// join adds everything that was added to another sketch.
func (s sketch) join(o sketch) sketch {
	if len(o) != registers {
		return s
	}
	if len(s) != registers {
		s = make(sketch, registers)
	}
	for i := range s {
		s[i] = max(s[i], o[i])
	}
	return s
}

func (s sketch) count() int {
	if len(s) != registers {
		return 0
	}
	inverse, empty := 0.0, 0
	for _, r := range s {
		inverse += math.Ldexp(1, -int(r))
		if r == 0 {
			empty++
		}
	}
	n := 0.7213 / (1 + 1.079/registers) * registers * registers / inverse
	if n <= 2.5*registers && empty > 0 {
		n = registers * math.Log(float64(registers)/float64(empty))
	}
	return int(math.Round(n))
}
