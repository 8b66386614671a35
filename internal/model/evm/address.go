// Package evm provides the parts of Ethereum that all packages need, without importing
// go-ethereum: Keccak-256 and addresses with checksums (EIP-55).
package evm

import (
	"strings"
	"unicode"

	"golang.org/x/crypto/sha3"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Keccak256 is Ethereum's hash, which differs from NIST's SHA3-256.
func Keccak256(parts ...[]byte) model.Hash {
	h := sha3.NewLegacyKeccak256()
	for _, p := range parts {
		h.Write(p)
	}
	var out model.Hash
	h.Sum(out[:0])
	return out
}

// Checksum writes an address with its EIP-55 checksum.
func Checksum(a model.Address) string {
	lower := a.String()[2:]
	sum := Keccak256([]byte(lower))
	out := []byte("0x" + lower)
	for i := range lower {
		nibble := sum[i/2] >> (4 * (1 - i%2)) & 0xf
		if c := &out[2+i]; nibble >= 8 && *c >= 'a' {
			*c -= 'a' - 'A'
		}
	}
	return string(out)
}

// ParseAddress parses 0x and 40 hex digits. Digits in mixed case must have the right EIP-55
// checksum, which catches mistyped addresses.
func ParseAddress(s string) (model.Address, error) {
	var a model.Address
	if err := a.UnmarshalText([]byte(s)); err != nil {
		return a, fault.As("internal/model/evm.ParseAddress", fault.Invalid, err)
	}
	digits := s[2:]
	if digits != strings.ToLower(digits) && digits != strings.ToUpper(digits) && s != Checksum(a) {
		// The error has no corrected form, because that would make the mistake acceptable.
		return model.Address{}, fault.New("internal/model/evm.ParseAddress", fault.Invalid,
			"address %q has a typing mistake or a wrong checksum (EIP-55): copy it again from its source", s)
	}
	return a, nil
}

// Tidy prepares a pasted address for ParseAddress: it removes spaces and invisible characters
// around it, and changes 0X to 0x.
func Tidy(s string) string {
	s = strings.TrimFunc(s, func(r rune) bool { return unicode.IsSpace(r) || !unicode.IsPrint(r) })
	if digits, ok := strings.CutPrefix(s, "0X"); ok {
		return "0x" + digits
	}
	return s
}
