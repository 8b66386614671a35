package rpc

import (
	"encoding/binary"
	"math/bits"
	"slices"

	"github.com/ethereum/go-ethereum/common/hexutil"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
)

// Bloom is a header's logsBloom: it tells which contracts have no log in the block.
type Bloom [256]byte

// UnmarshalText decodes the hex that providers send.
func (b *Bloom) UnmarshalText(text []byte) error {
	return hexutil.UnmarshalFixedText("bloom", text, b[:])
}

// MayContain reports whether a contract may have a log in the block. False is certain if the
// chain's blooms are reliable.
func (b *Bloom) MayContain(contract model.Address) bool { return b.has(contract[:]) }

// has reports whether the bloom matches an entry: a log's address or topic.
func (b *Bloom) has(entry []byte) bool {
	h := evm.Keccak256(entry)
	for i := 0; i < 6; i += 2 { // yellow paper, 4.3.1: three bits of 2,048
		bit := binary.BigEndian.Uint16(h[i:]) & 2047
		if b[len(b)-1-int(bit/8)]&(1<<(bit%8)) == 0 {
			return false
		}
	}
	return true
}

// maxFalsePositive is the highest chance of a false positive at which a bloom counts as evidence.
const maxFalsePositive = 1.0 / 8

// impliesLogs reports whether the block almost certainly has logs that match a filter. It is false
// without a bloom, and for a bloom so full that it matches nearly anything.
func (b *Bloom) impliesLogs(f Filter) bool {
	if b == nil {
		return false
	}
	set := 0
	for _, v := range b {
		set += bits.OnesCount8(v)
	}
	if full := float64(set) / float64(8*len(b)); float64(len(f.Contracts))*full*full*full > maxFalsePositive {
		return false
	}
	topic := len(f.Topics) == 0 || slices.ContainsFunc(f.Topics, func(t model.Hash) bool { return b.has(t[:]) })
	return topic && slices.ContainsFunc(f.Contracts, b.MayContain)
}
