package sig

import (
	"encoding/binary"

	"github.com/ethereum/go-ethereum/common"

	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// resultBytes is the length of the validator's result: its verdict, and the gas that the check
// used.
const resultBytes = 5

// ValidatorCall returns the creation code that checks a signature by the account's contract
// (contracts/src/Validator.sol). Run it by an eth_call without a recipient; it deploys nothing.
func ValidatorCall(v model.Voucher) ([]byte, error) {
	return validatorCall(bindings.ValidatorMetaData.Bin, v)
}

// LargeValidatorCall is ValidatorCall with more gas for the factory on chains with EIP-8037
// (contracts/src/LargeValidator.sol).
func LargeValidatorCall(v model.Voucher) ([]byte, error) {
	return validatorCall(bindings.LargeValidatorMetaData.Bin, v)
}

func validatorCall(code string, v model.Voucher) ([]byte, error) {
	w, wrapped, err := Unwrap(v.Signature)
	if err != nil {
		return nil, fault.Wrap("chain/login/sig.ValidatorCall", err)
	}
	if !wrapped {
		w.Signature = v.Signature
	}
	// constructor(address account, bytes32 hash, bytes signature, address factory, bytes deployment)
	const head = 5 * word
	out := common.FromHex(code)
	out = appendAddress(out, v.Wallet)
	out = append(out, v.Hash[:]...)
	out = appendNumber(out, head)
	out = appendAddress(out, w.Factory)
	out = appendNumber(out, head+word+padded(len(w.Signature)))
	return appendBytes(appendBytes(out, w.Signature), w.Deployment), nil
}

// Result is the validator's verdict on a signature.
type Result uint8

// The verdicts.
const (
	Invalid Result = iota // the account's contract refuses it
	Valid                 // the contract accepts it
	NoCode                // the account has no contract, and its factory deployed none
)

// DecodeResult decodes the result of a ValidatorCall, and the gas that the check used.
func DecodeResult(b []byte) (w Result, gas uint32, err error) {
	if len(b) != resultBytes || Result(b[0]) > NoCode {
		return Invalid, 0, fault.New("chain/login/sig.DecodeResult", fault.Unavailable, "invalid result of the validator: %d bytes", len(b))
	}
	return Result(b[0]), binary.BigEndian.Uint32(b[1:]), nil
}

func padded(n int) int { return (n + word - 1) / word * word }

func appendNumber(b []byte, n int) []byte {
	return binary.BigEndian.AppendUint64(append(b, make([]byte, word-8)...), uint64(n))
}

func appendAddress(b []byte, a model.Address) []byte {
	return append(append(b, make([]byte, word-len(a))...), a[:]...)
}

func appendBytes(b, data []byte) []byte {
	return append(append(appendNumber(b, len(data)), data...), make([]byte, padded(len(data))-len(data))...)
}
