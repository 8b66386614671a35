package rpc

import (
	"context"
	"encoding/binary"
	"time"

	"github.com/ethereum/go-ethereum/common/hexutil"
	gethrpc "github.com/ethereum/go-ethereum/rpc"

	"github.com/streamgate/streamgate/internal/model"
)

const (
	// callGas is the gas limit of one read. Honest contracts use 3,000 to 300,000, or up to a
	// million if they scan for the owner.
	callGas = 1_000_000
	// maxGas is below what nodes allow per call; minGas is enough for the simplest call.
	maxGas = 40_000_000
	minGas = 100_000
	// feeLifetime is how long a measured data fee is used. The fee may fall, and calls would then
	// get more gas than intended.
	feeLifetime = 10 * time.Minute
	// txOverheadBytes is about the size of a transaction without its data.
	txOverheadBytes = 150
	// minDataFee is the smallest difference that counts as a data fee.
	minDataFee = 1_000
	// maxInitCode is the longest code of a contract creation (EIP-3860).
	maxInitCode = 49_152
)

// gasLimits learns how much of a call's gas is deducted before its code runs. Arbitrum and similar
// chains deduct the cost of posting the call's data on L1, which is most of the gas when L1 is
// expensive. It is pure.
type gasLimits struct {
	dataFee    uint64 // gas for dataBytes of data, beyond what every chain charges
	dataBytes  int
	block      model.Hash // where it was measured
	measuredAt time.Time
	cap        uint64 // the provider's limit per call; 0 means maxGas
}

// limit returns the gas limit of a call whose code may use `want`. Shorter data may cost the same
// fee, and the fee varies a little from block to block.
func (g gasLimits) limit(want uint64, bytes int, now time.Time) uint64 {
	most, fee := uint64(maxGas), g.dataFee*5/4
	if g.cap > 0 {
		most = g.cap
	}
	if now.Sub(g.measuredAt) >= feeLifetime {
		fee = 0
	}
	if bytes > g.dataBytes {
		fee = fee * uint64(bytes+txOverheadBytes) / uint64(g.dataBytes+txOverheadBytes)
	}
	return min(want+fee, most)
}

func (l *Limits) gasFor(want uint64, bytes int) uint64 {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.gasLimit.limit(want, bytes, time.Now())
}

// isFeeUnknown reports whether the data fee at a block has not been measured. Until it has, an
// out-of-gas error may not be the contract's fault.
func (l *Limits) isFeeUnknown(at model.Hash) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.gasLimit.block != at
}

func (l *Limits) feeMeasured(at model.Hash, fee uint64, bytes int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.gasLimit.dataFee, l.gasLimit.dataBytes, l.gasLimit.block, l.gasLimit.measuredAt = fee, bytes, at, time.Now()
}

// gasRejected records that the provider does not allow a call so much gas.
func (l *Limits) gasRejected(gas uint64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.gasLimit.cap = max(gas/2, minGas)
}

// gasLeftCode is EVM code that returns the gas that it was left with, plus the price of its own
// account. It measures that price, because EIP-8037 raises it from 32,000 to 195,600.
var gasLeftCode = [...]byte{
	0x5a,                               // GAS
	0x60, 0x00, 0x80, 0x80, 0xf0, 0x50, // CREATE an empty contract
	0x5a, 0x81, 0x03, 0x01, // add the gas that this took
	0x60, 0x00, 0x52, 0x60, 0x20, 0x60, 0x00, 0xf3, // MSTORE at 0, RETURN 32 bytes
}

// measureGas measures the data fee of a call: gasLeftCode runs in its place, followed by the same
// data.
func (c *Client) measureGas(ctx context.Context, s pendingCall) error {
	data := s.call.Data
	code := append(gasLeftCode[:], data[:min(len(data), maxInitCode-len(gasLeftCode))]...)
	gas, refused := uint64(callGas), classifyError("eth_call", s.elem.Error) == classDataUnaffordable
	if refused {
		gas = max(gas, s.gas)
	}
	for ; ; gas = min(4*gas, maxGas) {
		e := []gethrpc.BatchElem{ethCall(Call{Block: s.call.Block, Data: code}, gas)}
		if err := c.batch(ctx, e); err != nil {
			return err
		}
		fee := uint64(0) // without a measurement, assume no fee: the contract itself failed
		answer := *e[0].Result.(*hexutil.Bytes)
		switch m := classifyError("eth_call", e[0].Error); {
		case m == classDataUnaffordable || m == classOutOfGas:
			if refused = true; gas < maxGas {
				continue
			}
			fee = maxGas
		case m == classGasAboveCap:
			c.limits.gasRejected(gas)
			fee = maxGas
		case m == classBehind || m == classPruned:
			return e[0].Error
		case e[0].Error == nil && len(answer) == word:
			fee = gas - min(gas, binary.BigEndian.Uint64(answer[word-8:])+intrinsicGas(code))
			if fee < minDataFee {
				fee = 0
			}
			if refused && fee < gas/4 { // the chain charges the fee in a way that the code cannot measure
				fee = gas
			}
		}
		c.limits.feeMeasured(s.call.Block, fee, len(data))
		return nil
	}
}

// intrinsicGas returns the gas that every chain deducts from a contract creation before its code
// runs, without the price of the account (yellow paper, 6.2; EIP-2028, EIP-3860). EIP-2780 lowers
// it by 9,000, which is too little to matter for a data fee.
func intrinsicGas(code []byte) uint64 {
	gas := uint64(21_000 + 2*(padded(len(code))/word))
	for _, b := range code {
		if b == 0 {
			gas += 4
		} else {
			gas += 16
		}
	}
	return gas
}
