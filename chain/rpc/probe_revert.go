package rpc

import (
	"context"
	"errors"
	"strconv"
	"strings"
	"time"

	"github.com/ethereum/go-ethereum/common/hexutil"
	gethrpc "github.com/ethereum/go-ethereum/rpc"
)

const (
	// maxUnknownErrors bounds how many of a provider's errors are remembered not to be reverts,
	// each for unknownErrorLifetime.
	maxUnknownErrors     = 64
	unknownErrorLifetime = time.Minute
	// maxPattern bounds the text by which errors are compared.
	maxPattern = 200
	// probeGas is the gas limit of a probe. It is a contract creation, which costs up to 260,000
	// under EIP-8037.
	probeGas = 1_000_000
)

// isUnknownRevert reports whether an unknown error of a read is a contract's revert. To find out,
// it makes the provider report a revert: the error is one if the same call fails in the same way
// again, code that returns normally succeeds, and code that reverts or runs INVALID gets the same
// error.
func (c *Client) isUnknownRevert(ctx context.Context, s pendingCall) bool {
	shape := errorPattern(s.elem.Error)
	if shape == "" || containsAny(strings.ToLower(shape), timeoutPhrases) || c.limits.isKnownFailure(shape) {
		return false
	}
	probe := func(code ...byte) gethrpc.BatchElem {
		return ethCall(Call{Block: s.call.Block, Data: code}, probeGas)
	}
	again := s.elem
	again.Error, again.Result = nil, new(hexutil.Bytes)
	e := []gethrpc.BatchElem{again, probe(gasLeftCode[:]...), probe(0x60, 0x00, 0x80, 0xfd), probe(0xfe)}
	if c.batch(ctx, e) != nil {
		return false
	}
	if e[1].Error == nil && errorPattern(e[0].Error) == shape && (errorPattern(e[2].Error) == shape || errorPattern(e[3].Error) == shape) {
		return true
	}
	c.limits.noteFailure(shape)
	return false
}

// errorPattern returns an error's code and its text without digits, which vary from call to call;
// empty if the provider did not return the error.
func errorPattern(err error) string {
	var answer gethrpc.Error
	if !errors.As(err, &answer) {
		return ""
	}
	text := strings.Map(func(r rune) rune {
		if r >= '0' && r <= '9' {
			return -1
		}
		return r
	}, answer.Error())
	return strconv.Itoa(answer.ErrorCode()) + " " + text[:min(len(text), maxPattern)]
}

func (l *Limits) isKnownFailure(shape string) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	at, ok := l.unknownErrors[shape]
	return ok && time.Since(at) < unknownErrorLifetime
}

func (l *Limits) noteFailure(shape string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.unknownErrors == nil || len(l.unknownErrors) >= maxUnknownErrors {
		l.unknownErrors = map[string]time.Time{}
	}
	l.unknownErrors[shape] = time.Now()
}
