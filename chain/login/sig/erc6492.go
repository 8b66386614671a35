package sig

import (
	"bytes"
	"encoding/binary"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const word = 32

// Wrapped is a signature of an account that is not deployed yet (ERC-6492).
type Wrapped struct {
	Factory    model.Address // deploys the account
	Deployment []byte        // the factory's call data
	Signature  []byte        // for the account's contract
}

// magicSuffix is the end of a wrapped signature.
func magicSuffix() []byte { return bytes.Repeat([]byte{0x64, 0x92}, word/2) }

// ForVoucher returns a signature as a voucher carries it. An empty one is wrapped (ERC-6492),
// because origins and watchers refuse vouchers without a signature; the contract is asked the same
// in both forms. The wrapper names the account itself as the factory, which deploys nothing.
func ForVoucher(account model.Address, signature []byte) []byte {
	if len(signature) > 0 {
		return signature
	}
	return Wrapped{Factory: account}.Encode()
}

// Encode returns the signature as a wallet sends it.
func (w Wrapped) Encode() []byte {
	const head = 3 * word
	deployment := appendBytes(nil, w.Deployment)
	out := appendAddress(nil, w.Factory)
	out = appendNumber(appendNumber(out, head), head+len(deployment))
	return append(appendBytes(append(out, deployment...), w.Signature), magicSuffix()...)
}

// Unwrap decodes abi.encode(address, bytes, bytes) before the magic bytes. wrapped is false if the
// signature does not end with them. If it does but is malformed, the error is Unauthorized. The
// results share the signature's memory.
func Unwrap(signature []byte) (w Wrapped, wrapped bool, err error) {
	body, ok := bytes.CutSuffix(signature, magicSuffix())
	if !ok {
		return Wrapped{}, false, nil
	}
	malformed := fault.New("chain/login/sig.Unwrap", fault.Unauthorized, "malformed ERC-6492 signature")
	if len(body) < 3*word || !bytes.Equal(body[:word-len(w.Factory)], make([]byte, word-len(w.Factory))) {
		return Wrapped{}, true, malformed
	}
	copy(w.Factory[:], body[word-len(w.Factory):word])
	if w.Deployment, ok = bytesAt(body, body[word:]); !ok {
		return Wrapped{}, true, malformed
	}
	if w.Signature, ok = bytesAt(body, body[2*word:]); !ok {
		return Wrapped{}, true, malformed
	}
	if w.Factory.IsZero() {
		return Wrapped{}, true, malformed // no factory
	}
	return w, true, nil
}

// bytesAt returns the bytes whose offset in body is the first word of at.
func bytesAt(body, at []byte) ([]byte, bool) {
	offset, ok := smallUint(at)
	if !ok || offset > uint64(len(body)) {
		return nil, false
	}
	length, ok := smallUint(body[offset:])
	if !ok || length > uint64(len(body))-offset-word {
		return nil, false
	}
	return body[offset+word:][:length:length], true
}

// smallUint reads a word as a number of up to 32 bits, more than the length of any signature.
func smallUint(b []byte) (uint64, bool) {
	if len(b) < word || !bytes.Equal(b[:word-4], make([]byte, word-4)) {
		return 0, false
	}
	return uint64(binary.BigEndian.Uint32(b[word-4:])), true
}
