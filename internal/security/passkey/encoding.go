package passkey

import (
	"bytes"
	"encoding/binary"
	"slices"
	"strings"
)

const challengeField = `"challenge":"`

// Where the parts of a signature begin. The wrapper has three words, and the factory's call takes four more.
const (
	keyAt           = 4*word + 4
	assertionAt     = 8 * word
	authenticatorAt = assertionAt + 6*word
)

// Signature encodes the assertion for its account, wrapped with the call that would deploy that (ERC-6492).
func (a Assertion) Signature() []byte {
	data, client := withLength(a.AuthenticatorData), string(a.ClientData)
	inner := slices.Concat(a.R[:], a.S[:],
		number(strings.Index(client, challengeField)), number(strings.Index(client, typeField)),
		number(6*word), number(6*word+len(data)), data, withLength(a.ClientData), a.Other[:])
	return slices.Concat(make([]byte, 12), unhex(factory), number(3*word), number(7*word),
		withLength(append(unhex(create), a.Key[:]...)), withLength(inner), bytes.Repeat([]byte{0x64, 0x92}, word/2))
}

// decode accepts only what Signature returns.
func decode(signature []byte) (a Assertion, ok bool) {
	if len(signature) < authenticatorAt {
		return a, false
	}
	a.Key, a.R, a.S = Key(signature[keyAt:]), [word]byte(signature[assertionAt:]), [word]byte(signature[assertionAt+word:])
	rest := signature[authenticatorAt:]
	a.AuthenticatorData, rest = cutBytes(rest)
	a.ClientData, rest = cutBytes(rest)
	copy(a.Other[:], rest)
	return a, bytes.Equal(signature, a.Signature())
}

func padded(n int) int { return (n + word - 1) / word * word }

func number(n int) []byte { return binary.BigEndian.AppendUint64(make([]byte, word-8), uint64(n)) }

func withLength(b []byte) []byte {
	return slices.Concat(number(len(b)), b, make([]byte, padded(len(b))-len(b)))
}

// cutBytes undoes withLength at the start of b. It returns nothing if b is too short.
func cutBytes(b []byte) (value, rest []byte) {
	if len(b) < word {
		return nil, nil
	}
	n := int(binary.BigEndian.Uint16(b[word-2:]))
	if len(b) < word+padded(n) {
		return nil, nil
	}
	return b[word : word+n], b[word+padded(n):]
}
