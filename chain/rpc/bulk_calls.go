package rpc

import (
	"encoding/binary"
	"encoding/hex"
	"slices"
	"time"

	"github.com/ethereum/go-ethereum/common/hexutil"
)

// Multicall3 gives each call whatever gas is left, so calls of different contracts do not share
// one. Bulk calls use our own EVM code instead, run as a contract creation: each call gets as much
// gas as it would alone, or is left out and repeated.

const (
	// maxBulkData is the longest data of a bulk call. It keeps the code of a full request below
	// maxInitCode.
	maxBulkData = 170
	// bulkOverheadGas is the gas that must be left before each call, plus some for the code
	// itself.
	bulkOverheadGas = 8_000_000
	// bulkRetryAfter is the time after which a provider that did not run the code is tried again.
	bulkRetryAfter = time.Hour
)

// bulkCode makes the calls that are appended to it, each as 20 bytes of address, 2 of length and
// the data. For each it returns a word with the outcome (0 reverted, 1 done, more if the result
// was too long) and the result's length, then the result. It stops when the gas does not suffice
// for another call and the results, or when the results exceed the size limit of a contract's code.
// Like code, they cost 200 gas per byte, or 1,530 on chains with EIP-8037. The price of a new
// account shows which applies.
const bulkCode = "5a60008080f0505a9003" + // measure the gas of an empty CREATE
	"617d009003620109a011610532026105fa03" + // price = 200 if that is 32,000 to 100,000, else 1,530
	"60b938038060b96000396000" + // copy the calls to memory: in = 0, out = their end
	"5b60b9380381101560ae57" + // until in is at their end,
	"63006c56605a1060ae57" + // or less than 7,100,000 gas is left,
	"60b93803820361042001830262200b20015a1060ae57" + // or less than 2,100,000 + price * (the results + 1,056),
	"60b9380382036159d81060ae57" + // or the results are longer than 23,000 bytes:
	"8051600060008260501c61ffff16846016018460601c621e8480fa" + // call with 2,000,000 gas
	"3d6104001080153d02919060011b17" + // omit a result of more than 1,024 bytes, and flag it
	"60101b81178452806000856020013e60200183019250" + // write its word and the result at out, and advance out
	"60501c61ffff1601601601602856" + // advance in to the next call; repeat
	"5b5060b9380380910390f3" // return the bytes between the calls' end and out

// allowBulk clears Bulk on calls that cannot be made in bulk.
func (c *Client) allowBulk(calls []Call) []Call {
	if !slices.ContainsFunc(calls, func(c Call) bool { return c.Bulk }) {
		return calls
	}
	calls = slices.Clone(calls)
	can := c.readMode != SingleCalls && c.limits.runsBulk()
	for i, one := range calls {
		calls[i].Bulk = one.Bulk && can && !one.needsOwnRequest() && len(one.Data) <= maxBulkData
	}
	return calls
}

// packBulk returns the code that makes the calls.
func packBulk(calls []Call) []byte {
	out, _ := hex.DecodeString(bulkCode) // a constant
	for _, c := range calls {
		out = append(out, c.To[:]...)
		out = binary.BigEndian.AppendUint16(out, uint16(len(c.Data)))
		out = append(out, c.Data...)
	}
	return out
}

// unpackBulk stores the results in out, and returns groups of calls to repeat.
func (c *Client) unpackBulk(calls []Call, s pendingCall, out []Result) (again [][]int) {
	var data []byte
	switch m := classifyError("eth_call", s.elem.Error); {
	case s.elem.Error == nil:
		data = *s.elem.Result.(*hexutil.Bytes)
	case m == classGasAboveCap && s.gas > minGas:
		c.limits.gasRejected(s.gas)
		return [][]int{s.calls}
	case m == classBehind || m == classPruned:
		setErrors(out, s.calls, s.elem.Error)
		return nil
	}
	rest, apart := s.calls, []int(nil)
	for len(rest) > 0 && len(data) >= word {
		outcome, size := data[word-3], int(binary.BigEndian.Uint16(data[word-2:]))
		if data = data[word:]; size > len(data) {
			break
		}
		out[rest[0]] = Result{Reverted: outcome == 0, Data: data[:size:size]}
		if outcome > 1 {
			apart = append(apart, rest[0])
		}
		rest, data = rest[1:], data[size:]
	}
	if len(rest) == len(s.calls) { // not one call was made
		c.limits.bulkRefused()
		rest, apart = nil, s.calls
	}
	if len(rest) > 0 {
		again = append(again, rest)
	}
	for _, i := range apart {
		calls[i].Bulk = false
	}
	for _, g := range groups(pick(calls, apart), true) {
		for k, i := range g {
			g[k] = apart[i]
		}
		again = append(again, g)
	}
	return again
}

func (l *Limits) bulkRefused() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.bulkRefusedAt = time.Now()
}

// runsBulk reports whether bulk calls may be tried: they have not failed lately.
func (l *Limits) runsBulk() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.bulkRefusedAt.IsZero() || time.Since(l.bulkRefusedAt) >= bulkRetryAfter
}
