package rpc

import (
	"encoding/json"
	"fmt"
	"iter"

	"github.com/ethereum/go-ethereum/common/hexutil"
	"github.com/streamgate/streamgate/internal/model"
)

// Log is an event of a contract.
type Log struct {
	Address     model.Address
	Topics      []model.Hash
	Data        []byte
	BlockNumber uint64
	BlockHash   model.Hash
	Index       uint32 // in the block
}

// UnmarshalJSON decodes a log object. Pending and removed logs are refused: we never request
// them.
func (l *Log) UnmarshalJSON(b []byte) error {
	if quickly, ok := decodeLogFast(b); ok {
		*l = quickly
		return nil
	}
	return l.decodeSlow(b)
}

// decodeSlow decodes any valid log.
func (l *Log) decodeSlow(b []byte) error {
	var raw struct {
		Address *model.Address  `json:"address"`
		Topics  []model.Hash    `json:"topics"`
		Data    hexutil.Bytes   `json:"data"`
		Number  *hexutil.Uint64 `json:"blockNumber"`
		Hash    *model.Hash     `json:"blockHash"`
		Index   *hexutil.Uint64 `json:"logIndex"`
		Removed bool            `json:"removed"`
	}
	if err := json.Unmarshal(b, &raw); err != nil {
		return fmt.Errorf("log: %w", err)
	}
	if raw.Address == nil || raw.Number == nil || raw.Hash == nil || raw.Index == nil || raw.Removed {
		return fmt.Errorf("log is removed, or lacks its address, block or index")
	}
	if len(raw.Topics) > 4 || *raw.Index > 1<<32-1 {
		return fmt.Errorf("log %d with %d topics", *raw.Index, len(raw.Topics))
	}
	*l = Log{Address: *raw.Address, Topics: raw.Topics, Data: raw.Data, BlockNumber: uint64(*raw.Number), BlockHash: *raw.Hash, Index: uint32(*raw.Index)}
	return nil
}

// ByBlock yields ordered logs block by block. The headers have only a number and a hash.
func ByBlock(logs []Log) iter.Seq2[Header, []Log] {
	return func(yield func(Header, []Log) bool) {
		for rest := logs; len(rest) > 0; {
			h := Header{Number: rest[0].BlockNumber, Hash: rest[0].BlockHash}
			n := 1
			for n < len(rest) && rest[n].BlockNumber == h.Number && rest[n].BlockHash == h.Hash {
				n++
			}

			if !yield(h, rest[:n]) {
				return
			}
			rest = rest[n:]
		}
	}
}
